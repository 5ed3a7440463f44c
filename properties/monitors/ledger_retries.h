// S75: a client repeats exactly the commands that cannot have been appended, until their deadline.
//
// Oracle: the answers to each try. Blind: commands that wait for a free call.
#pragma once

#include "properties/monitors/by_address.h"
#include "properties/monitors/monitor.h"
#include "system/lottery/ledger/tracepoints.h"

namespace properties {

class LedgerRetries final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;

 private:
  struct Call {
    const void* address = nullptr;
    simnet::Duration began_at{};
    simnet::Duration due{};  // of the next try
    std::size_t tries = 0;
    std::size_t left = 0;  // commands to repeat
  };
  struct Read {
    std::size_t tries = 0;
    std::size_t failures = 0;  // of replicas that run
    bool is_over = false;
  };
  struct Process {
    std::size_t voters = 1;
    std::vector<Call> calls;
    ByAddress<Read> reads;
  };

  void judge_read(const Context& context, const probe::Tracepoint& point);

  PerProcess<Process> processes_;
};

}  // namespace properties
