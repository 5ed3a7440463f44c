// The formats by name, as the command `export` takes them.
//
// The tests check the rules of the importers (nesting, pairs, order, clocks), because Debian has
// neither Perfetto nor ShiViz.
#pragma once

#include <string>

#include "traces/story/story.h"

namespace exports {

struct Format {
  const char* name;
  std::string (*write)(const story::Story&);
};

// Errors: faults::InputError that lists the names.
const Format& format_named(const std::string& name);

}  // namespace exports
