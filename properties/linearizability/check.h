// Checks a whole history, object by object, and gives a witness if one is not linearizable.
//
// An operation that ends with `info`, or does not end, may take effect at any time after its
// invocation, or never. wgl.h describes the search.
//
// Decisions:
// - A witness is made smaller only by permitting more. Without a write, the reads that returned its
//   value would look wrong. So the witness keeps such a write but treats its outcome as unknown.
//   What is shown still proves that the history is wrong.
// - Values are not JSON values, because EDN's `:a` and `"a"` must differ, and long numbers must
//   keep all their digits.
//
// Limits:
// - The failed return that a report names ends the shortest prefix without a linearisation. That
//   prefix includes the results of operations which were still under way. If only the permissive
//   search could refuse the history (`SearchResult::shortest` is false), an earlier return may be
//   wrong already.
#pragma once

#include <optional>
#include <vector>

#include "properties/linearizability/history.h"
#include "properties/linearizability/model.h"
#include "properties/linearizability/wgl.h"
#include "properties/linearizability/witness.h"

namespace linearizability {

struct CheckReport {
  // not_linearizable if any object is; otherwise undecided if any object is, or if no operation has
  // completed: then there is nothing to judge.
  Verdict verdict = Verdict::linearizable;
  std::size_t operations = 0;  // without those that failed
  std::size_t unknown = 0;     // how many of `operations` have an unknown outcome
  std::size_t failed = 0;
  std::size_t unread = 0;  // reads without a result, which were left out
  std::size_t keys = 0;
  bool has_results() const { return operations > unknown; }
  std::size_t configurations_max = 0;  // the most that the search held at one time
  std::vector<Value> not_linearizable;
  std::vector<Value> undecided;
  // That of the object whose shortest prefix without a linearisation ends first.
  std::optional<Witness> witness;
  // Of transactions: an example of each kind. `witness` is the first.
  std::vector<Witness> anomalies;
  // Of a history that is undecided because it is linearizable only without its reads of nil
  // (NilReads::by_format): what is wrong if they have returned nil.
  std::optional<Witness> if_nil_is_a_value;
};

// Errors: InputError for an operation that the model does not have, or a wrong option.
CheckReport check(History history, ModelOptions model, const SearchOptions& options);

// The same for lists and texts that only grow (list_check.h). `initial`: of each object.
CheckReport check_lists(History history, const Value& initial);

// The same for sets (set_check.h).
CheckReport check_sets(History history, const Value& initial);

}  // namespace linearizability
