// S63: the files of a replica's log have their redundancy, and drop records only into the history.
// A missing second copy would else show only when the first one is damaged.
//
// Oracle: the bytes on the simulated disk, read by the format in system/replica/log_file.h. Blind:
// a disk that faults have damaged; whether the bytes are synced (S53).
#pragma once

#include <set>
#include "properties/lottery/monitors/monitor.h"
#include "system/replica/tracepoints.h"

namespace properties {

// The tracepoint at which a simulated backup knows its files (universe/backups.cc).
struct BackupListed {
  const std::vector<store::FilePart>& parts;
};

class LogFiles final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;

 private:
  struct Process {
    std::optional<replica::Head> head;  // when the files were last read
    std::set<std::uint64_t> sequences;  // that they have had, and the history was not searched for
    std::uint64_t first_own = 0;        // from this record on, no crash has interrupted the writing
    std::uint64_t readings = 0;
    bool has_compacted = false;
  };
  struct Record {
    replica::Head head;
    std::uint64_t checksum = 0;
    std::uint64_t previous = 0;
    std::uint64_t bytes = 0;
    std::vector<std::uint64_t> copies;  // their offsets
    bool has_entries = false;
  };
  using Records = std::vector<Record>;

  static Records records_in(const Context& context, std::string_view file);
  Records judged_file(const Context& context, const char* file, const Process& own);
  void judge(const Context& context, const replica::Head& head, Process& own);
  void judge_rebuilt(const Context& context, raft::Index applied);
  void judge_backup(const Context& context, const BackupListed& listed);
  void judge_history(const Context& context, std::uint64_t first_in_log, Process& own);

  PerProcess<Process> processes_;
};

}  // namespace properties
