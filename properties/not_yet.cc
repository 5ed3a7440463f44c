#include "properties/not_yet.h"

namespace properties {

void NotYet::on_event(simnet::Time at, const env::EventRef& /*event*/, const Evidence& evidence) {
  if (evidence.outside == nullptr) {
    return;
  }
  for (const Folded& folded : evidence.reference.folded()) {
    for (const lottery::Command& command : folded.entry.commands) {
      const auto* step = std::get_if<lottery::DrawNumbers>(&command);
      const Draw* draw = step == nullptr ? nullptr : evidence.reference.state().draw(step->draw);
      if (draw == nullptr || draw->state < DrawState::drawn || !drawn_.insert(step->draw).second) {
        continue;
      }
      const std::int64_t early_us =
          draw->numbers_at_us() - evidence.outside->latest_beacon_time_us();
      expect(early_us <= 0, at, [&] {
        return "entry " + std::to_string(folded.entry.index) + " gives " + step->draw +
               " its numbers " + std::to_string((early_us + 999) / 1000) + " ms before round " +
               std::to_string(draw->beacon.round) + " of the beacon is due";
      });
    }
  }
}

}  // namespace properties
