// S80: a replica makes the log that it finds durable before it adds to it. What a process reads may
// be in the page cache only. S53 sees that only if the process before it ended between a write and
// its sync; this judges the order of the writes at every start.
//
// Oracle: the calls of store::PlainFile. Blind: whether they succeed; the content of records (S63).
#pragma once

#include <set>
#include "properties/monitors/monitor.h"
#include "system/replica/tracepoints.h"

namespace properties {

class LogWrites final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;

 private:
  struct File {
    bool is_synced = false;           // since its last change, and since the start
    std::set<std::uint64_t> offsets;  // written during recovery
  };
  struct Process {
    bool is_recovering = false;
    std::optional<std::string> found_head;  // until it is written again
    std::string head_copy;                  // as it was last written
    std::map<std::string, File> files;
  };

  void on_change(const Context& context, const store::FileChange& change, Process& own);
  void on_record(const Context& context, const replica::Head& head, Process& own);

  PerProcess<Process> processes_;
};

}  // namespace properties
