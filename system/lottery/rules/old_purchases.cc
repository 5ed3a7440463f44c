#include "system/lottery/rules/old_purchases.h"

#include <algorithm>
#include <charconv>

#include "system/lottery/rules/books.h"
#include "system/lottery/rules/draw_results.h"
#include "system/lottery/rules/payment_table.h"
#include "system/lottery/rules/schema.h"
#include "system/lottery/rules/tracepoints.h"
#include "system/probe/probe.h"
#include "system/probe/threshold.h"

namespace lottery {
namespace {

constexpr auto kPlacesPerEntry = static_cast<std::int64_t>(kMaxCommandsPerEntry);
// About a hundred purchases.
const probe::Threshold<std::size_t> kPurchaseBlock_bytes{
    "archive.purchase_block_bytes", 120'000, {500, 4000}};
const probe::Threshold<std::int64_t> kEntriesPerBlock{"archive.entries_per_block", 2048, {4, 32}};

std::int64_t place_in_log(const Purchase& purchase) {
  return purchase.entry * kPlacesPerEntry + purchase.position;
}

// Of the purchase p12.3 in "p12.3", "receipt:p12.3" or "charge-p12.3-1".
std::optional<std::int64_t> place_named_in(std::string_view name) {
  name.remove_prefix(std::min(name.find_first_of("123456789"), name.size()));
  std::int64_t entry = 0;
  std::uint16_t position = 0;
  const auto [dot, error] = std::from_chars(name.begin(), name.end(), entry);
  if (error != std::errc() || entry > INT64_MAX / kPlacesPerEntry / 2 || dot == name.end() ||
      *dot != '.' || std::from_chars(dot + 1, name.end(), position).ec != std::errc()) {
    return std::nullopt;
  }
  return entry * kPlacesPerEntry + position;
}

// Some rows of a table.
struct Selection {
  Selection(std::string name, const std::string& where)
      : table(std::move(name)),
        select("SELECT * FROM " + table + " WHERE " + where),
        remove("DELETE FROM " + table + " WHERE " + where) {}

  std::string table;
  std::string select;
  std::string remove;
};
const Selection kOwnPurchase("purchases", "id = ?1");
const Selection kOwnTickets("tickets", "draw = ?1 AND number >= ?2 AND number < ?3");
const Selection kOwnJob("jobs", "id = ?1");
const Selection kOwnReceipt("receipts", "purchase = ?1");
const Selection kOwnTransfer("transfers", "id = ?1");
const Selection kOwnPayment("payments", "key = ?1");
const Selection kOwnAccount("accounts", "id = ?1");

}  // namespace

std::int64_t OldPurchases::newest(std::int64_t entry) { return entry * kPlacesPerEntry - 1; }

std::int64_t OldPurchases::take(std::int64_t last, store::PackedRows& rows) {
  TicketRanges tickets;
  const std::int64_t reached = take_purchases(last, rows, tickets);
  for (const auto& [draw, range] : tickets) {
    database_.run("INSERT INTO archive_tickets VALUES (?1, ?2, ?3, ?4)", draw, range.second,
                  range.first, reached);
  }
  return reached;
}

std::int64_t OldPurchases::take_purchases(std::int64_t last, store::PackedRows& rows,
                                          TicketRanges& tickets) {
  const std::int64_t first_entry = (moved() + 1) / kPlacesPerEntry;
  last = std::min(last, newest(first_entry + kEntriesPerBlock));
  for (std::int64_t entry = first_entry; entry <= last / kPlacesPerEntry; ++entry) {
    for (const std::string& id : ids_in(entry)) {
      const Purchase purchase = purchases_.find(id).value();
      const Draw draw = draws_.find(purchase.draw).value();
      if (draw.game.empty()) {
        continue;  // it is never settled
      }
      if (draw.state != DrawState::settled || rows.bytes().size() >= kPurchaseBlock_bytes) {
        return place_in_log(purchase) - 1;
      }
      if (!is_over(purchase)) {
        probe::hit<"archive.purchase_stayed">();
        probe::tracepoint(PurchaseStayed{id});
        continue;
      }
      take_rows_of(purchase, draw, rows);
      if (purchase.state == PurchaseState::confirmed) {
        auto& [lowest, highest] = tickets.try_emplace(draw.id, INT64_MAX, 0).first->second;
        lowest = std::min(lowest, purchase.first_ticket);
        highest = std::max(highest, purchase.first_ticket + purchase.count - 1);
      }
    }
  }
  return last;
}

std::vector<std::string> OldPurchases::ids_in(std::int64_t entry) {
  const std::string prefix = "p" + std::to_string(entry);
  store::Query query = database_.query(
      "SELECT id FROM purchases WHERE id > ?1 AND id < ?2 AND position > ?3 ORDER BY position",
      prefix + ".", prefix + "/", moved() - entry * kPlacesPerEntry);
  return query.all_texts();
}

// Leases find what waits for the bank or for a worker without naming it.
bool OldPurchases::is_over(const Purchase& purchase) {
  if (purchase.call_due_us == kNeverDue_us &&
      std::ranges::any_of(PaymentTable(database_).of(purchase.id), &Payment::is_open)) {
    return false;
  }
  return purchase.state != PurchaseState::abandoning &&
         purchase.state != PurchaseState::refunding &&
         !database_
              .query("SELECT 1 FROM jobs WHERE id = ?1 AND state <> 'DONE'",
                     "receipt:" + purchase.id)
              .step();
}

void OldPurchases::take_rows_of(const Purchase& purchase, const Draw& draw,
                                store::PackedRows& rows) {
  probe::hit<"archive.purchase_moved">();
  probe::tracepoint(PurchaseArchived{purchase.id});
  const auto take = [&](const Selection& which, const auto&... values) {
    bool found = false;
    for (store::Query row = database_.query(which.select, values...); row.step(); found = true) {
      rows.add(place_in_log(purchase), which.table, row);
    }
    if (found) {
      database_.run(which.remove, values...);
    }
  };
  const auto take_bank_call = [&](const char* transfer, const std::string& key) {
    if (!key.empty()) {
      take(kOwnTransfer, transfer + key);
      take(kOwnTransfer, "settle:" + key);
      take(kOwnAccount, clearing_account(key));
    }
  };
  take(kOwnPurchase, purchase.id);
  take(kOwnTransfer, "hold:" + purchase.id);
  take(kOwnAccount, suspense_account(purchase.id));
  take_bank_call("capture:", purchase.bank_key);
  take_bank_call("refund:", purchase.refund_key);
  if (purchase.call_due_us == kNeverDue_us) {
    take(kOwnTransfer, "fee:" + purchase.bank_key);
    for (const Payment& payment : PaymentTable(database_).of(purchase.id)) {
      take(kOwnPayment, payment.key);
    }
  }
  if (purchase.state == PurchaseState::confirmed) {
    take(kOwnTickets, draw.id, purchase.first_ticket, purchase.first_ticket + purchase.count);
    take(kOwnJob, "receipt:" + purchase.id);
    take(kOwnReceipt, purchase.id);
    for (const char* transfer : {"balance:", "pool:", "house:"}) {
      take(kOwnTransfer, transfer + purchase.id);
    }
  }
  if (draw.game == kNumbered) {  // no reply depends on the stock of a number once the sale is over
    take(kOwnTransfer, "mint:" + draw.id + ":" + purchase.sku);
    for (const auto account : {mint_account, stock_account, sold_account}) {
      take(kOwnAccount, account(draw.id, purchase.sku));
    }
  }
}

std::vector<store::ArchivedRow> OldPurchases::rows_named_in(std::string_view name) {
  const std::optional<std::int64_t> place = place_named_in(name);
  return place ? archived(*place) : std::vector<store::ArchivedRow>();
}

void OldPurchases::bring_back(std::string_view name) {
  const std::vector<store::ArchivedRow> rows = rows_named_in(name);
  probe::hit_if<"archive.purchase_brought_back">(!rows.empty());
  for (const store::ArchivedRow& row : rows) {
    probe::tracepoint(RowBroughtBack{});
    row.insert_into(database_);
  }
}

void OldPurchases::bring_back_for(const Command& command) {
  std::visit(
      [this](const auto& known) {
        if constexpr (requires { known.purchase == known.user; }) {
          // Ids can be guessed, and nobody may fill the books with the purchases of others.
          store::Database* const old = this->look_at(known.purchase);
          if (old != nullptr &&
              old->query("SELECT 1 FROM purchases WHERE user = ?1", known.user).step()) {
            this->bring_back(known.purchase);
          }
        } else if constexpr (requires { known.purchase; }) {
          this->bring_back(known.purchase);
        } else if constexpr (requires { known.payment; }) {
          this->bring_back(known.payment);
        } else if constexpr (requires { known.job; }) {
          this->bring_back(known.job);
        }
      },
      command);
  if (const auto* row = std::get_if<RecordSettlement>(&command)) {
    bring_back(row->key);  // which a bank may put beside another purchase
  }
}

store::Database& OldPurchases::show(const std::vector<store::ArchivedRow>& rows,
                                    bool with_transfers) {
  if (shown_) {
    shown_->run("ROLLBACK");
  } else {
    create_schema(shown_.emplace(env::DatabaseFile{":memory:", ""}));
  }
  shown_->run("BEGIN");
  for (const store::ArchivedRow& row : rows) {
    // No read needs the accounts.
    if (row.table != kOwnAccount.table && (with_transfers || row.table != kOwnTransfer.table)) {
      row.insert_into(*shown_);
    }
  }
  return *shown_;
}

store::Database* OldPurchases::look_at(std::string_view name) {
  const std::vector<store::ArchivedRow> rows = rows_named_in(name);
  return rows.empty() ? nullptr : &show(rows, true);
}

void OldPurchases::add_tickets(std::string_view draw, std::int64_t first, std::int64_t last,
                               TicketRows& found) {
  if (moved() == 0) {
    return;
  }
  store::Query blocks = database_.query(
      "SELECT place FROM archive_tickets WHERE draw = ?1 AND last >= ?2 AND first <= ?3", draw,
      first, last);
  std::vector<TicketRow>& all = found.rows;
  while (blocks.step()) {
    store::Database& block =
        show(archive_.block_of(name(), blocks.integer(0)).between(0, moved()), false);
    std::ranges::move(tickets_in(block, draw, first, last).rows, std::back_inserter(all));
  }
  std::ranges::sort(all, {}, &TicketRow::number);
  all.erase(std::ranges::unique(all, {}, &TicketRow::number).begin(), all.end());
}

}  // namespace lottery
