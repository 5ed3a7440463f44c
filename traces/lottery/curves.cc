#include "traces/lottery/curves.h"

#include <algorithm>
#include <array>
#include <chrono>

#include "system/text/text.h"

namespace cli {
namespace {

using properties::Pulse;
using story::Curve;

constexpr std::array<std::int64_t, 11> kSlices_s{1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1800};

std::int64_t slice_for(std::size_t seconds) {
  for (const std::int64_t slice : kSlices_s) {
    if (seconds <= static_cast<std::size_t>(slice) * kSlicesMax) {
      return slice;
    }
  }
  return static_cast<std::int64_t>(seconds / kSlicesMax + 1);
}

// One character for each value, from a space for 0 to a full block for `most`.
std::string bars(const std::vector<std::int64_t>& values, std::int64_t most) {
  constexpr std::array<const char*, 9> kBars{" ", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"};
  std::string text;
  for (const std::int64_t value : values) {
    const std::int64_t height = most == 0 ? 0 : (8 * value + most - 1) / most;
    text += kBars.at(static_cast<std::size_t>(std::clamp<std::int64_t>(height, 0, 8)));
  }
  return text;
}

}  // namespace

Curves curves_of(const properties::Report& report) {
  const Pulse& pulse = report.pulse;
  Curves result{slice_for(pulse.seconds().size()), {}};
  const auto add = [&](std::string name, std::int64_t Pulse::Second::* member) {
    Curve& curve = result.curves.emplace_back(Curve{std::move(name), {}});
    const auto width = static_cast<std::size_t>(result.slice_s);
    for (std::size_t first = 0; first < pulse.seconds().size(); first += width) {
      curve.values.push_back(pulse.between(first, first + width).*member);
    }
  };
  add("wanted", &Pulse::Second::wishes);
  add("admitted", &Pulse::Second::admitted);
  add("reserved", &Pulse::Second::reserved);
  add("paid", &Pulse::Second::paid);
  add("unanswered", &Pulse::Second::failed);
  Curve servers{"app servers", {}};
  for (std::size_t i = 1; i <= result.curves.front().values.size(); ++i) {
    servers.values.push_back(pulse.servers_at(i * static_cast<std::size_t>(result.slice_s) - 1));
  }
  result.curves.push_back(std::move(servers));
  return result;
}

std::int64_t recovery_s(const properties::Report& report) {
  const auto quiet = std::chrono::ceil<std::chrono::seconds>(report.last_fault.time_since_epoch());
  const std::int64_t again =
      report.faults.empty()
          ? -1
          : properties::recovered_at(report.pulse, static_cast<std::size_t>(quiet.count()));
  return again < 0 ? -1 : again - quiet.count();
}

// They share one scale, so that they can be compared. Curves without a value are left out.
void print_curves(const properties::Report& report) {
  const Curves all = curves_of(report);
  std::int64_t most = 0;
  for (const Curve& curve : all.curves) {
    for (const std::int64_t value : curve.values) {
      most = std::max(most, value);
    }
  }
  if (most == 0) {
    return;
  }
  traces::say("Every {} s    a full bar is {}\n", all.slice_s, most);
  for (const Curve& curve : all.curves) {
    if (std::ranges::any_of(curve.values, [](std::int64_t value) { return value > 0; })) {
      traces::say("  {:12} {}\n", curve.name, bars(curve.values, most));
    }
  }
  if (const std::int64_t after_s = recovery_s(report); after_s >= 0) {
    traces::say(
        "Recovery       nine of ten requests are answered from {} s after the last fault on\n",
        after_s);
  }
}

}  // namespace cli
