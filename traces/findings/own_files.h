// Tells the files that a command may replace without --force from those that somebody else has
// made.
#pragma once

#include <cstdint>
#include <string>

namespace commands {

enum class FileKind : std::uint8_t { trace, page, exported, junit, sarif, digests, campaign };

// Whether nothing of value is lost if the path is written: it begins as our files of this kind do,
// or as the reports of any tool; it is empty or missing, or it is a stream such as /dev/stdout.
bool is_own_file(const std::string& path, FileKind kind);

// For files that each call of a command writes anew, such as a JUnit report. As with test
// runners, the report of another tool is replaced too.
bool may_renew(const std::string& path, FileKind kind, bool force);

// For a trace in the folder of findings, which no option forces. Errors: faults::InputError.
void check_place_of_finding(const std::string& path);

// For the file of -o.
bool may_replace(const std::string& path, FileKind kind, bool force);

}  // namespace commands
