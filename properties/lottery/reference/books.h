// The reference's double-entry books: accounts and transfers in plain maps, written from the
// specification and sharing no code with the ledger under test. It refuses nothing, not even an
// overdraft: the rules in ledger.h decide, and the properties judge.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "properties/lottery/reference/table_rows.h"

namespace properties {

struct Account {
  std::string ledger;  // "tickets" or "money"
  std::int64_t debits_pending = 0;
  std::int64_t debits_posted = 0;
  std::int64_t credits_pending = 0;
  std::int64_t credits_posted = 0;
  bool operator==(const Account&) const = default;

  bool empty() const {
    return debits_pending == 0 && debits_posted == 0 && credits_pending == 0 && credits_posted == 0;
  }
  // What may still be debited. Pending debits count as gone.
  std::int64_t free() const { return credits_posted - debits_posted - debits_pending; }
  std::int64_t balance() const { return credits_posted - debits_posted; }
};

struct Transfer {
  std::string debit;
  std::string credit;
  std::int64_t amount = 0;
  std::string state;  // pending, posted, void, expired
  bool operator==(const Transfer&) const = default;
};

namespace account {
std::string mint(std::string_view draw, std::string_view sku);
std::string stock(std::string_view draw, std::string_view sku);
std::string sold(std::string_view draw, std::string_view sku);
std::string clearing(std::string_view bank_key);
std::string suspense(std::string_view purchase);
std::string pool(std::string_view draw);
std::string reserve(std::string_view draw);
std::string series(std::string_view name);
std::string wallet(std::string_view user);
std::string debt(std::string_view user);
inline constexpr std::string_view kHouse = "HOUSE";
inline constexpr std::string_view kSettled = "SETTLED";
inline constexpr std::string_view kCapital = "CAPITAL";

// "STOCK" of "STOCK[d,s]"; the whole id when there are no brackets.
std::string_view kind(std::string_view id);
// The user of a WALLET or DEBT; empty for any other account.
std::string owner_of_balance(std::string_view id);
}  // namespace account

class ReferenceBooks {
 public:
  struct Move {
    std::string id;
    std::string_view ledger;
    std::string debit;
    std::string credit;
    std::int64_t amount = 0;
  };
  // Both ignore an amount of 0. REQUIRES: the id is new.
  void post(Move move);
  void pend(Move move);
  // Ends the pending transfer `id` as posted, void or expired; does nothing if it is not pending.
  void resolve(const std::string& id, std::string_view state);

  const Account& account(std::string_view id) const;  // zeros when unknown
  const Transfer* transfer(std::string_view id) const;
  const std::map<std::string, Account, std::less<>>& accounts() const { return accounts_; }
  const std::map<std::string, Transfer, std::less<>>& transfers() const { return transfers_; }

  // Accounts changed since forget_touched(), each possibly more than once.
  const std::vector<std::string>& touched() const { return touched_; }
  void forget_touched() { touched_.clear(); }

  void begin_from(store::Database& books);  // checkpoint.cc

 private:
  Account& open(std::string_view ledger, const std::string& id);

  std::map<std::string, Account, std::less<>> accounts_;
  std::map<std::string, Transfer, std::less<>> transfers_;
  std::vector<std::string> touched_;
};

}  // namespace properties
