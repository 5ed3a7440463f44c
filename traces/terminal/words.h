// Reads and writes the words of command lines.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "properties/engine/search/proving.h"
#include "simnet/time.h"
#include "system/input/options.h"

namespace commands {

using enum input::ExitCode;

struct SeedRange {
  std::uint64_t first = 1;
  std::uint64_t last = 1;
  std::uint64_t count() const { return last - first + 1; }
};

// Replaces control characters, because the text may come from a file.
std::string note_line(const char* label, const std::string& text);

// Quotes a text so that a POSIX shell reads it as one word.
std::string quoted(const std::string& text);

// "i/n" with i from 0 to n - 1. Errors: faults::InputError naming `option`.
search::Shard parse_shard(const std::string& text, const std::string& option);

// "A..B" with A <= B. Errors: faults::InputError naming `option`.
SeedRange parse_range(const std::string& text, const std::string& option);

using input::natural;

// Seconds for a text such as "90s" or "5m"; "0" is none. Errors: faults::InputError naming
// `option`.
double budget_s(const std::string& text, const std::string& option);

// A decimal number of seconds. Errors: faults::InputError naming `option`.
simnet::Time virtual_time(const std::string& text, const std::string& option);

// The virtual time between --from and --until.
struct Period {
  // An empty text is the start, or the end. Errors: faults::InputError.
  Period(const std::string& from_text, const std::string& until_text);

  simnet::Time from;
  simnet::Time until;
};

// Each pair is an option and its file, which may be empty. Errors: faults::InputError if two name
// one file, unless that is a device or a pipe.
void check_distinct(const std::vector<std::pair<std::string, std::string>>& files);

// Errors: faults::InputError naming `option` if the folder cannot be written, or made.
void check_folder_can_be_made(const std::string& folder, const std::string& option);

// Makes the folder if there is none. Errors: faults::InputError naming `option`.
void make_folder(const std::string& folder, const std::string& option);

// "DIR/NAME.small.json" for "DIR/NAME.json".
std::string small_file(const std::string& file);

}  // namespace commands
