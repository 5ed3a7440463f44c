// S23: a server that is asked to end answers every request that it has accepted, as long as it has
// time.
//
// Oracle: the server's own count of requests under way when it ends. Blind: requests that wait in
// its machine and were never read.
#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/events.h"

namespace properties {

class Drains final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence&) override {
    if (const auto* ended = event.as<lottery::ServerEnded>()) {
      expect(ended->cut_off == 0 || ended->left_ms <= 0, at,
             "{} ended with {} requests that it had accepted and not answered, although it had {} "
             "ms left",
             ended->server, ended->cut_off, ended->left_ms);
    }
  }
};

template Checker make_property<Drains>(const SharedEvidence&);

}  // namespace properties
