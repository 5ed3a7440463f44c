// The rows of the ledger's books as the properties read them: through the
// ledger's own connection during an event, or from the disk at the end.
//
// A page that is not cached is read through the ledger's VFS. Such a read fails with store::Error
// when the disk has lost its power.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "properties/lottery/evidence/outside.h"
#include "properties/lottery/reference/reference.h"
#include "system/store/database.h"

namespace properties {

struct AccountRow {
  std::string id;
  Account account;  // zeros when the books have no such row
};

struct TransferRow {
  std::string id;
  Transfer transfer;
};

struct PurchaseRow {
  std::string id;
  std::string user;
  std::string draw;
  std::string sku;
  std::int64_t count = 0;
  std::int64_t price = 0;
  std::int64_t draw_version = 0;
  std::string state;
  std::int64_t attempt = 0;
  std::string hold_state;  // of the transfer hold:<id>; empty when there is none
};

struct TicketRow {
  std::string draw;
  std::int64_t number = 0;
  std::string purchase;
};

std::vector<AccountRow> read_accounts(store::Database& books);
std::vector<TransferRow> read_transfers(store::Database& books);
std::vector<PurchaseRow> read_purchases(store::Database& books);  // hold_state left empty
std::vector<TicketRow> read_tickets(store::Database& books);

Account read_account(store::Database& books, std::string_view id);
std::optional<PurchaseRow> read_purchase(store::Database& books, std::string_view id);
// The purchases of `ids` that the books contain. REQUIRES: `ids` is sorted and has no duplicates.
std::vector<PurchaseRow> read_purchases(store::Database& books, std::span<const std::string> ids);

// What the properties may examine during one event. Valid only during that event.
struct Evidence {
  const Reference& reference;
  store::Database* books = nullptr;    // null: the event has none
  std::vector<AccountRow> accounts;    // those that the folded entries may have changed
  std::vector<PurchaseRow> purchases;  // the same, if the books contain them
  const Outside* outside = nullptr;    // null in an audit

  // Of a lottery that ran for real. Nobody knows what has struck it, or the true time.
  bool is_audit() const { return outside == nullptr; }
  bool may_be_damaged(std::int64_t node) const {
    return is_audit() || outside->disk_may_be_damaged(node);
  }
};

// Reads the rows that concern the entries just folded: those that the rules changed, and those that
// a ledger that breaks the rules might have changed.
void gather(Evidence& evidence);

}  // namespace properties
