// S46: what an edge logs about an order is true. Whatever answer a user gets from the ledger, an
// edge has logged it under his key, with the path and the status. Staff follow a purchase by these
// lines.
//
// Oracle: what the browsers receive. Blind: audits; lines about answers that never arrive.
#include <cstdint>
#include <set>
#include <string>
#include <tuple>

#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/routes.h"
#include "system/traffic/events.h"

namespace properties {

class RequestLog final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    if (event.as<traffic::ServersKnown>() != nullptr) {
      has_edges_ = !evidence.is_audit();
    } else if (!has_edges_) {
      return;
    } else if (const auto* served = event.as<lottery::RequestServed>()) {
      lines_.emplace(served->user, served->key, lottery::command_type_at(served->target),
                     served->status);
    } else if (const auto* got = event.as<lottery::ClientReplied>()) {
      expect(lines_.contains({got->user, got->key, got->operation, got->status}), at,
             "{} is answered {} to {} {}, and no edge has logged that", got->user, got->status,
             got->operation, got->key);
    }
  }

 private:
  // User, key, operation and status.
  std::set<std::tuple<std::string, std::string, std::string, std::int64_t>> lines_;
  bool has_edges_ = false;
};

template Checker make_property<RequestLog>(const SharedEvidence&);

}  // namespace properties
