#include "tests/release/mishaps/statement.h"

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

// A purchase that was refunded to the card is not refunded to the balance as well.
std::int64_t owed_to(const Purse& purse, Statement& statement) {
  std::int64_t owed = 0;
  for (const auto& [what, amount] : purse.received) {
    const std::string purchase = what.substr(what.find(' ') + 1);
    const bool is_on_the_card =
        what.starts_with("refund ") &&
        statement.refunds[purchase] >= std::max(1, statement.charges[purchase]);
    owed += is_on_the_card ? 0 : amount;
  }
  return owed;
}

}  // namespace

// After a restore with a provider, a new purchase may have the id of a lost one.
void judge_statement(trial::Run& run, std::string database, const std::vector<Purse>& purses) {
  Statement statement = statement_in(database);
  std::set<std::string> tickets;
  for (std::int64_t player = 0; player < kPlayers; ++player) {
    const Purse& purse = purses.at(static_cast<std::size_t>(player));
    tickets.insert(purse.tickets.begin(), purse.tickets.end());
    const std::int64_t has = statement.paid_out[player] + std::max<std::int64_t>(purse.balance, 0);
    if (const std::int64_t owed = owed_to(purse, statement); has > owed) {
      run.violated("nobody is paid twice", player_name(player) + " was owed " +
                                               lottery::money(owed) + ", and has " +
                                               lottery::money(has) + " in payouts and balance");
    }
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
