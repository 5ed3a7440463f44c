// The items of `volumes`, `secrets` and `configs` of a service, whether their syntax is the short
// or the long one. No real file is looked at. Errors everywhere: faults::InputError.
#pragma once

#include "traces/compose/project/value.h"

namespace compose {

struct VolumeEntry {
  enum class Type : std::uint8_t { volume, bind, tmpfs };

  Type type = Type::volume;
  std::string source;  // a name or a path, as it is written; empty: an anonymous volume
  std::string target;
  std::string subpath;  // within a volume
  bool is_read_only = false;
  bool may_be_missing = false;  // the source of a bind mount
  bool copies_image = true;
};

VolumeEntry volume_entry(const Value& item);

// A secret or a config that a service gets.
struct GrantEntry {
  std::string source;
  std::string target;  // absolute
};

// The key of `item`, `secrets` or `configs`, decides the folder of a relative target.
GrantEntry grant_entry(const Value& item);

}  // namespace compose
