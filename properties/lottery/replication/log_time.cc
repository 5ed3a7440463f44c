#include "properties/lottery/replication/log_time.h"

#include <algorithm>

namespace properties {
namespace {

constexpr std::int64_t kSecond_us = 1'000'000;
// The leader compares clocks once a minute, and one comparison may fail.
constexpr auto kNoticed = std::chrono::seconds(150);
constexpr std::int64_t kAhead_us =
    120 * kSecond_us;  // a minute is allowed, and clocks may run fast

}  // namespace

void LogTime::on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
  if (const auto* most = event.as<MostClocks>()) {
    const std::int64_t passed_us = at.time_since_epoch() / std::chrono::microseconds(1);
    if (most_us_ != 0 && most->now_us - passed_us + kAhead_us / 2 < base_us_) {
      set_back_at_ = at;
      base_before_us_ = base_us_;
    }
    most_us_ = most->now_us;
    base_us_ = most_us_ - passed_us;
    return;
  }
  if (most_us_ == 0) {
    return;
  }
  for (const Folded& folded : evidence.reference.folded()) {
    const std::int64_t now_us = folded.entry.now_us;
    if (folded.entry.commands.empty()) {
      continue;
    }
    if (now_us < 0) {  // it is set back
      log_us_ = -now_us;
      continue;
    }
    const bool creeps = log_us_ != 0 && now_us < log_us_ + kSecond_us;
    const bool may_not_know = set_back_at_ && at < *set_back_at_ + kNoticed &&
                              now_us < most_us_ - base_us_ + base_before_us_ + kAhead_us;
    expect(creeps || may_not_know || now_us < most_us_ + kAhead_us, at, [&] {
      return sentence_of("entry {} is {} s ahead of the clocks of most ledgers",
                         as_entry(folded.entry.index), (now_us - most_us_) / kSecond_us);
    });
    log_us_ = std::max(log_us_, now_us);
  }
}

template Checker make_property<LogTime>(const SharedEvidence&);

}  // namespace properties
