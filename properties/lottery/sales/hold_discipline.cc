// S15: a purchase is confirmed only from a live hold and never expires while it is being charged.
// The property judges the states that each purchase row goes through, and the state of its hold
// transfer.
//
// Oracle: the states that purchase rows go through, and the state of the hold transfer in each of
// them. Blind: the steps within one entry, which are taken from the reference.
#include <map>
#include <optional>
#include <string>

#include "properties/lottery/evidence/property.h"

namespace properties {

class HoldDiscipline final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  void row(simnet::Time at, const PurchaseRow& row, const Reference& reference);

  std::map<std::string, PurchaseState, std::less<>> last_;  // states as last read
};

namespace {

bool step_allowed(PurchaseState from, PurchaseState to, bool is_by_card) {
  switch (from) {
    case PurchaseState::held:
      return to == PurchaseState::charging || to == PurchaseState::expired ||
             (to == PurchaseState::confirmed && !is_by_card);
    case PurchaseState::charging:
      return to == PurchaseState::confirmed || to == PurchaseState::held ||
             to == PurchaseState::failed || to == PurchaseState::abandoning;
    case PurchaseState::abandoning:
      return to == PurchaseState::refunding || to == PurchaseState::cancelled;
    case PurchaseState::refunding:
      return to == PurchaseState::refunded;
    default:
      return false;
  }
}

// The commands of one entry may move a purchase several steps, but the rows show only the first and
// the last state. The steps in between come from the reference.
bool path_allowed(const std::string& id, PurchaseState from, PurchaseState to, bool is_by_card,
                  const Reference& reference) {
  std::optional<PurchaseState> at;
  for (const Folded& folded : reference.folded()) {
    for (const Change& change : folded.changes) {
      if (change.purchase.text() != id) {
        continue;
      }
      if (!at && change.from != from) {
        return false;
      }
      if (!step_allowed(*change.from, change.to, is_by_card)) {
        return false;
      }
      at = change.to;
    }
  }
  return at == to;
}

bool hold_fits(PurchaseState state, std::string_view hold) {
  switch (state) {
    case PurchaseState::held:
    case PurchaseState::charging:
      return hold == "pending";
    case PurchaseState::confirmed:
      return hold == "posted";
    case PurchaseState::expired:
      return hold == "expired" || hold == "void";
    default:
      return hold == "void";
  }
}

}  // namespace

void HoldDiscipline::row(simnet::Time at, const PurchaseRow& row, const Reference& reference) {
  const auto state = state_named(row.state);
  expect(state.has_value(), at, "purchase {} is in an unknown state {}", row.id, row.state);
  if (!state) {
    return;
  }
  expect(hold_fits(*state, row.hold_state), at, [&] {
    return "purchase " + row.id + " is " + row.state + " while its hold is " +
           (row.hold_state.empty() ? "missing" : row.hold_state);
  });
  const PurchaseState before =
      std::exchange(last_.try_emplace(row.id, *state).first->second, *state);
  if (before != *state) {
    const Purchase* const known = reference.state().purchase(row.id);
    const bool is_by_card = known == nullptr || known->paid_from.empty();
    expect(step_allowed(before, *state, is_by_card) ||
               path_allowed(row.id, before, *state, is_by_card, reference),
           at, "purchase {} went from {} to {} in entry {}", row.id, name(before), row.state,
           as_entry(reference.applied_index()));
  }
}

void HoldDiscipline::on_event(simnet::Time at, const env::EventRef&, const Evidence& evidence) {
  // When steps were missed or undone, there is no earlier state to compare with.
  const bool unseen = evidence.books == nullptr && !evidence.reference.folded().empty();
  if (evidence.reference.rewound() || unseen) {
    last_.clear();
  }
  for (const PurchaseRow& purchase : evidence.purchases) {
    row(at, purchase, evidence.reference);
  }
}

// One more entry may have reached the books since the last event, so only terminal states must
// still be the same.
void HoldDiscipline::at_end(const FinalState& final, const Reference&) {
  for (const PurchaseRow& listed : read_purchases(*final.furthest().books)) {
    const PurchaseRow found = read_purchase(*final.furthest().books, listed.id).value_or(listed);
    const auto known = last_.find(found.id);
    const auto state = state_named(found.state);
    const bool was_over = known != last_.end() && terminal(known->second);
    expect(state && hold_fits(*state, found.hold_state) && (!was_over || known->second == *state),
           final.at, [&] {
             return "purchase " + found.id + " ended as " + found.state + " with its hold " +
                    found.hold_state + (was_over ? " after it had been " : "") +
                    (was_over ? std::string(name(known->second)) : std::string());
           });
  }
}

template Checker make_property<HoldDiscipline>(const SharedEvidence&);

}  // namespace properties
