// The user and the groups of a service, from its /etc/passwd and /etc/group.
// Errors everywhere: faults::InputError.
#pragma once

#include "traces/compose/project/value.h"

namespace compose {

// `of_image`: counts if `user` is not given; may be empty. Returns the home folder.
// REQUIRES: the program has its roots.
std::string read_user(const Value& user, const std::string& of_image, guests::Program& program);

// The key `group_add`. REQUIRES: after read_user().
void read_added_groups(const Value& groups, guests::Program& program);

}  // namespace compose
