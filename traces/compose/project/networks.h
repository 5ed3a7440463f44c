// The machines of a service, and their names and addresses. All are in one network.
#pragma once

#include "traces/compose/project/value.h"

namespace compose {

inline constexpr std::size_t kMostMachines = 64;

// Errors: faults::InputError.
void read_machines(const Value& keys, Service& service);

// Call these when all services are read.
void read_links(const Value& services);
// Those of the containers, and each name with that of its network behind it.
void add_docker_names(const Value& top);
// The first bank gets the host names of Stripe's API that no service has.
void add_provider_names(Project& project);

}  // namespace compose
