#include "traces/cli/findings.h"

#include <filesystem>

#include "traces/apart.h"
#include "traces/cli/trace_of.h"
#include "traces/fuzz/duration.h"
#include "traces/terminal/colour.h"
#include "traces/writer.h"

namespace cli {
namespace {

std::string keep_finding(const traces::Trace& trace, const std::string& folder,
                         const std::string& option) {
  const std::string kind = trace.verdict.property.empty()
                               ? std::string(traces::to_string(trace.verdict.outcome))
                               : trace.verdict.property;
  const std::string scenario = trace.scenario.value("name", std::string("scenario"));
  const auto place = std::filesystem::path(folder) / std::filesystem::path(scenario).filename();
  std::error_code error;
  std::filesystem::create_directories(place, error);  // save() says what is wrong
  const std::string file = (place / trace_file_name(kind, trace.seed)).string();
  traces::save(trace, file, true, option);
  return file;
}

// `explain` looks at its budget only between two runs, and needs some of them in any case. One run
// of a universe with thousands of users takes seconds, and minutes on a busy machine.
int limit_s(const std::string& budget) {
  constexpr int kForRuns_s = 60;
  return budget == "0"
             ? kForRuns_s
             : kForRuns_s + static_cast<int>(fuzz::parse_duration(budget, "--explain") / 1'000'000);
}

}  // namespace

std::string explain(const ExplainRequest& request) {
  std::vector<std::string> command{
      "/proc/self/exe", "explain",      "--brief",
      "--budget",       request.budget, "--called-as",
      request.program,  "--color",      terminal::wants_colour("auto") ? "always" : "never"};
  if (request.json) {
    command.push_back("--json");
  }
  command.push_back(request.trace_file);
  const std::string too_slow =
      "Not explained  Its runs take too long. Without a limit: " + request.program + " explain " +
      request.trace_file + "\n";
  return traces::output_of(command, limit_s(request.budget)).value_or(request.json ? "" : too_slow);
}

std::string keep_and_explain(const traces::Trace& trace, const std::string& folder,
                             ExplainRequest request) {
  try {
    request.trace_file = keep_finding(trace, folder, "--findings");
  } catch (const faults::InputError& error) {
    return request.json ? "" : std::string("Not explained  ") + error.what() + "\n";
  }
  return explain(request);
}

}  // namespace cli
