// Which call a host was serving when it made another one.
#pragma once

#include "traces/calls/call.h"

namespace calls {

// Sets Call::parent. The candidates are the calls that have reached the host and that it has not
// answered. A call of a transaction gets the parent of the transaction's previous call. Otherwise a
// host is taken to react to its latest input: the parent is the candidate that arrived last or
// whose own call was answered last, and one that waits for an answer is chosen only if all do. A
// candidate for which nothing has happened for a minute is left out.
//
// REQUIRES: the calls are in the order in which they were sent.
void find_parents(std::vector<Call>& calls);

}  // namespace calls
