// `drawproof bugs` runs the program of each planted bug over a range of seeds until one of the
// properties that must catch the bug is violated; the seed that did so last time goes first. If a
// bug needs a fault, runs without faults must hold, which shows that the faults are necessary. If
// no property can see a bug, a campaign must find it as a crash or as non-determinism.
#include <CLI/CLI.hpp>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "faults/input.h"
#include "system/rpc/parse.h"
#include "traces/commands/temporary_folder.h"
#include "traces/lottery/bugs/bug_catalogue.h"
#include "traces/lottery/bugs/bug_run.h"
#include "traces/lottery/bugs/generated_bug.h"
#include "traces/lottery/commands/commands.h"
#include "traces/lottery/exit_code.h"
#include "traces/lottery/run_options.h"
#include "properties/engine/processes/apart.h"
#include "properties/engine/processes/interrupt.h"
#include "traces/terminal/progress.h"
#include "properties/engine/processes/this_program.h"
#include "system/text/text.h"

namespace cli {
namespace {

// The files of --in as a catalogue names them: from the root of the sources, where this runs.
std::vector<std::string> files_named(const BugsOptions& options, const std::vector<Bug>& all) {
  namespace fs = std::filesystem;
  std::vector<std::string> files;
  for (const std::string& given : options.files) {
    std::error_code error;
    files.push_back(fs::absolute(given).lexically_normal().lexically_proximate(fs::current_path()));
    if (std::ranges::count(all, files.back(), &Bug::file) == 0 &&
        !fs::is_regular_file(given, error)) {
      throw faults::InputError("--in: there is no file " + given);
    }
  }
  return files;
}

// The entries that the options select.
std::vector<Bug> selected(const BugsOptions& options) {
  const search::Shard shard = commands::parse_shard(options.shard, "--shard");
  std::vector<Bug> bugs;
  std::uint64_t number = 0;
  bool exists = false;
  if (options.catalogue == BugsOptions().catalogue && !std::filesystem::exists(options.catalogue)) {
    throw faults::InputError("there is no " + options.catalogue +
                             " here; run this in the root of a checkout, or give --catalogue");
  }
  std::vector<Bug> all = read_catalogue(options.catalogue);
  const std::vector<std::string> files = files_named(options, all);
  for (Bug& bug : all) {
    const bool named =
        options.filter.empty() || options.filter == bug.id || options.filter == bug.name;
    if (!named || (options.fast && !bug.fast)) {
      continue;
    }
    exists = true;
    const bool is_in = files.empty() || std::ranges::count(files, bug.file) > 0;
    if (is_in && number++ % shard.count == shard.index) {
      bugs.push_back(std::move(bug));
    }
  }
  if (!exists && !(options.list && all.empty())) {
    throw faults::InputError("--filter: no " + std::string(options.fast ? "fast " : "") +
                             "planted bug is called \"" + options.filter + "\"");
  }
  return bugs;
}

faults::Json report_of(const std::vector<std::string>& command) {
  faults::Json report = rpc::try_parse(*traces::output_of(command));
  if (report.is_discarded()) {
    throw std::runtime_error(command.front() + " printed no report");
  }
  return report;
}

// The words of a command of the bug's program, for its scenario.
std::vector<std::string> words(const BugsOptions& options, const Bug& bug, const char* command,
                               std::vector<std::string> more) {
  more.insert(more.begin(), {program_of(options, bug), command, "--scenario",
                             scenario_of(options, bug), "--json"});
  return more;
}

faults::Json sweep(const BugsOptions& options, const Bug& bug, SeedRange seeds) {
  auto command = words(options, bug, "run",
                       {"--seeds", fmt::format("{}..{}", seeds.first, seeds.last), "--explain", "0",
                        "--stop-on"});
  command.insert(command.end(), bug.caught_by.begin(), bug.caught_by.end());
  return report_of(command);
}

// Runs every seed twice, for bugs that no property sees. Adds the members to the summary that the
// summary of a sweep has.
faults::Json campaign(const BugsOptions& options, const Bug& bug, SeedRange seeds) {
  const commands::TemporaryFolder<> folder;
  faults::Json summary =
      report_of(words(options, bug, "fuzz",
                      {"--seed-base", std::to_string(seeds.first), "--runs",
                       std::to_string(seeds.count()), "--repeat", "100", "--shrink", "0", "--db",
                       folder.path() + "/campaign.db", "--findings", folder.path() + "/findings"}));
  summary["seeds"] = summary.at("total").at("runs");
  summary["exit_code"] = summary["seeds"] < seeds.count() ? int{kInterrupted} : int{kHolds};
  return summary;
}

// The exit code that shows a bug which no property sees. Null: a property catches this bug.
std::optional<int> code_of(const Bug& bug) {
  return bug.caught_by.front() == "determinism" ? std::optional<int>(kNonDeterminism)
         : bug.caught_by.front() == "abort"     ? std::optional<int>(kAborted)
                                                : std::nullopt;
}

// Which of Bug::caught_by has caught it; empty: none.
std::string catcher_of(const Bug& bug, const faults::Json& summary) {
  for (const auto& found : summary.at(code_of(bug) ? "findings" : "violated")) {
    for (const std::string& expected : bug.caught_by) {
      if (code_of(bug) ? found.at("exit_code") == *code_of(bug)
                       : found.at("property") == expected) {
        return expected;
      }
    }
  }
  return {};
}

bool cut_short(const faults::Json& summary) {
  return terminal::interrupted() || summary.at("exit_code") == kInterrupted;
}

struct Hunt {
  faults::Json summary;  // of the last sweep or campaign
  std::string catcher;
  std::uint64_t runs = 0;
  std::uint64_t seed = 0;  // that has caught the bug
};

Hunt hunt_in(const BugsOptions& options, const Bug& bug, SeedRange seeds) {
  Hunt hunt;
  hunt.summary = code_of(bug) ? campaign(options, bug, seeds) : sweep(options, bug, seeds);
  hunt.catcher = catcher_of(bug, hunt.summary);
  hunt.runs = hunt.summary.at("seeds");
  hunt.seed = seeds.first + hunt.runs - 1;
  for (const auto& found : hunt.summary.value("findings", faults::Json::array())) {
    if (code_of(bug) && found.at("exit_code") == *code_of(bug)) {
      hunt.seed = found.value("seed", hunt.seed);
    }
  }
  return hunt;
}

// The stored seed belongs to the scenario and the seeds of the catalogue.
Hunt hunt_for(const BugsOptions& options, const Bug& bug) {
  if (options.seeds.empty() && options.scenario.empty()) {
    const auto seed = static_cast<std::uint64_t>(bug.seed);
    if (Hunt first = hunt_in(options, bug, {seed, seed});
        !first.catcher.empty() || cut_short(first.summary)) {
      return first;
    }
  }
  return hunt_in(options, bug, parse_range(seeds_of(options, bug), "--seeds"));
}

bool names_events(const Bug& bug) { return !bug.seen_in.empty(); }

// Whether the explanation of the failure shows an event in which the bug can be seen.
bool is_explained(const BugsOptions& options, const Bug& bug, std::uint64_t seed) {
  if (code_of(bug)) {
    return false;
  }
  const commands::TemporaryFolder<> folder;
  const std::string trace = folder.path() + "/trace.json";
  traces::output_of(
      words(options, bug, "run",
            {"--seed", std::to_string(seed), "--save-trace", trace, "--explain", "0"}));
  const std::optional<std::string> text = traces::output_of(
      {program_of(options, bug), "explain", "--json", "--brief", "--budget", "0", trace});
  const faults::Json told = rpc::try_parse(text.value_or(""));
  return told.is_object() && std::ranges::any_of(told.at("steps"), [&](const faults::Json& step) {
           return std::ranges::find(bug.seen_in, step.at("event").get<std::string>()) !=
                  bug.seen_in.end();
         });
}

// Whether the bug was caught, and did not show without faults. Null: the user interrupted the run.
std::optional<TriedBug> try_bug(const BugsOptions& options, const Bug& bug) {
  const terminal::ProgressLine clock(true);
  const Hunt hunt = hunt_for(options, bug);
  const double wall_s = clock.elapsed_s();
  const bool asked = bug.needs_fault && !options.caught_only;
  const faults::Json without = !asked || cut_short(hunt.summary)
                                   ? hunt.summary
                                   : report_of(words(options, bug, "run",
                                                     {"--seeds", options.fault_free_seeds,
                                                      "--no-faults", "--stop-at-first", "--explain", "0"}));
  if (cut_short(without)) {
    return std::nullopt;
  }
  const bool survived = !asked || without.at("findings").empty();
  const bool killed = !hunt.catcher.empty();
  print_row(bug, scenario_of(options, bug), killed ? "killed" : "SURVIVED", hunt.runs, wall_s,
            killed ? hunt.catcher : "-",
            !asked     ? "not asked"
            : survived ? "survives"
                       : "DIES");
  const bool is_judged = killed && options.explained > 0 && names_events(bug);
  const bool explained = is_judged && is_explained(options, bug, hunt.seed);
  if (is_judged && !explained) {
    traces::say("      its explanation shows none of its events\n");
  }
  const bool is_new = killed && options.seeds.empty() && options.scenario.empty() &&
                      std::cmp_not_equal(hunt.seed, bug.seed);
  return TriedBug{killed && survived, explained, is_new ? hunt.seed : 0};
}

int run_bugs(const BugsOptions& options) {
  if (!options.seeds.empty()) {
    parse_range(options.seeds, "--seeds");
  }
  parse_range(options.fault_free_seeds, "--fault-free-seeds");
  const std::vector<Bug> bugs = selected(options);
  if (bugs.empty() && !options.files.empty()) {
    traces::say("These files have no planted bug to run\n");
    return kHolds;
  }
  traces::say("{:5} {:29} {:13} {:9} {:>6} {:>8}  {:11} {}\n", "bug", "name", "scenario", "outcome",
              "seeds", "seconds", "by", "without faults");
  std::size_t good = 0;
  std::size_t explained = 0;
  std::map<std::string, std::uint64_t> new_seeds;
  for (const Bug& bug : bugs) {
    const std::optional<TriedBug> tried =
        bug.is_generated() ? try_generated(options, bug) : try_bug(options, bug);
    if (!tried) {
      traces::say("interrupted; {} bugs tried so far behaved as they should\n", good);
      return kInterrupted;
    }
    good += tried->behaves ? 1 : 0;
    explained += tried->explained ? 1 : 0;
    if (tried->seed != 0) {
      new_seeds[bug.id] = tried->seed;
    }
  }
  if (!new_seeds.empty()) {
    if (options.stores_seeds) {
      store_seeds(options.catalogue, new_seeds);
    }
    traces::say("{} were caught by another seed than the stored one; {}\n", new_seeds.size(),
                options.stores_seeds ? "it is stored now" : "--store-seeds saves the search");
  }
  traces::say("{} of {} planted bugs behave as they should\n", good, bugs.size());
  bool clear = true;
  if (options.explained > 0) {
    const auto judged = static_cast<std::size_t>(std::ranges::count_if(bugs, names_events));
    traces::say("{} of {} are explained; {} more have no `seen_in` to judge them by\n", explained,
                judged, bugs.size() - judged);
    clear = judged > 0 && explained * 100 >= judged * static_cast<std::size_t>(options.explained);
  }
  return good == bugs.size() && clear ? kHolds : kSafetyViolated;
}

void print_list(const std::vector<Bug>& bugs) {
  for (const Bug& bug : bugs) {
    traces::say("{:4} {}\n     {}\n     caught by {} in {}; needs {}\n", bug.id, bug.name, bug.what,
                fmt::join(bug.caught_by, ", "), bug.scenario, bug.fault);
  }
}

}  // namespace

void add_bugs(CLI::App& program, Action& action) {
  auto options = std::make_shared<BugsOptions>();
  CLI::App* bugs = program.add_subcommand(
      "bugs",
      "Run the planted bugs. Each of them must be caught, and one that needs a fault must not\n"
      "show without faults. The exit code is 1 if a bug behaves otherwise");
  bugs->add_option("--catalogue", options->catalogue, "The JSON file that lists the planted bugs")
      ->capture_default_str();
  bugs->add_option("--programs", options->programs,
                   "The folder with drawproof-ID for each planted bug, as the build target `bugs`\n"
                   "makes them; default: the folder bugs/ next to this program");
  bugs->add_option("--scenario", options->scenario,
                   "The scenario to run; default: the one that the catalogue names for each bug");
  bugs->add_option(
      "--seeds", options->seeds,
      "The seeds, written A..B, within which each bug must be caught; default: from 1\n"
      "to the number that the catalogue has for each bug");
  bugs->add_option("--fault-free-seeds", options->fault_free_seeds,
                   "The seeds in which a bug that needs a fault must not show without faults")
      ->capture_default_str();
  auto* list =
      bugs->add_flag("--list", options->list,
                     "Do not run. Print what is wrong in each, what catches it and what it needs");
  bugs->add_option("--filter", options->filter, "Run only the bug with this id or name");
  bugs->add_option("--in", options->files, "Run only the bugs in these source files");
  bugs->add_flag("--fast", options->fast, "Run only bugs that few seeds catch");
  bugs->add_flag("--caught-only", options->caught_only,
                 "Only check that each bug is caught, and make no runs without faults");
  bugs->add_flag("--store-seeds", options->stores_seeds,
                 "Write the seed that has caught each bug into the catalogue, to be tried first");
  bugs->add_option("--explained", options->explained,
                   "Also let `explain` say why each bug fails. At least this percentage of the\n"
                   "explanations must show what the bug does")
      ->check(CLI::Range(1, 100));
  bugs->add_option("--shard", options->shard,
                   "i/n: run only every n-th bug, beginning with number i, counted from 0")
      ->capture_default_str();
  Generation& generation = options->generation;
  auto* generate = bugs->add_option(
      "--generate", generation.count,
      "Do not run. Write a catalogue of this many small random bugs, made from the sources\n"
      "in the present folder. tests/mutants builds and runs them");
  bugs->add_option("--under", generation.folders, "With --generate: the folders to take them from")
      ->needs(generate)
      ->capture_default_str();
  bugs->add_option("--choice", generation.choice,
                   "With --generate: the seed that chooses among the possible bugs")
      ->needs(generate)
      ->capture_default_str();
  bugs->add_option("--output", generation.output, "With --generate: the file for the catalogue")
      ->needs(generate);
  bugs->add_flag("--force", generation.force, "With --generate: replace the file if it exists")
      ->needs(generate);
  generate->excludes(list);
  bugs->callback([options, &action] {
    action = [options] {
      if (options->list) {
        print_list(selected(*options));
        return static_cast<int>(kHolds);
      }
      terminal::catch_interrupts();
      if (!options->generation.count.empty()) {
        traces::say("{}\n", generate_catalogue(options->generation));
        return static_cast<int>(kHolds);
      }
      if (options->programs.empty()) {
        options->programs = terminal::this_program().parent_path() / "bugs";
      }
      return run_bugs(*options);
    };
  });
}

}  // namespace cli
