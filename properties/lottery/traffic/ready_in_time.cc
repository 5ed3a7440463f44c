// L7: when a rush begins, the app servers that it will need are running. The planner must have seen
// it coming, because a machine takes longer to boot than a rush to begin.
//
// Oracle: the requests that reach the edges; the rush begins when they have reached half of their
// peak. Judged only if no fault struck in the minute before. Blind: how busy the servers are.
#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/events.h"
#include "system/traffic/events.h"

namespace properties {

class ReadyInTime final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  std::int64_t rate(std::size_t second) const;  // per second, over the five that begin there
  std::int64_t servers_at(simnet::Time at) const;

  std::vector<std::int64_t> requests_;  // by second
  std::set<std::string> running_;
  std::map<simnet::Time, std::int64_t> servers_;  // how many ran from then on
  std::int64_t requests_per_server_ = 0;
};

namespace {

constexpr std::size_t kAverage_s = 5;
constexpr auto kQuietBefore = std::chrono::seconds(60);

simnet::Time time_of(std::size_t second) { return simnet::Time(std::chrono::seconds(second)); }

}  // namespace

void ReadyInTime::on_event(simnet::Time at, const env::EventRef& event, const Evidence&) {
  const auto* asked = event.as<traffic::ServerAsked>();
  if ((asked != nullptr && asked->choice == 1) || event.as<traffic::RequestRefused>() != nullptr) {
    const auto second = static_cast<std::size_t>(
        std::chrono::floor<std::chrono::seconds>(at.time_since_epoch()).count());
    requests_.resize(std::max(requests_.size(), second + 1));
    ++requests_[second];
  } else if (const auto* started = event.as<lottery::AppStarted>()) {
    running_.insert(started->server);
    servers_[at] = static_cast<std::int64_t>(running_.size());
  } else if (const auto* ended = event.as<lottery::ServerEnded>()) {
    running_.erase(ended->server);
    servers_[at] = static_cast<std::int64_t>(running_.size());
  } else if (const auto* planned = event.as<lottery::FleetPlanned>()) {
    requests_per_server_ = planned->requests_per_server;
  }
}

std::int64_t ReadyInTime::rate(std::size_t second) const {
  std::int64_t sum = 0;
  for (std::size_t i = second; i < std::min(second + kAverage_s, requests_.size()); ++i) {
    sum += requests_[i];
  }
  return sum / static_cast<std::int64_t>(kAverage_s);
}

std::int64_t ReadyInTime::servers_at(simnet::Time at) const {
  const auto next = servers_.upper_bound(at);
  return next == servers_.begin() ? 0 : std::prev(next)->second;
}

void ReadyInTime::at_end(const FinalState& final, const Reference&) {
  if (requests_per_server_ == 0 || !final.foreseen) {
    return;
  }
  std::int64_t peak = 0;
  for (std::size_t second = 0; second < requests_.size(); ++second) {
    peak = std::max(peak, rate(second));
  }
  std::size_t begins = 0;
  while (begins < requests_.size() && 2 * rate(begins) < peak) {
    ++begins;
  }
  const simnet::Time at = time_of(begins);
  const bool quiet = std::ranges::any_of(final.steady, [&](const Span& steady) {
    return steady.from <= std::max(simnet::Time(), at - kQuietBefore) && at <= steady.until;
  });
  if (!quiet) {
    return;
  }
  const std::int64_t ready = servers_at(at);
  expect(5 * ready * requests_per_server_ >= 4 * peak, at,
         "a rush begins that reaches {} requests per second, and only {} app servers for {} each "
         "are running",
         peak, ready, requests_per_server_);
}

template Checker make_property<ReadyInTime>(const SharedEvidence&);

}  // namespace properties
