#include "faults/swarm_ranges.h"

namespace faults {

// Neither switch has a default, so the compiler warns about a new kind that has no range yet.
Span duration_of(Kind kind) {
  switch (kind) {
    case Kind::crash:
    case Kind::power_loss:
    case Kind::disk_loss:
      return {100, 4000};
    case Kind::power_cut:
    case Kind::power_cut_when:  // see draw_plan()
      return {2000, 8000};      // how long it stays armed
    case Kind::pause:
    case Kind::pause_process:
      return {200, 6000};
    case Kind::isolate_leader:
    case Kind::deafen_leader:
    case Kind::pause_leader:
    case Kind::crash_leader:
      return {50, 2000};
    case Kind::partition:
    case Kind::one_way:
    case Kind::bridge:
    case Kind::region:
    case Kind::clog:
    case Kind::disk_error:
    case Kind::disk_full:
      return {500, 10'000};
    case Kind::restart:
      return {2000, 12'000};
    case Kind::call_error:
      return {5000, 40'000};  // most calls go on working
    case Kind::degrade:
    case Kind::setting:
    case Kind::refuse:
    case Kind::hang:
    case Kind::short_io:
    case Kind::flip:
    case Kind::slow_link:
    case Kind::dns_fail:
    case Kind::dns_stale:
    case Kind::clock_drift:
    case Kind::clock_freeze:
    case Kind::slow_cpu:
    case Kind::disk_slow:
    case Kind::lying_sync:
    case Kind::bit_rot:
    case Kind::latent_error:
    case Kind::lost_write:
    case Kind::torn_write:
    case Kind::misdirected_write:
      return {1000, 15'000};
    case Kind::clock_jump:
    case Kind::reset:
    case Kind::half_open:
    case Kind::kill_process:
      break;  // they strike once
  }
  return {};
}

// Links and disks get as bad as possible, but a run must still be able to finish its work in the
// time that the scenario grants after the last fault.
Span value_of(Kind kind) {
  switch (kind) {
    case Kind::power_cut:
      return {1, 200};
    case Kind::clock_jump:
      return {-5000, 5000};
    case Kind::clock_drift:
      return {-200'000, 200'000};
    case Kind::slow_cpu:
      return {50, 5000};
    case Kind::short_io:
      return {10'000, 1'000'000};
    case Kind::flip:
      return {1000, 200'000};
    case Kind::slow_link:
      return {10'000, 1'000'000};
    case Kind::disk_slow:
      return {2, 200};
    case Kind::disk_error:
      return {1, 300};
    case Kind::call_error:
      return {100, 900};
    case Kind::kill_process:
    case Kind::pause_process:
      return {0, 999};
    case Kind::bit_rot:
    case Kind::latent_error:
    case Kind::lost_write:
    case Kind::torn_write:
    case Kind::misdirected_write:
      return {1000, 100'000};   // sectors per million
    case Kind::power_cut_when:  // see draw_moment()
    case Kind::crash:
    case Kind::power_loss:
    case Kind::restart:
    case Kind::pause:
    case Kind::partition:
    case Kind::one_way:
    case Kind::degrade:
    case Kind::setting:  // its target says
    case Kind::bridge:
    case Kind::region:
    case Kind::clog:
    case Kind::reset:
    case Kind::half_open:
    case Kind::refuse:
    case Kind::hang:
    case Kind::dns_fail:
    case Kind::dns_stale:
    case Kind::clock_freeze:
    case Kind::disk_loss:
    case Kind::disk_full:
    case Kind::lying_sync:
    case Kind::isolate_leader:
    case Kind::deafen_leader:
    case Kind::pause_leader:
    case Kind::crash_leader:
      break;  // they have none
  }
  return {};
}

}  // namespace faults
