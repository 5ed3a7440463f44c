#include "simnet/calls/bytes.h"

#include <algorithm>

namespace calls {

void Stream::append(std::string_view bytes) {
  buffer_.erase(0, begin_);
  begin_ = 0;
  buffer_ += bytes;
}

std::optional<std::string_view> Stream::take(std::uint64_t size) {
  const std::size_t buffered = front().size();
  if (buffered + dropped_ < size) {
    if (buffered > kStatementLimit_bytes) {
      dropped_ += buffered - kStatementLimit_bytes;
      buffer_.resize(begin_ + kStatementLimit_bytes);
    }
    return std::nullopt;
  }
  const std::string_view taken = front().substr(0, std::min(size, kStatementLimit_bytes));
  begin_ += size - dropped_;
  position_ += size;
  dropped_ = 0;
  return taken;
}

std::optional<std::string_view> Stream::take_line() {
  constexpr std::size_t kLineLimit_bytes = 65'536;
  const std::string_view bytes = front().substr(0, kLineLimit_bytes);
  const std::size_t end = bytes.find("\r\n");
  if (end == std::string_view::npos) {
    if (bytes.size() == kLineLimit_bytes) {
      throw Undecodable();
    }
    return std::nullopt;
  }
  take(end + 2);
  return bytes.substr(0, end);
}

std::string_view Fields::take(std::uint64_t bytes) {
  const std::string_view taken = rest_.substr(0, bytes);
  rest_.remove_prefix(taken.size());
  return taken;
}

std::string_view Fields::until_zero() {
  const std::string_view taken = take(rest_.find('\0'));
  take(1);
  return taken;
}

std::uint64_t Fields::big_endian(std::size_t bytes) {
  std::uint64_t value = 0;
  for (const char byte : take(bytes)) {
    value = value << 8 | static_cast<unsigned char>(byte);
  }
  return value;
}

std::uint64_t Fields::little_endian(std::size_t bytes) {
  std::uint64_t value = 0;
  unsigned shift = 0;
  for (const char byte : take(bytes)) {
    value |= std::uint64_t{static_cast<unsigned char>(byte)} << shift;
    shift += 8;
  }
  return value;
}

std::string kept_value(std::string_view value) {
  return std::string(value.substr(0, kValueLimit_bytes));
}

void keep(std::vector<Parameter>& parameters, Parameter parameter) {
  if (parameters.size() < kValuesLimit) {
    parameters.push_back(std::move(parameter));
  }
}

void keep(std::set<std::string>& names, std::string_view name) {
  if (names.size() < kValuesLimit) {
    names.insert(kept_value(name));
  }
}

void keep(Answer& answer, Row row) {
  ++answer.row_count;
  if (answer.rows.size() < kRowsLimit) {
    row.resize(std::min(row.size(), kValuesLimit));
    answer.rows.push_back(std::move(row));
  }
}

std::string upper_case(std::string_view text) {
  std::string result(text);
  for (char& letter : result) {
    letter = letter >= 'a' && letter <= 'z' ? static_cast<char>(letter - 'a' + 'A') : letter;
  }
  return result;
}

std::string lower_case(std::string_view text) {
  std::string result(text);
  for (char& letter : result) {
    letter = letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a') : letter;
  }
  return result;
}

}  // namespace calls
