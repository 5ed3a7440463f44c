// Reads the values of Redis's protocol, in both of its versions, element by element. Nested
// aggregates are flattened. Source: "Redis serialization protocol specification".
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "simnet/calls/decoder.h"

namespace calls {

class RespReader {
 public:
  enum class Keep : std::uint8_t { all, some };  // some: as much as a Call keeps of its values

  struct Whole {
    char type = 0;  // of the outermost value
    Row elements;
    bool is_nil = false;  // itself, not its only element

    bool is_error() const { return type == '-' || type == '!'; }
  };

  explicit RespReader(Keep keep) : keep_(keep) {}

  bool is_between_values() const { return missing_ == 0; }
  // How many bytes add() needs next, with their line break. Null: it needs a line, without one.
  std::optional<std::uint64_t> string_bytes() const { return string_bytes_; }
  // Errors: Undecodable.
  void add(std::string_view next);
  // Call it after add(). Null: more elements are needed.
  std::optional<Whole> take();

 private:
  void add_element(std::optional<std::string_view> element);
  void add_line(char type, std::string_view text);

  Keep keep_;
  Whole whole_;
  std::uint64_t missing_ = 0;  // elements
  std::optional<std::uint64_t> string_bytes_;
};

}  // namespace calls
