#include "properties/engine/search/aimed/sync_points.h"

#include <algorithm>

#include "properties/engine/trace/trace.h"
#include "simnet/host.h"

namespace aim {
namespace {

// The files of a log differ only by their numbers.
std::string without_numbers(std::string_view file) {
  std::string name;
  for (const char c : file) {
    if (c < '0' || c > '9') {
      name += c;
    } else if (!name.ends_with("{n}")) {
      name += "{n}";
    }
  }
  return name;
}

}  // namespace

void SyncPoints::watch(const std::string& machine) {
  simnet::Host& host = *world_.find(machine);
  host.disk().before_syncs([this, &host](std::string_view file) { pass(host, file); });
}

// What is synced depends on the request, and that is taken to be the latest one that writes.
std::string SyncPoints::operation_of(const simnet::Host& host, std::string_view file) const {
  const std::vector<calls::Call>& calls = watch_.live().calls();
  const std::string sync = "sync " + without_numbers(file);
  for (std::size_t i = calls.size(); i-- > 0;) {
    if (calls[i].callee == host.id() && !calls[i].request.writes.empty()) {
      return sync + " after " + watch_.operation_of(i);
    }
  }
  return sync;
}

void SyncPoints::pass(const simnet::Host& host, std::string_view file) {
  syncs_.push_back(
      {.at = world_.now(), .machine = host.name(), .operation = operation_of(host, file)});
  nemesis_.passes({.id = UINT64_MAX - syncs_.size(),  // the ids of messages count upwards
                   .caller = host.name(),
                   .callee = host.name(),
                   .operation = syncs_.back().operation,
                   .serving = "",
                   .is_to_disk = true});
}

void SyncPoints::add_sites(const Targets& targets, simnet::Time until,
                           std::vector<SeenSite>& sites) const {
  for (const Sync& sync : syncs_) {
    const auto service = std::ranges::find_if(targets.services, [&](const Service& it) {
      return std::ranges::count(it.machines, sync.machine) != 0;
    });
    if (sync.at < simnet::Time(targets.from) || sync.at >= until ||
        service == targets.services.end()) {
      continue;
    }
    const auto index = static_cast<std::size_t>(service - targets.services.begin());
    const Site site{.caller = index, .callee = index, .operation = sync.operation};
    auto known = std::ranges::find(sites, site, &SeenSite::site);
    if (known == sites.end() && sites.size() < kSitesLimit) {
      known = sites.insert(known, {.site = site, .access = Access::sync});
    }
    if (known != sites.end() && known->calls.size() < kCallsLimit) {
      known->calls.push_back({.at_us = traces::microseconds(sync.at), .outcome = "done"});
    }
  }
}

}  // namespace aim
