// Decides the verdict of a run: from what its scene has reported, and from the processes that have
// ended by themselves.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "faults/nemesis.h"
#include "properties/engine/trace/trace.h"
#include "traces/trial/run.h"

namespace trial {

// A view of a run, which keeps no state of its own.
class Judge {
 public:
  // `has_programs`: the machines run unchanged programs. Ownership: the references outlive it.
  Judge(Run& run, const faults::Nemesis& nemesis, bool has_programs)
      : world_(run.world()), run_(run), nemesis_(nemesis), has_programs_(has_programs) {}

  // Whether the run cannot go on, because a guest never waits or needs what is not simulated.
  bool is_stuck() const;
  std::vector<Violation> violations() const;
  std::set<std::string> violated_properties() const;  // those that the scene has reported
  // `whole`: the run has come to its end.
  traces::Verdict verdict(bool whole) const;

 private:
  const simnet::Abort* unsupported() const;
  Violation violation_of(const simnet::Abort& death) const;
  std::string words_for(const simnet::Abort& death) const;

  simnet::World& world_;
  const Run& run_;
  const faults::Nemesis& nemesis_;
  const bool has_programs_;
};

}  // namespace trial
