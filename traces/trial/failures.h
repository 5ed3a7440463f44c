// What a trial's program does about a failure: it keeps the traces, makes one of them small, and
// says what led to it.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "traces/trace.h"
#include "traces/trial/trial.h"

namespace trial {

struct Keeping {
  std::string program;                // as the user called it
  std::string findings = "findings";  // the folder for traces
  std::string budget = "10s";         // for making a failure smaller; "0": it stays as it is
  std::size_t jobs = 0;               // runs at the same time; 0: one per processor
};

// Errors: faults::InputError if the folder cannot be made or written, or the budget is no time.
void check(const Keeping& keeping);

// Writes the trace to a file such as FOLDER/shop/seed-17.json and returns its name.
std::string keep(const Trial& trial, const Keeping& keeping, const traces::Trace& trace,
                 const char* ending = ".json");

// Such as "1 fault and 3 steps are enough:". `whole`: nothing more could be left out; otherwise the
// time for trying was over.
std::string size_text(const traces::Trace& trace, bool whole);

// Keeps the traces of one failure, makes them smaller, and says what led to the smallest one.
// `texts`: of the traces. Empty: there are none.
std::string explained(const Trial& trial, const Keeping& keeping,
                      const std::vector<std::string>& texts);
// What led to the failure of a trace as it is, and how to see its file as a page.
std::string explained_file(const Trial& trial, const traces::Trace& trace,
                           const std::string& program, const std::string& file);

}  // namespace trial
