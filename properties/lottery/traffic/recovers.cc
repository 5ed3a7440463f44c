#include "properties/lottery/traffic/recovers.h"

#include <chrono>

namespace properties {
namespace {

constexpr std::size_t kJudged_s = 10;
constexpr std::int64_t kEnoughAsked = 40;  // requests in a window, for a share that says something

std::size_t seconds_until(simnet::Time time) {
  return static_cast<std::size_t>(
      std::chrono::ceil<std::chrono::seconds>(time.time_since_epoch()).count());
}

}  // namespace

void Recovers::at_end(const FinalState& final, const Reference&) {
  if (final.healed) {
    for (const Span& steady : final.steady) {
      judge(steady);
    }
  }
}

void Recovers::judge(const Span& steady) {
  const std::size_t since = seconds_until(steady.from);
  for (std::size_t first = since + kWithin_s; first + kJudged_s <= seconds_until(steady.until);
       first += kJudged_s) {
    const Pulse::Second sum = pulse_.between(first, first + kJudged_s);
    const std::int64_t asked = sum.answered + sum.failed;
    if (asked < kEnoughAsked) {
      continue;
    }
    expect(sum.answered >= 9 * sum.failed, simnet::Time(std::chrono::seconds(first)),
           "nothing has changed since {} s, and from {} s on {} of {} requests in ten seconds were "
           "not answered",
           since, first, sum.failed, asked);
  }
}

template Checker make_property<Recovers>(const SharedEvidence&);

}  // namespace properties
