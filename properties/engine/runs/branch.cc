#include "properties/engine/runs/branch.h"

#include <algorithm>
#include <array>
#include <utility>

namespace fuzz {
namespace {

using faults::Fault;

faults::Plan future_plan(const faults::Swarm& swarm, faults::SwarmOptions options,
                         std::uint64_t future) {
  options.future = future;
  return faults::draw_plan(swarm.randomness, swarm.targets, options);
}

// Faults of clocks add up and are never undone, and a power cut that waits for a probe stays armed
// to the end. So each of these kinds comes from one draw only.
void redraw_faults(const faults::Swarm& swarm, const Point& point, faults::Plan& plan) {
  std::erase_if(plan.faults, [&](const Fault& fault) { return fault.at_ms >= point.at_ms; });
  const std::vector<Fault> earlier = plan.faults;
  for (Fault& fault : future_plan(swarm, swarm.options, point.future).faults) {
    const bool waits = fault.kind == faults::Kind::power_cut_when;
    if (const std::int64_t late_ms = point.at_ms - fault.at_ms;
        waits && late_ms > 0 && late_ms < fault.for_ms) {
      fault.at_ms += late_ms;
      fault.for_ms -= late_ms;
    }
    const bool adds_up = (waits || faults::shape_of(fault.kind).family == faults::Family::clock) &&
                         std::ranges::count(earlier, fault.kind, &Fault::kind) != 0;
    if (fault.at_ms >= point.at_ms && !adds_up) {
      faults::insert(plan, std::move(fault));
    }
  }
}

// Null: the swarm draws no fault that may be added to others.
std::optional<faults::Kind> kind_to_strike(const faults::SwarmOptions& options,
                                           simnet::Random& random) {
  using enum faults::Kind;
  std::vector<faults::Kind> kinds = options.kinds.empty() ? faults::usual_kinds() : options.kinds;
  std::erase_if(kinds, [](faults::Kind kind) {
    return faults::shape_of(kind).family == faults::Family::clock;
  });
  if (kinds.empty() || options.kind_off_percent >= 100) {
    return std::nullopt;
  }
  constexpr std::array kUsual{crash, power_cut, partition};
  const faults::Kind usual = kUsual.at(random.below(kUsual.size()));
  const bool is_usual = random.ratio(2, 3) && std::ranges::count(kinds, usual) != 0;
  return is_usual ? usual : kinds[random.below(kinds.size())];
}

// Takes a fault of the point's host if the swarm draws one, because only the swarm knows what each
// host must survive.
std::optional<Fault> fault_to_strike(const faults::Swarm& swarm, const Point& point,
                                     simnet::Random& random) {
  constexpr int kDraws = 24;
  const std::optional<faults::Kind> kind = kind_to_strike(swarm.options, random);
  if (!kind) {
    return std::nullopt;
  }
  faults::SwarmOptions options = swarm.options;
  options.kinds = {*kind};
  options.kind_off_percent = 0;
  std::optional<Fault> any;
  for (int i = 0; i < kDraws; ++i) {
    for (Fault& fault : future_plan(swarm, options, random.next() | 1).faults) {
      if (point.host == 0 || std::ranges::count(fault.hosts, point.host, simnet::host_label) != 0) {
        return std::move(fault);
      }
      any = std::move(fault);
    }
  }
  return any;
}

void add_strike(const faults::Swarm& swarm, const Point& point, faults::Plan& plan) {
  constexpr std::int64_t kCallMagnitudes = 6;
  simnet::Random random(simnet::StreamKey(point.future).child("strike"));
  std::optional<Fault> fault = fault_to_strike(swarm, point, random);
  if (!fault) {
    return;
  }
  fault->at_ms = strike_time_ms(point);
  if (fault->kind == faults::Kind::power_cut) {  // armed before the task that makes the calls
    fault->at_ms = point.at_ms;
    fault->value = random.between(1, std::int64_t{1} << random.between(0, kCallMagnitudes));
  }
  if (fault->at_ms >= faults::earliest_ms(swarm.options) &&
      fault->at_ms < swarm.options.duration_ms) {
    fault->for_ms = std::min(fault->for_ms, swarm.options.duration_ms - fault->at_ms);
    faults::insert(plan, std::move(*fault));
  }
}

}  // namespace

faults::Plan branch_plan(const faults::Swarm& swarm, const Branch& branch) {
  faults::Plan plan = faults::draw_plan(swarm.randomness, swarm.targets, swarm.options);
  for (const Point& point : branch) {
    if (point.redraws) {
      redraw_faults(swarm, point, plan);
    }
    if (point.strikes) {
      add_strike(swarm, point, plan);
    }
  }
  return plan;
}

std::vector<simnet::Tape::Entry> branch_tape(const Branch& branch) {
  std::vector<simnet::Tape::Entry> tape;
  for (const Point& point : branch) {
    tape.push_back(simnet::Tape::reseed_at(static_cast<std::uint64_t>(point.at_ms), point.future));
  }
  return tape;
}

std::int64_t strike_time_ms(const Point& point) {
  constexpr std::int64_t kMagnitudes = 7;
  simnet::Random random(simnet::StreamKey(point.future).child("delay"));
  return point.at_ms + random.between(1, std::int64_t{1} << random.between(0, kMagnitudes));
}

std::string branch_text(const Branch& branch) {
  faults::Json points = faults::Json::array();
  for (const Point& point : branch) {
    points.push_back({point.at_ms, point.future, point.redraws, point.strikes, point.host});
  }
  return points.dump();
}

// The point that labels an aimed run may be at time 0.
std::optional<Branch> branch_from_text(const std::string& text) {
  constexpr std::int64_t kLatest_ms = 365 * faults::kDay_ms;
  try {
    Branch branch;
    for (const faults::Json& each : faults::Json::parse(text)) {
      const Point point{each.at(0), each.at(1), each.at(2), each.at(3), each.at(4)};
      if (point.at_ms <= (branch.empty() ? -1 : branch.back().at_ms) || point.at_ms > kLatest_ms) {
        return std::nullopt;
      }
      branch.push_back(point);
    }
    return branch;
  } catch (const faults::Json::exception&) {
    return std::nullopt;
  }
}

}  // namespace fuzz
