#include "traces/compose/unseen.h"

#include <map>

#include "properties/engine/search/faults/fault_spots.h"
#include "properties/engine/trace/trace.h"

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
    spots.merge(search::spared_files_of(*replica.host, replica.service.name, cleaned));
  }
  return spots;
}

}  // namespace compose
