// Purchases of settled draws in the archive. Each moves with all rows that are its own: tickets,
// receipt, job, transfers and accounts, and the stock of its number. Its place is that of its Hold
// in the log.
//
// The rules know nothing of this: a purchase that a command names is brought back into the books
// first, and stays there. So does one that was not over when its turn came. What the books have
// counts. A draw that is not settled holds up the purchases from its first one on.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>

#include "system/lottery/rules/draws.h"
#include "system/lottery/rules/purchase_table.h"
#include "system/lottery/rules/shelf.h"

namespace lottery {

class OldPurchases final : public Shelf {
 public:
  OldPurchases(store::Database& database, store::Archive& archive, Draws& draws,
               PurchaseTable& purchases)
      : Shelf(database, archive, "purchases"), draws_(draws), purchases_(purchases) {}

  std::int64_t newest(std::int64_t entry) override;

  void bring_back_for(const Command& command);
  // For reads, which must not change the books: books in memory that hold nothing but the purchase
  // whose id is part of `name`. Null when the archive does not have it. Valid until the next call.
  store::Database* look_at(std::string_view name);
  // Adds what the archive has to the tickets from `first` to `last` that the books have.
  void add_tickets(std::string_view draw, std::int64_t first, std::int64_t last, TicketRows& found);

 private:
  // The numbers of the first and the last ticket, by draw.
  using TicketRanges = std::map<std::string, std::pair<std::int64_t, std::int64_t>>;

  std::int64_t take(std::int64_t last, store::PackedRows& rows) override;
  std::int64_t take_purchases(std::int64_t last, store::PackedRows& rows, TicketRanges& tickets);
  std::vector<std::string> ids_in(std::int64_t entry);  // that have not had their turn
  bool is_over(const Purchase& purchase);
  void take_rows_of(const Purchase& purchase, const Draw& draw, store::PackedRows& rows);
  std::vector<store::ArchivedRow> rows_named_in(std::string_view name);
  void bring_back(std::string_view name);
  store::Database& show(const std::vector<store::ArchivedRow>& rows, bool with_transfers);

  Draws& draws_;
  PurchaseTable& purchases_;
  std::optional<store::Database> shown_;
};

}  // namespace lottery
