// S60: the ledger's rules treat garbled commands as specified, and none of them stops the ledger.
//
// Oracle: the reference, in a second pass over the log (universe/garbled/garbled_replay.h). Blind:
// the archive, which a ledger in memory lacks; what services make of the replies.
#include "properties/lottery/evidence/property.h"

namespace properties {

class GarbledCommands final : public OccasionalProperty {
 public:
  void at_end(const FinalState& final, const Reference& /*reference*/) override {
    checked(final.garbled.commands);
    if (!final.garbled.difference.empty()) {
      violated(final.at, "with garbled commands in the log, " + final.garbled.difference);
    }
  }
};

template Checker make_property<GarbledCommands>(const SharedEvidence&);

}  // namespace properties
