#include "traces/cli/choice.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "system/text/text.h"
#include "traces/commands/prove/plan.h"
#include "traces/compose/compose.h"
#include "traces/compose/origin.h"
#include "traces/compose/project/loader.h"
#include "traces/fuzz/campaign_file.h"
#include "traces/trial/engine/printing.h"
#include "traces/version.h"

namespace cli {
namespace {

bool is_yaml(const std::string& word) { return word.ends_with(".yaml") || word.ends_with(".yml"); }

// `except`: a value that is allowed all the same.
void refuse_given(const std::vector<const CLI::Option*>& options, const std::string& why,
                  const std::string& except = {}) {
  for (const CLI::Option* const option : options) {
    if (option->count() != 0 && option->results() != std::vector{except}) {
      throw faults::InputError(option->get_name() + ": " + why);
    }
  }
}

std::shared_ptr<compose::ComposeSystem> compose_system(const commands::Clues& clues,
                                                       const compose::Call& call) {
  switch (clues.need) {
    case commands::Need::new_runs:
      return compose::system_for_seeds(call);
    case commands::Need::runs_of_traces:
      return compose::system_for_trace(call);
    case commands::Need::words_only:
      break;
  }
  return compose::system_for_words(call.scenario, call.called_as);
}

}  // namespace

std::optional<std::string> from_environment(const std::string& name) {
  const char* const value = std::getenv(name.c_str());
  return value == nullptr ? std::nullopt : std::optional<std::string>(value);
}

void Choice::require_file(CLI::App& command) {
  command.add_option("FILE", file_,
                     "The Compose file, or a folder; default: this one. A folder stands for its\n"
                     "compose.yaml, compose.override.yaml and compose.drawproof.yaml");
  offer_more_files(command);
  commands_of_compose_.push_back(&command);
}

void Choice::offer_more_files(CLI::App& command) {
  command
      .add_option("-f,--file", more_files_,
                  "A Compose file that is laid over those before it; may be repeated")
      ->type_name("FILE")
      ->allow_extra_args(false);
}

void Choice::offer_file(CLI::App& command) {
  CLI::Option* const file = command.add_option(
      "FILE", file_,
      lottery_ == nullptr
          ? "The Compose file, or a folder as for `test`"
          : "A Compose file to try in place of the lottery, or a folder as for `test`");
  command.add_option("--compose", file_, "The same as FILE")->type_name("FILE")->excludes(file);
  offer_more_files(command);
  commands_with_file_.push_back(&command);
}

void Choice::offer_moved_file(CLI::App& command) {
  command
      .add_option("--compose", file_, "Where the Compose file is now, if the run was one of `test`")
      ->type_name("FILE");
  offer_more_files(command);
}

void Choice::offer_called_as(CLI::App& command) {
  command.add_option("--called-as", called_as_)->group("");
}

void Choice::only_for_lottery(CLI::Option* option) {
  option->description("Only for the lottery.\n" + option->get_description());
  of_lottery_.push_back(option);
}

void Choice::only_for_compose(CLI::Option* option) {
  if (lottery_ != nullptr) {
    option->description("Only for a Compose file.\n" + option->get_description());
  }
  of_compose_.push_back(option);
}

// --scenario takes several words, so it also takes a Compose file that follows them.
std::string Choice::named_file() const {
  for (const CLI::App* const command : commands_with_file_) {
    const CLI::Option* const scenarios = command->get_option_no_throw("--scenario");
    if (file_.empty() && scenarios != nullptr) {
      const std::vector<std::string>& words = scenarios->results();
      if (const auto file = std::ranges::find_if(words, is_yaml); file != words.end()) {
        return *file;
      }
    }
  }
  return file_;
}

std::vector<std::string> Choice::files() const {
  std::string first = named_file();
  const auto is_chosen = [](const CLI::App* command) { return command->parsed(); };
  if (first.empty() && more_files_.empty() &&
      std::ranges::any_of(commands_of_compose_, is_chosen)) {
    first = ".";
  }
  std::vector<std::string> files;
  if (std::error_code error; std::filesystem::is_directory(first, error)) {
    files = compose::default_files(first, from_environment);
  } else if (!first.empty()) {
    files = {first};
  }
  files.insert(files.end(), more_files_.begin(), more_files_.end());
  return files;
}

// Whoever runs the command in a project's directory would take the lottery's pass for the
// project's.
void Choice::refuse_unnamed_system() const {
  const auto is_given = [](const CLI::Option* option) { return option && option->count() != 0; };
  const auto command = std::ranges::find_if(commands_with_file_, &CLI::App::parsed);
  if (lottery_ == nullptr || command == commands_with_file_.end() ||
      is_given((*command)->get_option_no_throw("--scenario")) ||
      std::ranges::any_of(of_lottery_, is_given) ||
      !compose::has_default_file(".", from_environment)) {
    return;
  }
  const std::string& name = (*command)->get_name();
  const std::string scenarios =
      name == "prove" ? "tiny" : fmt::to_string(fmt::join(lottery_->default_scenarios, " "));
  throw faults::InputError(fmt::format(
      "{1}: this directory has a Compose file, so say what to test. The project: {0} {1} .  The "
      "lottery: {0} {1} --scenario {2}",
      called_as_, name, scenarios));
}

commands::Chosen Choice::choose_lottery(const commands::Clues& clues) const {
  if (lottery_ != nullptr) {
    refuse_given(of_compose_, "it is only for a Compose file, and this is the lottery");
    return lottery_->choose(called_as_);
  }
  const std::string without = ", because this program is built without the lottery";
  if (!clues.traces.empty()) {
    faults::read_json_file(clues.traces.front());  // says what is wrong with a damaged file
    throw faults::InputError(clues.traces.front() + ": expected the trace of a Compose file" +
                             without);
  }
  if (!clues.campaign.empty()) {
    const fuzz::CampaignFile file(clues.campaign, fuzz::Access::read);  // the same
    throw faults::InputError(clues.campaign + ": expected the campaign of a Compose file" +
                             without);
  }
  throw faults::InputError("expected a Compose file" + without);
}

commands::Chosen Choice::choose(const commands::Clues& clues) const {
  const std::optional<compose::Origin> origin =
      clues.campaign.empty() ? compose::origin_of_traces(clues.traces)
                             : compose::origin_of_campaign(clues.campaign, clues.scenario);
  const std::vector<std::string> named = files();
  compose::Call call{.file = named.empty() ? "" : named.front(),
                     .called_as = called_as_,
                     .environment = from_environment,
                     .scenario = origin ? origin->scenario : faults::Json(),
                     .has_faults = clues.has_faults,
                     .is_search = clues.is_search};
  if (named.size() > 1) {
    call.more_files.emplace(named.begin() + 1, named.end());
  }
  if (call.file.empty() && !origin) {
    if (clues.need == commands::Need::new_runs && clues.campaign.empty()) {
      refuse_unnamed_system();
    }
    return choose_lottery(clues);
  }
  refuse_given(of_lottery_, "it is only for the lottery, and this is a Compose file", call.file);
  compose::refuse_other_traces(clues.traces);
  if (call.file.empty() && origin && clues.need != commands::Need::words_only) {
    call.file = compose::find_file(*origin);
  }
  try {
    const std::shared_ptr<compose::ComposeSystem> system = compose_system(clues, call);
    system->about.tool_version = std::string(version()) + " (" + commit() + ")";
    // With a commit, a campaign in CI would choose another seed base than in earlier releases.
    if (clues.need == commands::Need::words_only) {
      system->about.version = version();
      system->about.commit = commit();
    }
    return {.system = system,
            .show = trial::show_run,
            .plan_proofs = commands::plan_of_requests_and_faults};
  } catch (const faults::Json::exception&) {
    if (!origin) {
      throw;
    }
    throw faults::InputError(origin->stored_in +
                             ": scenario.compose: expected what `test` has written there");
  }
}

}  // namespace cli
