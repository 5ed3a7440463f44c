// The cost of a universe, in counts that are the same in every run of a seed, unlike seconds. A
// test detects changes that make universes more expensive (tests/properties/universe/cost_test.cc).
#pragma once

#include <boost/describe.hpp>
#include <cstdint>

namespace properties {

struct Cost {
  std::uint64_t purchases = 0;     // started
  std::uint64_t events = 0;        // of the simulation
  std::uint64_t packets = 0;       // sent
  std::uint64_t disk_calls = 0;    // of all hosts
  std::uint64_t log_entries = 0;   // committed by the ledger
  std::uint64_t sqlite_steps = 0;  // of SQLite's virtual machine, by services and properties
};
BOOST_DESCRIBE_STRUCT(Cost, (), (purchases, events, packets, disk_calls, log_entries, sqlite_steps))

}  // namespace properties
