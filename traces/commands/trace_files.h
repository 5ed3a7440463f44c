// The names of the traces in a folder of findings.
//
// A system may name them after the property, as in S3-seed-17.json. The names that releases have
// given to the traces of a trial have only the seed, so two failures of one seed would share a
// file. The trace of a Compose file is therefore named after its failure, as in
// nobody-pays-twice-3fa2-seed-1.json, and seed-1.json is a copy of the latest one. The programs of
// trials in C++ still print seed-1.json, so their trace gets its own name only when another failure
// needs that file.
#pragma once

#include <set>
#include <string>

#include "traces/commands/system.h"

namespace commands {

// Of the files that remember a fix, beside the traces.
inline constexpr const char* kFixedExtension = ".fixed";

struct FindingPlace {
  std::string folder;  // of the scenario
  fuzz::Cause cause;
  std::uint64_t seed = 0;
  fuzz::Branch branch = {};
};

// Writes the text of a trace, in place of an earlier one with the same failure, and returns the
// file. Errors, also below: faults::InputError.
std::string keep_finding(const System& system, const FindingPlace& place, const std::string& text);
// For the small version of such a trace, after it was written.
void copy_to_released_name(const System& system, const std::string& file);
// With its copy. A file that is missing is no error.
void remove_finding(const std::string& file);

// The JSON files in the folder and below it, without copies. A small trace stands for the one that
// it was made of.
std::set<std::string> trace_files_below(const std::string& folder, std::error_code& error);

// "DIR/NAME.json" for that and for "DIR/NAME.small.json".
std::string whole_file(const std::string& file);
// The file that remembers the fix of this trace.
std::string fixed_mark_of(const std::string& file);
// The beginning of a property, in the characters of a file name: "nobody-pays-twice".
std::string file_name_of_property(std::string property);

}  // namespace commands
