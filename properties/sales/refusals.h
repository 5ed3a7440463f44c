// S37: who tries what he should not gets nothing. He is told nothing about a purchase, payout or
// cart of another user, and no command of his on them is accepted. No forged watermark, pass or
// place counts, and no borrowed place. Neither the bank's route nor another spelling of a path
// takes him to the ledger, and the tag of another file gets no 304. But his own place in the queue
// is good at every edge.
//
// Oracle: what the curious users have sent and received. Blind: what they do not try; a forgery
// for which its holder gets a real pass at once; cookies and forms, which only the real website
// has.
#pragma once

#include "properties/evidence/property.h"

namespace properties {

class Refusals final : public Property {
 public:
  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
};

}  // namespace properties
