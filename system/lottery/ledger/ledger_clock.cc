// Log time follows the clocks of most voters, and not one that is wrong.
//
// The leader's clock is in doubt when it differs by more than a minute from what it has shown and
// the time since then, and when a new leader's clock differs as much from log time. Then the next
// entry waits until the other voters have told their clocks, and the leader corrects its own by
// their median. While too few tell theirs, it waits.
//
// When most clocks were ahead, log time was as well. It never goes back by itself, so the sale
// would stay closed until that time. The leader notices it, and sets log time back once a majority
// of the voters agrees.
#include <algorithm>
#include <cstdlib>

#include "system/lottery/ledger/ask_replica.h"
#include "system/lottery/ledger/ledger_node.h"
#include "system/lottery/ledger/tracepoints.h"
#include "system/probe/probe.h"

namespace lottery {
namespace {

constexpr env::Duration kRound = std::chrono::seconds(5);
constexpr int kRounds = 4;  // a clock that is just being set gets no say
// A leader whose clock went wrong together with others cannot notice that those were set right.
constexpr env::Duration kRoutine = std::chrono::minutes(1);
constexpr std::int64_t kMinute_us = 60'000'000;
// A clock that has lost its date altogether is not believed.
constexpr std::int64_t kMost_us = 7 * 24 * 60 * kMinute_us;

bool differ(std::int64_t one_us, std::int64_t other_us) {
  return std::abs(one_us - other_us) > kMinute_us;
}

bool is_behind(std::int64_t clock_us, std::int64_t log_us) {
  return clock_us < log_us - kMinute_us && clock_us > log_us - kMost_us;
}

// What the clock of another replica shows; 0: it cannot tell, as in older releases. Null: no
// answer.
env::awaitable<std::optional<std::int64_t>> clock_of(env::Env* env, std::string host) {
  const auto view = co_await ask_replica<ClockView>(env, std::move(host), "clock");
  co_return view ? std::optional(view->now_us) : std::nullopt;
}

}  // namespace

std::int64_t LedgerNode::clock_us() const {
  return env::to_unix_us(env_.wall_now()) - clock_error_us_;
}

// How far the wall clock is ahead of one that nobody sets.
std::int64_t LedgerNode::clock_base_us() const {
  return env::to_unix_us(env_.wall_now()) -
         std::chrono::duration_cast<std::chrono::microseconds>(env_.now().time_since_epoch())
             .count();
}

bool LedgerNode::clock_is_in_doubt() {
  if (clock_term_ != replica_->core().term()) {  // the clock may have been set since it led last
    clock_term_ = replica_->core().term();
    clock_error_us_ = 0;
    known_base_us_.reset();
    probe::tracepoint(ClockForgotten{replica_->core().term()});
  }
  const std::int64_t log_us = machine_.state().last_now_us();
  if (!known_base_us_ && (log_us == 0 || !differ(env::to_unix_us(env_.wall_now()), log_us))) {
    known_base_us_ = clock_base_us();
    probe::tracepoint(ClockBelieved{env::to_unix_us(env_.wall_now()), log_us});
  }
  return (!known_base_us_ || differ(*known_base_us_, clock_base_us())) &&
         replica_->core().configuration().voters.size() > 1;
}

// Takes the latest time that the clocks of most voters have reached, as far as they tell. Who does
// not answer counts as behind: otherwise two wrong clocks would outvote the right one of three. So
// log time may stand still, but draws do not close too early. A voter that cannot tell, or has lost
// its date, agrees with this one.
env::awaitable<void> LedgerNode::compare_clocks(bool needs_all) {
  probe::hit<"ledger.clocks_compared">();
  const std::int64_t base_us = clock_base_us();
  probe::tracepoint(ComparisonBegan{replica_->core(), needs_all, env::to_unix_us(env_.wall_now()),
                                    machine_.state().last_now_us()});
  std::vector<std::int64_t> errors{0};
  for (const LedgerMember& member : options_.members) {
    if (member.id != options_.id && replica_->core().configuration().is_voter(member.id)) {
      std::string host = member.host;
      probe::tracepoint(ClockAsked{replica_->core(), member.id});
      const std::optional<std::int64_t> other_us = co_await clock_of(&env_, std::move(host));
      if (other_us) {
        const std::int64_t error_us = env::to_unix_us(env_.wall_now()) - *other_us;
        errors.push_back(*other_us == 0 || error_us > kMost_us ? 0 : error_us);
      }
    }
  }
  const std::size_t minority = replica_->core().configuration().voters.size() / 2;
  if (errors.size() <= minority) {
    probe::hit<"ledger.too_few_clocks">();
    co_return;
  }
  if (needs_all && errors.size() < replica_->core().configuration().voters.size()) {
    co_return;
  }
  std::ranges::sort(errors);
  const std::int64_t error_us = errors[minority];
  clock_error_us_ = std::abs(error_us) > kMinute_us ? error_us : 0;
  probe::hit_if<"ledger.clock_corrected">(clock_error_us_ != 0);
  known_base_us_ = base_us;
  probe::tracepoint(ClocksCompared{replica_->core(), needs_all, errors, clock_error_us_});
}

bool LedgerNode::is_behind_the_log() {
  return is_behind(clock_us(), machine_.state().last_now_us());
}

env::awaitable<void> LedgerNode::watch_clock() {
  env::Instant routine = env_.now() + kRoutine;
  for (int rounds = 0;;) {
    co_await env::sleep_for(env_, kRound);
    // Somebody may have set one of them right, or a voter is back whose silence stopped log time.
    if (replica_->leads() && (clock_error_us_ != 0 || is_behind_the_log())) {
      co_await compare_clocks();
    } else if (replica_->leads() && env_.now() >= routine) {
      routine = env_.now() + kRoutine;
      co_await compare_clocks(true);
    }
    probe::tracepoint(ClockRound{replica_->core(), clock_us(), machine_.state().last_now_us()});
    rounds = replica_->leads() && is_behind_the_log() ? rounds + 1 : 0;
    const bool agreed =
        rounds >= kRounds && co_await most_are_behind(machine_.state().last_now_us());
    probe::hit_if<"ledger.time_set_back">(agreed && !sets_time_back_);
    sets_time_back_ = agreed && replica_->leads();
    probe::tracepoint(SetBackDecided{replica_->core(), sets_time_back_});
    changed_.notify_all();
  }
}

// All members have to answer: a release that does not know the question does not understand the
// entry either.
env::awaitable<bool> LedgerNode::most_are_behind(std::int64_t log_us) {
  const raft::Configuration configuration = replica_->core().configuration();
  std::size_t behind = 0;
  for (const LedgerMember& member : options_.members) {
    if (!configuration.contains(member.id)) {
      continue;
    }
    std::optional<std::int64_t> clock_us = this->clock_us();
    if (member.id != options_.id) {
      std::string host = member.host;
      clock_us = co_await clock_of(&env_, std::move(host));
    }
    probe::tracepoint(ClockPolled{member.id, clock_us.value_or(0)});
    if (clock_us.value_or(0) == 0) {
      co_return false;
    }
    behind += configuration.is_voter(member.id) && is_behind(*clock_us, log_us) ? 1 : 0;
  }
  co_return 2 * behind > configuration.voters.size();
}

}  // namespace lottery
