// What the decoders read bytes with. No input makes them read past its end or keep more than
// kStatementLimit_bytes.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "simnet/calls/call.h"

namespace calls {

// Thrown by a decoder when the bytes do not follow its protocol, exceed a limit, or go on in a form
// that it cannot read, such as TLS.
struct Undecodable {};

// One direction of a connection. The views that it returns are valid until its next change.
class Stream {
 public:
  void append(std::string_view bytes);
  // The bytes that have not been taken.
  std::string_view front() const { return std::string_view(buffer_).substr(begin_); }
  // How many bytes have been taken.
  std::uint64_t position() const { return position_; }

  // Takes `size` bytes once all are there, and returns the first kStatementLimit_bytes of them.
  // REQUIRES: until it succeeds, nothing else is taken.
  std::optional<std::string_view> take(std::uint64_t size);
  // Takes a line once it is complete, and returns it without its CRLF. Errors: Undecodable for a
  // line of more than 64 KiB.
  std::optional<std::string_view> take_line();

 private:
  std::string buffer_;
  std::size_t begin_ = 0;
  std::uint64_t dropped_ = 0;  // of the bytes that take() waits for
  std::uint64_t position_ = 0;
};

// Reads the fields of one message. Past its end, texts are empty and numbers are 0.
class Fields {
 public:
  explicit Fields(std::string_view bytes) : rest_(bytes) {}

  std::string_view rest() const { return rest_; }
  std::string_view take(std::uint64_t bytes);
  std::string_view until_zero();  // also takes the zero
  // REQUIRES: bytes <= 8.
  std::uint64_t big_endian(std::size_t bytes);
  std::uint64_t little_endian(std::size_t bytes);

 private:
  std::string_view rest_;
};

// These four keep within the limits of call.h.
std::string kept_value(std::string_view value);
void keep(std::vector<Parameter>& parameters, Parameter parameter);
void keep(std::set<std::string>& names, std::string_view name);
void keep(Answer& answer, Row row);

// Only ASCII letters change.
std::string upper_case(std::string_view text);
std::string lower_case(std::string_view text);

}  // namespace calls
