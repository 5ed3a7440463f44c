// What a guard's condition is wrapped in, in the copies of the sources that tests/guards runs.
#pragma once

#include "system/probe/probe.h"
#include "tests/switches/bug_is_on.h"

namespace switches {

// `name`: "guard." and its id. `acts_if`: the value with which the guard intervenes.
// `is_case_off`: the guard is off only for one case, which this is.
// Only the program with all guards counts, or the search would be guided to the one that is off.
template <probe::Name name>
bool guard(bool condition, bool acts_if, bool is_case_off = false) {
  static const bool kIsOff = bug_is_on(name.view().substr(name.view().find('.') + 1));
  static const bool kCounts = bug_is_on(kNoBug);
  probe::hit_if<name>(kCounts && condition == acts_if);
  return kIsOff || is_case_off ? !acts_if : condition;
}

}  // namespace switches
