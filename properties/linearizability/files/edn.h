// Histories in EDN (github.com/edn-format/edn), as Jepsen writes them: op maps such as
//   {:type :invoke, :f :read, :value nil, :process 0, :time 123, :index 4}
// one after another, or in one vector or list; or the lines of its log, such as
//   0  :invoke  :read  nil
//
// The reader accepts all of EDN, but simplifies it: it drops tags and keeps their values
// (#inst "..." becomes text); a set becomes a sorted list; ratios and numbers with N or M become
// decimals, which are kept as text; the namespace of #:name{...} is dropped.
#pragma once

#include <string_view>

#include "properties/linearizability/history.h"

namespace linearizability {

// Reads a text that holds exactly one value. Errors: InputError, whose text begins with `where`.
Value parse_edn(std::string_view text, const std::string& where);

// Errors: InputError.
History read_edn(std::string_view text, const HistoryOptions& options);

}  // namespace linearizability
