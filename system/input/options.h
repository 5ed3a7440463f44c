// What the options of all commands need: numbers, texts that are printed again, and files to write.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace input {

// False: the text is not a number in decimal digits that fits.
bool parse_number(std::string_view text, std::uint64_t& value);

// CLI11 would wrap negative numbers and clamp large ones. Errors: InputError.
std::uint64_t natural(const std::string& text, const std::string& option, std::uint64_t low = 0,
                      std::uint64_t high = UINT64_MAX);

// The text with control characters replaced, because parts of it come from a run or from a file and
// must not steer the terminal.
std::string harmless(const std::string& text);

// Call this before a run, so that the run is not lost when its file cannot be saved. Messages name
// `option`. Errors: InputError if the file exists and `replace` is false, if `path` is a
// folder, or if its folder does not exist.
void check_can_save(const std::string& path, bool replace, const std::string& option);

// Saves a text under a temporary name and then renames the file, so that a kill leaves no half file
// at `path`, unless that is a link or a pipe. Errors: InputError, which names `option`;
// then no temporary file is left.
void save_text(const std::string& text, const std::string& path, bool replace,
               const std::string& option);

}  // namespace input
