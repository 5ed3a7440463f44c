// The variables that a service gets from `env_file` and `environment`.
#pragma once

#include "traces/compose/project/value.h"

namespace compose {

// Null: the name has no value, neither in the file nor outside. That unsets what an env file or the
// image has set.
using Environment = std::map<std::string, std::optional<std::string>>;

// Errors, also below: faults::InputError.
Environment environment_of(const Value& service);
// `given`: the value of a key `environment`.
Environment listed_environment(const Value& given);

}  // namespace compose
