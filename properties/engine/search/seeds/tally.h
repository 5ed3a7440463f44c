// Sums up the runs of a search, and groups their failures by cause.
#pragma once

#include <map>
#include <vector>

#include "properties/engine/search/search.h"
#include "properties/engine/search/seeds/sweep.h"

namespace search {

class Tally {
 public:
  void add(const fuzz::Done& run, const std::vector<fuzz::Failure>& failures);
  std::uint64_t runs() const { return runs_; }
  // Swept::seeds is 0, because not every run is that of a seed.
  Swept swept() const;

 private:
  std::uint64_t runs_ = 0;
  Swept swept_;
  std::map<fuzz::Cause, Finding> findings_;
};

runs::Queue::Options queue_options_of(const SweepOptions& options);

// As run(), for a search whose tasks are judged one by one. If it is interrupted, `on_run` also
// gets the runs that have failed while an earlier one was still under way.
void run_keeping_failures(Search& search, runs::Queue& queue, const Supervision& supervision);

}  // namespace search
