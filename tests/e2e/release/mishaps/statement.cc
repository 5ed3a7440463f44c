#include "tests/e2e/release/mishaps/statement.h"

#include <sqlite3.h>

#include <algorithm>
#include <memory>
#include <stdexcept>

#include "system/lottery/protocol/money.h"

namespace mishaps {
namespace {

struct Statement {
  std::map<std::string, int> charges;  // by purchase
  std::map<std::string, int> refunds;
  std::map<std::int64_t, std::int64_t> paid_out;  // by player
};

Statement statement_in(std::string& bytes) {
  sqlite3* opened = nullptr;
  sqlite3_open(":memory:", &opened);
  const std::unique_ptr<sqlite3, int (*)(sqlite3*)> database(opened, sqlite3_close);
  sqlite3_deserialize(opened, "main", reinterpret_cast<unsigned char*>(bytes.data()),
                      std::ssize(bytes), std::ssize(bytes), SQLITE_DESERIALIZE_READONLY);
  const auto add_row = [](void* sums, int, char** row, char**) {
    Statement& statement = *static_cast<Statement*>(sums);
    const std::string_view kind = row[0];
    const std::int64_t amount = std::atoll(row[2]);
    statement.charges[row[1]] += kind == "charge" ? 1 : 0;
    statement.refunds[row[1]] += kind == "refund" ? 1 : 0;
    statement.paid_out[payee_of(amount)] += kind == "payout" ? amount : 0;
    return SQLITE_OK;
  };
  Statement statement;
  if (sqlite3_exec(opened, "SELECT kind, reference, amount FROM journal", add_row, &statement,
                   nullptr) != SQLITE_OK) {
    throw std::runtime_error(std::string("the journal cannot be read: ") + sqlite3_errmsg(opened));
  }
  return statement;
}

// A restore refunds a lost purchase to the card. If staff had refunded it to the balance and that
// was paid out, the bank's journal does not show it, so the second refund can only be booked as a
// debt.
void judge_payouts(trial::Run& run, std::int64_t player, const Purse& purse, Statement& statement) {
  std::int64_t received = 0;
  std::int64_t also_on_the_card = 0;
  for (const auto& [what, amount] : purse.received) {
    const std::string purchase = what.substr(what.find(' ') + 1);
    const bool is_on_the_card =
        what.starts_with("refund ") &&
        statement.refunds[purchase] >= std::max(1, statement.charges[purchase]);
    received += amount;
    also_on_the_card += is_on_the_card ? amount : 0;
  }
  const std::int64_t paid = statement.paid_out[player];
  if (paid > received || paid + purse.balance > received - also_on_the_card) {
    run.violated("nobody is paid twice",
                 player_name(player) + " was owed " + lottery::money(received - also_on_the_card) +
                     ", and has " + lottery::money(paid) + " in payouts and a balance of " +
                     lottery::money(purse.balance));
  }
}

}  // namespace

// After a restore with a provider, a new purchase may have the id of a lost one.
void judge_statement(trial::Run& run, std::string database, const std::vector<Purse>& purses) {
  Statement statement = statement_in(database);
  std::set<std::string> tickets;
  for (std::int64_t player = 0; player < kPlayers; ++player) {
    const Purse& purse = purses.at(static_cast<std::size_t>(player));
    tickets.insert(purse.tickets.begin(), purse.tickets.end());
    judge_payouts(run, player, purse, statement);
  }
  for (const std::string& ticket : tickets) {
    if (statement.charges[ticket] == 0) {
      run.violated("each ticket is paid", "the bank has no charge for " + ticket, {ticket});
    }
  }
  for (const auto& [purchase, charges] : statement.charges) {
    const int kept = charges - statement.refunds[purchase];
    if (kept < 0 || kept > (tickets.contains(purchase) ? 1 : 0)) {
      run.violated("nobody is charged twice, or without a ticket",
                   purchase + " has " + std::to_string(charges) + " charges and " +
                       std::to_string(statement.refunds[purchase]) + " refunds",
                   {purchase});
    }
  }
}

}  // namespace mishaps
