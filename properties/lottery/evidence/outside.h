// What is true of the world around the lottery, whatever its servers say. A property that grants an
// excuse asks here whether the fault has struck that the excuse needs.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "faults/fault.h"
#include "simnet/time.h"

namespace simnet {
class Host;
}

namespace properties {

struct Setup {
  std::int64_t admissions = 0;  // into the sale in ten seconds; 0: there is no waiting room
  std::int64_t requests_per_server = 0;  // per second, that the planner must reckon with
  // Replicas tick or app servers work so slowly that the deadlines of before_faults.h do not fit.
  bool is_slow = false;
  // The workload is smaller than the scenario says, so the planner's past draws mislead it.
  bool lacks_users = false;
  // App servers start without the payment provider, and get it later (Scenario::provider_from_s).
  bool adopts_provider = false;
  bool begins_with_provider = false;  // so the built-in bank, whose money is not real, has no part
};

class Outside {
 public:
  Outside() = default;
  Outside(const Outside&) = delete;
  Outside& operator=(const Outside&) = delete;
  virtual ~Outside() = default;

  // Whether a fault has emptied the disk of this replica, has changed what is on it, or makes its
  // calls fail at present. A crash or a loss of power is no such fault.
  virtual bool disk_may_be_damaged(std::int64_t node) const = 0;
  virtual std::int64_t true_time_us() const = 0;  // Unix time
  // The latest Unix time that the beacon's clock can have shown so far: the true time, and as much
  // more as faults have put that clock forward.
  virtual std::int64_t latest_beacon_time_us() const = 0;
  // The replicas that the operator has made voters when the lottery began.
  virtual std::vector<std::uint64_t> first_voters() const = 0;
  // Whether a fault of this kind has struck so far; whether none of any kind has.
  virtual bool has_struck(faults::Kind kind) const = 0;
  virtual bool is_untouched() const = 0;
  bool clocks_may_be_wrong() const {
    using enum faults::Kind;
    return has_struck(clock_jump) || has_struck(clock_drift) || has_struck(clock_freeze);
  }
  // What the steady clock of this machine shows now. Faults make it run fast or slow.
  virtual simnet::Duration clock_of(std::string_view host) const = 0;
  // Whether a fault has struck that makes the bank forget keys.
  virtual bool bank_may_forget() const = 0;
  // Whether a fault has struck that makes the provider's lists lag.
  virtual bool lists_may_lag() const { return false; }
  // Whether an operator has moved the folder of a replica, or deleted its log or database.
  virtual bool folder_had_mishap() const { return false; }
  virtual Setup setup() const = 0;
  // The machine whose process is acting at this moment; null between tasks.
  virtual const simnet::Host* running_host() const = 0;
  // Where this server stands.
  virtual std::string region_of(std::string_view server) const = 0;
  // What the slow tail of the network's latency has added so far to the packets of this user, and
  // to those between servers.
  virtual simnet::Duration tail_delay(std::string_view /*user*/) const { return {}; }
};

}  // namespace properties
