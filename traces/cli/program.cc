#include "traces/cli/program.h"

#include "simnet/keep_memory.h"
#include "simnet/random.h"
#include "system/bank/command/command.h"
#include "traces/cli/command.h"
#include "traces/lottery/commands.h"
#include "traces/lottery/universe_subject.h"
#include "traces/version.h"

namespace {

constexpr const char* kAbout =
    "drawproof runs programs on a simulated network, clock and disk, injects faults, and shrinks and\n"
    "explains each failure. It tests your own services, and the online lottery that it includes.\n\n"
    "Examples:\n"
    "    drawproof test compose.yaml              test your services under faults\n"
    "    drawproof fuzz compose.yaml --time 10m   search for failures, for instance in CI\n"
    "    drawproof replay TRACE                   run a failure again\n"
    "    drawproof view TRACE                     show it as a timeline\n"
    "    drawproof run --seeds 1..20              simulate the lottery";

constexpr const char* kExitCodes =
    "Exit codes:\n"
    "  0    every property holds\n"
    "  1    a safety property was violated\n"
    "  2    wrong usage or input\n"
    "  3    a liveness property was violated\n"
    "  4    two runs that should be the same differ\n"
    "  5    a process of the system under test aborted\n"
    "  6    internal error; for `check`: undecided; for `prove`: incomplete\n"
    "  7    a coverage probe fired less often than --quota demands\n"
    "  8    a guest needs what is not simulated\n"
    "  130  interrupted";

std::uint64_t seeded_choice(std::uint64_t seed, std::string_view purpose, std::uint64_t number) {
  simnet::Random random(simnet::StreamKey(0).child(seed).child(purpose).child(number));
  return static_cast<std::uint64_t>(random.between(0, INT64_MAX - 1));
}

}  // namespace

int cli::run_program(int argc, char** argv) {
  simnet::keep_freed_memory();
  if (const std::optional<int> code = run_for_compose(argc, argv)) {
    return *code;
  }
  CLI::App program(kAbout);
  program.name("drawproof");
  program.set_version_flag("--version", std::string("drawproof ") + cli::version());
  program.require_subcommand(1);
  cli::Action action;
  const std::string called_as = argc > 0 ? argv[0] : "drawproof";
  const auto lottery = cli::lottery_system(called_as);
  std::size_t grouped = 0;
  const auto end_group = [&](const char* title) {  // of the commands since the last one
    const std::vector<CLI::App*> all = program.get_subcommands([](CLI::App*) { return true; });
    for (; grouped < all.size(); ++grouped) {
      all[grouped]->group(title);
    }
  };
  cli::add_run(program, called_as, action);
  cli::add_test(program, called_as, action);
  cli::add_prove(program, *lottery, action);
  commands::add_fuzz(program, *lottery, action);
  commands::add_campaign(program, *lottery, action);
  commands::add_report(program, *lottery, action);
  cli::add_properties(program, action);
  cli::add_sites(program, action);
  cli::add_bugs(program, action);
  bank::add_command(program, seeded_choice, action);
  end_group("Simulate");
  cli::add_replay(program, *lottery, action);
  commands::add_explain(program, *lottery, action);
  commands::add_shrink(program, *lottery, action);
  commands::add_debug(program, *lottery, action);
  commands::add_view(program, *lottery, action);
  commands::add_export(program, *lottery, action);
  commands::add_diff(program, *lottery, action);
  cli::add_check(program, action);
  end_group("Investigate");
  cli::add_serve(program, action);
  cli::add_load(program, action);
  cli::add_audit(program, action);
  cli::add_verify_draw(program, action);
  cli::add_cluster(program, action);
  cli::add_care(program, action);
  cli::add_payments(program, action);
  cli::add_staff(program, action);
  end_group("Run the lottery");
  cli::describe_compose_option(program);
  cli::add_manual(program, action);
  // Hidden from --help: a campaign starts this command for repeated runs.
  program.add_subcommand(cli::kWorkerCommand, "")->group("")->callback([&action] {
    action = []() -> int { cli::serve_universe(); };
  });
  program.footer(kExitCodes);  // only now, because a command inherits it when it is added
  return commands::run_chosen(program, *lottery, action, argc, argv);
}
