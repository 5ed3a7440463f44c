// The names of the traces in a folder of findings.
//
// A trace is named after its failure and its seed, as in S3-seed-17.json. If the system has no
// catalogue of properties, the name has the beginning of the property and a hash of the failure, as
// in nobody-pays-twice-3fa2-seed-1.json.
#pragma once

#include <set>
#include <string>

#include "properties/engine/runs/system.h"

namespace commands {

// Of the files that remember a fix, beside the traces.
inline constexpr const char* kFixedExtension = ".fixed";

struct FindingPlace {
  std::string folder;  // of the scenario
  fuzz::Cause cause;
  std::uint64_t seed = 0;
  fuzz::Branch branch = {};
};

// Without the folder.
std::string trace_file_name(const runs::Description& system, const FindingPlace& place);

// Writes the text of a trace, in place of an earlier one with the same failure, and returns the
// file. Errors: faults::InputError.
std::string keep_finding(const runs::System& system, const FindingPlace& place,
                         const std::string& text);
// A file that is missing is no error.
void remove_finding(const std::string& file);

// The JSON files in the folder and below it. A small trace stands for the one that
// it was made of.
std::set<std::string> trace_files_below(const std::string& folder, std::error_code& error);

// Whether it is the trace of a seed whose two runs have differed. Its verdict does not show that.
bool is_of_non_determinism(const std::string& file);

// "DIR/NAME.json" for that and for "DIR/NAME.small.json".
std::string whole_file(const std::string& file);
// The file that remembers the fix of this trace.
std::string fixed_mark_of(const std::string& file);
// The beginning of a property, in the characters of a file name: "nobody-pays-twice".
std::string file_name_of_property(std::string property);

}  // namespace commands
