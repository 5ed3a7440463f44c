// S46: what an edge logs about an order is true. Whatever answer a user gets from the ledger, an
// edge has logged it under his key, with the path and the status. Staff follow a purchase by these
// lines.
//
// Oracle: what the browsers receive. Blind: audits; lines about answers that never arrive.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <tuple>

#include "properties/evidence/property.h"

namespace properties {

class RequestLog final : public Property {
 public:
  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  // User, key, operation and status.
  std::set<std::tuple<std::string, std::string, std::string, std::int64_t>> lines_;
  bool has_edges_ = false;
};

}  // namespace properties
