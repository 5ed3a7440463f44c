#include "properties/lottery/universe/history.h"

#include <array>

#include "simnet/env/sim_env.h"
#include "simnet/random.h"

namespace properties {
namespace {

constexpr std::int64_t kJackpot = 1'000'000'000;
constexpr std::int64_t kSlice_s = 5;
constexpr std::int64_t kRequestsPerIntent = 8;                             // measured
constexpr std::array<std::int64_t, 7> kParts{10, 14, 12, 20, 16, 33, 25};  // of today, in percent

// Users who arrive in one second of the sale, times 1000.
std::int64_t arrivals(const Scenario& scenario, std::int64_t second) {
  const std::int64_t rush = scenario.users * scenario.rush_percent / 100;
  const std::int64_t quiet_s = scenario.draw_closes_at_s(scenario.draws) - scenario.rush_s;
  return second >= quiet_s ? 1000 * rush / std::max<std::int64_t>(1, scenario.rush_s)
                           : 1000 * (scenario.users - rush) / std::max<std::int64_t>(1, quiet_s);
}

}  // namespace

lottery::DemandHistory history_of(const Scenario& scenario, std::uint64_t seed) {
  lottery::DemandHistory history;
  if (scenario.size.spares == 0 || !scenario.foreseen) {
    return history;
  }
  simnet::Random random(simnet::StreamKey(0).child(seed).child("history"));
  history.slice_s = kSlice_s;
  history.jackpot = kJackpot;
  // The rush comes before the close of the last draw.
  const std::int64_t close_s = scenario.draw_closes_at_s(scenario.draws);
  history.closes_at_us = sim_env::unix_us(simnet::Time(std::chrono::seconds(close_s)));
  for (const std::int64_t part : kParts) {
    lottery::DemandHistory::Draw draw;
    draw.jackpot = kJackpot * part / 100;
    const std::int64_t luck = random.between(90, 110);  // no two draws are alike
    for (std::int64_t at = close_s % kSlice_s; at < close_s; at += kSlice_s) {
      draw.requests.push_back(arrivals(scenario, at) * kSlice_s * scenario.intents_per_user *
                              kRequestsPerIntent * part * luck / 10'000'000);
    }
    history.past.push_back(std::move(draw));
  }
  return history;
}

}  // namespace properties
