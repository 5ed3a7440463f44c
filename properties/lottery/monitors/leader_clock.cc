// S74: a leader compares its clock when it has a reason, and stamps entries with the voters'
// median. S34 bounds the error of log time; this judges the steps of
// system/lottery/ledger/ledger_clock.cc.
//
// Oracle: the leader's clock, and what the voters have told it. Blind: whether they have told the
// truth.
#include "properties/lottery/monitors/monitor.h"
#include "system/lottery/ledger/tracepoints.h"
#include "system/raft/tracepoints.h"

namespace properties {
namespace {

constexpr std::int64_t kClockTolerance_us = 60'000'000;
constexpr int kRoundsBehind = 4;

// A clock that is a week behind has lost its date.
bool lags_behind(std::int64_t clock_us, std::int64_t log_us) {
  return log_us - clock_us > kClockTolerance_us &&
         std::chrono::microseconds(log_us - clock_us) < std::chrono::weeks(1);
}

}  // namespace

class LeaderClock final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override {
    if (point.as<raft::Started>() != nullptr) {
      Process& own = processes_.of(context.host);
      own.routine_at = own.routine_at.value_or(context.now());
    } else if (const auto* forgotten = point.as<lottery::ClockForgotten>()) {
      Process& own = processes_.of(context.host);
      require(context, forgotten->term != own.term,
              "what a leader knows of its clock lasts for a term");
      own = {own.routine_at, false, 0, forgotten->term};
    } else if (const auto* believed = point.as<lottery::ClockBelieved>()) {
      require(context,
              !std::exchange(processes_.of(context.host).is_trusted, true) &&
                  (believed->log_us == 0 ||
                   std::abs(believed->clock_us - believed->log_us) <= kClockTolerance_us),
              "a new leader believes its clock only if that is near log time");
    } else if (const auto* began = point.as<lottery::ComparisonBegan>()) {
      on_began(context, *began, processes_.of(context.host));
    } else if (const auto* asked = point.as<lottery::ClockAsked>()) {
      require(
          context,
          asked->member != asked->core.id() && asked->core.configuration().is_voter(asked->member),
          "a leader asks the other voters for their clocks");
    } else if (const auto* compared = point.as<lottery::ClocksCompared>()) {
      on_compared(context, *compared, processes_.of(context.host));
    } else if (const auto* stamped = point.as<lottery::EntryStamped>()) {
      on_stamped(context, *stamped, processes_.of(context.host));
    } else {
      judge_set_back(context, point);
    }
  }

 private:
  struct Process {
    std::optional<simnet::Duration>
        routine_at;           // the last comparison without a reason, or the start
    bool is_trusted = false;  // its clock, with the correction
    std::int64_t correction_us = 0;
    raft::Term term = 0;  // in which it has last begun anew
  };

  struct SetBack {
    int rounds_behind = 0;  // in a row
    int rounds_led = 0;     // since the last comparison
    std::int64_t log_us = 0;
    raft::Configuration members;
    std::map<raft::NodeId, std::int64_t> clocks_us;  // that were polled in this round
    bool is_agreed = false;
  };

  void judge_set_back(const Context& context, const probe::Tracepoint& point) {
    if (const auto* round = point.as<lottery::ClockRound>()) {
      constexpr int kRoundsPerMinute = 12;
      SetBack& own = set_backs_.of(context.host);
      const bool leads = round->core.leads_with_quorum();
      const bool is_behind = leads && lags_behind(round->clock_us, round->log_us);
      const bool has_reason = is_behind || processes_.of(context.host).correction_us != 0;
      require(context,
              !leads || own.rounds_led++ <= (has_reason ? 0 : kRoundsPerMinute) ||
                  context.outside.has_struck(faults::Kind::clock_drift),
              "a leader compares clocks every minute, and in every round while one is wrong");
      own.rounds_behind = is_behind ? own.rounds_behind + 1 : 0;
      own.log_us = round->log_us;
      own.members = round->core.configuration();
      own.clocks_us.clear();
    } else if (const auto* polled = point.as<lottery::ClockPolled>()) {
      SetBack& own = set_backs_.of(context.host);
      require(context, own.rounds_behind >= kRoundsBehind && own.members.contains(polled->member),
              "members are polled only when a leader has been behind log time for four rounds");
      own.clocks_us[polled->member] = polled->clock_us;
    } else if (const auto* decided = point.as<lottery::SetBackDecided>()) {
      on_decided(context, *decided, set_backs_.of(context.host));
    }
  }

  void on_decided(const Context& context, const lottery::SetBackDecided& decided, SetBack& own) {
    bool is_one_silent = false;
    std::size_t behind = 0;
    for (const auto& [member, clock_us] : own.clocks_us) {
      is_one_silent = is_one_silent || clock_us == 0;
      behind += own.members.is_voter(member) && lags_behind(clock_us, own.log_us) ? 1 : 0;
    }
    require(context,
            own.rounds_behind < kRoundsBehind || is_one_silent ||
                own.clocks_us.size() == own.members.voters.size() + own.members.learners.size(),
            "a leader that stays behind log time polls all members");
    own.is_agreed = !is_one_silent && behind > own.members.voters.size() / 2 &&
                    decided.core.leads_with_quorum();
    require(context, decided.sets_back == own.is_agreed,
            "log time is set back when all members answer and most voters are behind it");
  }

  void on_began(const Context& context, const lottery::ComparisonBegan& began, Process& own) {
    require(context, began.core.role() == raft::Role::leader, "only a leader compares clocks");
    set_backs_.of(context.host).rounds_led = 0;
    if (began.is_routine) {
      require(
          context,
          context.now() - std::chrono::minutes(1) >= std::exchange(own.routine_at, context.now()),
          "clocks that agree are compared once a minute");
    } else {
      require(context,
              context.outside.clocks_may_be_wrong() || own.correction_us != 0 ||
                  (!own.is_trusted && std::abs(began.clock_us - began.log_us) > kClockTolerance_us),
              "a leader doubts its clock only if that is a minute off");
    }
  }

  void on_compared(const Context& context, const lottery::ClocksCompared& compared, Process& own) {
    std::vector<std::int64_t> errors_us = compared.errors_us;
    std::ranges::sort(errors_us);
    const std::size_t voters = compared.core.configuration().voters.size();
    const bool are_enough = errors_us.size() >= (compared.is_routine ? voters : voters / 2 + 1);
    const std::int64_t median_us = are_enough ? errors_us[voters / 2] : 0;
    require(context,
            are_enough && compared.correction_us ==
                              (std::abs(median_us) > kClockTolerance_us ? median_us : 0),
            "a clock is corrected by the median of the voters");
    own.correction_us = compared.correction_us;
    own.is_trusted = true;
  }

  void on_stamped(const Context& context, const lottery::EntryStamped& stamped, Process& own) {
    const std::int64_t clock_us = stamped.clock_us - own.correction_us;
    require(context,
            stamped.stamp_us == std::max(clock_us, stamped.log_us + 1) ||
                (stamped.stamp_us == -clock_us && clock_us < stamped.log_us - kClockTolerance_us),
            "an entry has the leader's corrected time, which goes back only by more than a minute");
    require(context,
            stamped.stamp_us > 0 || std::exchange(set_backs_.of(context.host).is_agreed, false),
            "no entry sets log time back without the voters");
    if (stamped.core.leads_with_quorum() &&
        stamped.core.committed_configuration().voters.size() > 1 &&
        stamped.core.configuration_committed()) {
      require(context, own.is_trusted && own.term == stamped.core.term(),
              "a new leader checks its clock before it uses it");
    }
  }

  PerProcess<Process> processes_;
  PerProcess<SetBack> set_backs_;
};

template Checker make_property<LeaderClock>(const SharedEvidence&);

}  // namespace properties
