// Double-entry accounts in two ledgers, money and tickets, with two-phase transfers: pending ->
// posted | void | expired, resolved once. A pending amount counts against the limit of the account
// it debits, so posting can never break the limit. Transfers are append-only except for that one
// resolution; an id is used once. After TigerBeetle, docs/coding/two-phase-transfers.md.
//
// Limited accounts (STOCK, SUSPENSE, POOL, RESERVE, SERIES, WALLET, HOUSE) never have
// debits_pending + debits_posted > credits_posted. This file is the only place
// that enforces it.
//
// The commands of an entry mostly change the same few accounts. Books collects these changes, and
// flush() writes each account once per entry. Transfers are written immediately.
//
// Limits: Books does not check that debits equal credits over all accounts; the properties do.
//
// Decisions:
// - The account just read is passed to `Books::pend`. Hold reads STOCK once; the limit is checked
//   on that reading, in one place, inside the transaction that writes.
// - No CHECK constraint repeats a limit. A second check would hide that the first one is broken.
//   The properties check the limits from outside.
// - A broken rule inside `books` throws. It is a bug of the caller: the transaction rolls back, and
//   the process stops. Whether a user is refused is decided before.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "system/store/database.h"

namespace lottery {

enum class Ledger { money, tickets };

// How a pending transfer ends. `voided`: by a decision; `expired`: by the clock.
enum class Resolution { posted, voided, expired };

struct Account {
  std::string id;
  std::int64_t debits_pending = 0;
  std::int64_t debits_posted = 0;
  std::int64_t credits_pending = 0;
  std::int64_t credits_posted = 0;

  // What may still be debited from a limited account.
  std::int64_t spare() const { return credits_posted - debits_posted - debits_pending; }
};

struct Transfer {
  std::string id;
  std::string debit;
  std::string credit;
  std::int64_t amount = 0;
};

// The transfer would overdraw a limited account. This is a bug of the caller: where a user may be
// refused, the rule checks first.
class OverLimit : public store::Error {
 public:
  explicit OverLimit(const Transfer& transfer);
};

// The ids of accounts. All rules use these functions, so each account has one spelling.
std::string mint_account(std::string_view draw, std::string_view sku);
std::string stock_account(std::string_view draw, std::string_view sku);
std::string sold_account(std::string_view draw, std::string_view sku);
std::string clearing_account(std::string_view bank_key);
std::string suspense_account(std::string_view purchase);
std::string pool_account(std::string_view draw);
std::string reserve_account(std::string_view draw);
std::string series_account(std::string_view series);
std::string wallet_account(std::string_view user);
std::string debt_account(std::string_view user);
inline constexpr std::string_view kHouseAccount = "HOUSE";
inline constexpr std::string_view kSettledAccount = "SETTLED";
inline constexpr std::string_view kCapitalAccount = "CAPITAL";
inline constexpr std::string_view kFeesAccount = "FEES";
inline constexpr std::string_view kDisputesAccount = "DISPUTES";

class Books {
 public:
  explicit Books(store::Database& database) : database_(database) {}

  // Call begin() at the start of each entry, which drops the cached accounts, and flush() at
  // its end, which writes the changed ones. REQUIRES: nothing else changes the accounts.
  void begin() { known_.clear(); }
  void flush();

  // All zero when no transfer has named it yet.
  Account account(std::string_view id);
  // What is free on the wallet, less the debt. It may be below 0.
  std::int64_t balance_of(std::string_view user);
  // The amount, when the transfer exists in any state.
  std::optional<std::int64_t> amount_of(std::string_view transfer);
  // The same, but below 0 if `account` is not the one that it debits.
  std::optional<std::int64_t> taken_by(std::string_view transfer, std::string_view account);

  // What a posted or pending transfer adds to the account; below 0: what it takes. Else 0.
  std::int64_t change_of(std::string_view account, std::string_view transfer);

  // Writes a posted transfer; nothing when the amount is 0. Errors: OverLimit; store::Error when
  // the id is used.
  void post(Ledger ledger, const Transfer& transfer);
  // Writes a pending transfer. `debit` is the account as just read; saves a read.
  // REQUIRES: nothing was written to that account since. Errors: as post().
  void pend(Ledger ledger, const Transfer& transfer, const Account& debit);
  // Errors: store::Error when the transfer is not pending.
  void resolve(std::string_view transfer, Resolution resolution);

 private:
  struct Known {
    Account account;
    std::string_view ledger;  // set where the row may have to be created
    bool changed = false;
  };

  void append(const Transfer& transfer, std::string_view state);
  Account read(std::string_view id);
  Known& known(std::string_view id);
  // The account, for the caller to change. Pass the ledger when the account may be new.
  Account& changing(std::string_view id);
  Account& changing(std::string_view id, Ledger ledger);

  store::Database& database_;
  std::map<std::string, Known, std::less<>> known_;
};

}  // namespace lottery
