// The machines of a service, and their names and addresses. All are in one network.
#pragma once

#include "traces/compose/project/value.h"

namespace compose {

inline constexpr std::size_t kMostMachines = 64;

// Errors: faults::InputError.
void read_machines(const Value& keys, Service& service);

// The first that `ports` or `expose` names in the container. Empty: there is none.
std::string first_port_of(const Value& keys);

// Call these when all services are read.
bool are_any_isolated(const Project& project);
// The first bank gets the host names of Stripe's API that no service has.
void add_provider_names(Project& project);

}  // namespace compose
