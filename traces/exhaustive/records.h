// Numbers and texts in one string, for the processes of a search and for its queue.
#pragma once

#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>

namespace exhaustive {

inline void put_number(std::string& records, std::size_t number) {
  const auto narrow = static_cast<std::uint32_t>(number);
  char bytes[sizeof narrow];
  std::memcpy(bytes, &narrow, sizeof narrow);
  records.append(bytes, sizeof narrow);
}

inline void put_text(std::string& records, std::string_view text) {
  put_number(records, text.size());
  records += text;
}

// Both remove what they return. REQUIRES: it was put there.
inline std::uint32_t take_number(std::string_view& records) {
  std::uint32_t number = 0;
  std::memcpy(&number, records.data(), sizeof number);
  records.remove_prefix(sizeof number);
  return number;
}

inline std::string_view take_text(std::string_view& records) {
  const std::uint32_t size = take_number(records);
  const std::string_view text = records.substr(0, size);
  records.remove_prefix(size);
  return text;
}

}  // namespace exhaustive
