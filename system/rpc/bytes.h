// Integers and strings in a byte string: base-128 varints, least significant group first,
// and length-prefixed bytes. Reading never goes past the end.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace rpc {

class Writer {
 public:
  Writer() { bytes_.reserve(kUsual_bytes); }
  void byte(std::uint8_t value) { bytes_.push_back(static_cast<char>(value)); }
  void integer(std::uint64_t value);
  void fixed(std::uint64_t value);  // 8 bytes, little-endian
  void text(std::string_view value);
  void raw(std::string_view value) { bytes_ += value; }
  void reserve(std::size_t bytes) { bytes_.reserve(bytes); }

  std::size_t size() const { return bytes_.size(); }
  std::string take() { return std::move(bytes_); }

 private:
  static constexpr std::size_t kUsual_bytes = 120;  // most messages are shorter

  std::string bytes_;
};

// Errors of all: CodecError (codec.h), which names what was being read.
class Reader {
 public:
  explicit Reader(std::string_view bytes) : bytes_(bytes) {}

  std::uint8_t byte(const char* what) { return static_cast<std::uint8_t>(take(1, what).front()); }
  std::uint64_t integer(const char* what);
  std::uint64_t fixed(const char* what);
  std::string_view text(const char* what);
  bool boolean(const char* what);
  // A number of elements. Each takes at least one byte, so a number above that of the bytes left is
  // an error.
  std::size_t count(const char* what);
  std::string_view rest();
  bool at_end() const { return bytes_.empty(); }
  void finish() const;

  [[noreturn]] static void fail(const char* what, const char* why);

 private:
  std::string_view take(std::size_t size, const char* what) {
    if (size > bytes_.size()) {
      fail(what, "ends early");
    }
    const std::string_view taken(bytes_.data(), size);
    bytes_.remove_prefix(size);
    return taken;
  }

  std::string_view bytes_;
};

}  // namespace rpc
