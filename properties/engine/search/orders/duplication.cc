#include "properties/engine/search/orders/duplication.h"

#include <algorithm>

#include "properties/engine/search/aimed/actions.h"

namespace search {

std::optional<faults::Fault> duplication_in(const orders::Group& group,
                                            const aim::Targets& targets) {
  if (!group.repetition) {
    return std::nullopt;
  }
  const orders::Repetition& request = *group.repetition;
  const auto service_of = [&](const std::string& machine) {
    const auto has_it = [&](const aim::Service& it) {
      return std::ranges::count(it.machines, machine) > 0;
    };
    return static_cast<std::size_t>(std::ranges::find_if(targets.services, has_it) -
                                    targets.services.begin());
  };
  aim::SeenSite seen{.site = {}, .repeat = request.repeat, .calls = {{}}};
  seen.site.caller = service_of(request.caller);
  seen.site.callee = service_of(request.callee);
  seen.site.operation = group.members.front().operation;
  if (std::max(seen.site.caller, seen.site.callee) == targets.services.size()) {
    return std::nullopt;
  }
  // With several replicas, the copy goes to another one, where no mutex of the first can stop it.
  const bool has_replicas = targets.services[seen.site.callee].machines.size() > 1;
  const aim::Action action = *std::ranges::find(
      aim::actions(),
      has_replicas ? faults::CallEffect::repeat_elsewhere : faults::CallEffect::repeat,
      &aim::Action::effect);
  if (!is_allowed(action, seen, targets)) {
    return std::nullopt;
  }
  faults::Fault fault = fault_of(action, seen, 0, targets);
  fault.at_ms = targets.from.count();
  fault.for_ms = targets.longest_hold.count();
  faults::AtCall& at_call = fault.at_call.value();
  at_call.callers = {request.caller};
  at_call.serving.reset();
  at_call.number = request.number;
  return fault;
}

}  // namespace search
