#include "properties/engine/search/aimed/state_finder.h"

#include <algorithm>
#include <set>

#include "simnet/calls/leases.h"

namespace aim {
namespace {

// The longest time between two polls with which a job looks at what the call has changed. Polls
// are the calls of a site that come at even distances.
std::int64_t polling_period_ms(RunCalls& run, const PlacedCall& write) {
  constexpr std::size_t kFewestPolls = 3;
  std::map<std::size_t, std::vector<PlacedCall>> looks;  // by site
  for (const PlacedCall& it : run.all()) {
    if (run.call_of(it).is_at_store() && run.site_of(it).serving.empty() &&
        looks_at_changes(run.footprint_of(it), run.footprint_of(write))) {
      looks[it.site].push_back(it);
    }
  }
  std::int64_t longest_us = 0;
  for (const auto& [site, polls] : looks) {
    std::vector<std::int64_t> pauses_us;
    for (std::size_t i = 1; i < polls.size(); ++i) {
      pauses_us.push_back(run.between_us(polls[i - 1], polls[i]));
    }
    if (polls.size() >= kFewestPolls) {
      const auto [least, most] = std::ranges::minmax(pauses_us);
      longest_us = std::max(longest_us, most <= 2 * least ? most : 0);
    }
  }
  return longest_us / 1000;
}

}  // namespace

std::vector<SeenReplica> find_replicas(const RunCalls& run,
                                       const std::map<std::uint32_t, std::size_t>& services) {
  std::map<std::size_t, std::size_t> first_reads;  // their sites, by the service that is read
  std::set<std::size_t> poolers;
  for (const PlacedCall& it : run.in_time()) {
    const calls::Call& call = run.call_of(it);
    if (call.is_to_database() && call.request.only_reads()) {
      first_reads.try_emplace(run.site_of(it).callee, it.site);
      poolers.insert(run.site_of(it).caller);
    }
  }
  std::erase_if(first_reads, [&](const auto& it) { return poolers.contains(it.first); });
  std::vector<SeenReplica> replicas;
  for (const calls::Call& call : run.calls()) {
    if (!call.is_to_database() || !services.contains(call.caller) ||
        !services.contains(call.callee) || services.at(call.caller) == services.at(call.callee)) {
      continue;
    }
    if (const auto read = first_reads.extract(services.at(call.caller))) {
      replicas.push_back({.primary = services.at(call.callee), .site = read.mapped()});
    }
  }
  return replicas;
}

std::optional<SeenLease> find_lease(RunCalls& run) {
  // A program may round the end of a lease to whole seconds.
  constexpr std::int64_t kBeyondLease_ms = 1000;
  std::optional<SeenLease> longest;
  std::set<std::size_t> sites;
  for (const PlacedCall& it : run.in_time()) {
    const std::int64_t at_us = run.call_of(it).request_transfer.sent_us;
    if (run.changes_of(it).empty() || !sites.insert(it.site).second) {
      continue;
    }
    const std::int64_t now_ms =
        std::chrono::milliseconds(run.targets().date).count() + (at_us / 1000);
    if (const std::optional<std::int64_t> lease_ms = lease_ms_of(run.call_of(it), now_ms)) {
      const std::int64_t lasts_ms = *lease_ms + polling_period_ms(run, it) + kBeyondLease_ms;
      if (lasts_ms <= run.targets().longest_hold.count() &&
          (!longest || lasts_ms > longest->lasts_ms)) {
        longest = {.first_us = at_us, .lasts_ms = lasts_ms};
      }
    }
  }
  return longest;
}

}  // namespace aim
