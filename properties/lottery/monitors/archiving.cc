// S71: old rows move to the archive on time, and a purchase takes all its rows along. No reply
// depends on where a row is, so a database that grows for ever would go unnoticed.
//
// Oracle: the times of the entries, the reference, and the rows that are left. Blind: the schedule,
// and purchases that are passed over, in a process that has not applied the log from its beginning,
// or after log time went back.
#include <set>

#include "properties/lottery/monitors/monitor.h"
#include "system/lottery/rules/tracepoints.h"
#include "system/store/database.h"

namespace properties {
namespace {

// Those that every purchase of its kind has. Rare ones, as of a dispute, stay in the database.
std::string row_left_of(const Purchase& purchase, const Draw& draw, store::Database& books) {
  const std::string& id = purchase.text;
  std::vector<std::pair<const char*, std::string>> rows{
      {"jobs WHERE id", "receipt:" + id},
      {"receipts WHERE purchase", id},
      {"accounts WHERE id", account::suspense(id)}};
  for (const char* const kind : {"hold:", "balance:", "pool:", "house:"}) {
    rows.emplace_back("transfers WHERE id", kind + id);
  }
  rows.emplace_back("transfers WHERE id", "fee:" + purchase.bank_key);
  for (const std::string& key : {purchase.bank_key, purchase.refund_key}) {
    rows.emplace_back("accounts WHERE id", account::clearing(key));
    rows.emplace_back("payments WHERE key", key);
    for (const char* const kind : {"capture:", "refund:", "settle:"}) {
      rows.emplace_back("transfers WHERE id", kind + key);
    }
  }
  if (draw.game.kind == lottery::kNumbered) {
    rows.emplace_back("transfers WHERE id", "mint:" + purchase.draw + ":" + purchase.sku);
    rows.emplace_back("accounts WHERE id", account::stock(purchase.draw, purchase.sku));
  }
  for (const auto& [place, key] : rows) {
    if (books.query("SELECT 1 FROM " + std::string(place) + " = ?1", key).step()) {
      return key;
    }
  }
  if (!purchase.tickets.empty() &&
      books.integer("SELECT 1 FROM tickets WHERE draw = ?1 AND number = ?2", purchase.draw,
                    purchase.tickets.back()) == 1) {
    return "a ticket";
  }
  return books.integer("SELECT 1 FROM purchases WHERE id = ?1", id) == 1 ? id : "";
}

}  // namespace

class Archiving final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override {
    if (const auto* began = point.as<lottery::EntryBegan>()) {
      archived_.clear();
      on_entry(context, *began, processes_.of(context.host));
    } else if (const auto* marked = point.as<lottery::ShelfMarked>()) {
      Process& own = processes_.of(context.host);
      own.shelves[std::string(marked->shelf)].marks_us.emplace(marked->place, own.entry.before_us);
      own.has_marked = true;
    } else if (const auto* moved = point.as<lottery::ShelfMoved>()) {
      on_moved(context, *moved, processes_.of(context.host));
    } else if (const auto* archived = point.as<lottery::PurchaseArchived>()) {
      archived_.emplace_back(archived->purchase);
      processes_.of(context.host).considered.emplace(archived->purchase);
    } else if (const auto* stayed = point.as<lottery::PurchaseStayed>()) {
      processes_.of(context.host).considered.emplace(stayed->purchase);
      const Purchase* const purchase = context.reference.state().purchase(stayed->purchase);
      require(context, purchase == nullptr || purchase->attempt > 0 || !purchase->tickets.empty(),
              "a purchase that nobody has tried to pay does not stay behind", stayed->purchase);
    } else if (point.as<lottery::RowBroughtBack>() != nullptr) {
      archived_.clear();
    }
  }

  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    if (archived_.empty() || event.as<lottery::EntryApplied>() == nullptr ||
        evidence.books == nullptr) {
      return;
    }
    for (const std::string& id : std::exchange(archived_, {})) {
      if (const Purchase* const purchase = evidence.reference.state().purchase(id)) {
        const Draw& draw = *evidence.reference.state().draw(purchase->draw);
        expect(draw.state == DrawState::settled && terminal(purchase->state), at,
               [&] { return id + " is archived before it is over"; });
        const std::string left = row_left_of(*purchase, draw, *evidence.books);
        expect(left.empty(), at, [&] { return id + " is archived without its row " + left; });
      }
    }
  }

 private:
  struct Shelf {
    std::map<std::int64_t, std::int64_t> marks_us;  // by place
    std::int64_t waited_entries = 0;                // with a mark that is old enough
    std::int64_t reached = 0;
  };
  struct Process {
    lottery::EntryBegan entry;
    bool knows_all_marks = true;
    bool has_marked = false;  // in this entry
    std::map<std::string, Shelf> shelves;
    std::set<std::string> considered;  // purchases, in this turn
  };

  void on_entry(const Context& context, const lottery::EntryBegan& next, Process& own) {
    own.considered.clear();
    const lottery::EntryBegan last = std::exchange(own.entry, next);
    const std::int64_t every_us =
        std::max<std::int64_t>(next.kept_us / threshold("archive.marks"), 1);
    const bool needed_mark =
        last.before_us >= every_us && last.before_us / every_us != last.now_us / every_us;
    require(context, std::exchange(own.has_marked, false) == needed_mark,
            "the age of rows is marked at fixed intervals");
    require(context, next.now_us != next.before_us, "each entry has a time of its own");
    own.knows_all_marks =
        own.knows_all_marks && next.entry == last.entry + 1 && next.now_us > next.before_us;
    for (auto& [name, shelf] : own.shelves) {
      constexpr std::int64_t kEntriesPerTurn = 4;
      const bool is_due = own.knows_all_marks && !shelf.marks_us.empty() &&
                          shelf.marks_us.begin()->second <= next.now_us - next.kept_us;
      shelf.waited_entries = is_due ? shelf.waited_entries + 1 : 0;
      require(context, shelf.waited_entries <= kEntriesPerTurn, "old rows move within four entries",
              name);
    }
  }

  void on_moved(const Context& context, const lottery::ShelfMoved& moved, Process& own) {
    Shelf& shelf = own.shelves[std::string(moved.shelf)];
    const auto mark = shelf.marks_us.find(moved.wanted);
    if (!own.knows_all_marks) {
      return;
    }
    require(context,
            mark != shelf.marks_us.end() && mark->second <= own.entry.now_us - own.entry.kept_us &&
                moved.reached <= std::max(moved.wanted, shelf.reached),
            "rows move once, and when they are old enough", moved.shelf);
    // Only purchases can be held up, by a draw that is not settled.
    require(context,
            moved.reached >=
                std::min(moved.wanted, shelf.reached + (moved.shelf == "purchases" ? 0 : 1)),
            "each turn moves some rows", moved.shelf);
    if (moved.shelf == "purchases") {
      judge_range(context, shelf.reached, moved.reached, own);
    }
    shelf.reached = moved.reached;
    shelf.waited_entries = 0;
    if (moved.reached >= moved.wanted) {
      shelf.marks_us.erase(shelf.marks_us.begin(), shelf.marks_us.upper_bound(moved.wanted));
    }
  }

  // `after` and `last` are places in the log.
  void judge_range(const Context& context, std::int64_t after, std::int64_t last,
                   const Process& own) {
    const auto id_at = [](std::int64_t place) {
      return PurchaseId{place / lottery::kMaxCommandsPerEntry,
                        place % lottery::kMaxCommandsPerEntry};
    };
    const ReferenceLedger& state = context.reference.state();
    for (auto it = state.purchases().upper_bound(id_at(after));
         it != state.purchases().end() && it->first <= id_at(last); ++it) {
      require(context,
              own.considered.contains(it->second.text) ||
                  state.draw(it->second.draw)->game.kind.empty(),
              "no old purchase is passed over", it->second.text);
    }
  }

  PerProcess<Process> processes_;
  std::vector<std::string> archived_;  // purchases, by the entry that is being applied
};

template Checker make_property<Archiving>(const SharedEvidence&);

}  // namespace properties
