// The catalogue of planted bugs (properties/bugs.json), and generated ones (traces/lottery/bugs/mutants.h).
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace cli {

struct Bug {
  std::string id;
  std::string name;
  std::string file;   // that it changes
  std::string what;   // is wrong, for people
  std::string fault;  // what makes it visible, for people
  std::vector<std::string> caught_by;
  bool needs_fault = false;
  bool fast = false;  // few seeds catch it
  std::string scenario;
  std::int64_t seeds = 0;  // it must be caught by one of the seeds from 1 to this one
  std::int64_t seed = 1;   // one of those, which caught it last time and is tried first
  // Events in which a reader of the explanation sees what the bug does; empty: none.
  std::vector<std::string> seen_in;

  // Whatever fails counts, because nobody has said what a generated bug breaks.
  bool is_generated() const { return caught_by.front() == "any"; }
};

// Errors: faults::InputError naming file and field.
std::vector<Bug> read_catalogue(const std::string& file);

// Sets the member `seed` of these bugs, by their ids, and leaves the rest of the text as it is.
// REQUIRES: read_catalogue() accepts the file. Errors: faults::InputError.
void store_seeds(const std::string& file, const std::map<std::string, std::uint64_t>& seeds);

// What `drawproof bugs --generate` makes.
struct Generation {
  std::string count;                              // as typed
  std::string choice = "1";                       // likewise: the seed that chooses
  std::vector<std::string> folders = {"system"};  // of sources, relative to the present folder
  std::string output;
  bool force = false;
};

// Writes a catalogue of mutants. Returns a sentence about it. Errors: faults::InputError.
std::string generate_catalogue(const Generation& generation);

}  // namespace cli
