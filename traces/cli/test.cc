// `drawproof test`, and the other commands when they are about a Compose file.
#include <cstring>
#include <filesystem>

#include "traces/cli/command.h"
#include "traces/compose/compose.h"
#include "traces/fuzz/campaign_file.h"
#include "traces/text.h"
#include "traces/trial/program.h"
#include "traces/trial/run_command.h"
#include "traces/trial/trial_system.h"

namespace cli {
namespace {

constexpr const char* kComposeOption = "--compose";
const std::set<std::string_view> kOfSeeds{"fuzz", "prove"};
const std::set<std::string_view> kOfTraces{"replay", "explain", "shrink", "debug",
                                           "view",   "export",  "diff"};

// Removes the Compose file from the words, and returns it. Empty: they name none.
std::string take_compose_file(std::vector<std::string>& words) {
  const std::string joined = kComposeOption + std::string("=");
  for (auto word = words.begin() + 2; word != words.end(); ++word) {
    const bool has_option = *(word - 1) == kComposeOption || *(word - 1) == "--scenario";
    if (word->starts_with(joined) || *(word - 1) == kComposeOption ||
        (kOfSeeds.contains(words[1]) && (word->ends_with(".yaml") || word->ends_with(".yml")))) {
      const std::string file = word->substr(word->starts_with(joined) ? joined.size() : 0);
      words.erase(word - (has_option ? 1 : 0), word + 1);
      return file;
    }
  }
  return {};
}

// The scenario of the first trace of a Compose file among the words. Null: there is none.
faults::Json compose_scenario_in(const std::vector<std::string>& words, std::string& trace) {
  for (auto word = words.begin() + 2; word != words.end(); ++word) {
    try {
      const std::string text = std::filesystem::is_regular_file(*word)
                                   ? input::read_text_file(*word, input::kInputLimit_bytes)
                                   : "";
      if (text.find("\"compose\"") != text.npos) {
        faults::Json scenario = input::parse_json(text, *word).at("scenario");
        scenario.at("compose").at("file").get<std::string>();
        trace = *word;
        return scenario;
      }
    } catch (const std::exception&) {  // the command says what is wrong with its file
    }
  }
  return {};
}

// From here, or from a folder above the trace.
std::string compose_file_of(const std::string& trace, const std::string& noted) {
  std::filesystem::path folder = std::filesystem::absolute(trace);
  for (std::filesystem::path file = noted;; file = folder / noted) {
    if (std::filesystem::exists(file)) {
      return file;
    }
    if (folder == folder.parent_path()) {
      throw faults::InputError(trace + ": it was made with " + noted +
                               ", which is not there; name the file with --compose");
    }
    folder = folder.parent_path();
  }
}

// The Compose file of the latest build in the campaign among the words. Empty: there is none.
std::string compose_file_of_campaign(std::vector<std::string> words) {
  if (words[1] == "fuzz" && std::ranges::count(words, "--db") == 0) {
    words.emplace_back("campaign.db");
  }
  for (auto word = words.begin() + 2; word != words.end(); ++word) {
    try {
      if (std::filesystem::is_regular_file(*word)) {
        fuzz::CampaignFile campaign(*word, fuzz::Access::read);
        fuzz::Rows latest = campaign.database().query(
            "SELECT name FROM campaigns JOIN builds ON builds.id = build ORDER BY campaigns.id "
            "DESC");
        const std::string build = latest.next() ? latest.text(0) : "";
        const std::size_t before = build.find(trial::kBuildOfFile);
        return before == build.npos ? "" : build.substr(before + std::strlen(trial::kBuildOfFile));
      }
    } catch (const std::exception&) {  // it is another file
    }
  }
  return {};
}

std::optional<trial::Trial> trial_in(std::vector<std::string>& words) {
  const std::string command = words[1];
  std::string file = take_compose_file(words);
  if (kOfTraces.contains(command)) {
    std::string trace;
    const faults::Json scenario = compose_scenario_in(words, trace);
    if (!scenario.is_null() && file.empty()) {
      file = compose_file_of(trace, scenario.at("compose").at("file"));
    }
    return file.empty() ? std::nullopt
                        : std::optional(compose::trial_for_trace(file, words[0], scenario));
  }
  if (file.empty() && (command == "report" || std::ranges::count(words, "--resume") != 0)) {
    file = compose_file_of_campaign(words);
  }
  return file.empty()          ? std::nullopt
         : command == "report" ? std::optional(compose::trial_for_trace(file, words[0], {}))
                               : compose::trial_for_seeds(file, words[0]);
}

}  // namespace

void add_test(CLI::App& program, const std::string& called_as, Action& action) {
  const auto file = std::make_shared<std::string>();
  const auto options = std::make_shared<trial::RunOptions>();
  options->budget = "faults";
  options->sweep.hang_after_s = 600;
  CLI::App& test =
      *program.add_subcommand("test",
                              "Run the services of a Compose file in the simulation, under faults "
                              "(docs/reference/compose.md).\n"
                              "Without --seed or --seeds: the seeds 1 to 100, until one fails");
  test.add_option("FILE", *file, "The Compose file")->required();
  trial::add_run_options(test, *options);
  commands::when_chosen(test, action, [=] {
    if (options->seed.empty() && options->seeds.empty()) {
      options->seeds = "1..100";
      options->stops_at_first = true;
    }
    return trial::run_seeds(compose::trial_for_seeds(*file, called_as), called_as, *options);
  });
}

void describe_compose_option(CLI::App& program) {
  for (CLI::App* const command : program.get_subcommands([](CLI::App*) { return true; })) {
    if (kOfSeeds.contains(command->get_name())) {
      command
          ->add_option(kComposeOption,
                       "Try this Compose file, and not the lottery. A name that ends in .yaml "
                       "needs no option")
          ->type_name("FILE");
    } else if (kOfTraces.contains(command->get_name()) || command->get_name() == "report") {
      command
          ->add_option(kComposeOption,
                       "Where the Compose file is now, if the run was one of `test`")
          ->type_name("FILE");
    }
  }
}

std::optional<int> run_for_compose(int argc, char** argv) {
  std::vector<std::string> words(argv, argv + argc);
  if (argc < 3 ||
      (!kOfSeeds.contains(words[1]) && !kOfTraces.contains(words[1]) && words[1] != "report") ||
      std::ranges::count(words, "--help") != 0) {
    return std::nullopt;
  }
  try {
    const std::optional<trial::Trial> trial = trial_in(words);
    std::vector<char*> arguments;
    std::ranges::transform(words, std::back_inserter(arguments),
                           [](std::string& word) { return word.data(); });
    return trial ? std::optional(trial::run_program(static_cast<int>(arguments.size()),
                                                    arguments.data(), *trial))
                 : std::nullopt;
  } catch (const faults::InputError& error) {
    traces::say(stderr, "drawproof: {}\n", error.what());
  } catch (const faults::Json::exception&) {
    traces::say(
        stderr,
        "drawproof: the trace's scenario.compose: expected what `test` has written there\n");
  }
  return terminal::kUsage;
}

}  // namespace cli
