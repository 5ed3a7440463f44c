#include "tests/e2e/release/mishaps/statement.h"

#include <sqlite3.h>

#include <algorithm>
#include <memory>
#include <stdexcept>
#include <string_view>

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

void judge_staff_credits(trial::Run& run, std::int64_t player, const Purse& purse,
                         const StaffCredits& staff) {
  for (const auto& [whose, name] : staff.confirmed) {
    if (whose == player && !purse.credits.contains(name)) {
      run.violated("only a restore loses a confirmed credit",
                   player_name(player) + " lacks " + name);
    }
  }
  for (const auto& [name, amount] : purse.credits) {
    if (!name.starts_with(kPrize) && !staff.attempted.contains({player, name})) {
      run.violated("nobody has a credit that was not given, or that a restore has lost",
                   player_name(player) + " has " + name);
    }
  }
}

// A refund to the balance is not owed if the card has got the price back as well.
std::int64_t owed_for(const Credits& credits, Statement& statement) {
  std::int64_t owed = 0;
  for (const auto& [name, amount] : credits) {
    if (name.starts_with(kRefund)) {
      const std::string purchase = name.substr(std::string_view(kRefund).size());
      if (statement.refunds[purchase] >= std::max(1, statement.charges[purchase])) {
        continue;
      }
    }
    owed += amount;
  }
  return owed;
}

// A restore loses credits, but no payout. So a player whose lost credit was paid out has a balance
// below zero, and the sum is still exact. A debt must not excuse every payout, though: none exceeds
// what the player has ever had.
void judge_payouts(trial::Run& run, std::int64_t player, const Purse& purse, Statement& statement) {
  const std::int64_t paid = statement.paid_out[player];
  const std::int64_t owed = owed_for(purse.credits, statement);
  const std::int64_t held = purse.balance + purse.leaving;
  if (paid + held != owed) {
    run.violated(paid + held > owed ? "nobody is paid twice" : "nobody is paid too little",
                 player_name(player) + " was owed " + lottery::money(owed) + ", and has " +
                     lottery::money(paid) + " in payouts and " + lottery::money(held) +
                     " on the balance or under way");
  }
  std::int64_t ever_received = 0;
  for (const auto& [name, amount] : purse.ever_received) {
    ever_received += amount;
  }
  if (paid > ever_received) {
    run.violated("nobody is paid twice", player_name(player) + " has " + lottery::money(paid) +
                                             " in payouts, and has only ever received " +
                                             lottery::money(ever_received));
  }
}

}  // namespace

// After a restore with a provider, a new purchase may have the id of a lost one.
void judge_statement(trial::Run& run, std::string database, const std::vector<Purse>& purses,
                     const StaffCredits& staff) {
  Statement statement = statement_in(database);
  std::set<std::string> tickets;
  for (std::int64_t player = 0; player < kPlayers; ++player) {
    const Purse& purse = purses.at(static_cast<std::size_t>(player));
    tickets.insert(purse.tickets.begin(), purse.tickets.end());
    judge_staff_credits(run, player, purse, staff);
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
