// How a command gets its system. The command line is parsed once. Then the command says what its
// arguments reveal (Clues), the program chooses a system for them, and the command runs on that.
// Errors everywhere: faults::InputError for bad input.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "properties/engine/runs/exit_code.h"
#include "properties/engine/runs/system.h"
#include "properties/engine/search/proving.h"
#include "traces/commands/replay.h"
#include "traces/terminal/words.h"

namespace CLI {
class Option;
}

namespace commands {

// Carries out the command that the user chose, and returns the exit code.
using Action = std::function<int()>;

// What a command is going to ask of its system.
enum class Need : std::uint8_t {
  new_runs,
  runs_of_traces,
  words_only,  // labels and command lines; nothing is run
};

struct Clues {
  Need need = Need::runs_of_traces;
  std::vector<std::string> traces = {};  // files
  std::string campaign = {};             // the database whose latest campaign is meant; empty: none
  std::string scenario = {};             // in `campaign`: meant in place of the latest campaign
  bool has_faults = true;                // false: the user wants none in new runs
  bool is_search = true;                 // false: new runs are only those of one seed
};

// A system, and its parts of two commands.
struct Chosen {
  std::shared_ptr<const runs::System> system;
  // For `replay` and --seed. It gets `system`, or what System::select() has made of it.
  std::function<Replayed(const runs::System&, const Showing&)> show = show_verdict;
  // For `prove`. Empty: plan_of_faults() (prove/plan.h).
  std::function<search::ProofPlan(const runs::System&, const search::Proving&)> plan_proofs = {};
  // For `fuzz`: the proofs that take about a second each. May be empty.
  std::function<search::ProofPlan(const runs::System&, const search::Proving&)> plan_quick_proofs =
      {};
  // Tries a counterexample of those again. Errors: faults::InputError for any other file.
  std::function<search::Proof(const std::string& file)> follow_path = {};
};
using Choose = std::function<Chosen(const Clues&)>;

// Replays a counterexample that is no trace, and returns the exit code. Null: the file is none.
// `given`: the names of the options on the command line.
using ReplayPath = std::function<std::optional<int>(const std::string& file,
                                                    const std::vector<std::string>& given)>;

// A system that is compiled into `drawproof`, with the commands that only it has.
struct Bundled {
  // `called_as`: the program, for command lines that people can copy.
  std::function<Chosen(const std::string& called_as)> choose;
  std::function<void(CLI::App& program, Action&)> add_run;
  std::function<void(CLI::App& program, Action&)> add_simulation_commands;
  std::function<void(CLI::App& program, Action&)> add_operator_commands;
  std::string about_proofs;                                // for the help of `prove`
  std::function<void(CLI::App& prove)> add_prove_options;  // which choose() then heeds
  ReplayPath replay_path;
  std::vector<std::string> scenarios;
  std::vector<std::string> default_scenarios;                           // of a campaign
  std::map<std::string, std::function<std::string()>> reference_pages;  // by name
};

// When `command` is chosen, `action` catches Ctrl-C and does the work.
void when_chosen(CLI::App& command, Action& action, Action work);

// When `command` is chosen, `action` chooses the system and does the work. Ctrl-C is caught only
// after the choice, which may take a whole run and has nothing to report.
void when_chosen(CLI::App& command, Action& action, std::function<Chosen()> choose,
                 std::function<int(const Chosen&)> work);

// Each adds a command, which sets `action` if it is chosen, and returns it for further options.
CLI::App& fuzz_command(CLI::App& program, const Choose& choose, Action& action);
CLI::App& report_command(CLI::App& program, const Choose& choose, Action& action);
CLI::App& campaign_command(CLI::App& program, const Choose& choose, Action& action);
CLI::App& diff_command(CLI::App& program, const Choose& choose, Action& action);
CLI::App& shrink_command(CLI::App& program, const Choose& choose, Action& action);
CLI::App& explain_command(CLI::App& program, const Choose& choose, Action& action);
CLI::App& debug_command(CLI::App& program, const Choose& choose, Action& action);
CLI::App& view_command(CLI::App& program, const Choose& choose, Action& action);
CLI::App& export_command(CLI::App& program, const Choose& choose, Action& action);
// Ownership: `shown` outlives `action`.
CLI::App& replay_command(CLI::App& program, const Choose& choose, Shown& shown, Action& action,
                         const ReplayPath& replay_path = {});
// `about` begins its help. The caller adds the options of its systems.
CLI::App& prove_command(CLI::App& program, const Choose& choose, const std::string& about,
                        Action& action);

// Adds --live, for systems whose machines print.
CLI::Option* add_live(CLI::App& command, Shown& shown);

// Parses the command line, carries out `action`, and prints errors. Returns the exit code.
// `name`: of the program, for errors.
int parse_and_run(CLI::App& program, const std::string& name, const Action& action, int argc,
                  char** argv);

}  // namespace commands
