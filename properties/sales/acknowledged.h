// S9: the final log contains every operation that a client was told about. Each terminal reply
// needs a command in the committed log, also a 400, because the simulated browsers send nothing
// that a server could refuse by itself. A committed entry keeps its bytes and its index through
// every restart, and is on the disk of a voter at the end. A loss is reported even if faults
// excuse it, and names them.
//
// Oracle: each terminal reply needs a command of that (user, key) in the log when the client
// receives it; an entry that is reported as committed again must have the same bytes; the final
// disk must hold every committed entry. S20 checks what a restart finds. Blind: a reply sent too
// early whose entry became durable before the client received it.
#pragma once

#include "properties/evidence/property.h"

namespace properties {

class Acknowledged final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  void judge_voters(const FinalState& final, const Reference& reference);

  std::vector<std::int64_t> confirmed_in_;  // for each confirmed purchase, the index of that entry
};

}  // namespace properties
