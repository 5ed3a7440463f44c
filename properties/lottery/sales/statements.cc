#include "properties/lottery/sales/statements.h"

#include <algorithm>

#include "system/rpc/codec.h"
#include "system/store/database.h"

namespace properties {
namespace {

// Above 0 if the money has come to the lottery.
std::int64_t inflow_of(const lottery::BankMoved& row) {
  const bool comes_in =
      row.kind == "charge" || row.kind == "refund_failure" || row.kind == "dispute_reversal";
  return comes_in ? row.amount : -row.amount;
}

// What has moved on the card for one purchase.
struct CardTotal {
  std::int64_t kept = 0;      // charges less refunds
  std::int64_t disputed = 0;  // returned by disputes
  bool has_failed_refund = false;
};

}  // namespace

template <>
void Statements::note(const lottery::OpenDraw& /*open*/, const Request& request) {
  note_price(request);
}

template <>
void Statements::note(const lottery::AmendDraw& /*amend*/, const Request& request) {
  note_price(request);
}

void Statements::note_price(const Request& request) {
  if (const auto draw = rpc::try_decode<lottery::DrawView>(request.response.body)) {
    prices_[draw->draw] = draw->price;
  }
}

// Purchases and payouts are named after the place of their request.
template <>
void Statements::note(const lottery::Hold& hold, const Request& request) {
  orders_["p" + request.place] = {.user = hold.user, .ticket_price = prices_[hold.draw]};
}

template <>
void Statements::note(const lottery::Withdraw& withdraw, const Request& request) {
  payees_["w" + request.place] = withdraw.user;
}

// The user keeps the tickets, and is owed whatever was paid for them.
template <>
void Statements::note(const lottery::RefundPurchase& refund, const Request& /*request*/) {
  orders_[refund.purchase].ticket_price = 0;
}

template <>
void Statements::note(const lottery::CorrectBalance& correction, const Request& /*request*/) {
  corrections_.try_emplace({correction.customer, correction.id}, correction.amount);
}

template <>
void Statements::note(const lottery::DecideDispute& decision, const Request& request) {
  if (const auto dispute = rpc::try_decode<lottery::DisputeView>(request.response.body)) {
    taken_back_.try_emplace(
        decision.dispute,
        Adjustment{.user = dispute->user, .amount = std::min(decision.take_back, dispute->amount)});
  }
}

template <>
void Statements::note(const lottery::SettleStray& settlement, const Request& /*request*/) {
  settled_.try_emplace(settlement.movement, settlement.customer);
}

void Statements::add(const lottery::Command& request, const lottery::CommandReply& response,
                     const std::string& place) {
  constexpr std::int64_t kFirstRefusal = 300;
  if (response.status < kFirstRefusal) {
    std::visit(
        [&](const auto& command) { this->note(command, {.response = response, .place = place}); },
        request);
  }
}

void Statements::add(const lottery::BankMoved& row) {
  const std::string id = row.movement.empty()
                             ? std::string(lottery::kBankRowPrefix) + std::to_string(row.sequence)
                             : row.movement;
  rows_.try_emplace({id, row.key}, row);
}

bool Statements::is_matched(const lottery::BankMoved& row) const {
  return orders_.contains(row.reference) || payees_.contains(row.reference);
}

std::int64_t Statements::at_bank() const {
  std::int64_t sum = 0;
  for (const auto& [name, row] : rows_) {
    sum += is_matched(row) || settled_.contains(name.first) ? inflow_of(row) : 0;
  }
  return sum;
}

std::map<std::string, Statement> Statements::of_users(store::Database& results) const {
  std::map<std::string, Statement> all;
  std::map<std::string, CardTotal> cards;  // by purchase
  for (const auto& [name, row] : rows_) {
    if (const auto payee = payees_.find(row.reference); payee != payees_.end()) {
      all[payee->second].paid_out -= inflow_of(row);
    } else if (orders_.contains(row.reference) && row.kind.starts_with("dispute")) {
      cards[row.reference].disputed -= inflow_of(row);
    } else if (orders_.contains(row.reference)) {
      cards[row.reference].kept += inflow_of(row);
      cards[row.reference].has_failed_refund |= row.kind == "refund_failure";
    } else if (const auto settled = settled_.find(name.first);
               settled != settled_.end() && !settled->second.empty()) {
      all[settled->second].adjusted += inflow_of(row);
    }
  }

  std::map<std::string, std::int64_t> tickets;  // by purchase
  for (store::Query row = results.query("SELECT purchase FROM tickets"); row.step();) {
    ++tickets[row.text(0)];
  }
  for (const auto& [purchase, order] : orders_) {
    const CardTotal& card = cards[purchase];
    const std::int64_t cost = tickets[purchase] * order.ticket_price;
    // A dispute takes the place of a refund that is due. But a failed refund goes to the balance,
    // and staff then decide on the dispute, whichever came first.
    const std::int64_t returned =
        card.has_failed_refund
            ? 0
            : std::min(std::max<std::int64_t>(card.kept - cost, 0), card.disputed);
    all[order.user].paid_in += card.kept - returned;
    all[order.user].spent += cost;
  }

  for (store::Query row = results.query("SELECT t.owner, p.amount FROM wins w "
                                        "JOIN tickets t ON t.draw = w.draw AND t.number = w.ticket "
                                        "JOIN prizes p ON p.draw = w.draw AND p.tier = w.tier");
       row.step();) {
    all[row.text(0)].won += row.integer(1);
  }
  for (const auto& [correction, amount] : corrections_) {
    all[correction.first].adjusted += amount;
  }
  for (const auto& [dispute, taken] : taken_back_) {
    all[taken.user].taken_back_max += taken.amount;
  }
  return all;
}

}  // namespace properties
