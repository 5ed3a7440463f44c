// `drawproof config`: what the simulation reads from Compose files.
#include "system/text/text.h"
#include "traces/cli/command.h"
#include "traces/compose/project/printed_model.h"

#include <CLI/CLI.hpp>

namespace cli {

void add_config(CLI::App& program, Choice& choice, Action& action) {
  CLI::App& config = *program.add_subcommand(
      "config",
      "Print the merged Compose files as JSON, with the keys that the simulation reads and\n"
      "without secrets");
  choice.require_file(config);
  config.callback([&choice, &action] {
    action = [&choice] {
      traces::say("{}\n", compose::printed_model(choice.files(), from_environment));
      return int{kHolds};
    };
  });
}

}  // namespace cli
