#include "traces/compose/unseen.h"

#include <algorithm>
#include <map>
#include <set>

#include "traces/commands/fault_spots.h"
#include "traces/text.h"
#include "traces/trace.h"

namespace compose {

traces::BlindSpots undecoded_connections(const Replicas& replicas,
                                         const std::vector<calls::Call>& calls, simnet::Time from) {
  std::map<simnet::HostId, const Service*> services;
  for (const Replica& replica : replicas) {
    services[replica.host->id()] = &replica.service;
  }
  traces::BlindSpots spots;
  for (const calls::Call& call : calls) {
    if (call.protocol == calls::Protocol::unknown &&
        call.request_transfer.sent_us >= traces::microseconds(from) &&
        services.at(call.caller)->role != Role::final) {
      spots.insert({.kind = traces::BlindSpot::Kind::undecoded_connection,
                    .services = {services.at(call.caller)->name, services.at(call.callee)->name},
                    .subject = call.request.operation});
    }
  }
  return spots;
}

traces::BlindSpots spared_files(const Replicas& replicas, const trial::Run& run) {
  traces::BlindSpots spots;
  const auto cleaned = [&run](std::string_view path) { return run.cleaned(path); };
  for (const Replica& replica : replicas) {
    spots.merge(commands::spared_files_of(*replica.host, replica.service.name, cleaned));
  }
  return spots;
}

traces::BlindSpots idle_clients(const Replicas& replicas, const std::vector<calls::Call>& calls) {
  std::set<simnet::HostId> writers;
  for (const calls::Call& call : calls) {
    if (!call.request.only_reads() && call.answer && !call.answer->has_failed) {
      writers.insert(call.caller);
    }
  }
  std::map<std::string, bool> has_written;  // by service
  for (const Replica& replica : replicas) {
    if (replica.service.role == Role::client && replica.service.retries != Retries::own) {
      has_written[replica.service.name] |= writers.contains(replica.host->id());
    }
  }
  traces::BlindSpots spots;
  for (const auto& [service, has] : has_written) {
    if (!has) {
      spots.insert({.kind = traces::BlindSpot::Kind::idle_client, .services = {service}});
    }
  }
  return spots;
}

traces::BlindSpots unjudged_clients(const Project& project, const std::vector<calls::Call>& calls,
                                    simnet::Time from, const trial::Run& run) {
  Words clients;
  for (const Service& service : project.services) {
    if (service.role == Role::client && service.retries != Retries::own) {
      clients.push_back(service.name);
    }
  }
  if (clients.empty() || project.has_row_checks() || project.history ||
      std::ranges::count(project.services, Role::final, &Service::role) != 0) {
    return {};
  }
  std::set<std::string> tables;
  for (const calls::Call& call : calls) {
    if (call.is_to_database() && !call.request.writes.empty() &&
        call.request_transfer.sent_us >= traces::microseconds(from)) {
      tables.merge(call.protocol == calls::Protocol::redis ? std::set<std::string>{"redis_keys"}
                                                           : std::set(call.request.writes));
    }
  }
  return {{.kind = traces::BlindSpot::Kind::unjudged_client,
           .services = clients,
           .subject = run.cleaned(fmt::format("{}", fmt::join(tables, ", ")))}};
}

}  // namespace compose
