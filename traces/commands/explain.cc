#include "traces/commands/explain.h"

#include <unistd.h>

#include <filesystem>

#include "traces/commands/explanation.h"
#include "traces/commands/words.h"
#include "traces/terminal/colour.h"
#include "traces/terminal/interrupt.h"
#include "traces/terminal/paper.h"
#include "traces/text.h"
#include "traces/writer.h"

namespace commands {
namespace {

constexpr std::size_t kBriefly = 8;  // steps
constexpr std::size_t kAtLength = 25;
constexpr std::size_t kWaits = 8;     // places in the source, when something did not happen in time
constexpr std::size_t kFewWaits = 3;  // otherwise
constexpr std::int64_t kMoments = 12;

struct ExplainOptions {
  std::string file;
  bool json = false;
  bool brief = false;
  std::string budget = "20s";  // for shrinking, and as much again for other futures
  std::string out = {};
  std::string color = "auto";
  std::size_t jobs = 0;
};

std::string faults_left(std::size_t count, bool whole) {
  return count == 0   ? "no fault is needed"
         : count == 1 ? "one fault is enough"
         : !whole ? fmt::format("{} faults are left; with more time, fewer may be enough", count)
                  : fmt::format("{} faults struck", count);
}

// `small`: what shrinking has made of the trace, if anything. Empty: the run holds. Null: see
// System::retold().
std::optional<std::string> why(const System& system, const ExplainOptions& options,
                               const std::optional<Small>& small) {
  const bool colour = terminal::wants_colour(options.color);
  const traces::Trace trace = system.read(options.file);
  const std::vector<Moment> moments =
      futures_of(system, trace, kMoments, options.brief ? 0 : budget_s(options.budget, "--budget"));
  return system.retold(trace, options.file, [&](const Retold& retold) -> std::string {
    if (retold.story.violations.empty()) {
      return options.json ? "{\"holds\": true, \"steps\": []}\n" : "";
    }
    Explanation explanation =
        explanation_of(retold.story, trace.verdict.property, options.brief ? kBriefly : kAtLength);
    explanation.moments = moments;
    if (!options.brief && retold.waits) {
      explanation.waits = retold.waits(explanation.hosts,
                                       explanation.property.starts_with('L') ? kWaits : kFewWaits);
    }
    if (options.json) {
      faults::Json json = to_json(explanation);
      json["trace"] = options.file;
      return traces::indented(json);
    }
    const std::string opening =
        system.conventions().opens_with_sizes ? (small ? small->sizes + "\n" : "")
        : options.brief ? "The smallest run found that fails in the same way:\n\n"
                        : "";
    return fmt::format("{}{}\nSee it         {} view {}   ({})\n", opening,
                       to_text(explanation, terminal::paper_width(), colour),
                       quoted(system.program), quoted(options.file),
                       faults_left(explanation.faults, !small || small->whole));
  });
}

std::string excuse(const std::string& reason, bool json) {
  return json ? "" : "Not explained  " + reason + "\n";
}

// An explanation is an extra, which must neither end nor hold up the command. Shrinking looks at
// its budget only between two runs, and a run with thousands of users takes seconds.
std::string as_an_extra(const System& system, const std::string& file, double budget_s, bool json,
                        const std::function<std::optional<std::string>()>& work) {
  constexpr unsigned kForRuns_s = 60;
  const auto guarded = [&] {
    alarm(kForRuns_s + static_cast<unsigned>(budget_s));
    try {
      return work().value_or("");
    } catch (const faults::InputError& error) {
      return excuse(error.what(), json);
    }
  };
  return traces::Apart(guarded).wait().value_or(
      excuse("Its runs die or take too long. Without a limit: " + quoted(system.program) +
                 " explain " + quoted(file),
             json));
}

std::string keep(const System& system, const traces::Trace& trace, const std::string& folder) {
  const traces::Verdict& verdict = trace.verdict;
  const std::string what(verdict.property.empty() ? to_string(verdict.outcome) : verdict.property);
  const std::filesystem::path scenario = trace.scenario.value("name", std::string("scenario"));
  const std::filesystem::path file =
      folder / scenario.filename() / system.trace_name(what, trace.seed);
  std::error_code error;
  std::filesystem::create_directories(file.parent_path(), error);  // save() says what is wrong
  traces::save(trace, file, true, "--findings");
  return file;
}

int run_explain(const System& system, ExplainOptions options) {
  std::optional<Small> small;
  if (const double budget = budget_s(options.budget, "--budget"); budget > 0) {
    const std::string out = options.out.empty() ? small_file(options.file) : options.out;
    small =
        shrink_file(system, std::exchange(options.file, out), out, true, {budget, options.jobs});
    if (!small) {
      return terminal::interrupted() ? kInterrupted : kNonDeterminism;
    }
  }
  const std::optional<std::string> text = why(system, options, small);
  if (!text) {
    return not_retold(system, options.file);
  }
  if (text->empty()) {
    throw faults::InputError(options.file + ": its run holds, so there is nothing to explain" +
                             system.origin_of(system.read(options.file)));
  }
  traces::say("{}", *text);
  return kHolds;
}

}  // namespace

std::string explained(const System& system, const std::string& file, bool json) {
  return as_an_extra(system, file, 0, json, [&] { return why(system, {file, json, true}, {}); });
}

std::string keep_and_explain(const System& system, const std::vector<std::string>& texts,
                             const std::string& folder, Search search, bool json) {
  if (texts.empty()) {
    return {};
  }
  std::vector<std::string> files;
  try {
    for (const std::string& text : texts) {
      files.push_back(keep(system, system.parse(text), folder));
    }
  } catch (const faults::InputError& error) {
    if (system.conventions().needs_findings) {
      throw;
    }
    return excuse(error.what(), json);
  }
  std::string best = files.front();
  return as_an_extra(system, best, search.budget_s, json, [&] {
    search.budget_s /= static_cast<double>(texts.size());
    std::optional<Small> smallest;
    for (const std::string& file : files) {
      const auto small =
          search.budget_s > 0 ? make_small(system, system.read(file), search) : std::nullopt;
      if (small && (!smallest || parts_of(small->trace) < parts_of(smallest->trace))) {
        smallest = small;
        best = small_file(file);
        traces::save(small->trace, best, true, "--findings");
      }
    }
    return why(system, {best, json, true}, smallest);
  });
}

void add_explain(CLI::App& program, System& system, Action& action) {
  auto options = std::make_shared<ExplainOptions>();
  CLI::App* explain = program.add_subcommand(
      "explain",
      "Say why the run of a trace fails: what is wrong, the steps that led to it, and when it was\n"
      "decided. The trace is shrunk first, and written beside the original one");
  explain->add_option("TRACE", options->file, "A trace that this program has written")->required();
  explain
      ->add_option("--budget,--explain", options->budget,
                   "How long to shrink the trace, and how long to try other futures; 0: do\n"
                   "neither")
      ->capture_default_str();
  explain->add_option("-o,--out,--output", options->out,
                      "The file for the small trace; default: NAME.small.json for NAME.json");
  explain->add_flag("--brief", options->brief,
                    "Only the steps that matter most, and no other futures");
  explain->add_option("--color", options->color, "auto, always or never, as for replay")
      ->capture_default_str();
  explain->add_flag("--json", options->json, "Print JSON");
  explain->add_option("--jobs", options->jobs, "As for shrink")->check(CLI::Range(1, 1024));
  explain->add_option("--called-as", system.program)->group("");
  when_chosen(*explain, action, [&system, options] { return run_explain(system, *options); });
}

}  // namespace commands
