// The words and signatures of failures of services. A message also names what may have caused the
// failure: servers that have failed, and gaps of the simulation.
#pragma once

#include "traces/compose/replica.h"
#include "traces/trial/run.h"

namespace compose {

constexpr std::uint64_t kRepeatedFailures = 3;  // of one server

// "api ends with code 1, after ...", with the line of its output that tells why.
Failure exit_of(const Replica& replica, int code);

// The gaps that the replica has met since it started, as a clause that begins with "; ", or "".
std::string gaps_of(trial::Run& run, const Replica& replica);

// A client or final service has ended with this failure.
Failure with_causes(Failure failure, trial::Run& run, const Replicas& replicas);

// `what` says who still waits at the end of the run, and `awaited` are the services it waits for.
Failure failed_wait(const std::string& what, const Words& awaited, trial::Run& run,
                    const Replicas& replicas);

// Records a violation of the property. Its message names the simulated date, if the failure or the
// last lines of a service speak of something that is not valid at this time.
void report(trial::Run& run, const Replicas& replicas, const std::string& property,
            Failure failure);

}  // namespace compose
