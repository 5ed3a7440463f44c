#include "system/lottery/rules/retirement.h"

#include <algorithm>
#include <chrono>
#include <string>

#include "system/lottery/rules/tracepoints.h"
#include "system/probe/threshold.h"

namespace lottery {
namespace {

const probe::Threshold<std::int64_t> kMarksKept{"archive.marks", 30, {1, 3}};

// Such as "2031-04", in UTC.
std::string month_of(std::int64_t unix_us) {
  const std::chrono::sys_time<std::chrono::microseconds> time{std::chrono::microseconds(unix_us)};
  const std::chrono::year_month_day day(std::chrono::floor<std::chrono::days>(time));
  const auto month = static_cast<unsigned>(day.month());
  return std::to_string(static_cast<int>(day.year())) + (month < 10 ? "-0" : "-") +
         std::to_string(month);
}

}  // namespace

Retirement::Retirement(store::Database& database, Shelves shelves, std::int64_t kept_us)
    : database_(database), shelves_(shelves), kept_us_(kept_us) {
  find_oldest_mark();
}

void Retirement::find_oldest_mark() {
  oldest_mark_us_ =
      database_.integer("SELECT coalesce(min(at_us), ?1) FROM archive_marks", INT64_MAX);
}

void Retirement::mark(std::int64_t entry, std::int64_t before_us, std::int64_t now_us) {
  probe::tracepoint(EntryBegan{entry, before_us, now_us, kept_us_});
  const std::int64_t every_us = std::max<std::int64_t>(kept_us_ / kMarksKept, 1);
  // The first entries are Raft's own, and have no time.
  if (before_us < every_us || before_us / every_us == now_us / every_us) {
    return;
  }
  for (Shelf* shelf : shelves_) {
    const std::int64_t place = shelf->newest(entry);
    probe::tracepoint(ShelfMarked{shelf->name(), place});
    database_.run("INSERT OR IGNORE INTO archive_marks VALUES (?1, ?2, ?3)", shelf->name(), place,
                  before_us);
  }
  if (now_us < before_us) {  // marks of a clock that was ahead would hold up all later ones
    database_.run("UPDATE archive_marks SET at_us = ?1 WHERE at_us > ?1", now_us);
  }
  find_oldest_mark();
}

// The shelves take turns. Every fourth entry is left alone, because the books are committed there.
void Retirement::move_some(std::int64_t entry, std::int64_t now_us) {
  const std::size_t turn = static_cast<std::size_t>(entry) % (shelves_.size() + 1);
  if (turn == 0 || oldest_mark_us_ > now_us - kept_us_) {
    return;
  }
  Shelf& shelf = *shelves_[turn - 1];
  std::string month;
  std::int64_t last = 0;
  {
    store::Query due = database_.query(
        "SELECT last, at_us FROM archive_marks WHERE shelf = ?1 AND at_us <= ?2 ORDER BY last",
        shelf.name(), now_us - kept_us_);
    while (due.step() && (month.empty() || month == month_of(due.integer(1)))) {
      last = due.integer(0);
      month = month_of(due.integer(1));
    }
  }
  if (!month.empty() && shelf.move(last, month)) {
    database_.run("DELETE FROM archive_marks WHERE shelf = ?1 AND last <= ?2", shelf.name(), last);
    find_oldest_mark();
  }
}

}  // namespace lottery
