// How a real server ends on a broken invariant.
#pragma once

#include <cstdio>
#include <cstdlib>
#include <string>

#include "system/input/exit_code.h"
#include "system/probe/invariant.h"

namespace cli {

// No destructor runs, and no other thread goes on, so nothing more is written or answered. The
// files are as after `kill -9`, from which every server recovers.
inline void stop_on_broken_invariants() {
  probe::on_broken_invariant([](const std::string& message) {
    std::fprintf(stderr,
                 "drawproof: %s. This is a bug; the server stops without writing anything more\n",
                 message.c_str());
    std::_Exit(input::kAborted);
  });
}

}  // namespace cli
