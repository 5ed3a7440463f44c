#include "properties/lottery/reference/reference.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "system/lottery/protocol/entry_codec.h"
#include "system/lottery/protocol/restore_events.h"

namespace properties {

namespace {

Tally::DrawTally tally_of(const std::string& id, const Draw& draw, const ReferenceLedger& state) {
  Tally::DrawTally tally{
      id,
      draw.game.kind,
      std::string(name(draw.state)),
      draw.next_ticket - 1,
      draw.state >= DrawState::published ? draw.numbers : std::vector<std::int64_t>(),
      static_cast<std::int64_t>(draw.wins.size()),
      {}};
  std::map<std::string, std::int64_t> won;
  for (std::int64_t i = 0; i < draw.credited; ++i) {
    const lottery::Win& win = draw.wins[static_cast<std::size_t>(i)];
    won[state.purchase(state.tickets().at({id, win.ticket}))->user] +=
        draw.tiers[static_cast<std::size_t>(win.tier)].amount;
  }
  for (const auto& [user, amount] : won) {
    tally.winners.push_back({user, amount});
  }
  std::ranges::sort(tally.winners, [](const Tally::Winner& a, const Tally::Winner& b) {
    return std::tie(b.amount, a.user) < std::tie(a.amount, b.user);
  });
  return tally;
}

}  // namespace

std::vector<lottery::CommandReply> replies_told(const Folded& folded, const env::EventRef& event) {
  const auto* applied = event.as<lottery::EntryApplied>();
  if (applied != nullptr && applied->index == folded.entry.index) {
    return applied->replies;
  }
  std::vector<lottery::CommandReply> replies;
  for (const lottery::Reply& reply : folded.replies) {
    replies.push_back({reply.status, reply.body});
  }
  return replies;
}

void Reference::observe(const env::EventRef& event) {
  folded_.clear();
  breaches_.clear();
  rewound_ = false;
  if (const auto* committed = event.as<lottery::EntryCommitted>()) {
    on_committed(*committed);
  } else if (const auto* applied = event.as<lottery::EntryApplied>()) {
    on_applied(*applied);
  } else if (const auto* recovered = event.as<lottery::LedgerRecovered>()) {
    on_recovered(*recovered);
  } else if (const auto* restored = event.as<lottery::LedgerRestored>()) {
    on_restored(*restored);
  } else if (const auto* moved = event.as<lottery::BankMoved>()) {
    on_moved(*moved);
  } else if (const auto* declined = event.as<lottery::BankDeclined>()) {
    declined_.insert(declined->key);
  } else if (const auto* lost = event.as<lottery::PaymentLost>()) {
    lost_.try_emplace(lost->reference);
  } else if (const auto* foreign = event.as<lottery::NeighbourPays>()) {
    lost_.try_emplace(foreign->reference);
    neighbours_.insert(foreign->reference);
  } else if (const auto* intent = event.as<lottery::UserIntent>()) {
    on_intent(*intent);
  } else if (const auto* asked = event.as<lottery::WithdrawalAsked>()) {
    asked_.emplace({asked->user, asked->key}, asked->amount);
  }
}

// The books are committed after each of the first entries, and then after every 32nd. The rest is
// applied again after a crash.
std::int64_t Reference::kept_after_crash(std::int64_t applied) {
  constexpr std::int64_t kTogether = 32;
  return applied < kTogether ? applied : applied - applied % kTogether;
}

void Reference::breach(std::string_view property, Sentence what) {
  breaches_.push_back({std::string(property), std::move(what)});
}

void Reference::on_committed(const lottery::EntryCommitted& event) {
  const auto known = log_.find(event.index);
  if (known != log_.end()) {
    if (known->second != event.payload) {
      breach("S9", "entry " + as_entry(event.index) + " was committed as " +
                       lottery::entry_text(known->second) + " and later as " +
                       lottery::entry_text(event.payload));
      known->second = event.payload;
      pending_.erase(event.index);
    }
    return;
  }
  if (event.index != committed_index_ + 1) {
    breach("S9", "entry " + as_entry(event.index) + " was committed after entry " +
                     as_entry(committed_index_));
  }
  committed_index_ = std::max(committed_index_, event.index);
  log_.emplace_hint(log_.end(), event.index, event.payload);
  index_commands(event.index);
}

// Decodes entry `index` and remembers its holds and keys. The bytes do not contain the index, and
// Raft's own entries have no bytes.
void Reference::index_commands(std::int64_t index) {
  lottery::Entry entry;
  try {
    const std::string& payload = log_.at(index);
    entry = payload.empty() ? lottery::Entry{} : lottery::decode_entry(payload);
    entry.index = index;
  } catch (const std::exception& error) {
    breach("S9", "entry " + as_entry(index) + " does not decode: " + error.what());
  }
  std::int64_t position = 0;
  for (const lottery::Command& command : entry.commands) {
    if (const auto* hold = std::get_if<lottery::Hold>(&command)) {
      holds_.insert_or_assign(PurchaseId{index, position}, *hold);
    } else if (const auto* withdraw = std::get_if<lottery::Withdraw>(&command)) {
      withdrawals_.insert_or_assign(PurchaseId{index, position}, *withdraw);
    }
    std::visit(
        [&](const auto& known) {
          if constexpr (requires {
                          known.user;
                          known.key;
                        }) {
            commands_.emplace({known.user, known.key}, true);
          }
        },
        command);
    ++position;
  }
  pending_.insert_or_assign(index, std::move(entry));
}

void Reference::on_applied(const lottery::EntryApplied& event) {
  std::int64_t& applied = replicas_[event.node];
  if (event.index != applied + 1) {
    breach("S5", "entry " + as_entry(event.index) + " was applied to books of node " +
                     as_node(event.node) + " that held " + std::to_string(applied) +
                     " entries");
  }
  applied = event.index;
  std::int64_t& most = most_applied_[event.node];
  most = std::max(most, event.index);
  fold_to(event.index);
}

void Reference::on_recovered(const lottery::LedgerRecovered& event) {
  std::int64_t& applied = replicas_[event.node];
  const std::int64_t before = std::exchange(applied, event.applied_index);
  if (event.applied_index < kept_after_crash(before)) {
    breach("S5", "the books of node " + as_node(event.node) + " went back from entry " +
                     as_entry(before) + " to " + std::to_string(event.applied_index) +
                     " in a restart");
    if (furthest() < applied_index_) {
      rewind(furthest());
    }
  }
  fold_to(event.applied_index);
}

void Reference::on_restored(const lottery::LedgerRestored& event) {
  std::int64_t& applied = replicas_[event.node];
  const std::int64_t before = std::exchange(applied, event.applied_index);
  if (event.applied_index < before) {
    breach("S10", "a snapshot took node " + as_node(event.node) + " back from entry " +
                      as_entry(before) + " to " + std::to_string(event.applied_index));
  }
  fold_to(event.applied_index);
}

std::int64_t Reference::furthest() const {
  std::int64_t furthest = 0;
  for (const auto& [node, applied] : replicas_) {
    furthest = std::max(furthest, applied);
  }
  return furthest;
}

void Reference::fold_to(std::int64_t index) {
  while (applied_index_ < index) {
    fold(applied_index_ + 1);
  }
}

void Reference::fold(std::int64_t index) {
  applied_index_ = index;
  if (!pending_.contains(index)) {
    if (!log_.contains(index)) {
      breach("S9", "entry " + as_entry(index) + " is in the books but was never committed");
      return;
    }
    index_commands(index);
  }
  Folded folded{std::move(pending_.extract(index).mapped()), {}, {}, {}};
  folded_commands_ += static_cast<std::int64_t>(folded.entry.commands.size());
  folded.replies = state_.apply(folded.entry);
  folded.changes = state_.changes();
  folded.accounts = state_.touched_accounts();
  for (std::size_t i = 0; i < folded.replies.size(); ++i) {
    const auto* row = std::get_if<lottery::RecordMovement>(&folded.entry.commands[i]);
    const auto* stray = std::get_if<lottery::RecordStray>(&folded.entry.commands[i]);
    if ((row != nullptr || stray != nullptr) && folded.replies[i].status != 409) {
      const std::string& movement = row != nullptr ? row->movement : stray->movement;
      read_rows_.insert(movement);
      unread_rows_.erase(movement);
    }
  }
  folded_.push_back(std::move(folded));
}

// Folds the log again from its first entry up to `index`.
void Reference::rewind(std::int64_t index) {
  state_ = ReferenceLedger();
  applied_index_ = 0;
  folded_commands_ = 0;
  fold_to(index);
  folded_.clear();
  rewound_ = true;
}

void Reference::on_moved(const lottery::BankMoved& event) {
  if (is_neighbours(event.reference)) {
    return;
  }
  bool is_new = false;
  if (event.movement.empty()) {
    const std::string row = lottery::encode_event(event);
    is_new = std::exchange(moved_[event.sequence], row) != row;
  } else {
    is_new = provider_rows_.emplace(event.movement, event).second;
    if (!read_rows_.contains(event.movement)) {
      unread_rows_.insert(event.movement);
    }
  }
  if (!is_new) {
    return;  // it is said again after a restart
  }
  if (event.kind == "charge" && event.again != 0) {
    taken_again_[event.sequence] = event.amount;
    return;
  }
  const bool is_lost = lost_.contains(event.reference);
  if (event.kind == "payout") {
    if (!is_lost) {
      paid_out_[event.reference] += event.amount;
    }
    return;
  }
  BankTotal& total = (is_lost ? lost_ : bank_)[event.reference];
  if (event.kind == "charge") {
    total.charges += 1;
    total.captured += event.amount;
  } else if (event.kind == "refund_failure") {
    total.unrefunded += event.amount;
  } else if (event.kind.starts_with("dispute")) {
    total.disputed += event.kind == "dispute" ? event.amount : -event.amount;
  } else {
    total.refunds += 1;
    total.refunded += event.amount;
  }
}

void Reference::on_intent(const lottery::UserIntent& event) {
  Intent& intent = intents_[{event.user, event.intent}];
  intent.count = event.count;
  intent.keys.insert(event.key);
  intent_by_key_.emplace({event.user, event.key}).first = event.intent;
}

const lottery::Hold* Reference::hold_of(std::string_view purchase) const {
  const auto id = PurchaseId::parse(purchase);
  const auto found = id ? holds_.find(*id) : holds_.end();
  return found == holds_.end() ? nullptr : &found->second;
}

const lottery::Withdraw* Reference::withdrawal_of(std::string_view payout) const {
  const bool named = payout.starts_with("w");
  const auto id = named ? PurchaseId::parse("p" + std::string(payout.substr(1))) : std::nullopt;
  const auto found = id ? withdrawals_.find(*id) : withdrawals_.end();
  return found == withdrawals_.end() ? nullptr : &found->second;
}

std::int64_t Reference::amount_asked(const lottery::Withdraw& withdrawal) const {
  const std::int64_t* const asked = asked_.find({withdrawal.user, withdrawal.key});
  return asked == nullptr ? withdrawal.amount : *asked;
}

BankTotal Reference::bank_of(std::string_view purchase) const {
  const auto found = bank_.find(purchase);
  return found == bank_.end() ? BankTotal{} : found->second;
}

IntentId Reference::intent_of(const UserKey& key) const {
  const std::string* const found = intent_by_key_.find(key);
  return {key.first, found == nullptr ? "key " + key.second : *found};
}

const Intent* Reference::intent(const IntentId& id) const {
  const auto found = intents_.find(id);
  return found == intents_.end() ? nullptr : &found->second;
}

Tally Reference::tally() const {
  Tally tally;
  std::set<IntentId> satisfied;
  for (const auto& [id, purchase] : state_.purchases()) {
    tally.purchases_by_state[std::string(name(purchase.state))] += 1;
    const auto hold = holds_.find(id);
    if (purchase.state == PurchaseState::confirmed && hold != holds_.end()) {
      satisfied.insert(intent_of({hold->second.user, hold->second.key}));
    }
  }
  for (const auto& [reference, total] : bank_) {
    tally.charges += total.charges;
    tally.refunds += total.refunds;
  }
  tally.declines = static_cast<std::int64_t>(declined_.size());
  tally.tickets_sold = static_cast<std::int64_t>(state_.tickets().size());
  tally.intents = static_cast<std::int64_t>(intents_.size());
  for (const auto& [id, intent] : intents_) {
    tally.intents_satisfied += satisfied.contains(id) ? 1 : 0;
  }
  for (const auto& [payout, amount] : paid_out_) {
    tally.payouts += 1;
    tally.paid_out += amount;
  }
  std::map<std::pair<std::int64_t, std::string_view>, const Draw*> draws;
  for (const auto& [id, draw] : state_.draws()) {
    draws[{draw.closes_at_us, id}] = &draw;
  }
  for (const auto& [place, draw] : draws) {
    tally.draws.push_back(tally_of(std::string(place.second), *draw, state_));
  }
  return tally;
}

}  // namespace properties
