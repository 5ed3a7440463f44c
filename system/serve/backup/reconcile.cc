#include "system/serve/backup/reconcile.h"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <deque>
#include <map>
#include <set>

#include "system/lottery/protocol/calendar.h"
#include "system/lottery/protocol/entry_codec.h"
#include "system/lottery/rules/schema.h"
#include "system/rpc/codec.h"
#include "system/serve/secrets.h"

namespace serve {
namespace {

using Place = std::pair<std::int64_t, std::int64_t>;  // entry and position

constexpr std::size_t kCommandsPerEntry = 256;

struct Charge {
  std::string purchase;
  std::int64_t attempt = 0;
  std::int64_t amount = 0;
};

// Of "p12.3".
Place place_of(const std::string& id) {
  char* dot = nullptr;
  const std::int64_t entry = std::strtoll(id.c_str() + (id.empty() ? 0 : 1), &dot, 10);
  return {entry, *dot == '.' ? std::strtoll(dot + 1, nullptr, 10) : 0};
}

void add(Sum& sum, std::int64_t amount) {
  sum.count += 1;
  sum.amount += amount;
}

class Reconciler {
 public:
  Reconciler(lottery::LedgerState& ledger, store::Database& books, store::Database& bank,
             const Remains& remains)
      : ledger_(ledger), remains_(remains) {
    read_journal(bank, lottery::read_meta(books, "settled_sequence"), last_known_row(books, bank));
    const std::int64_t asked = bank.integer(
        "SELECT max(CAST(substr(reference, 2) AS INTEGER)) FROM outcomes");  // declines, too
    result_.last_entry = asked > ledger.applied_index() ? asked : 0;
    if (!lost_.empty()) {
      choose_draw(books);
    }
  }

  // Log time goes on by a microsecond with each entry, so nothing expires or closes meanwhile.
  Reconciled go(const std::function<void(const lottery::Entry&)>& store) {
    while (ledger_.applied_index() < result_.last_entry || !waiting_.empty() || !moved_.empty()) {
      if (lost_.empty() && waiting_.empty()) {
        waiting_.swap(moved_);
      }
      apply(next_entry(), store);
    }
    take_sessions_over();
    const std::string format =
        std::string(lottery::kFormatNote) + std::to_string(lottery::kCorrectionFormat);
    if (!ledger_.session(format)) {
      waiting_.emplace_front(lottery::SessionPut{nobody_, format, 1, ""});
    }
    std::ranges::move(strays_, std::back_inserter(waiting_));
    if (ledger_.provider(0).since_us != 0) {
      note_time();
    }
    waiting_.emplace_back(lottery::MarkRestored{});
    while (!waiting_.empty()) {
      apply(next_entry(), store);
    }
    return result_;
  }

 private:
  void apply(const lottery::Entry& entry, const std::function<void(const lottery::Entry&)>& store) {
    store(entry);
    const std::vector<lottery::Reply> replies = ledger_.apply(entry);
    for (std::size_t i = 0; i < replies.size(); ++i) {
      if (replies[i].status >= 300) {
        throw StartError("the bank's records do not fit this backup: " +
                         lottery::command_to_json(entry.commands[i]).dump() + " is refused with " +
                         replies[i].body);
      }
    }
  }

  // The confirmation compares it with the provider's payments.
  void note_time() {
    const std::string id(lottery::kRestoreTimeNote);
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    waiting_.emplace_back(lottery::SessionPut{
        nobody_, id, ledger_.session(id).value_or(lottery::SessionView()).version + 1,
        std::to_string(now / std::chrono::microseconds(1))});
  }

  // The rule or the break that the backup has may have ended before the bank was asked. So it is
  // put aside until the payments are made again.
  void put_aside(const std::string& note) {
    const std::optional<lottery::SessionView> held = ledger_.session(note);
    if (held && wanted_.emplace(note, *held).second) {
      waiting_.emplace_back(lottery::SessionPut{nobody_, note, held->version + 1, ""});
    }
  }

  void take_sessions_over() {
    for (lottery::SessionView later : remains_.sessions) {
      const auto aside = wanted_.find(later.session);
      const std::string before =
          aside != wanted_.end()
              ? aside->second.data
              : ledger_.session(later.session).value_or(lottery::SessionView()).data;
      if (later.session == lottery::kRulesNote) {
        auto rules = rpc::decode_known<lottery::RulesView>(later.data);
        rules.restored_us =
            before.empty() ? 0 : rpc::decode_known<lottery::RulesView>(before).restored_us;
        later.data = rpc::encode(rules);
      } else if (later.data != before) {
        result_.accounts += later.session.starts_with(lottery::kAccountNote) ? 1 : 0;
        result_.standings += later.user == nobody_ ? 1 : 0;
      }
      wanted_.insert_or_assign(later.session, later);
    }
    for (const auto& [id, wanted] : wanted_) {
      const lottery::SessionView held = ledger_.session(id).value_or(lottery::SessionView());
      if (held.data != wanted.data) {
        waiting_.emplace_back(lottery::SessionPut{wanted.user, id, held.version + 1, wanted.data});
      }
    }
  }

  // The note tells an audit that the bank has rightly paid what the log has not asked for.
  void lose_payout(const std::string& id, std::int64_t amount) {
    waiting_.emplace_back(lottery::SessionPut{nobody_, std::string(lottery::kLostPayoutNote) + id,
                                              1, std::to_string(amount)});
    strays_.emplace_back(lottery::RecordStray{id, "payout", "payout-" + id, "", amount});
    const auto payee = remains_.payees.find({id, amount});
    if (payee == remains_.payees.end()) {
      result_.lost_payouts.emplace_back(id, amount);
      return;
    }
    strays_.emplace_back(
        lottery::SettleStray{id, payee->second, "restore", "paid out after the backup"});
    add(result_.payouts_booked, amount);
  }

  // The books know all rows up to `settled`, some up to `last_known`, and none behind it.
  void read_journal(store::Database& bank, std::int64_t settled, std::int64_t last_known) {
    std::vector<Charge> charges;
    store::Query row = bank.query(
        "SELECT kind, key, reference, amount, sequence FROM journal WHERE sequence > ?1 ORDER BY "
        "sequence",
        settled);
    while (row.step()) {
      const std::string key = row.text(1);
      const std::string id = row.text(2);
      if (row.view(0) == "charge") {
        const auto known = ledger_.purchase(id);
        if (row.integer(4) > last_known || (known && known->state == "CHARGING")) {
          charges.push_back({id, std::atoll(key.c_str() + key.rfind('-') + 1), row.integer(3)});
        }
      } else if (row.view(0) == "refund") {
        refunded_.insert(id);
      } else if (const std::string note = std::string(lottery::kLostPayoutNote) + id;
                 !ledger_.payout(id) && !ledger_.session(note)) {
        lose_payout(id, row.integer(3));
      }
    }
    for (const Charge& charge : charges) {
      if (const auto known = ledger_.purchase(charge.purchase)) {
        if (known->attempt < charge.attempt) {
          put_aside(std::string(lottery::kRulesNote));
          put_aside(lottery::standing_note(known->user));
        }
        follow_bank(*known, charge);
      } else {
        lost_.emplace(place_of(charge.purchase), charge);
      }
    }
  }

  // One that is on sale for long enough, or else one of its own, in which nothing is drawn.
  void choose_draw(store::Database& books) {
    const std::int64_t until_us = ledger_.last_now_us() + result_.last_entry + 1'000'000;
    store::Query open = books.query(
        "SELECT id, price FROM draws WHERE state = 'OPEN' AND game = 'numbered' AND "
        "closes_at_us > ?1 ORDER BY closes_at_us DESC",
        until_us - ledger_.applied_index());
    if (open.step()) {
      hold_ = {nobody_, "", open.text(0), std::string(lottery::kLucky)};
      price_ = open.integer(1);
      return;
    }
    hold_ = {nobody_, "", "restored-" + std::to_string(ledger_.applied_index()), "lost"};
    price_ = lottery::six_digits(0).price;
    waiting_.emplace_front(
        lottery::OpenDraw{hold_.draw, hold_.sku, INT32_MAX, price_, until_us, until_us / 1000});
  }

  // The commands that take a purchase to what the bank has done with it.
  void follow_bank(lottery::PurchaseView purchase, const Charge& charge) {
    const std::string& id = charge.purchase;
    const auto bank_key = [&] { return "charge-" + id + "-" + std::to_string(purchase.attempt); };
    while (purchase.attempt < charge.attempt) {
      if (purchase.state != "HELD") {
        waiting_.emplace_back(lottery::RecordCharge{id, bank_key(), "declined"});
      }
      ++purchase.attempt;
      purchase.state = "CHARGING";
      waiting_.emplace_back(lottery::Pay{purchase.user, "restore-" + bank_key(), id, "unknown"});
    }
    const bool was_refunded = refunded_.contains(id);
    const bool is_wanted =
        purchase.user != nobody_ && !was_refunded && purchase.state == "CHARGING";
    if (!is_wanted && purchase.state == "CHARGING") {
      waiting_.emplace_back(lottery::Cancel{purchase.user, "restore-" + id, id});
    }
    moved_.emplace_back(lottery::RecordCharge{id, bank_key(), "captured"});
    if (was_refunded) {
      moved_.emplace_back(lottery::RecordRefund{id, "refund-" + id});
    }
    add(is_wanted      ? result_.completed
        : was_refunded ? result_.refunded_before
                       : result_.to_refund,
        charge.amount);
  }

  lottery::Command hold_for(const Charge& charge) {
    lottery::PurchaseView held;
    held.user = nobody_;
    held.state = "HELD";
    follow_bank(held, charge);
    lottery::Hold hold = hold_;
    hold.key = charge.purchase;
    hold.count = charge.amount / price_;
    return hold;
  }

  lottery::Entry next_entry() {
    lottery::Entry entry{ledger_.applied_index() + 1, ledger_.last_now_us() + 1, {}};
    for (;;) {
      const Place here{entry.index, std::ssize(entry.commands)};
      const bool more_are_lost = !lost_.empty() && lost_.begin()->first.first <= entry.index;
      if (more_are_lost && lost_.begin()->first <= here) {
        entry.commands.push_back(hold_for(lost_.extract(lost_.begin()).mapped()));
      } else if (!waiting_.empty() &&
                 (more_are_lost || entry.commands.size() < kCommandsPerEntry)) {
        entry.commands.push_back(std::move(waiting_.front()));
        waiting_.pop_front();
      } else if (more_are_lost) {
        entry.commands.emplace_back(lottery::AckOutbox{nobody_, 0});  // it only takes up a place
      } else {
        return entry;
      }
    }
  }

  const std::string nobody_{lottery::kLedgerItself};
  lottery::LedgerState& ledger_;
  const Remains& remains_;
  std::map<std::string, lottery::SessionView> wanted_;  // at the end
  std::vector<lottery::Command> strays_;
  std::set<std::string> refunded_;
  std::map<Place, Charge> lost_;
  std::deque<lottery::Command> waiting_;  // for any free place, in this order
  // What the bank has done comes last: a row of its journal implies all rows before it, so by then
  // the log must have asked for all of them.
  std::deque<lottery::Command> moved_;
  lottery::Hold hold_;  // what the holds of lost purchases have in common
  std::int64_t price_ = 0;
  Reconciled result_;
};

}  // namespace

std::int64_t last_known_row(store::Database& books, store::Database& bank) {
  const std::int64_t settled = lottery::read_meta(books, "settled_sequence");
  store::Query row = bank.query(
      "SELECT sequence, iif(kind = 'payout', 'payout:' || reference,"
      " iif(kind = 'charge', 'capture:', 'refund:') || key)"
      " FROM journal WHERE sequence > ?1 ORDER BY sequence DESC",
      settled);
  while (row.step()) {
    if (books.query("SELECT 1 FROM transfers WHERE id = ?1 AND state = 'posted'", row.view(1))
            .step()) {
      return row.integer(0);
    }
  }
  return settled;
}

Reconciled reconcile(lottery::LedgerState& ledger, store::Database& books, store::Database& bank,
                     const std::function<void(const lottery::Entry&)>& store,
                     const Remains& remains) {
  return Reconciler(ledger, books, bank, remains).go(store);
}

}  // namespace serve
