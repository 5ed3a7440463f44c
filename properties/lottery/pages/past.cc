#include "properties/lottery/pages/past.h"

#include "properties/lottery/pages/text.h"

namespace properties {

void Past::observe(const env::EventRef& event, const Evidence& evidence) {
  const ReferenceLedger& state = evidence.reference.state();
  if (const auto* asked = event.as<lottery::PlayerAsked>()) {
    balances_[asked->user].insert(page_text::euros(0));
    note_draws(state);
  }
  if (balances_.empty()) {
    return;
  }
  for (const Folded& folded : evidence.reference.folded()) {
    if (folded.entry.index > index_) {
      index_ = folded.entry.index;
      note_entry(folded, state);
      note_draws(state);
    }
  }
}

void Past::note_draws(const ReferenceLedger& state) {
  for (const auto& [id, draw] : state.draws()) {
    OfDraw& known = draws_[id];
    if (known.prices.empty()) {
      known.game = draw.game;
      known.opening_price = draw.version == 1 ? draw.price : 0;
      known.first_closes_at_us = draw.version == 1 ? draw.closes_at_us : 0;
    }
    known.prices.insert(page_text::euros(draw.price));
    known.has_closed = known.has_closed || draw.state != DrawState::open;
    if (draw.state >= DrawState::published) {
      known.numbers = draw.numbers;
    }
  }
}

void Past::note_entry(const Folded& folded, const ReferenceLedger& state) {
  for (const Change& change : folded.changes) {
    const Purchase* purchase = state.purchase(change.purchase.text());
    if (purchase != nullptr && balances_.contains(purchase->user)) {
      purchases_[purchase->text].latest = *purchase;
      purchases_[purchase->text].states.insert(change.to);
    }
  }
  for (auto& [user, amounts] : balances_) {
    amounts.insert(page_text::euros(state.balance_of(user)));
  }
}

bool Past::was_balance(const std::string& user, const std::string& amount) const {
  return balances_.at(user).contains(amount);
}

}  // namespace properties
