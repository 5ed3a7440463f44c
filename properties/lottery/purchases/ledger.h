// The real rules of the ledger as a function from rows and an entry to rows and a reply. Each
// result is computed once: inside a transaction, which is then rolled back.
//
// A state caps how often a call was handed out (rows.h). So each entry is also applied with larger
// counts, and must then give the same rows and status.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "properties/lottery/purchases/messages.h"
#include "properties/lottery/purchases/rows.h"
#include "properties/model/model.h"
#include "system/lottery/rules/ledger_state.h"

namespace purchases {

struct Applied {
  Slots changed;                         // null where nothing has changed; empty: nowhere
  const Known<Answer>* reply = nullptr;  // to the last command
  std::int64_t read = -1;                // as in Entry, afterwards
  bool acts_again = false;               // when the request is repeated at once, under its key
  std::string error = {};                // the rules have thrown it
  bool reads_capped_sends = false;       // so this is only one of its results
};

// `applied` may be null.
inline const Rows* rows_after(const Slots& before, const Applied* applied, std::size_t slot) {
  const bool changes = applied != nullptr && !applied->changed.empty();
  return changes && applied->changed[slot] != nullptr ? applied->changed[slot] : before[slot];
}

class Ledger {
 public:
  // One state of the ledger, with the results that are known for it.
  struct State {
    Slots slots;
    std::vector<std::vector<const Applied*>> results;  // by buyer, and by number_of()
  };

  // Ownership: all three outlive this. The kind of each command goes into the model's notes.
  Ledger(exhaustive::Model& model, const Bounds& bounds, Catalogue<Answer>& answers,
         bool forgets_refusals);

  const Slots& first() const { return first_; }
  const Rows* rows(Id id) { return store_.at(id); }
  State& state_of(const Slots& slots);
  // The first state, but buyer-1 has these rows.
  State& state_with(const Rows* rows);

  // Counts the entries that were tried on these rows of a buyer.
  std::size_t number_of(const Rows* rows, const Known<Entry>* entry);
  const Applied& apply(State& state, std::size_t buyer, const Known<Entry>* entry,
                       std::size_t number) {
    const std::vector<const Applied*>& known = state.results[buyer - 1];
    return number < known.size() && known[number] != nullptr
               ? *known[number]
               : apply_anew(state, buyer, entry, number);
  }

 private:
  // An entry in the names of one buyer.
  struct Prepared {
    lottery::Proposals commands;
    std::vector<Shift> shifts;
    std::vector<std::string> back;  // SQL, for each shift
    std::vector<std::string> forward;
  };

  const Applied& apply_anew(State& state, std::size_t buyer, const Known<Entry>* entry,
                            std::size_t number);
  // `raised`: a row whose count of hand-outs is larger `by` this; may be null.
  Applied carry_out(const Slots& slots, std::size_t buyer, const Known<Entry>* entry,
                    const Row* raised = nullptr, std::int64_t by = 0);
  bool depends_on_capped_sends(const Slots& slots, std::size_t buyer, const Known<Entry>* entry,
                               const Applied& usual);
  Prepared prepare(const Entry& entry, std::size_t buyer);
  void open(std::int64_t index);
  std::vector<lottery::Reply> run(const lottery::Proposals& commands);
  std::int64_t exchange_read(std::int64_t read, std::size_t buyer);

  exhaustive::Model& model_;
  const Bounds& bounds_;
  Catalogue<Answer>& answers_;
  store::Database database_{{":memory:", ""}};
  RowStore store_;
  std::optional<lottery::LedgerState> rules_;  // with an open transaction
  Slots first_;
  std::unordered_map<Id, State> states_;
  std::map<const Rows*, std::map<Id, std::size_t>> numbers_;
  // By the rows of a buyer, and the entry.
  std::map<std::pair<const Rows*, Id>, bool> depends_on_sends_;
  Memo<Prepared> prepared_;
  std::unordered_map<Id, Applied> applied_;
};

// A hash of the ids.
Id id_of(const Slots& slots);

}  // namespace purchases
