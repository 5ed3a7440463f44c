#include "properties/engine/search/seeds/sweep.h"

#include <algorithm>
#include <utility>

namespace search {

void add(Swept& to, Swept more) {
  to.events += more.events;
  to.faults += more.faults;
  to.repeated += more.repeated;
  to.undecided_runs += more.undecided_runs;
  traces::add(to.blind_spots, more.blind_spots);
  for (const auto& [probe, times] : more.hits) {
    to.hits[probe] += times;
  }
  to.violated.merge(more.violated);
  for (Finding& finding : more.findings) {
    if (std::ranges::count(to.findings, finding.cause, &Finding::cause) == 0) {
      to.found_by = to.found_by.empty() ? finding.found_by : to.found_by;
      to.findings.push_back(std::move(finding));
    }
  }
}

}  // namespace search
