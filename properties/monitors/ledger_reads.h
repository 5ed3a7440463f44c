// S67: every read of the ledger is right, and waits exactly as long as its freshness needs. S8 sees
// only the reads of users; workers, auditor and staff rely on others.
//
// Oracle: the reference, and the entries that the replica applies. Blind: the content of a read
// from a replica that lags.
#pragma once

#include "properties/monitors/monitor.h"
#include "system/lottery/ledger/tracepoints.h"

namespace properties {

class LedgerReads final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;

 private:
  struct Read {
    const lottery::LedgerCall* call = nullptr;
    lottery::LedgerQuery query;
    simnet::Duration began_at{};
    std::int64_t least_index = 0;
    std::optional<simnet::Duration> fresh_at;  // unknown for a linear read
  };
  struct Process {
    std::vector<Read> reads;
    std::int64_t applied = 0;
    simnet::Duration applied_at{};
    simnet::Duration confirmed_at{};              // a read index
    std::optional<simnet::Duration> must_ask_at;  // for one
  };

  void on_applied(const Context& context, std::int64_t index);
  void on_began(const Context& context, const lottery::CallBegan& began,
                const lottery::LedgerQuery& query);
  void on_refusal(const Context& context, const Read& read, const lottery::CallEnded& ended);
  void on_answer(const Context& context, const Read& read, const lottery::CallEnded& ended);
  void judge_content(const Context& context, const lottery::StateRead& read);

  PerProcess<Process> processes_;
};

}  // namespace properties
