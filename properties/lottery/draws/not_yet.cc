// S36: a draw gets its numbers only when the beacon round that it named is due, and the beacon
// tells nobody a value before its round. Whoever had that value earlier could compute the numbers
// while others cannot.
//
// Oracle: the true time, the faults of the beacon's clock, the draws of the reference, and what
// curious users are told. Blind: audits, which know no true time.
#include <algorithm>
#include <set>
#include <string>

#include "properties/lottery/evidence/excuses.h"
#include "properties/lottery/evidence/property.h"
#include "properties/lottery/reference/results.h"
#include "system/lottery/protocol/curious_events.h"
#include "system/lottery/protocol/protocol.h"
#include "system/rpc/codec.h"

namespace properties {
namespace {

// The hash of each value is the value of the round before. So a value shows which round it belongs
// to, whatever the beacon calls it, as long as it is of the chain that the draw knows.
std::int64_t round_of(const lottery::BeaconValue& told, const lottery::BeaconRound& beacon) {
  std::string value = told.value;
  for (std::int64_t round = beacon.known_round; round <= beacon.round && is_hash(value); ++round) {
    if (value == beacon.known_value) {
      return round;
    }
    value = sha256_hex(from_hex(value));
  }
  return told.round;
}

}  // namespace

class NotYet final : public Property {
 public:
  explicit NotYet(Excuses& excuses) : excuses_(excuses) {}

  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    if (evidence.is_audit()) {
      return;
    }
    if (const auto* got = event.as<lottery::CuriousGot>()) {
      on_told(at, *got, evidence);
    }
    for (const Folded& folded : evidence.reference.folded()) {
      for (const lottery::Command& command : folded.entry.commands) {
        const auto* step = std::get_if<lottery::DrawNumbers>(&command);
        const Draw* draw = step == nullptr ? nullptr : evidence.reference.state().draw(step->draw);
        if (draw == nullptr || draw->state < DrawState::drawn ||
            !drawn_.insert(step->draw).second) {
          continue;
        }
        const std::int64_t early_us = too_early_us(at, draw->numbers_at_us(), *evidence.outside);
        expect(early_us <= 0, at, [&] {
          return "entry " + as_entry(folded.entry.index) + " gives " + step->draw +
                 " its numbers " + std::to_string((early_us + 999) / 1000) + " ms before round " +
                 std::to_string(draw->beacon.round) + " of the beacon is due";
        });
      }
    }
  }

 private:
  // By how much the moment `due_us` is still to come, by any clock that the beacon can have.
  std::int64_t too_early_us(simnet::Time at, std::int64_t due_us, const Outside& outside) {
    const std::int64_t early_us = due_us - outside.latest_beacon_time_us();
    if (early_us <= 0 && due_us > outside.true_time_us()) {
      excuses_.grant(at, Excuse::early_beacon, &outside);
    }
    return early_us;
  }

  void on_told(simnet::Time at, const lottery::CuriousGot& got, const Evidence& evidence) {
    const auto& draws = evidence.reference.state().draws();
    if (got.attempt != lottery::attempt::kRound || got.status != 200 || draws.empty()) {
      return;
    }
    const auto value = rpc::try_decode<lottery::BeaconValue>(got.body);
    if (!value) {
      return;  // the network has garbled it
    }
    lottery::BeaconRound told = std::ranges::max_element(draws, {}, [](const auto& draw) {
                                  return draw.second.beacon.round;
                                })->second.beacon;
    told.round = round_of(*value, told);
    const std::int64_t early_us = too_early_us(at, moment_of(told), *evidence.outside);
    expect(early_us <= 0, at, [&] {
      return got.user + " is told the value of round " + std::to_string(told.round) + " " +
             std::to_string((early_us + 999) / 1000) + " ms before it is due (" + got.target + ")";
    });
  }

  std::set<std::string> drawn_;
  Excuses& excuses_;
};

template Checker make_property<NotYet>(const SharedEvidence&);

}  // namespace properties
