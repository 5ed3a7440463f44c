#include "properties/engine/search/aimed/flows.h"

namespace aim {
namespace {

// A client that sends a request so soon after an answer has waited for that answer.
constexpr std::int64_t kSuccession_us = 10'000;

}  // namespace

Flows::Flows(const std::vector<calls::Call>& calls) : calls_(calls) {
  std::multimap<std::pair<std::uint32_t, std::int64_t>, std::size_t>
      answered;  // by client and time
  for (std::size_t i = 0; i < calls.size(); ++i) {
    const calls::Call& call = calls[i];
    if (call.is_at_store() || call.parent != calls::kNone) {
      continue;
    }
    const std::int64_t sent_us = call.request_transfer.sent_us;
    const auto earlier = answered.lower_bound({call.caller, sent_us - kSuccession_us});
    const bool follows =
        earlier != answered.end() && earlier->first < std::pair(call.caller, sent_us);
    const std::size_t first = follows ? answered.extract(earlier).mapped() : i;
    first_request_[i] = first;
    if (call.answer) {
      answered.emplace(std::pair(call.caller, call.answer_transfer.sent_us), first);
    }
  }
}

Flows::Id Flows::of(std::size_t call) const {
  std::size_t request = calls_[call].parent;
  if (request == calls::kNone) {
    return {calls::kNone, calls_[call].connection};
  }
  // Through proxies, but not from an event to the payment that the provider was serving then.
  while (calls_[request].parent != calls::kNone &&
         calls_[calls_[request].parent].caller != calls_[request].callee &&
         calls_[calls_[request].parent].parent == calls::kNone) {
    request = calls_[request].parent;
  }
  const auto first = first_request_.find(request);
  return {first == first_request_.end() ? request : first->second, 0};
}

}  // namespace aim
