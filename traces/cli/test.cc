// `drawproof test`, and the other commands when they are about a Compose file.
#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "traces/cli/command.h"
#include "traces/compose/compose.h"
#include "traces/fuzz/campaign_file.h"
#include "traces/terminal/interrupt.h"
#include "traces/text.h"
#include "traces/trial/program.h"
#include "traces/trial/run_command.h"

namespace cli {
namespace {

constexpr const char* kComposeOption = "--compose";
const std::set<std::string_view> kOfSeeds{"fuzz", "prove"};
const std::set<std::string_view> kOfTraces{"replay", "explain", "shrink", "debug",
                                           "view",   "export",  "diff"};

std::optional<std::string> from_environment(const std::string& name) {
  const char* const value = std::getenv(name.c_str());
  return value == nullptr ? std::nullopt : std::optional<std::string>(value);
}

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

// What the latest campaign in the database among the words has tried, in the form of a trace's
// scenario. Null: no Compose file.
faults::Json compose_scenario_of_campaign(std::vector<std::string> words) {
  if (words[1] == "fuzz" && std::ranges::none_of(words, [](const std::string& word) {
        return word.starts_with("--db");
      })) {
    words.emplace_back("campaign.db");
  }
  for (auto word = words.begin() + 2; word != words.end(); ++word) {
    const std::string path = word->substr(word->starts_with("--db=") ? word->find('=') + 1 : 0);
    try {
      if (std::filesystem::is_regular_file(path)) {
        fuzz::CampaignFile campaign(path, fuzz::Access::read);
        fuzz::Rows latest = campaign.database().query(
            "SELECT definition FROM campaigns JOIN scenarios ON name = campaigns.scenarios ->> 0 "
            "ORDER BY campaigns.id DESC, scenarios.id DESC");
        const faults::Json scenario = input::parse_json(latest.next() ? latest.text(0) : "", path);
        return scenario.contains("compose") ? scenario : faults::Json();
      }
    } catch (const std::exception&) {  // it is another file
    }
  }
  return {};
}

std::optional<trial::Trial> trial_in(std::vector<std::string>& words) {
  const std::string command = words[1];
  std::string file = take_compose_file(words);
  std::string origin = "the campaign";  // or the path of the trace
  const faults::Json scenario = kOfTraces.contains(command) ? compose_scenario_in(words, origin)
                                : command == "report" || std::ranges::count(words, "--resume") != 0
                                    ? compose_scenario_of_campaign(words)
                                    : faults::Json();
  if (!scenario.is_null() && file.empty()) {
    file = compose_file_of(origin, scenario.at("compose").at("file"));
  }
  if (file.empty()) {
    return std::nullopt;
  }
  const compose::Call call{file, words[0], from_environment, scenario};
  return kOfSeeds.contains(command) ? compose::trial_for_seeds(call)
                                    : compose::trial_for_trace(call);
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
  const auto work = [=] {
    if (options->seed.empty() && options->seeds.empty()) {
      options->seeds = "1..100";
      options->stops_at_first = true;
    }
    trial::Trial trial =
        compose::trial_for_seeds({*file, called_as, from_environment, {}, !options->has_no_faults});
    // Only now: the run without faults has nothing to report, so Ctrl-C should end it at once.
    terminal::catch_interrupts();
    return trial::run_seeds(std::move(trial), called_as, *options);
  };
  test.callback([&action, work] { action = work; });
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
