// The requests of a run, as a plan for a serial run: one in which they take effect one at a time,
// and no fault strikes within the system.
//
// A request is a call of HTTP that a client or a bank makes. In the serial run, each client gets
// its answers when it got them in the first run, and a request that failed there fails again. So
// the clients do the same in both. What varies is when each request takes effect, and whether one
// that has failed does so at all.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "traces/compose/checks/deliveries.h"
#include "traces/compose/checks/request_names.h"

namespace compose {

inline constexpr std::int64_t kSlowRequest_us = 300'000;
inline constexpr std::int64_t kAfterAnswer_us = 50'000;  // in which a write belongs to the request

struct Scheduled {
  RequestName name;
  std::int64_t sent_us = 0;
  std::int64_t ended_us = 0;  // for its caller
  bool has_failed = false;
  int status = 0;                       // that the caller has got; 0: none
  std::string body = "{}";              // that it has got, if it has failed or was refused
  std::size_t original = calls::kNone;  // in the schedule, if a fault has made this copy
  bool has_written = false;
  bool writes_after_answer = false;

  bool takes_effect = true;
  std::int64_t effect_us = 0;

  // These only serve to find other schedules. They are not sent to the serial run.
  bool asks_for_write = false;  // by its method
  bool is_refused = false;      // see deliveries.h
  bool precedes_job = false;    // a write that belongs to no request comes after it was sent
  std::int64_t first_write_us = 0;
  std::int64_t last_write_us = 0;
  std::string answer = {};  // its body, if it asks for a write
};

using Schedule = std::vector<Scheduled>;  // in the order in which they were sent

// Each request takes effect at its last write, and a failed one only if it has written. One that
// was refused comes after those whose first write it may have seen.
// `senders`: the clients and banks. `unattributed_us`: the times of the commits of SQLite.
Schedule schedule_of(const std::vector<calls::Call>& calls, const Deliveries& deliveries,
                     const std::set<simnet::HostId>& senders,
                     const std::vector<std::int64_t>& unattributed_us);

// Other schedules for the same requests: first those that change all doubtful requests alike, then
// those that change one of them. Doubtful are those that have failed, were slow, or have
// overlapped.
std::vector<Schedule> general_variations(const Schedule& schedule);
std::vector<Schedule> single_variations(const Schedule& schedule);
// Each request that writes comes before those that wrote while it was under way: it may have read
// before their writes. It never passes one that has moved before its own sending, so in a chain of
// overlapping writers some pairs keep their order.
Schedule with_writers_reversed(const Schedule& schedule);
// Those in which refused requests count as failed, and have no effect: all of them, then each
// alone.
std::vector<Schedule> without_refused(const Schedule& schedule);
// A schedule for each order of the requests that have overlapped. Empty if there are more than
// `most`, or if the order is not all that could vary: a request has failed, or a job has written.
std::vector<Schedule> all_orders(const Schedule& schedule, std::size_t most);
// Equal for schedules that differ only by milliseconds.
std::string outline_of(const Schedule& schedule);

faults::Json to_json(const Schedule& schedule);
Schedule schedule_from(const faults::Json& json);

}  // namespace compose
