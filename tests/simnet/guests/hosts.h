// A world in which each host runs a guest, and what they have printed.
#pragma once

#include <string>
#include <vector>

#include "simnet/guests/program.h"
#include "simnet/world.h"
#include "tests/support/directories.h"

namespace guests_test {

inline guests::Program situation(const std::string& what) {
  return {support::build_directory() + "/situations.guest", {what}};
}

inline guests::Program shell(const std::string& commands) { return {"/bin/sh", {"-c", commands}}; }

struct Hosts {
  explicit Hosts(const std::vector<guests::Program>& programs, std::uint64_t seed = 1)
      : world(seed) {
    for (guests::Program program : programs) {
      program.on_output = [this](simnet::Host&, std::string_view text) { printed += text; };
      simnet::Host& host = world.add_host({"host-" + std::to_string(world.hosts().size()), "here"});
      host.set_program(guests::run(program));
      host.boot();
    }
    world.run_until(simnet::Time(std::chrono::seconds(30)));
  }
  simnet::Host& first() { return *world.hosts().front(); }
  // What is printed in the next 100 s.
  std::string later() {
    printed.clear();
    world.run_until(world.now() + std::chrono::seconds(100));
    return printed;
  }
  // The same after the first host was stopped.
  std::string after(simnet::StopKind kind, simnet::Duration down = std::chrono::seconds(1)) {
    first().stop_until(kind, world.now() + down);
    return later();
  }

  std::string printed;
  simnet::World world;
};

}  // namespace guests_test
