// An aim is one kind of fault at one call site. This decides at which of the site's calls it
// strikes, and which longer faults follow from it.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "faults/fault.h"
#include "traces/search/aimed/seen.h"
#include "traces/search/aimed/targets.h"

namespace aim {

struct Aim {
  Site site;
  std::string what;                   // in words, such as "lose the answer"
  int rank = 0;                       // the lowest is tried first
  std::vector<faults::Fault> faults;  // the same fault at several calls; `at_ms` is not set
  std::string outcome = {};           // of its call, in a small scene
  bool is_race = false;               // see races.h
  std::int64_t from_us = 0;           // of a race: when it delays calls
  std::int64_t until_us = 0;
  std::set<std::int64_t> works = {};  // SeenCall::work of its calls, where that is known
};

// Each strikes a few calls of the site; in a small scene, one.
std::vector<Aim> aims_at(const SeenSite& seen, const Targets& targets);

// The same kinds at their usual and their longest length, for each call that writes, and else for
// the first call with each outcome. Each has one fault.
std::vector<Aim> every_aim_at(const SeenSite& seen, const Targets& targets);

// What follows from a run with this aim: holds that end just before and after the time limit of the
// caller, or a longer one if it has shown none; the longest pause or partition. `seen`: its site in
// that run.
std::vector<Aim> aims_after(const Aim& tried, const SeenSite& seen, const Targets& targets);

// By how much the time of faults must grow, for this one to have its whole length and effect.
std::int64_t seconds_needed_by(const faults::Fault& fault, const Targets& targets);

// "lose the answer: app -> db COMMIT of orders seats, for POST /orders/{id}"
std::string words_of(const Aim& aim, const Targets& targets);

}  // namespace aim
