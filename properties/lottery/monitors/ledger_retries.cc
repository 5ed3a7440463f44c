// S75: a client repeats exactly the commands that cannot have been appended, until their deadline.
//
// Oracle: the answers to each try. Blind: commands that wait for a free call.
#include "properties/lottery/monitors/by_address.h"
#include "properties/lottery/monitors/monitor.h"
#include "system/lottery/ledger/tracepoints.h"

namespace properties {

class LedgerRetries final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override {
    if (const auto* made = point.as<lottery::ClientMade>()) {
      processes_.of(context.host).voters = static_cast<std::size_t>(
          std::ranges::count(made->members, false, &lottery::LedgerMember::learner));
    } else if (const auto* asks = point.as<lottery::ClientAsks>();
               asks != nullptr && asks->call != nullptr) {
      std::vector<Call>& calls = processes_.of(context.host).calls;
      const auto call = std::ranges::find(calls, asks->call, &Call::address);
      if (call == calls.end()) {
        calls.push_back({asks->call, context.now()});
        return;
      }
      require(context, asks->commands->size() == call->left,
              "only commands that were refused or not sent are repeated");
      require(context, !context.is_early(call->due) && !context.is_late(call->due),
              "a client pauses only when it has tried as many replicas as vote");
    } else if (const auto* heard = point.as<lottery::ClientHeard>();
               heard != nullptr && heard->call != nullptr) {
      constexpr int kNotLeader = 421;
      Process& own = processes_.of(context.host);
      Call& call = *std::ranges::find(own.calls, heard->call, &Call::address);
      call.left = heard->answers != nullptr
                      ? static_cast<std::size_t>(std::ranges::count(*heard->answers, kNotLeader,
                                                                    &lottery::LedgerAnswer::status))
                  : heard->may_have_acted ? 0
                                          : heard->commands->size();
      const bool pauses = ++call.tries % own.voters == 0 && call.left > 0;
      call.due = context.now() + std::chrono::milliseconds(pauses ? 100 : 0);
    } else if (const auto* finished = point.as<lottery::ClientFinished>()) {
      std::vector<Call>& calls = processes_.of(context.host).calls;
      const simnet::Duration deadline = finished->deadline.time_since_epoch();
      if (const auto call = std::ranges::find(calls, finished->call, &Call::address);
          call != calls.end()) {
        require(context,
                (call->left == 0 || context.now() >= deadline) && !context.is_late(call->due),
                "a client looks for the leader until its deadline");
        require(context, deadline <= call->began_at + std::chrono::seconds(2),
                "a call has two seconds at most");
        calls.erase(call);
      }
    } else {
      judge_read(context, point);
    }
  }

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

  void judge_read(const Context& context, const probe::Tracepoint& point) {
    if (const auto* tried = point.as<lottery::ClientRead>()) {
      Read& read = processes_.of(context.host).reads[tried->query];
      require(context, !read.is_over, "a read ends with an answer, or after two replicas that run");
      ++read.tries;
      read.failures += tried->is_refused ? 0 : 1;
      read.is_over = tried->is_answered || read.failures == 2;
    } else if (const auto* ended = point.as<lottery::ClientReadEnded>()) {
      const Read read = processes_.of(context.host).reads.take(ended->query);
      require(context, read.is_over || read.tries == ended->replicas,
              "a read that fails goes to another replica");
    }
  }

  PerProcess<Process> processes_;
};

template Checker make_property<LedgerRetries>(const SharedEvidence&);

}  // namespace properties
