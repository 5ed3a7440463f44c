// Makes a process that dies by a signal print why: one line with the signal, then the return
// addresses on its stack. They are printed as offsets in the program, which are the same in every
// process. `addr2line -e PROGRAM OFFSET` turns one into a source line.
//
// Limits: does nothing under AddressSanitizer, which prints a better report itself.
#pragma once

#include <string>
#include <string_view>

namespace fuzz {

// The line that names the signal begins with this.
inline constexpr std::string_view kCrashMark = "drawproof: died by signal ";

// Installs the handler for SIGSEGV, SIGBUS, SIGFPE, SIGILL and SIGABRT. It also works after a stack
// overflow. The signal still ends the process.
void report_crashes();

// Finds the place of a crash in the output of a process: the summary of a sanitizer, or else the
// innermost frame of the program itself, such as "+0x1a2b". Empty: the output has neither.
std::string crash_place(const std::string& diagnostics);

}  // namespace fuzz
