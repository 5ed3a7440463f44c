// S65: a snapshot is sent when Raft asks, resumes where it broke off, and leaves no files behind.
//
// Oracle: the calls of the core, and the files of both sides. Blind: the content (S10).
#pragma once

#include "properties/monitors/monitor.h"
#include "system/replica/tracepoints.h"

namespace properties {

class SnapshotTransfers final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;

 private:
  struct Transfer {
    std::optional<simnet::Duration> due;  // of its beginning, or of its report
    bool is_open = false;                 // Raft waits for the report
    bool is_sending = false;
    raft::Term term = 0;
    replica::Sent last;
    std::chrono::seconds pause{};
  };
  struct Process {
    std::map<raft::NodeId, Transfer> transfers;
    raft::Term term = 0;
    // Of its checkpoint.
    int refusals = 0;
    std::optional<simnet::Duration> needed_at;  // by a transfer that made progress
    std::optional<simnet::Duration> used_at;
    std::optional<simnet::Duration> shrunk_at;  // its file, since it was given up
    std::uint64_t left_bytes = 0;
    int cuts_of_nothing = 0;  // since it was last written
    // Of the snapshot that it receives.
    std::optional<std::uint64_t> hash;
    std::uint64_t here_bytes = 0;
  };

  void on_ended(const Context& context, const replica::TransferEnded& ended, Process& own);
  void on_report(const Context& context, const raft::Called& called, Process& own);
  void on_settled(const Context& context, const replica::Settled& settled, Process& own);
  void judge_receiver(const Context& context, const probe::Tracepoint& point);

  PerProcess<Process> processes_;
};

}  // namespace properties
