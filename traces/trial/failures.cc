#include "traces/trial/failures.h"

#include <unistd.h>

#include <filesystem>
#include <optional>

#include "traces/fuzz/duration.h"
#include "traces/terminal/colour.h"
#include "traces/terminal/interrupt.h"
#include "traces/terminal/paper.h"
#include "traces/trial/findings.h"
#include "traces/trial/recipe.h"
#include "traces/writer.h"

namespace trial {
namespace {

double seconds(const std::string& text) {
  return text == "0" ? 0 : static_cast<double>(fuzz::parse_duration(text, "--explain")) / 1e6;
}

std::string counted(std::size_t count, const char* what) {
  return std::to_string(count) + " " + what + (count == 1 ? "" : "s");
}

}  // namespace

void check(const Keeping& keeping) {
  seconds(keeping.budget);
  std::filesystem::path place = std::filesystem::absolute(keeping.findings);
  while (!std::filesystem::exists(place)) {
    place = place.parent_path();
  }
  if (!std::filesystem::is_directory(place) || ::access(place.c_str(), W_OK) != 0) {
    throw faults::InputError("--findings: expected a folder that can be written, got " +
                             keeping.findings);
  }
}

std::string keep(const Trial& trial, const Keeping& keeping, const traces::Trace& trace,
                 const char* ending) {
  const std::filesystem::path folder = std::filesystem::path(keeping.findings) / trial.name;
  std::error_code error;
  std::filesystem::create_directories(folder, error);  // save() says what is wrong
  const std::string file = (folder / ("seed-" + std::to_string(trace.seed) + ending)).string();
  traces::save(trace, file, true, "--findings");
  return file;
}

std::string size_text(const traces::Trace& trace, bool whole) {
  const std::string size = counted(trace.plan.faults.size(), "fault") + " and " +
                           counted(trace.workload.at("steps").size(), "step");
  return size + (whole ? " are enough:"
                 : terminal::interrupted()
                     ? " are left; it was interrupted before all could be tried:"
                     : " are left; the time was over before all could be tried (--explain):");
}

// Where one run is hard to make small, another may be easy, so they share the time.
std::string explained(const Trial& trial, const Keeping& keeping,
                      const std::vector<std::string>& texts) {
  const double budget_s =
      texts.empty() ? 0 : seconds(keeping.budget) / static_cast<double>(texts.size());
  std::optional<traces::Trace> smallest;
  bool whole = true;
  std::string file;
  for (const std::string& text : texts) {
    const traces::Trace trace =
        traces::trace_from_json(faults::parse_json(text, "trace"), "trace", scenario_reader(trial));
    const std::string kept = keep(trial, keeping, trace);
    const auto small = budget_s > 0
                           ? make_small(trial, trace, budget_s, keeping.jobs, terminal::interrupted)
                           : std::nullopt;
    const traces::Trace& candidate = small ? small->trace : trace;
    if (!smallest || size_of(candidate) < size_of(*smallest)) {
      smallest = candidate;
      whole = small && small->whole;
      file = small ? keep(trial, keeping, candidate, ".small.json") : kept;
    }
  }
  if (!smallest) {
    return {};
  }
  return (budget_s > 0 ? size_text(*smallest, whole) + "\n\n" : "") +
         explained_file(trial, *smallest, keeping.program, file);
}

std::string explained_file(const Trial& trial, const traces::Trace& trace,
                           const std::string& program, const std::string& file) {
  return explain(trial, trace, terminal::paper_width(), terminal::wants_colour("auto")) +
         "\nSee it         " + program + " view " + file + "\n";
}

}  // namespace trial
