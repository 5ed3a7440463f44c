// S71: old rows move to the archive on time, and a purchase takes all its rows along. No reply
// depends on where a row is, so a database that grows for ever would go unnoticed.
//
// Oracle: the times of the entries, the reference, and the rows that are left. Blind: the schedule,
// and purchases that are passed over, in a process that has not applied the log from its beginning,
// or after log time went back.
#pragma once

#include <set>

#include "properties/monitors/monitor.h"
#include "system/lottery/rules/tracepoints.h"

namespace properties {

class Archiving final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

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

  void on_entry(const Context& context, const lottery::EntryBegan& next, Process& own);
  void on_moved(const Context& context, const lottery::ShelfMoved& moved, Process& own);
  void judge_range(const Context& context, std::int64_t after, std::int64_t last,
                   const Process& own);

  PerProcess<Process> processes_;
  std::vector<std::string> archived_;  // purchases, by the entry that is being applied
};

}  // namespace properties
