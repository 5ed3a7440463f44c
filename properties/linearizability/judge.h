// Checks the text of a history with any model, as `drawproof check` does.
#pragma once

#include "properties/linearizability/check.h"
#include "properties/linearizability/level.h"

namespace linearizability {

inline constexpr std::array<std::string_view, 9> kModelNames{
    "register", "stock", "lock", "bank", "list", "kv", "set", "rw-register", "multi-register"};

struct Judging {
  std::string model;  // one of kModelNames
  Level level = Level::strict_serializable;
  std::string format = "auto";  // jsonl, edn, auto
  bool key_independent = false;
  std::string initial = {};  // as JSON or EDN; empty: not given
  bool allow_negative = false;
  SearchOptions search = {};
};

// `file` is named in errors, and its ending may tell the format. Errors: InputError, also for
// options that do not fit together, whatever the text.
CheckReport judge(std::string_view text, const std::string& file, const Judging& how);

}  // namespace linearizability
