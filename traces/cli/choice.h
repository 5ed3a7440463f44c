// Chooses the system of a command after the parse: a Compose file if the arguments name one, or if
// the command's trace or campaign was made with one; otherwise the lottery.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "traces/commands/systems.h"

namespace cli {

// Null: it is not set.
std::optional<std::string> from_environment(const std::string& name);

// Ownership: it outlives the parse and the command.
class Choice {
 public:
  // `lottery` is null in a program that is built without it.
  Choice(std::string called_as, const commands::Bundled* lottery)
      : called_as_(std::move(called_as)), lottery_(lottery) {}

  // The arguments that name Compose files, for a command that is only about those, ...
  void require_file(CLI::App& command);
  // ... for one that makes new runs of any system, ...
  void offer_file(CLI::App& command);
  // ... and for one whose trace or campaign has noted the file.
  void offer_moved_file(CLI::App& command);
  void offer_called_as(CLI::App& command);

  // The help says so, and the option is refused for the other system.
  void only_for_lottery(CLI::Option* option);
  void only_for_compose(CLI::Option* option);

  // Errors: faults::InputError.
  commands::Chosen choose(const commands::Clues& clues) const;
  // Those that the arguments name, the first one first. A folder stands for its default files, and
  // so does nothing after require_file(). Errors: faults::InputError.
  std::vector<std::string> files() const;

 private:
  void offer_more_files(CLI::App& command);
  std::string named_file() const;
  void refuse_unnamed_system() const;
  commands::Chosen choose_lottery(const commands::Clues& clues) const;

  std::string called_as_;
  const commands::Bundled* const lottery_;
  std::string file_;
  std::vector<std::string> more_files_;
  std::vector<const CLI::App*> commands_of_compose_;
  std::vector<const CLI::App*> commands_with_file_;
  std::vector<const CLI::Option*> of_lottery_;
  std::vector<const CLI::Option*> of_compose_;
};

}  // namespace cli
