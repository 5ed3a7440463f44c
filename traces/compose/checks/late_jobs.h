// Lets the background jobs of a serial run write when they wrote in the judged run. A fault may
// have kept a worker from expiring a reservation for a while, which changes who gets the seat.
//
// Only a machine that serves nobody is paused, and only while it is idle. So a job comes late, but
// is not interrupted.
#pragma once

#include <cstdint>
#include <vector>

#include "traces/compose/checks/schedule.h"

namespace compose {

struct JobPause {
  simnet::HostId host = 0;
  std::int64_t from_us = 0;
  std::int64_t until_us = 0;
};

// The times between the writes of each such machine, as long as requests come.
// REQUIRES: `schedule` is that of these calls, and is not empty.
std::vector<JobPause> job_pauses_in(const std::vector<calls::Call>& calls,
                                    const Schedule& schedule);

// Ownership: `calls` grows, and lives as long as the world runs.
void make_job_pauses(simnet::World& world, const std::vector<calls::Call>& calls,
                     const std::vector<JobPause>& pauses);

faults::Json to_json(const std::vector<JobPause>& pauses);
std::vector<JobPause> job_pauses_from(const faults::Json& json);

}  // namespace compose
