// Checks the text of a history with any model, as `drawproof check` does.
#pragma once

#include "properties/linearizability/check.h"
#include "properties/linearizability/level.h"

namespace linearizability {

inline constexpr std::array<std::string_view, 9> kModelNames{
    "register", "stock", "lock", "bank", "list", "kv", "set", "rw-register", "multi-register"};

// What it means that a completed read has the value nil. Jepsen's clients write nil both for an
// object that is empty and for a result that they do not know, and the file does not tell which.
enum class NilReads : std::uint8_t {
  by_format,  // JSON: a value. EDN: either, and the history is undecided if the verdict depends on
              // it
  value,      // the object was empty
  unknown,    // the read is left out
};
inline constexpr std::array<std::string_view, 3> kNilReadsNames{"auto", "value", "unknown"};

struct Judging {
  std::string model;  // one of kModelNames
  Level level = Level::strict_serializable;
  std::string format = "auto";  // jsonl, edn, auto
  bool key_independent = false;
  std::string initial = {};  // as JSON or EDN; empty: not given
  bool allow_negative = false;
  SearchOptions search = {};
  NilReads nil_reads = NilReads::by_format;
};

// `file` is named in errors, and its ending may tell the format. Errors: InputError, also for
// options that do not fit together, whatever the text.
CheckReport judge(std::string_view text, const std::string& file, const Judging& how);

}  // namespace linearizability
