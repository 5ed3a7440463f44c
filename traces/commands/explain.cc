#include "traces/commands/explain.h"

#include <CLI/CLI.hpp>
#include <filesystem>

#include "properties/engine/processes/hang_limit.h"
#include "properties/engine/processes/interrupt.h"
#include "properties/engine/trace/writer.h"
#include "system/text/text.h"
#include "traces/causes/experiments.h"
#include "traces/causes/explanation.h"
#include "traces/causes/passing_run.h"
#include "traces/commands/systems.h"
#include "traces/findings/known_findings.h"
#include "traces/findings/own_files.h"
#include "traces/findings/stored_traces.h"
#include "traces/findings/trace_files.h"
#include "traces/story/slice.h"
#include "traces/terminal/colour.h"
#include "traces/terminal/paper.h"
#include "traces/terminal/system_words.h"
#include "traces/terminal/words.h"

namespace commands {
namespace {

constexpr std::size_t kBriefly = 8;  // steps
constexpr std::size_t kAtLength = 25;
constexpr std::size_t kWaits = 8;     // places in the source, when something did not happen in time
constexpr std::size_t kFewWaits = 3;  // otherwise
constexpr std::int64_t kMoments = 12;
constexpr const char* kSmallest = "The smallest run found that fails in the same way:\n\n";

struct ExplainOptions {
  std::string file;
  bool json = false;
  bool brief = false;
  std::string budget = "0";  // for shrinking, and as much again for other futures
  std::string out = {};
  std::string color = "auto";
  std::size_t jobs = 0;
  bool with_text = false;  // see explained_with_text()
  bool force = false;
  bool tries_faults = true;  // runs the trace without each fault, unless shrinking has done so
};

bool has_certain_race(const Explanation& explanation) {
  return !explanation.race.columns.empty() && !explanation.race.is_suspected;
}

// What is known about the faults, and the command that goes further.
std::string closing(const runs::System& system, const ExplainOptions& options,
                    const Explanation& explanation, bool was_searched) {
  const std::size_t count = explanation.faults;
  const auto command = [&](const char* name) {
    return fmt::format("{} {} {}", quoted(system.about.program), name, quoted(options.file));
  };
  if (explanation.causes || count == 0) {
    const bool has_race = has_certain_race(explanation);
    const std::string faults = count == 0   ? "no fault is needed"
                               : has_race   ? "a delay is enough"
                               : count == 1 ? "one fault is enough"
                                            : fmt::format("{} faults are needed", count);
    const std::string fewer =
        count <= story::kFewFaults
            ? ""
            : fmt::format("Try fewer      {}   (some may only set the timing)\n",
                          command("shrink"));
    return options.file.empty()
               ? ""
               : fmt::format("\n{}See it         {}   ({})\n", fewer, command("view"), faults);
  }
  const std::string unknown =
      was_searched
          ? fmt::format("\nCause          not known: the budget ended with {} faults left\n", count)
          : fmt::format("\nCause          not known: some of its {} faults may not be needed\n",
                        count);
  return options.file.empty()
             ? unknown
             : fmt::format("{}Find it        {}{}\nSee it         {}\n", unknown,
                           command("explain"), was_searched ? " --budget 2000runs" : "",
                           command("view"));
}

// `small`: what shrinking has made of the trace, if anything. Empty: the run holds. Null: see
// retold().
std::optional<std::string> why(const runs::System& system, const traces::Trace& trace,
                               const ExplainOptions& options, const std::optional<Small>& small) {
  const bool colour = terminal::wants_colour(options.color);
  if (const std::string& message = trace.verdict.message;
      trace.verdict.outcome == traces::Outcome::unsupported) {
    return (options.json ? faults::Json{{"holds", false},
                                        {"unsupported", message},
                                        {"steps", faults::Json::array()}}
                               .dump()
                         : "Not supported: " + terminal::harmless(message)) +
           "\n";
  }
  const auto without = small                  ? small->without
                       : options.tries_faults ? check_causes(system, trace)
                                              : std::nullopt;
  const bool has_futures =
      !options.brief && !(system.about.has_slow_runs() && options.budget == "faults");
  const std::vector<Moment> moments =
      futures_of(system, trace, kMoments,
                 search_of(has_futures ? options.budget : "0", "--budget", options.jobs));
  const bool compares = options.tries_faults || small;
  const std::optional<PassingRun> passing =
      compares ? nearest_passing_run(system, trace, without) : std::nullopt;
  const auto write = [&](Retold& retold,
                         const std::optional<run_diff::Histories>& histories) -> std::string {
    if (retold.story.violations.empty()) {
      return options.json ? "{\"holds\": true, \"steps\": []}\n" : "";
    }
    blame(system, retold, trace, without);
    compare_with(passing, histories, retold.story, retold.trace.verdict.property);
    Explanation explanation = explanation_of(retold.story, retold.trace.verdict.property,
                                             options.brief ? kBriefly : kAtLength);
    if (retold.trail_to) {
      const story::Violation& violation = explained_violation(retold.story, explanation.property);
      if (std::optional<Trail> trail = retold.trail_to(retold.story, violation)) {
        follow(std::move(*trail), explanation);
      }
    }
    explanation.moments = moments;
    if (!options.brief && retold.waits) {
      explanation.waits = retold.waits(explanation.hosts,
                                       explanation.property.starts_with('L') ? kWaits : kFewWaits);
    }
    if (options.json) {
      faults::Json json = to_json(explanation);
      json["trace"] = options.file;
      if (options.with_text) {
        json["text"] = (options.file.ends_with(".small.json") ? kSmallest : "") +
                       to_text(explanation, terminal::paper_width(), colour) +
                       closing(system, options, explanation, small.has_value());
        std::set<std::string> violated;
        for (const story::Violation& violation : retold.story.violations) {
          violated.insert(violation.property);
        }
        violated.erase("abort");
        json["violated"] = violated;
      }
      return traces::indented(json);
    }
    const bool has_race = has_certain_race(explanation);
    const std::string store = explanation.causes && !options.file.empty()
                                  ? search::command_to_store(system, trace, options.file)
                                  : "";
    const std::string opening = !small || has_race ? "" : small->summary + "\n";
    return opening + to_text(explanation, terminal::paper_width(), colour) +
           closing(system, options, explanation, small.has_value()) +
           (store.empty() ? "" : "Keep it        " + store + "\n") + retold.advice;
  };
  return compares ? retold_with_histories(system, trace, options.file, passing, write)
                  : retold(system, trace, options.file,
                           [&](Retold& run) { return write(run, std::nullopt); });
}

std::string excuse(const std::string& reason, bool json) {
  return json ? "" : "Not explained  " + reason + "\n";
}

// An explanation is an extra, which must not end the command, even if its own run dies or hangs.
std::string as_an_extra(const runs::System& system, const std::string& file, bool json,
                        const std::function<std::optional<std::string>()>& work) {
  // Its process may itself start the system up, make a run, and compare that with another one.
  constexpr unsigned kOwnRuns = 4;
  const auto guarded = [&] {
    try {
      return work().value_or("");
    } catch (const faults::InputError& error) {
      return excuse(error.what(), json);
    }
  };
  const unsigned limit_s = kOwnRuns * runs::hang_limit().seconds();
  if (auto text = traces::Apart(guarded, limit_s).wait_unless(terminal::terminated)) {
    return std::move(*text);
  }
  return excuse((terminal::terminated() ? "SIGTERM has ended it. To go on: "
                                        : "Its runs die or take too long. Without a limit: ") +
                    quoted(system.about.program) + " explain " + quoted(file),
                json);
}

int run_explain(const runs::System& system, ExplainOptions options) {
  if (system.about.has_slow_runs()) {  // each of the runs that would still follow takes seconds
    terminal::exit_at_sigterm(kInterrupted);
  }
  std::optional<Small> small;
  const Search search = search_of(options.budget, "--budget", options.jobs);
  const traces::Outcome outcome = system.read(options.file).verdict.outcome;
  const bool holds = outcome == traces::Outcome::holds;
  options.tries_faults = search.budget_s > 0 || !system.about.has_slow_runs();
  if (search.budget_s > 0 && !(holds && options.json) && outcome != traces::Outcome::unsupported) {
    const std::string out = options.out.empty() ? small_file(options.file) : options.out;
    const bool replaces = may_renew(out, FileKind::trace, options.force);
    small = shrink_file(system, std::exchange(options.file, out), out, replaces, search);
    if (!small) {
      return terminal::interrupted() ? kInterrupted : kNonDeterminism;
    }
  }
  const std::optional<std::string> text = why(system, system.read(options.file), options, small);
  if (!text) {
    return not_retold(system, options.file);
  }
  if (text->empty()) {
    throw faults::InputError(options.file + ": its run holds, so there is nothing to explain" +
                             origin_of(system.about, system.read(options.file)));
  }
  traces::say("{}", *text);
  return kHolds;
}

}  // namespace

std::string explained(const runs::System& system, const std::string& file, bool json) {
  return as_an_extra(system, file, json,
                     [&] { return why(system, system.read(file), {file, json, true}, {}); });
}

faults::Json explained_with_text(const runs::System& system, const std::string& file) {
  const ExplainOptions options{.file = file, .json = true, .brief = true, .with_text = true};
  const std::string text =
      as_an_extra(system, file, false, [&] { return why(system, system.read(file), options, {}); });
  const faults::Json json = faults::Json::parse(text, nullptr, false);
  return json.is_object() ? json : faults::Json{{"text", text}};
}

std::string explained(const runs::System& system, const traces::Trace& trace,
                      const std::string& file) {
  return as_an_extra(system, file, false,
                     [&] { return why(system, trace, {file, false, true}, {}); });
}

std::string keep_trace(const runs::System& system, const traces::Trace& trace,
                       const std::string& folder) {
  const traces::Verdict& verdict = trace.verdict;
  const std::filesystem::path scenario = trace.scenario.value("name", std::string("scenario"));
  const fuzz::Cause cause = cause_of(verdict).value_or(fuzz::Cause());
  try {
    return keep_finding(
        system, {.folder = folder / scenario.filename(), .cause = cause, .seed = trace.seed},
        traces::to_text(trace));
  } catch (const faults::InputError& error) {
    traces::say(stderr, "{}: {}\n", system.about.name, error.what());
    return {};
  }
}

std::string keep_and_explain(const runs::System& system, const std::vector<std::string>& texts,
                             const std::string& folder, Search search, bool json) {
  if (texts.empty()) {
    return {};
  }
  std::vector<std::string> files;
  for (const std::string& text : texts) {
    files.push_back(keep_trace(system, system.parse(text), folder));
    if (files.back().empty()) {
      return excuse("its trace could not be written", json);
    }
  }
  std::string best = files.front();
  return as_an_extra(system, best, json, [&] {
    search = share_of(search, texts.size());
    search.trusts_verdict = system.about.has_slow_runs();
    const auto size_of = [](const Small& it) { return std::pair(!it.without, parts_of(it.trace)); };
    std::optional<Small> smallest;
    for (const std::string& file : files) {
      const auto small =
          search.budget_s > 0 ? make_small(system, system.read(file), search) : std::nullopt;
      if (small && (!smallest || size_of(*small) < size_of(*smallest))) {
        smallest = small;
        best = small_file(file);
        check_place_of_finding(best);
        traces::save(small->trace, best, true, "--findings");
      }
    }
    const ExplainOptions options{
        .file = best,
        .json = json,
        .brief = true,
        .tries_faults = search.budget_s > 0 || !system.about.has_slow_runs()};
    return why(system, system.read(best), options, smallest);
  });
}

CLI::App& explain_command(CLI::App& program, const Choose& choose, Action& action) {
  auto options = std::make_shared<ExplainOptions>();
  options->budget = "faults";
  CLI::App* explain = program.add_subcommand(
      "explain",
      "Say why the run of a trace fails: what is wrong, the steps that led to it, the faults that "
      "it\n"
      "needs, and when it was decided. The shrunk trace is written beside the original one");
  explain->add_option("TRACE", options->file, "A trace that this program has written")->required();
  explain
      ->add_option(
          "--budget", options->budget,
          std::string(
              "How much to shrink the trace, and as much again to try other futures; 0: do\n"
              "neither.") +
              kBudgetForms)
      ->capture_default_str();
  explain->add_option("-o,--output", options->out,
                      "The file for the small trace; default: NAME.small.json for NAME.json");
  explain->add_flag("--force", options->force, "Replace that file even if it is no trace");
  explain->add_flag("--brief", options->brief,
                    "Only the steps that matter most, and no other futures");
  explain->add_option("--color", options->color, "auto, always or never, as for replay")
      ->capture_default_str();
  explain->add_flag("--json", options->json, "Print JSON");
  explain->add_option("--jobs", options->jobs, "As for shrink")->check(CLI::Range(1, 1024));
  const auto work = [options](const Chosen& chosen) {
    return run_explain(*chosen.system, *options);
  };
  when_chosen(*explain, action, [=] { return choose({.traces = {options->file}}); }, work);
  return *explain;
}

}  // namespace commands
