// What `drawproof bugs` needs to run one bug, planted or generated.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "traces/lottery/bugs/bug_catalogue.h"

namespace cli {

struct BugsOptions {
  std::string catalogue = "properties/bugs.json";
  std::string programs;
  std::string scenario;  // empty: as the catalogue says for each bug
  std::string seeds;     // empty: as the catalogue says for each bug
  std::string fault_free_seeds = "1..200";
  std::string filter;
  std::vector<std::string> files;  // empty: bugs in any file
  std::string shard = "0/1";
  bool fast = false;
  bool caught_only = false;
  bool stores_seeds = false;
  std::int64_t explained = 0;  // percent of the caught bugs; 0: do not ask
  Generation generation;
  bool list = false;
};

struct TriedBug {
  bool behaves = false;  // it was caught, and did not show without faults
  bool explained = false;
  std::uint64_t seed = 0;  // that has caught it, if that is not the stored one
};

std::string scenario_of(const BugsOptions& options, const Bug& bug);
std::string seeds_of(const BugsOptions& options, const Bug& bug);

// Throws faults::InputError if the program of a planted bug does not exist.
std::string program_of(const BugsOptions& options, const Bug& bug);

void print_row(const Bug& bug, const std::string& scenario, const char* outcome,
               std::uint64_t seeds, double wall_s, const std::string& by, const char* last);

}  // namespace cli
