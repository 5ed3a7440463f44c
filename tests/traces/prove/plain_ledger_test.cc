// The search keeps rows, renames them, fixes ids and rolls back. Here its paths are applied to one
// ledger that does none of that: it has consecutive indexes, an outbox, jobs, and counts its
// leases.
#include <gtest/gtest.h>

#include <random>

#include "properties/lottery/purchases/buyers.h"
#include "properties/lottery/purchases/model.h"
#include "properties/lottery/purchases/terms.h"
#include "system/lottery/rules/schema.h"
#include "system/text/text.h"

namespace purchases {
namespace {

class PlainLedger {
 public:
  // Indexes have two digits, so that an id in a packed command can be replaced.
  static constexpr std::int64_t kFirstIndex = 50;
  static constexpr std::int64_t kLastIndex = 99;

  explicit PlainLedger(const Bounds& bounds) : is_bank_(bounds.path == kBank) {
    apply(preparations(bounds));
    while (rules_.applied_index() < kFirstIndex) {
      apply({});
    }
  }

  bool is_full() const { return rules_.applied_index() == kLastIndex; }

  void apply(const Entry& entry, std::size_t buyer) {
    // No call is due but the one that the entry names.
    database_.run("UPDATE payments SET due_us = ?1 WHERE due_us > 0", kNow_us + 1);
    for (const char* const table : {"purchases", "payouts"}) {
      database_.run(
          fmt::format("UPDATE {} SET call_due_us = ?1 WHERE call_due_us BETWEEN 1 AND ?2", table),
          kNow_us + 1, lottery::kNeverDue_us - 1);
    }
    shift(entry, buyer, "- ?2 WHERE {1} = ?1 AND {0} > ?3");
    if (entry.read >= 0) {
      is_bank_ ? database_.run("UPDATE meta SET settled_sequence = ?1", entry.read)
               : database_.run("UPDATE provider SET cursor = ?1",
                               renamed(movement_id(entry.read), 1, buyer));
    }
    const lottery::Reply reply = apply(unpacked(own(entry.commands, buyer))).back();
    shift(entry, buyer, "+ ?2 WHERE {1} = ?1 AND {0} BETWEEN 1 AND ?3");
    const std::string index = std::to_string(rules_.applied_index());
    if (entry.index != 0 && entry.read < 0 && reply.status < 300) {
      const std::string id =
          fmt::format("{}{}.0", entry.index == index_of("hold") ? 'p' : 'w', entry.index);
      ids_[renamed(id, 1, buyer)] = id.front() + index + ".0";
    }
    for (const std::string& key : database_.query("SELECT refund_key FROM purchases").all_texts()) {
      if (std::ranges::count(key, '-') == 2) {
        refund_keys_[key.substr(0, key.size() - 2) + "40"] = key;
      }
    }
  }

  std::string purchase_of(std::size_t buyer) {
    const std::string user = renamed(kBuyer, 1, buyer);
    const auto purchase = rules_.purchase(own(kPurchase, buyer)).value_or(lottery::PurchaseView());
    return fmt::format("{} {} {} {}", purchase.state, purchase.attempt, purchase.tickets.size(),
                       rules_.balance(user).balance);
  }

 private:
  std::vector<lottery::Reply> apply(const lottery::Proposals& commands) {
    return rules_.apply({rules_.applied_index() + 1, -kNow_us, commands});
  }

  std::string own(const std::string& of_first, std::size_t buyer) const {
    std::string text = renamed(of_first, 1, buyer);
    for (const auto* const names : {&ids_, &refund_keys_}) {
      for (const auto& [fixed, real] : *names) {
        for (std::size_t at = 0; (at = text.find(fixed, at)) != std::string::npos; ++at) {
          text.replace(at, fixed.size(), real);
        }
      }
    }
    return text;
  }

  void shift(const Entry& entry, std::size_t buyer, const std::string& how) {
    for (const Shift& shift : entry.shifts) {
      database_.run(fmt::format(fmt::runtime("UPDATE {2} SET {0} = {0} " + how), shift.column,
                                shift.table == "payments" ? "key" : "id", shift.table),
                    own(shift.row, buyer), shift.by_us, kNow_us);
    }
  }

  const bool is_bank_;
  store::Database database_{{":memory:", ""}};
  lottery::LedgerState rules_{database_};
  std::map<std::string, std::string> ids_;
  std::map<std::string, std::string> refund_keys_;
};

std::string purchase_in(const Books& books) {
  const auto debited =
      static_cast<std::int64_t>(books.payouts.size() - books.payouts.count("RETURNED"));
  return fmt::format("{} {} {} {}", books.state, books.attempt, books.tickets,
                     books.granted + books.credited - books.spent - (kPrice * debited));
}

// Returns the states that purchases have had.
std::set<std::string> walk(Purchases& model, const Bounds& bounds, std::uint32_t seed) {
  std::mt19937 random(seed);
  PlainLedger plain(bounds);
  std::set<std::string> met;
  std::string state = model.first();
  for (int step = 0; step < 80 && !plain.is_full(); ++step) {
    exhaustive::Successors successors(true);
    model.expand(state, successors);
    std::vector<exhaustive::Successors::Next>& all = successors.all();
    const exhaustive::Successors::Next* next = &all[random() % all.size()];
    // Most events change nothing, and a draw that closes early leaves little to compare.
    for (int tries = 0; tries < 100; ++tries) {
      const bool is_dull = next->state == state ||
                           (step < 20 && next->event.name.find("buyer-") == std::string::npos &&
                            next->event.name.find(".0") == std::string::npos);
      next = is_dull && step % 4 != 3 ? &all[random() % all.size()] : next;
    }
    if (const auto [entry, buyer] = model.entry_of(state, next->event); entry != nullptr) {
      plain.apply(*entry, buyer);
    }
    state = next->state;
    std::size_t buyer = 0;
    for (const Buyer* const each : model.buyers_in(state)) {
      met.insert(each->books->state);
      if (plain.purchase_of(++buyer) != purchase_in(*each->books)) {
        ADD_FAILURE() << plain.purchase_of(buyer) << " is not " << purchase_in(*each->books)
                      << " after step " << step << " of seed " << seed << ": " << next->event.name;
        return met;
      }
    }
  }
  return met;
}

TEST(Reductions, NormalisedRowsAndIds) {
  for (const char* const path : {"bank", "provider"}) {
    const Bounds bounds{3, 2, 3, path, {"payouts"}};
    Purchases model(bounds, {.merged = false, .forgets_refusals = false}, {});
    std::set<std::string> met;
    for (std::uint32_t seed = 1; seed <= 60 && !HasFailure(); ++seed) {
      met.merge(walk(model, bounds, seed));
    }
    for (const char* const state : {"CONFIRMED", "EXPIRED", "CANCELLED", "REFUNDED"}) {
      EXPECT_TRUE(met.contains(state)) << path << " " << state;
    }
  }
}

}  // namespace
}  // namespace purchases
