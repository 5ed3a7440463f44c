// The keys of a service that make its program: command, environment, user, volumes and root.
#pragma once

#include "traces/compose/project/value.h"

namespace compose {

// `roots`: the folders that it sees as "/". Returns its named volumes. Errors: faults::InputError.
Words read_container(const Value& keys, Words roots, Service& service);

}  // namespace compose
