// S86: when everything has finished, each user's balance is what the lottery owes that user, and
// the operator has the rest of the money at the bank. Nobody pays or withdraws more than their
// balance.
//
// Oracle: statements.h, against the accounts of the final ledger database. Blind: errors that
// cancel out for one user; staff who take back less than they should after a dispute; a request of
// staff that is wrong before it reaches the log. An audit is not checked, because its log may lack
// the beginning. If a crash has lost the ledger's response to a command, that of the reference
// counts.
#include <map>
#include <set>
#include <string>

#include "properties/lottery/evidence/property.h"
#include "properties/lottery/sales/statements.h"
#include "system/lottery/protocol/money.h"

namespace properties {
namespace {

// These accounts say where the money is, and not whose it is.
bool stands_for_the_bank(std::string_view id) {
  return id == account::kSettled || id == "FEES" || account::kind(id) == "CLEARING";
}

}  // namespace

class MoneyOwed final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  void add_entry(simnet::Time at, const lottery::Entry& entry,
                 const std::vector<lottery::CommandReply>& responses, store::Database* books);
  void check_user(simnet::Time at, const std::string& user, const Statement& statement,
                  std::int64_t balance);

  Statements statements_;
  std::int64_t last_entry_ = 0;
  std::set<UserKey> debits_;  // the accepted requests to pay or withdraw from a balance
};

void MoneyOwed::on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
  if (evidence.is_audit()) {
    return;
  }
  if (const auto* const row = event.as<lottery::BankMoved>()) {
    statements_.add(*row);
  }
  const std::vector<Folded>& entries = evidence.reference.folded();
  for (const Folded& folded : entries) {
    if (folded.entry.index > last_entry_) {
      last_entry_ = folded.entry.index;
      add_entry(at, folded.entry, replies_told(folded, event),
                &folded == &entries.back() ? evidence.books : nullptr);
    }
  }
}

// `books`: as they are after this entry; may be null.
void MoneyOwed::add_entry(simnet::Time at, const lottery::Entry& entry,
                          const std::vector<lottery::CommandReply>& responses,
                          store::Database* books) {
  constexpr std::int64_t kFirstRefusal = 300;
  std::set<std::string> debited;
  for (std::size_t i = 0; i < std::min(entry.commands.size(), responses.size()); ++i) {
    const lottery::Command& command = entry.commands[i];
    statements_.add(command, responses[i], std::to_string(entry.index) + "." + std::to_string(i));
    const auto note_debit = [&](const auto* request) {
      if (request != nullptr && responses[i].status < kFirstRefusal &&
          debits_.emplace(request->user, request->key).second) {
        debited.insert(request->user);
      }
    };
    note_debit(std::get_if<lottery::Spend>(&command));
    note_debit(std::get_if<lottery::Withdraw>(&command));
    if (std::holds_alternative<lottery::CorrectBalance>(command) ||
        std::holds_alternative<lottery::SettleStray>(command)) {
      debited.clear();  // staff may take a balance below zero
    }
  }
  for (const std::string& user : books == nullptr ? std::set<std::string>() : debited) {
    const std::int64_t balance = read_account(*books, account::wallet(user)).free() +
                                 read_account(*books, account::debt(user)).balance();
    expect(balance >= 0, at, "{} has used more than the balance in entry {}, which leaves {}", user,
           as_entry(entry.index), lottery::money(balance));
  }
}

void MoneyOwed::check_user(simnet::Time at, const std::string& user, const Statement& statement,
                           std::int64_t balance) {
  using lottery::money;
  expect(balance <= statement.owed() && balance >= statement.owed() - statement.taken_back_max, at,
         [&] {
           return fmt::format(
               "{} has a balance of {}, but is owed {}: {} paid by card, {} won and {} from staff, "
               "less {} for tickets and {} paid "
               "out",
               user, money(balance), money(statement.owed()), money(statement.paid_in),
               money(statement.won), money(statement.adjusted), money(statement.spent),
               money(statement.paid_out));
         });
}

void MoneyOwed::at_end(const FinalState& final, const Reference& /*reference*/) {
  if (last_entry_ == 0 || !final.healed ||
      !final.unfinished.empty()) {  // L1 reports what is unfinished
    return;
  }
  store::Database& books = *final.furthest().books;
  std::map<std::string, Statement> statements = statements_.of_users(books);
  std::map<std::string, std::int64_t> balances;
  std::int64_t of_users = 0;
  std::int64_t of_operator = 0;
  for (const auto& [id, sums] : read_accounts(books)) {
    if (const std::string user = account::owner_of_balance(id); !user.empty()) {
      statements.try_emplace(user);
      balances[user] += sums.free();
      of_users += sums.free();
    } else if (sums.ledger == "money" && !stands_for_the_bank(id)) {
      of_operator += sums.balance();
    }
  }
  for (const auto& [user, statement] : statements) {
    check_user(final.at, user, statement, balances[user]);
  }
  const std::int64_t at_bank = statements_.at_bank();
  expect(of_operator == at_bank - of_users, final.at,
         "the operator's accounts hold {} before fees, but the bank has {}, of which users are "
         "owed {}",
         lottery::money(of_operator), lottery::money(at_bank), lottery::money(of_users));
}

template Checker make_property<MoneyOwed>(const SharedEvidence&);

}  // namespace properties
