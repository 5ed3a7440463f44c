// A ledger made of paper for the tests of properties: it commits commands, keeps
// real tables in an in-memory database by the rules, and tells the Oracle. A test
// then spoils exactly what its property must notice.
#pragma once

#include <gtest/gtest.h>

#include <functional>
#include <limits>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "properties/lottery/oracle.h"
#include "properties/lottery/reference/table_rows.h"
#include "system/lottery/protocol/entry_codec.h"
#include "system/store/archive.h"
#include "system/store/database.h"

namespace properties {

inline const char* books_tables() {
  return "CREATE TABLE accounts(id TEXT PRIMARY KEY, ledger TEXT, debits_pending INTEGER,"
         " debits_posted INTEGER, credits_pending INTEGER, credits_posted INTEGER);"
         "CREATE TABLE transfers(id TEXT PRIMARY KEY, debit TEXT, credit TEXT, amount INTEGER,"
         " state TEXT);"
         "CREATE TABLE purchases(id TEXT PRIMARY KEY, user TEXT, draw TEXT, sku TEXT,"
         " count INTEGER, price INTEGER, state TEXT, attempt INTEGER, draw_version INTEGER);"
         "CREATE TABLE tickets(draw TEXT, number INTEGER, purchase TEXT, owner TEXT,"
         " PRIMARY KEY(draw, number));";
}

inline void make_tables(store::Database& books) {
  books.execute(books_tables());
  books.execute(store::Archive::kTables);
  for (const PlainTable& table : plain_tables()) {
    books.run("CREATE TABLE " + std::string(table.name) + "(" + std::string(table.columns) + ")");
  }
}

inline void store_plain(store::Database& books, const ReferenceLedger& rules,
                        const PlainTable& table) {
  const std::string name(table.name);
  books.run("DELETE FROM " + name);
  for (const TableRow& row : rules.rows(table.name)) {
    std::string values;
    for (const std::string& column : row) {
      std::string quoted;
      for (const char c : column) {
        quoted += c == '\'' ? "''" : std::string(1, c);
      }
      values += (values.empty() ? "'" : ",'") + quoted + "'";
    }
    books.run("INSERT INTO " + name + " VALUES(" + values + ")");
  }
}

// Makes the tables hold what the rules say.
inline void store_rows(store::Database& books, const ReferenceLedger& rules) {
  for (const auto& [id, a] : rules.books().accounts()) {
    books.run("REPLACE INTO accounts VALUES(?1,?2,?3,?4,?5,?6)", id, a.ledger, a.debits_pending,
              a.debits_posted, a.credits_pending, a.credits_posted);
  }
  for (const auto& [id, t] : rules.books().transfers()) {
    books.run("REPLACE INTO transfers VALUES(?1,?2,?3,?4,?5)", id, t.debit, t.credit, t.amount,
              t.state);
  }
  for (const auto& [id, p] : rules.purchases()) {
    books.run("REPLACE INTO purchases VALUES(?1,?2,?3,?4,?5,?6,?7,?8,?9)", p.text, p.user, p.draw,
              p.sku, p.count, p.price, name(p.state), p.attempt, p.draw_version);
  }
  for (const auto& [ticket, purchase] : rules.tickets()) {
    books.run("REPLACE INTO tickets VALUES(?1,?2,?3,?4)", ticket.first, ticket.second, purchase,
              rules.purchase(purchase)->user);
  }
  for (const PlainTable& table : plain_tables()) {
    store_plain(books, rules, table);
  }
}

// A world whose faults the test chooses.
struct PaperWorld final : Outside {
  bool disk_may_be_damaged(std::int64_t node) const override { return damaged.contains(node); }
  std::int64_t true_time_us() const override { return now / std::chrono::microseconds(1); }
  std::int64_t latest_beacon_time_us() const override { return beacon_us; }
  std::vector<std::uint64_t> first_voters() const override { return voters; }
  bool has_struck(faults::Kind kind) const override { return struck.contains(kind); }
  const simnet::Host* running_host() const override { return nullptr; }
  bool is_untouched() const override { return struck.empty(); }
  simnet::Duration clock_of(std::string_view) const override { return now; }
  bool bank_may_forget() const override { return is_bank_forgetful; }
  Setup setup() const override { return set_up; }
  std::string region_of(std::string_view server) const override {
    const auto found = regions.find(std::string(server));
    return found == regions.end() ? "here" : found->second;
  }
  simnet::Duration tail_delay(std::string_view) const override { return tails; }

  // All kinds, unless the test says otherwise: a ledger of paper does nothing in time.
  std::set<faults::Kind> struck{faults::all_kinds().begin(), faults::all_kinds().end()};
  simnet::Duration now{};
  simnet::Duration tails{};
  bool is_bank_forgetful = true;
  Setup set_up;
  std::vector<std::uint64_t> voters;
  std::map<std::string, std::string> regions;
  std::set<std::int64_t> damaged;
  std::int64_t beacon_us = std::numeric_limits<std::int64_t>::max();
};

class Stage {
 public:
  explicit Stage(const env::DatabaseFile& file = {":memory:", ""}) : books(file) {
    make_tables(books);
    oracle.set_outside(world);
  }

  template <class Event>
  void emit(const Event& event) {
    seconds += seconds_per_event;
    world.now = std::chrono::seconds(seconds);
    oracle.observe(simnet::Time(world.now), env::EventRef::of(event));
  }

  using Tamper = std::function<void(Stage&, std::vector<lottery::CommandReply>&)>;

  void commit(std::vector<lottery::Command> commands, std::int64_t after_us = 1'000'000) {
    now_us += after_us;
    entry = lottery::Entry{rules_index + 1, now_us, std::move(commands)};
    const std::string payload = lottery::encode_entry(entry);
    log[entry.index] = payload;
    emit(lottery::EntryCommitted{entry.index, payload});
  }

  // Brings the books to the committed entry without telling anybody.
  std::vector<lottery::CommandReply> write() {
    std::vector<lottery::CommandReply> replies;
    for (const lottery::Reply& reply : rules.apply(entry)) {
      replies.push_back({reply.status, reply.body});
    }
    rules_index = entry.index;
    store_rows(books, rules);
    return replies;
  }

  std::vector<lottery::CommandReply> apply(std::vector<lottery::Command> commands,
                                           std::int64_t after_us = 1'000'000,
                                           const Tamper& tamper = {}) {
    commit(std::move(commands), after_us);
    std::vector<lottery::CommandReply> replies = write();
    if (tamper) {
      tamper(*this, replies);
    }
    emit(lottery::EntryApplied{entry.index, replies, &books});
    return replies;
  }

  // The usual beginning: a draw of 3 tickets at 200, a hold of 2 by ann.
  void open_and_hold() {
    apply({lottery::OpenDraw{"d", "s", 3, 200, 1'000'000'000, 60'000'000}});
    emit(lottery::UserIntent{"ann", "i1", "h1", 2});
    apply({lottery::Hold{"ann", "h1", "d", "s", 2, 3}});
  }
  void pay() { apply({lottery::Pay{"ann", "y1", "p2.0", "card"}}); }
  void bank_captures(std::string key = "charge-p2.0-1", std::string purchase = "p2.0",
                     std::int64_t amount = 400) {
    emit(
        lottery::BankMoved{++bank_sequence, "charge", std::move(key), std::move(purchase), amount});
  }
  void settle_all() {
    for (const auto& [id, purchase] : rules.purchases()) {
      if (purchase.state == PurchaseState::confirmed) {
        apply({lottery::RecordSettlement{++settled, "charge", purchase.bank_key, purchase.text,
                                         purchase.price}});
      }
    }
  }
  // A whole purchase, paid and settled.
  void buy() {
    open_and_hold();
    pay();
    bank_captures();
    apply({lottery::RecordCharge{"p2.0", "charge-p2.0-1", "captured"}});
    emit(lottery::ClientReplied{"ann", "pay", "y1", 200,
                                view_reply(200, *rules.purchase("p2.0")).body, rules_index});
    settle_all();
  }

  void finish(bool healed = true, std::string unfinished = {},
              const std::vector<FinalReplica>& others = {}) {
    FinalState final{simnet::Time(std::chrono::seconds(seconds + 1)),
                     {},
                     healed,
                     faultless,
                     std::move(unfinished)};
    final.replicas.push_back({0, log, 1, rules_index, &books});
    final.replicas.insert(final.replicas.end(), others.begin(), others.end());
    oracle.finish(final);
  }

  std::string failures() const {
    std::string text;
    for (const Violation& violation : oracle.violations()) {
      text += violation.property + ": " + violation.what + "\n";
    }
    return text;
  }
  bool violates(std::string_view id) const { return !oracle.property(id).holds(); }
  // The first violation of this property; empty: it holds.
  std::string complaint(std::string_view id) const {
    return violates(id) ? oracle.property(id).violations().front().what : "";
  }

  store::Database books;
  std::map<std::int64_t, std::string> log;
  PaperWorld world;
  Oracle oracle;
  ReferenceLedger rules;
  lottery::Entry entry;
  std::int64_t rules_index = 0;
  std::int64_t now_us = 1'000'000;
  std::int64_t seconds = 0;
  std::int64_t seconds_per_event = 1;
  std::int64_t bank_sequence = 0;
  std::int64_t settled = 0;
  bool faultless = false;
};

}  // namespace properties
