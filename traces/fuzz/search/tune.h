#pragma once
#include <cstdint>
#include <cstdlib>
namespace fuzz {
inline std::int64_t tune(const char* name, std::int64_t otherwise) {
  const char* text = std::getenv(name);
  return text != nullptr ? std::atoll(text) : otherwise;
}
}  // namespace fuzz
