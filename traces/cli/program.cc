#include "traces/cli/program.h"

#include <CLI/CLI.hpp>
#include <span>

#include "simnet/keep_memory.h"
#include "simnet/random.h"
#include "system/bank/command/command.h"
#include "traces/cli/command.h"
#include "traces/commands/prove/order_options.h"
#include "system/text/text.h"
#include "traces/version.h"

namespace {

constexpr const char* kAbout =
    "drawproof runs programs on a simulated network, clock and disk, injects faults, and shrinks and\n"
    "explains each failure. It tests your own services";

constexpr const char* kExamples =
    "Examples:\n"
    "    drawproof init                           prepare the Compose project in this folder\n"
    "    drawproof test compose.yaml              test your services under faults\n"
    "    drawproof fuzz compose.yaml --time 10m   search for failures, for instance in CI\n"
    "    drawproof replay TRACE                   run a failure again\n"
    "    drawproof view TRACE                     show it as a timeline";

std::string about(bool has_lottery) {
  if (!has_lottery) {
    return std::string(kAbout) + ".\n\n" + kExamples;
  }
  return std::string(kAbout) + ", and the online lottery that it includes.\n\n" + kExamples +
         "\n    drawproof run --seeds 1..20              simulate the lottery";
}

constexpr const char* kExitCodes =
    "Exit codes:\n"
    "  0    PASS, or PROVED\n"
    "  1    FAIL: a safety property was violated\n"
    "  2    error: wrong usage or input\n"
    "  3    FAIL: a liveness property was violated\n"
    "  4    FAIL: two runs that should be the same differ\n"
    "  5    FAIL: a process of the system under test aborted\n"
    "  6    INCONCLUSIVE: the test could not have failed, or was not evaluated\n"
    "  7    FAIL: a reachability check was missed\n"
    "  8    INCONCLUSIVE: a guest needs what is not simulated\n"
    "  9    error of drawproof, or of this machine\n"
    "  130  interrupted";

std::uint64_t seeded_choice(std::uint64_t seed, std::string_view purpose, std::uint64_t number) {
  simnet::Random random(simnet::StreamKey(0).child(seed).child(purpose).child(number));
  return static_cast<std::uint64_t>(random.between(0, INT64_MAX - 1));
}

class CommandLine {
 public:
  CommandLine(const std::string& called_as, const commands::Bundled* lottery)
      : lottery_(lottery), choice_(called_as, lottery), program_(about(lottery != nullptr)) {
    program_.name("drawproof");
    program_.set_version_flag("--version", std::string("drawproof ") + cli::version());
    program_.require_subcommand(1);
    add_simulation_commands();
    end_group("Simulate");
    add_trace_commands();
    cli::add_check(program_, action_);
    end_group("Investigate");
    if (lottery != nullptr) {
      lottery->add_operator_commands(program_, action_);
      end_group("Run the lottery");
    }
    cli::add_manual(program_, lottery, action_);
    program_.footer(kExitCodes);  // only now, because a command inherits it when it is added
  }

  int run(int argc, char** argv) {
    return commands::parse_and_run(program_, "drawproof", action_, argc, argv);
  }

 private:
  void add_simulation_commands() {
    if (lottery_ != nullptr) {
      lottery_->add_run(program_, action_);
    }
    cli::add_init(program_, choice_, action_);
    cli::add_test(program_, choice_, action_);
    cli::add_config(program_, choice_, action_);
    add_prove();
    add_fuzz();
    commands::campaign_command(program_, choose_, action_);
    choice_.offer_moved_file(commands::report_command(program_, choose_, action_));
    if (lottery_ != nullptr) {
      lottery_->add_simulation_commands(program_, action_);
    }
    bank::add_command(program_, seeded_choice, action_);
  }

  void add_prove() {
    const std::string of_compose =
        "With a Compose file: run one seed once for each order of the database calls of two\n"
        "concurrent requests, and once for each single fault that its services take.";
    CLI::App& prove = commands::prove_command(
        program_, choose_,
        lottery_ == nullptr ? of_compose : lottery_->about_proofs + "\n" + of_compose, action_);
    choice_.offer_file(prove);
    for (const auto& [name, note] :
         {std::pair("--faults",
                    "With --only orders, 1 adds a fault to each order of a Compose file"),
          {"--seed", "For a Compose file, also of the run whose requests are put in every order"},
          {"--memory", "It has no effect for a Compose file"}}) {
      CLI::Option* const option = prove.get_option(name);
      option->description(option->get_description() + ".\n" + note);
    }
    for (CLI::Option* const option : commands::add_order_options(prove)) {
      choice_.only_for_compose(option);
    }
    if (lottery_ != nullptr) {
      const std::size_t common = prove.get_options().size();
      lottery_->add_prove_options(prove);
      const std::vector<CLI::Option*> all = prove.get_options([](CLI::Option*) { return true; });
      for (CLI::Option* const option : std::span(all).subspan(common)) {
        choice_.only_for_lottery(option);
      }
    }
  }

  void add_fuzz() {
    CLI::App& fuzz = commands::fuzz_command(program_, choose_, action_);
    choice_.offer_file(fuzz);
    CLI::Option* const scenarios = fuzz.get_option("--scenario");
    scenarios->description(scenarios->get_description() +
                           ".\nA Compose file has one, with the name of its project");
    if (lottery_ != nullptr) {
      scenarios->default_str(fmt::to_string(fmt::join(lottery_->default_scenarios, ", ")));
    }
    note_compose_default(fuzz.get_option("--shrink"), "faults");
    note_compose_default(fuzz.get_option("--hang-after"), "10m");
  }

  void add_trace_commands() {
    CLI::App& replay = commands::replay_command(program_, choose_, shown_, action_,
 lottery_ == nullptr ? nullptr : lottery_->replay_path);
    commands::add_call_filters(replay, shown_);
    choice_.offer_moved_file(replay);
    choice_.only_for_compose(commands::add_live(replay, shown_));
    if (lottery_ != nullptr) {
      replay.get_option("--until")->description(
          "Print nothing that happens after this virtual second; default: the end.\n"
          "The lottery also stops at the next whole second");
      replay.get_option("--follow")
          ->description(
              "Print only lines with this text, such as the name of a machine. For the\n"
              "lottery: what concerns this host, purchase, user or key");
    }
    CLI::App& explain = commands::explain_command(program_, choose_, action_);
    choice_.offer_moved_file(explain);
    choice_.offer_called_as(explain);
    CLI::App& shrink = commands::shrink_command(program_, choose_, action_);
    choice_.offer_moved_file(shrink);
    note_compose_default(shrink.get_option("--budget"), "faults");
    for (const auto add : {commands::debug_command, commands::view_command,
                           commands::export_command, commands::diff_command}) {
      choice_.offer_moved_file(add(program_, choose_, action_));
    }
  }

  void note_compose_default(CLI::Option* option, const std::string& value) const {
    if (lottery_ == nullptr) {
      option->default_str(value);
    } else {
      option->description(option->get_description() + ".\nFor a Compose file the default is " +
                          value);
    }
  }

  // Gives the title to the commands that were added since the last call, unless they are hidden.
  void end_group(const char* title) {
    const std::vector<CLI::App*> all = program_.get_subcommands([](CLI::App*) { return true; });
    for (; grouped_ < all.size(); ++grouped_) {
      all[grouped_]->group(all[grouped_]->get_group().empty() ? "" : title);
    }
  }

  const commands::Bundled* const lottery_;
  cli::Choice choice_;
  const commands::Choose choose_ = std::bind_front(&cli::Choice::choose, &choice_);
  commands::Shown shown_;  // of `replay`
  cli::Action action_;
  CLI::App program_;
  std::size_t grouped_ = 0;
};

}  // namespace

int cli::run_program(int argc, char** argv, const commands::Bundled* lottery) {
  simnet::keep_freed_memory();
  return CommandLine(argc > 0 ? argv[0] : "drawproof", lottery).run(argc, argv);
}
