// Makes one finding of those that have one cause. One defect often gives several, because its
// message, or the property that it violates first, differs from seed to seed.
//
// Limit: two defects that need the same faults and violate a common property become one finding. So
// a merged finding keeps the others whole.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "faults/plan.h"
#include "traces/fuzz/campaign_view.h"

namespace fuzz {

// A finding, and what its traces have shown.
struct Examined {
  FindingView finding;
  std::vector<Cause> causes = {};         // of its traces, whole and small
  std::set<std::string> properties = {};  // that they violate
  // The kinds_and_roles() of the faults that it needs. Null: not known.
  std::optional<std::set<std::string>> needed = {};
};

// Each kind of fault with the roles of its hosts, such as "crash db-#".
std::set<std::string> kinds_and_roles(const faults::Plan& plan);

// Whether the findings, or any of their traces, have the same cause.
bool share_a_cause(const Examined& a, const Examined& b);

// Merges findings that share a cause, or that need the same faults and violate a common property;
// also through a third one. The first of them stands for the others (FindingView::merged). It is
// still failing if one of them is.
std::vector<FindingView> merge_kin(const std::vector<Examined>& all);
// The same, but only those that share a cause.
std::vector<FindingView> merge_same_causes(const std::vector<Examined>& all);

// The properties that the runs of the finding violate.
std::set<std::string> properties_of(const FindingView& finding);

}  // namespace fuzz
