#include "traces/explain/outside_writes.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>

namespace run_diff {
namespace {

bool is_outside_write(const Run& run, std::size_t index, const std::set<std::string>& providers) {
  const story::CallRow& call = run.calls[index];
  return call.is_http() && call.access == story::CallRow::Access::write &&
         call.answered_us != story::kNever && !call.has_failed &&
         providers.contains(run.service(call.callee)) &&
         run.story.hosts[call.caller].role != "user";
}

// The services that call no database, and answer most requests without any call, unlike a proxy. An
// event that a provider sends while it serves a request only looks like a call for that.
std::set<std::string> providers_in(const Run& run) {
  std::set<std::size_t> parents;
  for (const story::CallRow& call : run.calls) {
    parents.insert(call.parent);
  }
  std::map<std::string, int> majorities;
  for (std::size_t i = 0; i < run.calls.size(); ++i) {
    majorities[run.service(run.calls[i].callee)] += parents.contains(i) ? -1 : 1;
  }
  std::set<std::string> providers;
  for (const auto& [service, majority] : majorities) {
    if (majority > 0) {
      providers.insert(service);
    }
  }
  for (const story::CallRow& call : run.calls) {
    if (call.is_to_database()) {
      providers.erase(run.service(call.caller));
    }
  }
  return providers;
}

}  // namespace

OutsideWrites outside_writes(const Comparison& compared) {
  const Run& run = compared.failing;
  OutsideWrites writes;
  if (!compared.passing) {
    return writes;
  }
  const std::set<std::string> providers = providers_in(run);
  std::set<std::string> answers;  // a request that is repeated under its key gets the same one
  for (std::size_t i = 0; i < run.calls.size(); ++i) {
    const story::CallRow& call = run.calls[i];
    const auto id = std::ranges::find(call.answer_values, "id", &story::NamedValue::first);
    if (is_outside_write(run, i, providers) && call.sent_us <= compared.violation.at_us &&
        (id == call.answer_values.end() || answers.insert(call.operation + id->second).second) &&
        compared.change_of(i) == Alignment::Change::added) {
      writes.added.push_back(i);
    }
  }
  for (const std::size_t i : compared.alignment.missing) {
    if (is_outside_write(*compared.passing, i, providers) &&
        compared.passing->calls[i].sent_us <= compared.violation.at_us) {
      writes.missing.push_back(i);
    }
  }
  return writes;
}

std::vector<std::size_t> named_pair_of_writes(const Comparison& compared) {
  const Run& run = compared.failing;
  const std::set<std::string> providers = providers_in(run);
  std::map<std::string, std::size_t> last_writes;  // by id
  for (std::size_t i = 0; i < run.calls.size(); ++i) {
    const story::CallRow& call = run.calls[i];
    const auto id = std::ranges::find(call.answer_values, "id", &story::NamedValue::first);
    if (is_outside_write(run, i, providers) && call.sent_us <= compared.violation.at_us &&
        id != call.answer_values.end() && compared.named.contains(id->second)) {
      last_writes[id->second] = i;
    }
  }
  if (last_writes.size() != 2) {
    return {};
  }
  return {last_writes.begin()->second, last_writes.rbegin()->second};
}

}  // namespace run_diff
