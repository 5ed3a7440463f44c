// A witness shows why a history is not linearizable: it has a few of the operations, which no order
// explains, and says how far each attempt to order them gets.
//
// The witness comes from the shortest prefix (in the order of returns) that has no linearisation.
// It is made smaller by steps that only permit more, so what is left still proves the history
// wrong:
//   - It begins after a moment at which the object could have only one state.
//   - It leaves out operations that only observe.
//   - It treats operations that change the state as if their outcome were unknown. If it left out a
//     write instead, the read that returned the written value would look wrong.
// It shows an operation of unknown outcome only if an earlier return than the failed one needs it
// as an explanation. The failed return has no explanation even with all the others.
#pragma once

#include <string>
#include <vector>

#include "properties/linearizability/history.h"
#include "properties/linearizability/wgl.h"

namespace linearizability {

struct WitnessOperation {
  Operation operation;
  std::string call;      // "write 3"
  bool relaxed = false;  // it completed, but the proof holds whether it took effect or not
};

// A configuration that can be reached before the failed return but does not survive it.
struct WitnessEnd {
  std::string state;
  std::vector<std::string> done;        // calls that took effect although they had not returned
  std::vector<std::string> impossible;  // calls under way that are impossible in this state
  std::vector<std::string> leads_on;    // calls under way that are possible but lead to another end
};

struct Witness {
  Value key;
  std::string start;           // the state before the first operation
  std::size_t start_line = 0;  // the line of the last return before it; 0: the history starts here
  std::vector<WitnessOperation> operations;  // in the order of their invocations
  std::size_t failed = 0;                    // index of the one whose return has no explanation
  std::size_t prefix = 0;                    // how many operations the shortest prefix has
  // False: only the permissive search (wgl.h) refused the history. An earlier return may be wrong
  // already, and the witness was not made smaller.
  bool shortest = true;
  std::string note;              // such as what failed, and is therefore not shown; may be empty
  std::string why;               // in place of ends, where no search was needed
  std::vector<WitnessEnd> ends;  // some of them
  std::size_t ends_all = 0;
  std::string anomaly;  // its name and what that means; only for transactions
  std::string meaning;
};

// REQUIRES: `result` is that of these operations, and its verdict is not_linearizable.
Witness make_witness(const Model& model, const Operations& operations, const SearchResult& result,
                     const SearchOptions& options);

// For people: the operations, a timeline unless it is too wide, and the ends.
std::string to_text(const Witness& witness);

}  // namespace linearizability
