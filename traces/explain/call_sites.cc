#include "traces/explain/call_sites.h"

#include <algorithm>

#include "system/text/json_text.h"

namespace search {
namespace {

std::string serving_of(const run_diff::Run& run, const story::CallRow& call) {
  return call.parent == story::kNobody ? "" : run.calls[call.parent].operation;
}

// Whatever its operation.
bool is_at_ends_of(const run_diff::Run& run, const story::CallRow& call, const faults::AtCall& site,
                   std::int64_t from_ms) {
  return call.sent_us >= from_ms * 1000 &&
         std::ranges::count(site.callers, run.story.hosts[call.caller].name) != 0 &&
         std::ranges::count(site.callees, run.story.hosts[call.callee].name) != 0 &&
         (!site.serving || *site.serving == serving_of(run, call));
}

// From 0 to 1: the share of their words that both have.
double similarity_of(const std::string& a, const std::string& b) {
  std::map<std::string_view, int> sides;
  for (const std::string_view word : run_diff::words_in(a)) {
    sides[word] |= 1;
  }
  for (const std::string_view word : run_diff::words_in(b)) {
    sides[word] |= 2;
  }
  const auto common = std::ranges::count_if(sides, [](const auto& it) { return it.second == 3; });
  return static_cast<double>(common) / static_cast<double>(std::max<std::size_t>(sides.size(), 1));
}

}  // namespace

bool is_timed(const faults::Fault& fault) {
  return !fault.at_call && fault.kind != faults::Kind::setting;
}

std::vector<std::string> replicas_of(const story::Story& story, story::HostIndex host) {
  std::vector<std::string> names;
  for (const story::Host& other : story.hosts) {
    if (traces::service_of(other.name) == traces::service_of(story.hosts[host].name)) {
      names.push_back(other.name);
    }
  }
  return names;
}

faults::AtCall at_call_of(const run_diff::Run& run, std::size_t call, std::int64_t from_ms) {
  const story::CallRow& it = run.calls[call];
  faults::AtCall site{.callers = replicas_of(run.story, it.caller),
                      .callees = replicas_of(run.story, it.callee),
                      .operation = it.operation};
  const std::size_t group = run.group_of(call);
  if (group != call && run.is_request(group) && it.parent != story::kNobody) {
    site.serving = serving_of(run, it);
  }
  for (std::size_t i = 0; i < call; ++i) {
    const story::CallRow& earlier = run.calls[i];
    site.number +=
        earlier.operation == it.operation && is_at_ends_of(run, earlier, site, from_ms) ? 1 : 0;
  }
  return site;
}

std::vector<std::size_t> calls_at_site_of(const run_diff::Run& run, const faults::Fault& fault) {
  const faults::AtCall site = fault.at_call.value_or(faults::AtCall());
  std::vector<std::size_t> found;
  for (std::size_t i = 0; i < run.calls.size(); ++i) {
    if (run.calls[i].operation == site.operation &&
        is_at_ends_of(run, run.calls[i], site, fault.at_ms)) {
      found.push_back(i);
    }
  }
  return found;
}

// Where a site does not say which request it is for, another route of HTTP is another step.
std::vector<std::string> operations_beside(const run_diff::Run& run, const faults::Fault& fault) {
  constexpr double kSameRoute = 0.6;
  const faults::AtCall site = fault.at_call.value_or(faults::AtCall());
  const bool has_request = !site.serving.value_or("").empty();
  std::set<std::tuple<double, bool, std::string>> ranked;
  for (const story::CallRow& call : run.calls) {
    if (call.operation == site.operation || !is_at_ends_of(run, call, site, fault.at_ms)) {
      continue;
    }
    const double similarity = similarity_of(call.operation, site.operation);
    if (has_request || !call.is_http() || similarity >= kSameRoute) {
      ranked.emplace(-similarity, call.access == story::CallRow::Access::other, call.operation);
    }
  }
  std::vector<std::string> operations;
  for (const auto& [similarity, is_other, operation] : ranked) {
    if (std::ranges::count(operations, operation) == 0) {
      operations.push_back(operation);
    }
  }
  return operations;
}

std::string site_words(const faults::AtCall& site) {
  constexpr std::size_t kOperation_bytes = 100;
  const std::string serving = site.serving.value_or("");
  return traces::service_of(site.callers.front()) + " → " +
         traces::service_of(site.callees.front()) + " " +
         traces::shortened(site.operation, kOperation_bytes) +
         (serving.empty() ? "" : ", for " + traces::shortened(serving, kOperation_bytes));
}

}  // namespace search
