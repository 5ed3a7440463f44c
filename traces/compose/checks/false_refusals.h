// Finds the requests that were refused although they have taken effect, as when a server answers
// 422 because the answer to its COMMIT is lost. The rows of such a run are those of a serial run,
// but of one in which that request is accepted.
//
// This is a warning and no failure, because the refusal may mean "already done".
#pragma once

#include <set>
#include <string>

#include "traces/compose/checks/serial_samples.h"

namespace compose {

// Returns their operations. `schedule`: of the judged run. `usual_refusals`: those of the serial
// run in the order of arrival. It makes no serial run unless the judged one has more.
std::set<std::string> refusals_with_effect(const SerialRuns& runs, SerialSamples& samples,
                                           const Schedule& schedule, std::size_t usual_refusals);

}  // namespace compose
