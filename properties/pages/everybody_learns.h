// L4: who has the page open learns every result and what concerns himself, also when edges and
// networks failed meanwhile. Without faults everybody learns a result within a second of each
// other, and within two of its publication.
//
// Oracle: what the phones show (audience.h), and the announcements of the reference.
//
// Oracle: what the phones show at the end, and when the first and the last phone showed an
// announcement.
#pragma once

#include "properties/evidence/audience.h"
#include "properties/evidence/property.h"

namespace properties {

class EverybodyLearns final : public Property {
 public:
  explicit EverybodyLearns(const Audience& audience) : audience_(audience) {}

  bool waits_for_its_case() const override { return true; }
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  const Audience& audience_;
};

}  // namespace properties
