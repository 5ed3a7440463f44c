// The command `prove`: its options, and the order of its searches.
#include <CLI/CLI.hpp>
#include <algorithm>

#include "properties/engine/processes/interrupt.h"
#include "properties/engine/processes/machine.h"
#include "properties/engine/search/faults/every_fault.h"
#include "properties/engine/trace/writer.h"
#include "system/input/duration.h"
#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/commands/prove/counterexample.h"
#include "traces/commands/prove/order_options.h"
#include "traces/commands/prove/plan.h"
#include "traces/commands/prove/proof.h"
#include "traces/commands/systems.h"
#include "traces/findings/own_files.h"
#include "traces/terminal/progress.h"

namespace commands {
namespace {

struct ProveOptions {
  std::string only;
  std::string faults = "1";
  std::string seed = "1";
  std::string lasts = "4s";
  std::string from;
  std::string until;
  std::string time;
  std::string memory = "4000";
  std::string jobs;
  std::string shard;
  std::string findings = "findings";
  std::string junit;
  bool force = false;
  bool json = false;
  search::OrderBounds orders;
};

search::Proving proving_of(const ProveOptions& options) {
  search::Proving how;
  how.only = options.only;
  how.jobs =
      options.jobs.empty() ? terminal::processors() : natural(options.jobs, "--jobs", 1, 1024);
  how.shard = options.shard.empty() ? search::Shard() : parse_shard(options.shard, "--shard");
  if (!options.time.empty()) {
    how.deadline_us = terminal::monotonic_us() + input::parse_duration(options.time, "--time");
  }
  how.memory_bytes = natural(options.memory, "--memory", 1, 100'000'000) * 1'000'000;
  how.findings = options.findings;
  how.begin_progress = [is_quiet = options.json] {
    return std::bind_front(&terminal::ProgressLine::show,
                           std::make_shared<terminal::ProgressLine>(is_quiet));
  };
  how.faults = static_cast<unsigned>(natural(options.faults, "--faults", 0, 2));
  how.seed = natural(options.seed, "--seed");
  how.lasts_ms = input::parse_duration(options.lasts, "--lasts") / 1000;
  if (how.lasts_ms > faults::kDay_ms) {
    throw faults::InputError("--lasts: expected at most 24h, got \"" + options.lasts + "\"");
  }
  const Period period(options.from, options.until);
  how.from_ms = traces::microseconds(period.from) / 1000;
  how.until_ms = options.until.empty() ? INT64_MAX : traces::microseconds(period.until) / 1000;
  how.orders = options.orders;
  check_folder_can_be_made(options.findings, "--findings");
  if (!options.junit.empty()) {
    traces::check_can_save(options.junit, may_renew(options.junit, FileKind::junit, options.force),
                           "--junit");
  }
  return how;
}

// The seed also decides which requests the clients of a Compose file send.
void refuse_faults_in_vain(const CLI::App& command, const ProveOptions& options) {
  for (const CLI::Option* const given : command.parse_order()) {
    if (given->get_group() == kOfFaults && given->get_name() != "--seed" &&
        (options.only == "orders" || options.faults == "0")) {
      throw faults::InputError(given->get_name() +
                               (options.orders.has_faults
                                    ? ": it is only for --only faults"
                                    : ": it is about faults, and these options try none"));
    }
  }
}

search::Proof proof_without_faults() {
  return {.title = "the first run",
          .bounds = "seed 1, without faults",
          .bounds_json = {{"seed", 1}, {"faults", 0}}};
}

// It is a counterexample, whatever a search would find.
search::Proof proof_of_first_run(const runs::System& system, const search::Proving& how,
                                 const fuzz::Result& failed) {
  const search::Proof proof = proof_without_faults();
  const search::Counterexample found{.recipe = system.parse(failed.trace),
                                     .when = "without any fault",
                                     .kind = "first",
                                     .bounds = proof.bounds};
  return with_counterexample(system, how, {.proof = proof, .counterexample = found});
}

// A run whose rows were not judged has not failed, but neither has it passed.
void require_judged_rows(search::Proof& proof) {
  if (proof.code == kHolds &&
      has_kind(proof.blind_spots, traces::BlindSpot::Kind::undecided_rows)) {
    proof.code = kInconclusive;
    proof.message = "the rows of some runs could not be checked, as the verdict says";
  }
}

search::Proof proof_of_nothing() {
  search::Proof proof = proof_without_faults();
  proof.code = kInconclusive;
  proof.message = "this set-up can test nothing";
  return proof;
}

// Ownership: the arguments outlive the result.
std::vector<std::function<search::Proof()>> searches_of(const Chosen& chosen,
                                                        const search::Proving& how,
                                                        const ProveOptions& options) {
  const runs::System& system = *chosen.system;
  if (const std::optional<fuzz::Result>& failed = system.about.baseline.failed_run) {
    return {[&] { return proof_of_first_run(system, how, *failed); }};
  }
  if (system.about.baseline.evidence.tests_nothing()) {
    return {proof_of_nothing};
  }
  search::ProofPlan plan =
      chosen.plan_proofs ? chosen.plan_proofs(system, how) : plan_of_faults(system, how);
  for (const runs::FaultSpace& space : plan.fault_spaces) {
    if (const std::int64_t end_s = space.recipe.scenario.at("duration_s");
        how.from_ms >= end_s * 1000) {
      throw faults::InputError(
          fmt::format("--from: expected less than {} s, after which no fault strikes, got {}",
                      end_s, options.from));
    }
  }
  std::vector<std::function<search::Proof()>> searches = std::move(plan.interleavings);
  for (unsigned faults = 1; faults <= how.faults; ++faults) {
    for (const runs::FaultSpace& space : plan.fault_spaces) {
      searches.emplace_back([&system, &how, space, faults] {
        return with_counterexample(system, how,
                                   faults == 1 ? search::every_fault(system, space, how)
                                               : search::every_pair(system, space, how));
      });
    }
  }
  return searches;
}

int prove(const Chosen& chosen, const ProveOptions& options) {
  const runs::System& system = *chosen.system;
  const search::Proving how = proving_of(options);
  if (how.faults == 2 && options.only == "orders") {
    throw faults::InputError("--faults: expected 0 or 1 with --only orders, got 2");
  }
  const fuzz::Evidence& evidence = system.about.baseline.evidence;
  const std::vector<std::function<search::Proof()>> searches = searches_of(chosen, how, options);
  if (searches.empty() && how.shard.count == 1) {
    throw faults::InputError("prove: these options leave nothing to search");
  }
  Proofs proofs{{},
                how.shard.count == 1 ? "" : fmt::format("{}/{}", how.shard.index, how.shard.count),
                evidence.accepted};
  for (const std::function<search::Proof()>& search : searches) {
    const std::string title = proofs.all.empty() ? "" : proofs.all.back().title;
    search::Proof& proof = proofs.all.emplace_back(search());
    traces::add(proof.blind_spots, evidence.blind_spots);
    require_judged_rows(proof);
    if (!options.json) {
      traces::say("{}", line_of(proof, proof.title != title).substr(title.empty() ? 1 : 0));
      (void)std::fflush(stdout);
    }
    if (proof.code != kHolds && proof.code != kInconclusive) {
      break;
    }
  }
  traces::say("{}", options.json ? traces::dumped(to_json(proofs)) + "\n" : conclusion_of(proofs));
  if (!options.junit.empty()) {
    traces::save_text(junit_of(proofs, system.about.name), options.junit, true, "--junit");
  }
  return proofs.exit_code();
}

}  // namespace

CLI::App& prove_command(CLI::App& program, const Choose& choose, const std::string& about,
                        Action& action) {
  const auto options = std::make_shared<ProveOptions>();
  CLI::App& command = *program.add_subcommand(
      "prove",
      about + "\nIt ends at the first failure. The exit code is 6 if time or memory ends first");
  const auto add = [&](const char* name, std::string& value, const char* help) {
    return command.add_option(name, value, help)->capture_default_str();
  };
  add("--only", options->only,
      "Search only the orders of events, or only the faults at each message and task. Or\nsearch "
      "the faults that are aimed at calls, which is no part of the default")
      ->check(CLI::IsMember({"orders", "faults", "calls"}));
  add("--faults", options->faults,
      "1: every single fault. 2: then every pair of faults along the paths of the users'\n"
      "requests, or with --only calls at the calls to those who move the money.\n"
      "0: leave these searches out");
  add("--seed", options->seed, "Of the run that the faults strike")->group(kOfFaults);
  add("--lasts", options->lasts, "How long a delay, a partition or an outage lasts")
      ->group(kOfFaults);
  add("--from", options->from, "No fault begins before this virtual second; default: the start")
      ->group(kOfFaults);
  add("--until", options->until, "No fault begins after this virtual second; default: the end")
      ->group(kOfFaults);
  add("--time", options->time, "Give up after this time, such as 10m; default: never");
  add("--memory", options->memory,
      "Give up when the processes of a search of orders take so many MB");
  add("--jobs", options->jobs,
      "How many processes work at the same time; default: one per processor");
  add("--shard", options->shard, "Do part i of n, written i/n and counted from 0");
  add("--findings", options->findings, "The folder for counterexamples");
  add("--junit", options->junit, "Write a JUnit report to this file");
  command.add_flag("--force", options->force, "Replace that file even if it is not a report");
  command.add_flag("--json", options->json, "Print the report as one JSON object");
  const auto check_and_choose = [&command, options, choose] {
    options->orders = order_bounds_in(command);
    refuse_faults_in_vain(command, *options);
    if (options->only == "calls" && command.count("--lasts") != 0) {
      throw faults::InputError("--lasts: with --only calls, each fault has its own length");
    }
    Chosen chosen = choose({.need = Need::new_runs});
    for (const CLI::Option* const given : command.parse_order()) {
      if (given->get_group() == kOfRequests && !options->orders.is_asked) {
        throw faults::InputError(given->get_name() +
                                 ": it is about orders, which --only leaves out");
      }
    }
    return chosen;
  };
  when_chosen(command, action, check_and_choose,
              [options](const Chosen& chosen) { return prove(chosen, *options); });
  return command;
}

}  // namespace commands
