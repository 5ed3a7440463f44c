// S41: what the properties let pass has a cause. Each excuse names the faults that can explain it,
// and one of them must have struck. So a universe without faults grants no excuse at all.
//
// Oracle: the faults that have struck. Blind: audits; whether that very fault was the cause, except
// for the disk of a replica and the clock of the beacon, for which Outside knows it.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>

#include "properties/lottery/evidence/property.h"

namespace properties {

enum class Excuse : std::uint8_t {
  damaged_replica,   // S20 and L11: it lacks entries or its vote
  early_beacon,      // S36: a value is known before the true time of its round
  forgotten_key,     // S3: the bank has charged twice under one key
  unreadable_books,  // nothing is compared with them during this event
};

class Excuses final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

  // `outside` is null in an audit.
  void grant(simnet::Time at, Excuse excuse, const Outside* outside);
  // How often each was granted, by the name of its probe.
  void add_to(std::map<std::string, std::uint64_t>& probes) const;

 private:
  std::array<std::uint64_t, 4> granted_{};
};

}  // namespace properties
