#include "properties/engine/search/faults/fault_spots.h"

#include <set>
#include <string>

#include "properties/engine/observed/seen.h"
#include "simnet/disk.h"
#include "system/text/text.h"

namespace search {
namespace {

// "fault 1, partition at 8.1 s for 18 s"
std::string name_of_fault(const faults::Fault& fault, std::size_t index) {
  const std::string when = fault.at_call ? fault.at_call->operation
                                         : fmt::format("{} s", traces::seconds(fault.at_ms * 1000));
  const std::string length = faults::shape_of(fault.kind).lasts
                                 ? fmt::format(" for {} s", traces::seconds(fault.for_ms * 1000))
                                 : "";
  return fmt::format("fault {}, {} at {}{}", index + 1, to_string(fault.kind), when, length);
}

}  // namespace

traces::BlindSpots blind_spots_of(const faults::Plan& plan,
                                  const std::vector<faults::Outcome>& outcomes, Faults origin) {
  traces::BlindSpots spots;
  for (std::size_t i = 0; i < outcomes.size(); ++i) {
    const faults::Fault& fault = plan.faults[i];
    if (outcomes[i] == faults::Outcome::took_effect ||
        (origin == Faults::drawn && !fault.at_call)) {
      continue;
    }
    std::set<std::string> services(fault.regions.begin(), fault.regions.end());
    for (const std::string& host : fault.hosts) {
      services.insert(traces::service_of(host));
    }
    spots.insert({.kind = aim::blind_spot_for(outcomes[i]),
                  .services = {services.begin(), services.end()},
                  .subject = name_of_fault(fault, i)});
  }
  return spots;
}

traces::BlindSpots spared_files_of(const simnet::Host& host, const std::string& service,
                                   const std::function<std::string(std::string_view)>& cleaned) {
  traces::BlindSpots spots;
  if (const simnet::Disk* const disk = host.used_disk()) {
    for (const std::string& path : disk->spared_by_sharing()) {
      spots.insert({.kind = traces::BlindSpot::Kind::spared_file,
                    .services = {service},
                    .subject = cleaned(path)});
    }
  }
  return spots;
}

}  // namespace search
