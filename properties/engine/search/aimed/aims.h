// An aim is one kind of fault at one call site. This decides at which of the site's calls it
// strikes, and which longer faults follow from it.
#pragma once

#include <string>
#include <vector>

#include "faults/fault.h"
#include "properties/engine/observed/seen.h"
#include "properties/engine/observed/targets.h"

namespace aim {

// How many different outcomes of a site one aim strikes, if each fault concerns one call.
inline constexpr std::size_t kMostOutcomesOfCalls = 5;

// A call that a fault may strike.
struct Choice {
  std::int64_t request = 0;  // both as in faults::AtCall
  std::int64_t number = 0;
  std::int64_t work = 0;  // as in SeenCall
  std::int64_t at_us = 0;
  bool is_planned = true;  // false: it only stands in for the call that the aim has chosen
};

struct Aim {
  Site site;
  std::string what;                   // in words, such as "lose the answer"
  int rank = 0;                       // the lowest is tried first
  std::vector<faults::Fault> faults;  // the same fault at several calls; `at_ms` is not set
  std::string outcome = {};           // of its call, in a small scene
  bool is_race = false;               // see races.h
  std::int64_t from_us = 0;           // of a race: when it delays calls
  std::int64_t until_us = 0;
  // For each fault its own call, and then others with the same outcome, which would do as well.
  // Empty: the requests of its calls are not known, or it is a race.
  std::vector<std::vector<Choice>> choices = {};
  // How many faults at the end of `faults` only support the others. They do not count as tried.
  std::size_t supporting = 0;
};

// REQUIRES: Targets::aims_at_effects.
Choice choice_of(const SeenCall& call);

// The aim, as one that shares a run only with races at other times: their delays would move the
// calls that it is to meet. It lasts as long as its first fault.
Aim among_races(Aim aim, std::int64_t from_us);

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
