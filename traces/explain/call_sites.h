// Names the calls of a finished run as faults name them (faults::AtCall).
#pragma once

#include "faults/fault.h"
#include "traces/explain/run.h"

namespace search {

// Whether it strikes at a time, and not at a call.
bool is_timed(const faults::Fault& fault);

// The machines of the host's service.
std::vector<std::string> replicas_of(const story::Story& story, story::HostIndex host);

// Its site and number, for a fault whose `at_ms` is `from_ms`.
faults::AtCall at_call_of(const run_diff::Run& run, std::size_t call, std::int64_t from_ms);

// The calls of the fault's site from its `at_ms` on, whatever its number. REQUIRES: it has
// `at_call`.
std::vector<std::size_t> calls_at_site_of(const run_diff::Run& run, const faults::Fault& fault);

// The operations that the fault's callers send to its callees for the same request, the most
// similar to its own first. REQUIRES: it has `at_call`.
std::vector<std::string> operations_beside(const run_diff::Run& run, const faults::Fault& fault);

// "shop → db COMMIT, for POST /orders"
std::string site_words(const faults::AtCall& site);

}  // namespace search
