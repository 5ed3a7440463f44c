// L6: a failure does not outlive its cause, and the loss of one region or a slow server is none to
// the users. kWithin_s after the last change, nine of ten requests are answered, in every ten
// seconds in which there are enough of them.
//
// Oracle: what the browsers receive and repeat (pulse.h). Blind: universes whose users are finished
// before the faults are.
#pragma once

#include "properties/lottery/evidence/property.h"
#include "properties/lottery/evidence/pulse.h"

namespace properties {

class Recovers final : public OccasionalProperty {
 public:
  explicit Recovers(const Pulse& pulse) : pulse_(pulse) {}

  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  static constexpr std::size_t kWithin_s = 20;

  void judge(const Span& steady);

  const Pulse& pulse_;
};

}  // namespace properties
