// S49: a page keeps what it knows. When a server is too busy, fails or is silent, the page goes on
// showing the draw or the ticket that it had, and asks again within five seconds. Any other answer
// takes the place of what it had.
//
// Oracle: the status that the browser has got. Blind: what a browser draws, which
// tests/e2e/website/busy.mjs watches.
#pragma once

#include "properties/evidence/property.h"

namespace properties {

class PageMemory final : public Property {
 public:
  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
};

}  // namespace properties
