// The forecast against 62 real draws (sales.csv): each draw is forecast from those before it.
#pragma once

#include <cstdlib>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include "system/lottery/controller/forecast.h"
#include "tests/support/directories.h"

namespace lottery_test {

struct RealDraw {
  std::string date;
  std::int64_t jackpot = 0;  // the pool before the draw
  std::int64_t sales = 0;
};

inline std::vector<RealDraw> real_draws() {
  std::ifstream in(support::source_directory() + "/tests/system/lottery/controller/sales.csv");
  std::vector<RealDraw> draws;
  std::int64_t pool = 0;
  for (std::string line; std::getline(in, line);) {
    std::istringstream fields(line);
    std::string date;
    std::string after;
    std::string sales;
    std::getline(fields, date, ',');
    std::getline(fields, after, ',');
    std::getline(fields, sales, ',');
    if (!date.starts_with("2026")) {
      continue;
    }
    if (pool != 0) {  // before the first draw it is not known
      draws.push_back({date, pool, std::stoll(sales)});
    }
    pool = std::stoll(after);
  }
  return draws;
}

inline constexpr std::size_t kWeek = 3;      // draws
inline constexpr std::size_t kHeldOut = 30;  // the last ones

enum class Method { ours, last_value, last_week };

inline std::int64_t forecast(const std::vector<RealDraw>& draws, std::size_t at, Method method) {
  if (method != Method::ours) {
    return draws[at - (method == Method::last_value ? 1 : kWeek)].sales;
  }
  std::vector<lottery::PastDraw> past;
  for (std::size_t i = 0; i < at; ++i) {
    past.push_back({draws[i].jackpot, draws[i].sales});
  }
  return lottery::forecast_demand(past, kWeek, draws[at].jackpot);
}

// The mean of the relative errors, in thousandths of a percent.
inline std::int64_t error_of(const std::vector<RealDraw>& draws, Method method) {
  std::int64_t sum = 0;
  for (std::size_t at = draws.size() - kHeldOut; at < draws.size(); ++at) {
    sum += 100'000 * std::abs(forecast(draws, at, method) - draws[at].sales) / draws[at].sales;
  }
  return sum / static_cast<std::int64_t>(kHeldOut);
}

}  // namespace lottery_test
