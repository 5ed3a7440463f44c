// Makes one document of a project's Compose files, with all that they include and extend.
// Errors everywhere: faults::InputError.
#pragma once

#include "traces/compose/project/value.h"

namespace compose {

// Reads .env, Project::file and Project::more_files. It sets Project::written_name, and adds each
// further file to Project::files.
Node::Ptr load_document(Reading& reading);

// Whether COMPOSE_PROFILES lets the service run.
bool is_in_profile(const Value& service);

inline constexpr const char* kOwnFile = "compose.drawproof.yaml";

// The files that Compose reads in this folder if none is named, and then kOwnFile if it is beside
// the first.
Words default_files(const std::string& folder, const Variables::Lookup& environment);

// Whether default_files() would find one.
bool has_default_file(const std::string& folder, const Variables::Lookup& environment);

// The override file beside this file that Compose would read by default. Empty: there is none.
std::string override_file_of(const std::string& file);

}  // namespace compose
