// The two questions that `init` asks of serial runs: which checks the run suggests, and whether
// they hold in another one.
#pragma once

#include "properties/rows/history.h"
#include "properties/rows/suggest/suggest.h"
#include "traces/compose/checks/reader.h"
#include "traces/compose/checks/serial_gate.h"

namespace compose {

inline constexpr const char* kAskSuggestions = "suggestions";
inline constexpr const char* kAskResults = "results";  // of the suggestions that are its value

struct SampledRun {
  trial::Run& run;
  const std::vector<calls::Call>& calls;
  const std::set<simnet::HostId>& clients;
  const SerialGate& gate;
  const BankRecords& records;
  Reader& reader;
};

// REQUIRES for both: no event is under way.
suggest::Suggestions suggestions_of(const SampledRun& sampled, const rows::History& history);

enum class CheckResult : std::uint8_t {
  holds,
  fails,
  is_useless
};  // the last: refused, or vacuous
std::vector<CheckResult> results_of(const suggest::Suggestions& suggestions, Reader& reader);

faults::Json to_json(const suggest::Suggestions& suggestions);
suggest::Suggestions suggestions_from(const faults::Json& json);

}  // namespace compose
