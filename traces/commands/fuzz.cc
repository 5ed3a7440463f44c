// `fuzz` runs a campaign over many seeds, each run in a process of its own.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <cstdio>
#include <filesystem>
#include <memory>

#include "properties/engine/observed/coverage.h"
#include "properties/engine/processes/hang_limit.h"
#include "properties/engine/processes/interrupt.h"
#include "properties/engine/processes/machine.h"
#include "properties/engine/trace/writer.h"
#include "system/input/duration.h"
#include "system/text/text.h"
#include "traces/commands/campaign_report.h"
#include "traces/commands/first_proofs.h"
#include "traces/commands/fuzz_options.h"
#include "traces/commands/review.h"
#include "traces/commands/shrink.h"
#include "traces/commands/systems.h"
#include "traces/findings/known_findings.h"
#include "traces/findings/trace_files.h"
#include "traces/fuzz/notes.h"
#include "traces/terminal/progress.h"
#include "traces/terminal/system_words.h"
#include "traces/terminal/words.h"

namespace commands {
namespace {

using fuzz::FailedRun;
using fuzz::Totals;

constexpr std::uint64_t kToldPerFinding = 5;  // runs; later ones are only counted

fuzz::Evidence evidence_of(const runs::System& system, const Totals& totals) {
  fuzz::Evidence evidence = system.about.baseline.evidence;
  traces::add(evidence.blind_spots, totals.blind_spots);
  evidence.undecided_runs = totals.undecided_runs;
  if (totals.failed == 0 && totals.runs + totals.aimed_runs > 0) {
    evidence.note_faults(totals.faults);
  }
  if (totals.aimed) {
    evidence.set_aimed(*totals.aimed);
  }
  return evidence;
}

class Teller {
 public:
  explicit Teller(const FuzzOptions& options)
      : options_(options), out_(options.out()), line_(options.json) {}

  void header() const {
    const std::string search(to_string(options_.fuzzer.search));
    traces::say(out_, "{}  fuzz  {}  seed base {}  {} jobs  {}{}\n", title_of(options_.system.about),
                fmt::join(options_.scenario_names, ", "), options_.fuzzer.schedule.seed_base,
                options_.fuzzer.pool.jobs, options_.db,
                search == "seeds" ? "" : "  --search " + search);
    std::fflush(out_);
  }

  void outdate(std::set<std::string> traces) { outdated_ = std::move(traces); }

  void failed(const FailedRun& run) {
    if (run.recorded.nth > kToldPerFinding) {
      return;
    }
    line_.clear();
    const std::string& property = run.failure.cause.property;
    std::string message = run.failure.message.substr(0, 300);
    std::ranges::replace(message, '\n', ' ');
    const std::string kind(to_string(run.failure.cause.kind));
    const bool is_branch = !run.task.branch.empty();
    traces::say(out_, "{} {}seed {}: {}{}{}: {}\n{}", scenario_name(run),
                is_branch ? origin_of(run.task) : "", run.task.seed, kind, property.empty() ? "" : " ",
                input::harmless(label_of(options_.system.about, property)), input::harmless(message),
                is_branch ? "" : "  " + reproduce_line(run) + "\n");
    if (run.recorded.nth == kToldPerFinding) {
      traces::say(out_, "  further runs like this one are counted but not printed\n");
    }
    std::fflush(out_);
  }

  // Writes the trace of a finding to its file and returns the name; empty: that failed. `replaced`
  // is the earlier trace of the finding, which is removed.
  std::string keep_trace(const FailedRun& run, const std::string& text,
                         const std::string& replaced) {
    const std::string trace =
        text.empty() ? runs::trace_of_dead(*options_.selected, run.task, run.failure.message) : text;
    if (trace.empty()) {
      return {};
    }
    std::string file;
    try {
      file = keep_finding(options_.system,
                          {.folder = folder_of(options_.findings, scenario_name(run)),
                           .cause = run.failure.cause,
                           .seed = run.task.seed,
                           .branch = run.task.branch},
                          trace);
      if (!replaced.empty() && replaced != file) {
        remove_finding(replaced);
      }
      if (outdated_.contains(small_file(file))) {  // it would stand for the new trace
        remove_finding(small_file(file));
      }
    } catch (const faults::InputError& error) {
      line_.clear();
      traces::say(stderr, "{}: {}\n", options_.system.about.name, error.what());
      return {};
    }
    if (run.recorded.nth <= kToldPerFinding) {
      traces::say(out_, "  trace: {}\n", file);
      std::fflush(out_);
    }
    return file;
  }

  void progress(const Totals& totals, std::int64_t elapsed_us) {
    const std::uint64_t made = totals.runs + totals.aimed_runs;
    const double rate = static_cast<double>(made) / traces::seconds(elapsed_us + 1);
    const std::string aimed = totals.aimed ? words_of(*totals.aimed) + "  " : "";
    const std::string text =
        aimed + fmt::format("{} runs  {:.1f} runs/s  {}{} faults  {} findings", made, rate,
                    totals.branches == 0 ? "" : std::to_string(totals.branches) + " branches  ",
                    totals.faults, totals.findings.size());
    const std::string probes =
        totals.probes.empty() ? "" : "  " + std::to_string(totals.probes.size()) + " probes";
    const auto runs = fuzz::Schedule(options_.fuzzer.schedule).count();
    if (runs) {
      line_.show(totals.started != 0 ? totals.started : totals.runs + totals.skipped, *runs,
                 text + probes);
    } else {
      line_.show(static_cast<std::uint64_t>(elapsed_us),
                 static_cast<std::uint64_t>(options_.fuzzer.time_us), text + probes);
    }
  }

  void summary(const Totals& totals, std::int64_t elapsed_us, double spent_s, bool cut_short) {
    line_.clear();
    const double took_s = traces::seconds(elapsed_us + 1);
    const std::uint64_t made = totals.runs + totals.aimed_runs;
    traces::say(out_, "\nRuns           {} in {:.1f} s, {:.1f} runs/s, {:.0f} events/s{}{}\n", made,
                took_s, static_cast<double>(made) / took_s,
                static_cast<double>(totals.events) / took_s,
                kinds_of_runs(totals.runs, totals.aimed_runs), cut_short ? "; interrupted" : "");
    traces::say(out_, "Processor time {:.2f} s\n", spent_s);
    if (options_.fuzzer.search != fuzz::SearchMode::seeds) {
      traces::say(out_, "Branches       {}\n",
                  totals.branches > 0 ? std::to_string(totals.branches) + ", beside these runs"
                                      : "none; they begin when seeds reach little that is new");
    }
    if (totals.skipped > 0) {
      traces::say(out_, "Skipped        {} runs that the database had already\n", totals.skipped);
    }
    traces::say(out_, "Repeated       {}\nFaults         {}\nFailures       {}\n", totals.repeated,
                totals.faults, totals.failed);
    traces::say(out_, "{}", rows_of(evidence_of(options_.system, totals)));
    std::fflush(out_);
  }

 private:
  const std::string& scenario_name(const FailedRun& run) const {
    return options_.scenario_names[run.task.scenario];
  }
  std::string origin_of(const fuzz::Task& branch) const {
    if (!branch.aimed) {
      return "branch of ";
    }
    if (branch.aimed->faults.empty() && options_.system.about.baseline.failed_run) {
      return "a run without faults, ";
    }
    const std::string& scene = options_.selected->about.aiming->scenes[branch.scene].scene;
    return scene.empty() ? "aimed run of " : "aimed run of the scene " + scene + ", ";
  }
  std::string reproduce_line(const FailedRun& run) const {
    return command_for_seed(options_.system.about, scenario_name(run), run.task.seed,
                            run.failure.cause.kind);
  }

  const FuzzOptions& options_;
  std::FILE* const out_;
  terminal::ProgressLine line_;
  std::set<std::string> outdated_;  // traces that no longer fail
};

// Shrinks the trace of each finding whose failure is visible in a single run that ends normally.
// Skips findings that have a small trace already.
void shrink_findings(const FuzzOptions& options, const fuzz::Overview& overview) {
  if (options.shrink == "0") {
    return;
  }
  for (const fuzz::FindingView& finding : overview.findings) {
    const fuzz::Kind kind = finding.cause.kind;
    const bool fit = kind == fuzz::Kind::safety_violated || kind == fuzz::Kind::liveness_violated ||
                     kind == fuzz::Kind::aborted;
    if (terminal::interrupted() || !fit || finding.trace.empty() ||
        finding.cause.place == kPlaceOfProofs ||
        std::filesystem::exists(small_file(finding.trace))) {
      continue;
    }
    std::FILE* const out = options.out();
    traces::say(out, "\nShrinking      {}\n", finding.trace);
    try {
      const Search search = search_of(options.shrink, "--shrink", options.fuzzer.pool.jobs);
      const auto small =
          shrink_file(options.system, finding.trace, small_file(finding.trace), false, search);
      traces::say(out, "{}\n", small ? small->report : "");
    } catch (const std::exception& error) {
      traces::say(stderr, "{}: {}: {}\n", options.system.about.name, finding.trace, error.what());
    }
  }
}

// Records for `report` which findings of the database are not new: all of `before` but those that
// have come back, and those that the folder knew.
void note_known(fuzz::Sqlite& database, const std::string& folder, std::set<std::int64_t> before,
                const std::vector<fuzz::FindingView>& findings) {
  for (const fuzz::FindingView& finding : findings) {
    std::vector<fuzz::FindingView> parts = finding.merged;
    parts.push_back(finding);
    for (const fuzz::FindingView& part : parts) {
      if (finding.status == fuzz::Status::is_new) {
        before.erase(part.id);
      } else if (!part.earlier) {
        before.insert(part.id);
      }
    }
  }
  sqlite::Transaction transaction(database);
  fuzz::note_last_campaign(database, {folder, before});
  transaction.commit();
}

void tell_findings(const FuzzOptions& options, const fuzz::Overview& overview) {
  std::FILE* const out = options.out();
  traces::say(out, "Findings       {}\n", overview.findings.size());
  print_findings(out, options.system, overview.findings);
  for (const fuzz::FindingView& finding : overview.findings) {
    traces::say(out, "{}{}", finding.explanation.empty() ? "" : "\n", finding.explanation);
  }
  print_statuses(out, overview);
  traces::say(out, "{}Details        {} campaign show {}\n", rows_of(conclusion_of(overview)),
              options.system.about.name,
              commands::quoted(options.db));
  std::fflush(out);
}

int run_fuzz(const Chosen& chosen, FuzzOptions& options) {
  std::unique_ptr<fuzz::CampaignFile> file;
  if (options.resume) {
    file = std::make_unique<fuzz::CampaignFile>(options.db, fuzz::Access::write);
    const auto newest = fuzz::newest_campaign(file->database());
    if (!newest) {
      throw faults::InputError("--resume: " + options.db + " has no campaign");
    }
    options.continue_with(*newest);
  }
  options.check();
  if (!file) {
    file = std::make_unique<fuzz::CampaignFile>(options.db, fuzz::Access::create);
  }
  make_folder(options.findings, "--findings");
  fuzz::Campaign campaign(*file, options.identity(), terminal::unix_s());
  Teller teller(options);
  teller.header();
  terminal::catch_interrupts();
  const std::set<std::int64_t> before = campaign.findings();
  note_known(file->database(), options.findings, before, {});
  const KnownFindings known =
      try_known_findings(options.system, options.findings, options.fuzzer.pool.jobs, options.out(),
                         {options.scenario_names});
  campaign.outdate(known.outdated());
  teller.outdate(known.outdated());
  const fuzz::Surroundings around{
      terminal::monotonic_us, terminal::interrupted, std::bind_front(&Teller::failed, &teller),
      std::bind_front(&Teller::keep_trace, &teller), std::bind_front(&Teller::progress, &teller)};
  const std::int64_t started_us = terminal::monotonic_us();
  const double spent_before_s = traces::processor_spent_s();
  fuzz::Fuzzer fuzzer(options.fuzzer, *options.selected, campaign, around);
  std::string trouble;
  fuzz::Evidence evidence;
  try {
    campaign.set_evidence(evidence_of(options.system, {}));
    const auto failed = options.system.about.baseline.failed_run;
    if (failed) {
      fuzzer.add_failed_run(*failed);
    }
    if (failed || !options.system.about.baseline.evidence.tests_nothing()) {
      prove_first(chosen, options, fuzzer);
      fuzzer.run();
    }
    evidence = campaign.set_evidence(evidence_of(options.system, fuzzer.totals()),
                                     fuzzer.totals().faults > 0);
  } catch (const faults::InputError& error) {
    trouble = error.what();  // the database failed: the exit code must still show earlier findings
  }
  const double spent_s = traces::processor_spent_s() - spent_before_s;
  const Totals& totals = fuzzer.totals();
  const int code = terminal::worse(known.code, terminal::worst_exit_code(totals.findings | std::views::values));
  if (!trouble.empty()) {
    traces::say(stderr, "{}: {}\n", options.system.about.name, trouble);
    return code == kHolds ? static_cast<int>(kUsage) : code;
  }
  std::set<std::int64_t> ids;
  for (const auto& [id, kind] : totals.findings) {
    ids.insert(id);
  }
  fuzz::Overview overview = fuzz::overview(file->database(), &ids);
  // The database has the sums of all its shards, but only the first of their untried faults.
  const bool is_only_shard = overview.evidence.aimed && totals.aimed &&
                             overview.evidence.aimed->aims == totals.aimed->aims;
  evidence.aimed = is_only_shard ? totals.aimed : overview.evidence.aimed;
  overview.evidence = evidence;  // the database may have that of other projects too
  teller.summary(totals, terminal::monotonic_us() - started_us, spent_s, terminal::interrupted());
  shrink_findings(options, overview);
  review_campaign(options.system, known, before, overview);
  overview.code = code == kHolds && terminal::interrupted() ? int{kInterrupted} : code;
  tell_findings(options, overview);
  remember_fixes(options.system, known, overview);
  try {
    note_known(file->database(), options.findings, before, overview.findings);
  } catch (const faults::InputError& error) {  // the reports are worth more
    traces::say(stderr, "{}: {}\n", options.system.about.name, error.what());
  }
  if (options.json) {
    faults::Json json = overview_json(options.system, overview);
    if (totals.aimed) {
      json["aimed"]["probes"] = totals.probes;
    }
    traces::say("{}", traces::indented(json));
  }
  write_reports(overview, report_context(options.system, overview),
                {options.junit, options.sarif, options.annotations ? options.out() : nullptr,
                 options.summary});
  return conclusion_of(overview).exit_code;
}

void add_options(CLI::App& fuzz, FuzzArguments& options) {
  auto* time = fuzz.add_option("--time", options.time,
                               "How long to start new runs, for instance 90s, 10m or 1h30m;\n"
                               "default: 10m");
  fuzz.add_option("--runs", options.runs, "Make this many runs, counted over all shards")
      ->excludes(time);
  fuzz.add_option("--jobs", options.jobs,
                  "How many runs to make at the same time; default: one per processor");
  fuzz.add_option("--scenario", options.scenario_names,
                  "The scenarios to run; each seed is run in all of them");
  fuzz.add_option("--seed-base", options.seed_base,
                  "The first seed. Default: in CI it follows from the commit, elsewhere it is new\n"
                  "each time");
  fuzz.add_option("--search", options.search,
                  "seeds: one seed after the other. branches: also continue runs from any moment\n"
                  "with other faults. guided: continue them from their rare moments. aimed: faults at\n"
                  "each call site, beside guided. Default: seeds with --runs or --seed-base; else\n"
                  "aimed for a Compose file, a mixed scenario or a scene; else guided");
  fuzz.add_flag("--stop-at-first", options.stops_at_first, "End the campaign at its first failure");
  fuzz.add_option("--findings", options.findings, "The folder for the traces of findings")
      ->capture_default_str();
  fuzz.add_option("--db", options.db,
                  "The database of the campaign. If it has a campaign with the same program, seed\n"
                  "base, scenarios and shard, that campaign continues")
      ->capture_default_str();
  fuzz.add_flag("--resume", options.resume,
                "Continue the newest campaign in the database, with its seed base, scenarios and\n"
                "shard");
  fuzz.add_option(
      "--shard", options.shard,
      "Written i/n: run only part i of n, with i from 0 to n - 1. Default: 0/1, all runs");
  fuzz.add_option("--repeat", options.repeat,
                  "The percentage of runs that are repeated with a different memory layout; the\n"
                  "digests must match")
      ->capture_default_str();
  fuzz.add_option("--shrink", options.shrink,
                  std::string("How much to shrink each finding at the end; 0: not at all.") +
                      kBudgetForms)
      ->capture_default_str();
  fuzz.add_option("--hang-after", options.hang_after,
                  "A run that takes more processor time than this, or is blocked for four times\n"
                  "as long, is ended and reported as hung")
      ->capture_default_str();
  fuzz.add_option("--junit", options.junit, "Write the result to this file as JUnit XML");
  fuzz.add_option("--sarif", options.sarif, "Write the findings to this file as SARIF 2.1.0");
  fuzz.add_flag("--force", options.force,
                "Replace the files of --junit and --sarif even if they are not reports");
  fuzz.add_option("--summary", options.summary, kSummaryHelp);
  fuzz.add_flag("--annotations", options.annotations,
                "Print the findings as annotations for GitHub Actions");
  fuzz.add_flag("--json", options.json,
                "Print the result as JSON on standard output, and everything else on standard\n"
                "error");
}

int choose_and_fuzz(const Choose& choose, const CLI::App& command, const FuzzArguments& given) {
  const bool has_limit = command.count("--hang-after") != 0;
  const auto set_limit = [has_limit](const std::string& text) {
    runs::set_hang_limit({.us = input::parse_duration(text, "--hang-after"), .is_given = has_limit});
  };
  if (has_limit) {  // the choice may start the system up
    set_limit(given.hang_after);
  }
  const Chosen chosen = choose({.need = Need::new_runs, .campaign = given.resume ? given.db : ""});
  FuzzOptions options(*chosen.system, given);
  const runs::Description& about = chosen.system->about;
  if (about.project) {  // --scenario may have named its file
    std::erase(options.scenario_names, about.project->file);
  }
  if (command.count("--shrink") == 0) {
    options.shrink = default_shrink_budget(about);
  }
  if (chosen.system->about.has_slow_runs() && !has_limit) {
    options.hang_after = "10m";
  }
  set_limit(options.hang_after);
  return run_fuzz(chosen, options);
}

}  // namespace

CLI::App& fuzz_command(CLI::App& program, const Choose& choose, Action& action) {
  auto options = std::make_shared<FuzzArguments>();
  CLI::App* fuzz = program.add_subcommand(
      "fuzz",
      "Search for failures until the time is up, each run in its own process, and keep a trace of\n"
      "each: violated properties, aborts, crashes, hangs and non-deterministic runs. Traces\n"
      "in the folder of findings are run first; each finding is new, still failing or fixed");
  add_options(*fuzz, *options);
  fuzz->callback([choose, fuzz, options, &action] {
    action = [&] { return choose_and_fuzz(choose, *fuzz, *options); };
  });
  return *fuzz;
}

}  // namespace commands
