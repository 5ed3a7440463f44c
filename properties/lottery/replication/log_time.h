// S34: log time, by which draws close and holds end, does not run ahead of the clocks of most
// ledgers. When it is ahead because those were wrong, it may run on until the leader can know that
// they were set right, and then creep on until it is set back.
//
// Oracle: the clocks of the simulated machines. Blind: log time that is behind, which closes draws
// too late; and audits, which see no clock.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <optional>

#include "properties/lottery/evidence/property.h"
#include "system/rpc/codec.h"

namespace properties {

// The latest time that most ledgers' clocks have reached. The universe tells it before each entry.
struct MostClocks {
  static constexpr std::string_view kEventName = "clocks.most";
  std::int64_t now_us = 0;
};
BOOST_DESCRIBE_STRUCT(MostClocks, (), (now_us))
inline std::string encode_event(const MostClocks& event) { return rpc::encode(event); }
inline std::string describe_event(const MostClocks& event) { return rpc::encode(event); }

class LogTime final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  std::int64_t most_us_ = 0;
  std::int64_t log_us_ = 0;
  std::int64_t base_us_ = 0;                 // most_us_ less the virtual time
  std::optional<simnet::Time> set_back_at_;  // most clocks, by more than a minute
  std::int64_t base_before_us_ = 0;
};

}  // namespace properties
