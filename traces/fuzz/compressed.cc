#include "traces/fuzz/compressed.h"

#include <zlib.h>

#include <algorithm>
#include <cstdlib>

namespace fuzz {

std::string compressed(const std::string& text) {
  uLongf size = compressBound(text.size());
  std::string bytes(size, '\0');
  const int code = compress(reinterpret_cast<Bytef*>(bytes.data()), &size,
                            reinterpret_cast<const Bytef*>(text.data()), text.size());
  return text.empty() || code != Z_OK ? ""
                                      : std::to_string(text.size()) + " " + bytes.substr(0, size);
}

std::string uncompressed(const std::string& bytes) {
  constexpr uLongf kLargest = 64 << 20;
  if (bytes.starts_with('{')) {
    return bytes;
  }
  const std::size_t start = bytes.find(' ') + 1;
  uLongf size = std::min<uLongf>(std::strtoul(bytes.c_str(), nullptr, 10), kLargest);
  std::string text(size, '\0');
  const int code =
      uncompress(reinterpret_cast<Bytef*>(text.data()), &size,
                 reinterpret_cast<const Bytef*>(bytes.data() + start), bytes.size() - start);
  return code == Z_OK ? text : "";
}

}  // namespace fuzz
