// The files that runtimes and frameworks write by themselves to start faster, such as bytecode.
// None of them syncs these files, so a real power loss can tear one and keep a program from
// starting. The program's authors cannot fix that, so by default the simulation does not do it.
#pragma once

#include "traces/compose/project/project.h"

namespace compose {

// Patterns of fnmatch(3), in which * also matches a slash.
Words usual_caches(const guests::Program& program);

bool is_cache(const Words& patterns, std::string_view path);

}  // namespace compose
