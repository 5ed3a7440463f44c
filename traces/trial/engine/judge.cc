#include "traces/trial/engine/judge.h"

#include <algorithm>

#include "properties/engine/runs/finding.h"
#include "properties/engine/runs/signature.h"
#include "simnet/guests/program.h"

namespace trial {
namespace {

constexpr const char* kAbort = "abort";

}  // namespace

// Each further start of such a guest would take as long again.
bool Judge::is_stuck() const {
  return std::ranges::any_of(world_.aborts(), [this](const simnet::Abort& death) {
    return death.is_unsupported ||
           (guests::never_waits(death.what) && !nemesis_.excuses_stop(death.host, death.at));
  });
}

// The first guest that has needed what is not simulated. Null: none.
const simnet::Abort* Judge::unsupported() const {
  const auto found = std::ranges::find_if(world_.aborts(), &simnet::Abort::is_unsupported);
  return found == world_.aborts().end() ? nullptr : &*found;
}

// Runs with the same crash may have met other gaps. Where a thread was stopped that never waits
// differs from run to run.
Violation Judge::violation_of(const simnet::Abort& death) const {
  const std::string what = death.host + " ended by itself: " + words_for(death);
  const std::string gaps = run_.gaps_of(death.host, death.at - Run::kRecent, death.at);
  std::string signature = gaps.empty() ? "" : fuzz::shape_of(what);
  if (has_programs_) {
    signature =
        fuzz::signature_of(guests::never_waits(death.what) ? death.host + " never waits" : what);
  }
  return {death.at, kAbort, what + gaps, {}, signature};
}

// It may quote what the guest has printed.
std::string Judge::words_for(const simnet::Abort& death) const {
  return has_programs_ ? run_.cleaned(death.what) : death.what;
}

// What the scene has reported, and processes that ended by themselves without a fault of their
// disk. What happens after a guest has met a limit of the simulation does not count.
std::vector<Violation> Judge::violations() const {
  std::vector<Violation> all = run_.violations();
  for (const auto* deaths : {&world_.aborts(), &world_.fail_stops()}) {
    for (const simnet::Abort& death : *deaths) {
      if (!nemesis_.excuses_stop(death.host, death.at)) {
        all.push_back(violation_of(death));
      }
    }
  }
  if (const simnet::Abort* const limit = unsupported()) {
    std::erase_if(all, [&](const Violation& each) { return each.at >= limit->at; });
  }
  return all;
}

traces::Verdict Judge::verdict(bool whole) const {
  traces::Verdict verdict;
  verdict.whole = whole;
  verdict.digest = world_.digest().value();
  verdict.at_us = traces::microseconds(world_.now());
  for (const simnet::Abort& abort : world_.aborts()) {
    if (verdict.aborts.size() < traces::kAbortsMax) {
      verdict.aborts.push_back({traces::microseconds(abort.at), abort.host, words_for(abort)});
    }
  }
  const std::vector<Violation> found = violations();
  if (const simnet::Abort* const limit = unsupported(); found.empty() && limit != nullptr) {
    verdict.outcome = traces::Outcome::unsupported;
    verdict.message = limit->host + " cannot go on: " + words_for(*limit);
    verdict.at_us = traces::microseconds(limit->at);
    return verdict;
  }
  if (found.empty()) {
    verdict.outcome = whole ? traces::Outcome::holds : traces::Outcome::interrupted;
    return verdict;
  }
  const Violation& first = *std::ranges::min_element(found, {}, &Violation::at);
  const bool aborted = first.property == kAbort;
  verdict.outcome = aborted ? traces::Outcome::aborted : traces::Outcome::safety_violated;
  verdict.property = aborted ? "" : first.property;
  verdict.message = first.what;
  verdict.signature = first.signature;
  verdict.at_us = traces::microseconds(first.at);
  return verdict;
}

std::set<std::string> Judge::violated_properties() const {
  std::set<std::string> properties;
  for (const Violation& violation : run_.violations()) {
    if (unsupported() == nullptr || violation.at < unsupported()->at) {
      properties.insert(violation.property);
    }
  }
  return properties;
}

}  // namespace trial
