#include "traces/trial/compiled/branch_steps.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <string>
#include <utility>

namespace trial {
namespace {

// The kind of step is drawn first, so that a rare kind is as likely as a frequent one. REQUIRES:
// there are steps.
Step any_step(const std::vector<Step>& steps, simnet::Random& random) {
  std::map<std::string, std::vector<const Step*>> by_kind;
  for (const Step& step : steps) {
    by_kind[step.what].push_back(&step);
  }
  const auto kind = static_cast<std::ptrdiff_t>(random.below(by_kind.size()));
  const std::vector<const Step*>& alike = std::next(by_kind.begin(), kind)->second;
  return *alike[random.below(alike.size())];
}

}  // namespace

std::vector<Step> branch_steps(const Trial& trial, std::vector<Step> steps,
                               const fuzz::Branch& branch) {
  if (!trial.may_mix_steps || !trial.steps) {
    return steps;
  }
  for (const fuzz::Point& point : branch) {
    simnet::Random random(simnet::StreamKey(point.future).child("steps"));
    const std::vector<Step> others = trial.steps(random);
    const auto is_later = [&](const Step& step) { return step.at_ms > point.at_ms; };
    if (point.redraws) {
      std::erase_if(steps, is_later);
      std::ranges::copy_if(others, std::back_inserter(steps), is_later);
    }
    const std::int64_t at_ms = fuzz::strike_time_ms(point);
    if (point.strikes && !others.empty() && std::chrono::milliseconds(at_ms) < trial.lasts) {
      steps.push_back(any_step(others, random));
      steps.back().at_ms = at_ms;
    }
  }
  return steps;
}

}  // namespace trial
