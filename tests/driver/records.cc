#include "tests/driver/records.h"

#include <algorithm>
#include <set>

#include "system/replica/events.h"

namespace driver {

void Records::on_event(simnet::Time /*at*/, const std::string& host, const env::EventRef& event) {
  if (const auto* const elected = event.as<replica::Elected>();
      elected != nullptr && elected->term > term_) {
    term_ = elected->term;
    leader_ = host;
  } else if (const auto* const row = event.as<lottery::BankMoved>()) {
    journal_.try_emplace({!row->movement.empty(), row->sequence}, *row);
  } else if (const auto* const response = event.as<lottery::ClientReplied>()) {
    responses_.push_back(*response);
  }
}

void Records::on_books(simnet::Time /*at*/, const properties::Evidence& evidence) {
  log_ = &evidence.reference;
  const std::vector<properties::Folded>& entries = log_->folded();
  if (entries.front().entry.index == last_entry_ + 1) {
    keep(evidence.accounts, evidence.purchases);
  } else {  // a power cut has hidden the rows of an entry
    try {
      keep(properties::read_accounts(*evidence.books), properties::read_purchases(*evidence.books));
    } catch (const store::Error&) {
      return;
    }
  }
  last_entry_ = entries.back().entry.index;
  settled_draws_ = std::ranges::count_if(log_->state().draws(), [](const auto& draw) {
    return draw.second.state == properties::DrawState::settled;
  });
}

void Records::keep(const std::vector<properties::AccountRow>& accounts,
                   const std::vector<properties::PurchaseRow>& purchases) {
  for (const properties::AccountRow& row : accounts) {
    accounts_[row.id] = row.account;
  }
  for (const properties::PurchaseRow& row : purchases) {
    purchases_[row.id] = row;
  }
}

std::int64_t Records::tickets_of(std::string_view user) const {
  std::int64_t tickets = 0;
  for (const auto& [id, row] : purchases_) {
    tickets += row.state == "CONFIRMED" && (user.empty() || row.user == user) ? row.count : 0;
  }
  return tickets;
}

std::map<std::string, std::int64_t> Records::tickets_by_draw() const {
  std::map<std::string, std::int64_t> tickets;
  for (const auto& [id, row] : purchases_) {
    tickets[row.draw] += row.state == "CONFIRMED" ? row.count : 0;
  }
  return tickets;
}

std::map<std::string, std::int64_t> Records::charges_by_purchase() const {
  std::map<std::string, std::int64_t> charges;
  for (const auto& [place, row] : journal_) {
    if (row.kind == "charge" && row.again == 0) {
      ++charges[row.reference];
    }
  }
  return charges;
}

std::int64_t Records::balance_of(const std::string& user) const {
  std::int64_t balance = 0;
  for (const std::string& id :
       {properties::account::wallet(user), properties::account::debt(user)}) {
    balance += accounts_.contains(id) ? accounts_.at(id).free() : 0;
  }
  return balance;
}

std::vector<std::int64_t> Records::amounts_of(std::string_view user, std::string_view kind) const {
  std::vector<std::int64_t> amounts;
  for (const auto& [place, row] : journal_) {
    const lottery::Hold* const hold = log_->hold_of(row.reference);
    const lottery::Withdraw* const withdrawal = log_->withdrawal_of(row.reference);
    const bool is_own = (hold != nullptr && hold->user == user) ||
                        (withdrawal != nullptr && withdrawal->user == user);
    if (is_own && row.kind == kind && row.again == 0) {
      amounts.push_back(row.amount);
    }
  }
  return amounts;
}

std::vector<std::string> Records::outcomes_of(std::string_view user, std::string_view type) const {
  constexpr std::int64_t kFirstRefusal = 300;
  std::vector<std::string> outcomes;
  std::set<std::string> keys;
  for (const lottery::ClientReplied& response : responses_) {
    if (response.user == user && response.operation == type && keys.insert(response.key).second) {
      outcomes.push_back(response.status < kFirstRefusal ? "ok"
                                                         : properties::error_word(response.body));
    }
  }
  return outcomes;
}

}  // namespace driver
