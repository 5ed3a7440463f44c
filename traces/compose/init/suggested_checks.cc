#include "traces/compose/init/suggested_checks.h"

#include <algorithm>
#include <fstream>

#include "properties/engine/processes/apart.h"
#include "properties/engine/processes/hang_limit.h"
#include "system/input/options.h"
#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/compose/checks/sampling.h"
#include "traces/compose/checks/serial_runs.h"
#include "traces/compose/init/repository.h"
#include "traces/compose/project/yaml.h"
#include "traces/trial/engine/playing.h"
#include "traces/trial/engine/reference_runs.h"

namespace compose {
namespace {

constexpr const char* kSuggestedHead = R"(---
# `drawproof init` suggested these checks from runs without faults, one request at a time. Each is a
# query that must return no rows. Edit them, and delete what your system does not promise.
x-drawproof:
  checks:
)";

faults::Json ask_serial_run(const Project& project, const trial::Setup& setup, std::uint64_t seed,
                            const char* question, const faults::Json& value) {
  const auto run = [&] {
    const auto inquiry = std::make_shared<trial::Inquiry>(
        trial::Inquiry{.question = {{kAskSchedule, faults::Json::array()},
                                    {kAskWaits, true},
                                    {kAskReadAt, 0},
                                    {question, value}}});
    const trial::Played played =
        play(trial::with_inquiry(setup, inquiry), {.seed = seed, .drops_trace_that_holds = true});
    return traces::dumped(faults::Json::array({inquiry->answer, played.trace.verdict.message}));
  };
  const faults::Json result =
      faults::Json::parse(traces::Apart(run, runs::hang_limit().seconds() + 1)
                              .wait()
                              .value_or(R"([null, "it has died, or has taken too long"])"));
  if (result.at(0).is_null()) {
    throw faults::InputError(fmt::format("{}: a run with one request at a time has failed: {}",
                                         project.file, result.at(1).get<std::string>()));
  }
  return result.at(0);
}

std::string yaml_of(const suggest::Check& check) {
  const bool is_plain =
      std::isalpha(static_cast<unsigned char>(check.name.front())) != 0 &&
      std::ranges::all_of(check.name, [](unsigned char c) {
        return std::isalnum(c) != 0 || std::string_view(" ._/=-").find(c) != std::string_view::npos;
      });
  const auto quoted = [](const std::string& text) { return traces::dumped(faults::Json(text)); };
  std::string text = fmt::format("    # {}\n    {}:\n      suggested: true\n", check.reason,
                                 is_plain ? check.name : quoted(check.name));
  if (!check.database.empty()) {
    text += fmt::format("      database: {}\n", quoted(check.database));
  }
  return text + "      query: |\n        " +
         traces::escaped(check.query, {{'\n', "\n        "}, {'$', "$$"}}) + "\n";
}

}  // namespace

SuggestedChecks suggest_by_serial_runs(const Project& project, trial::Setup setup) {
  setup.kinds.emplace();
  setup.calm += std::chrono::ceil<std::chrono::seconds>(project.rest);
  const faults::Json answer = ask_serial_run(project, setup, 1, kAskSuggestions, true);
  const suggest::Suggestions suggestions = suggestions_from(answer);
  std::vector<std::set<CheckResult>> results(suggestions.checks.size());
  for (std::uint64_t seed = 2; seed <= 3 && !results.empty(); ++seed) {
    const faults::Json of_seed = ask_serial_run(project, setup, seed, kAskResults, answer);
    for (std::size_t i = 0; i < results.size(); ++i) {
      results[i].insert(of_seed.at(i).get<CheckResult>());
    }
  }
  SuggestedChecks found{.unchecked = suggestions.totals};
  std::set<std::string> explained;
  std::set<std::string> names;
  for (std::size_t i = 0; i < results.size(); ++i) {
    const suggest::Check& check = suggestions.checks[i];
    const bool fails = results[i].contains(CheckResult::fails);
    if (results[i].contains(CheckResult::is_useless) || (fails && !check.is_obvious) ||
        (!check.total.empty() && !explained.insert(check.total).second)) {
      continue;
    }
    std::erase(found.unchecked, check.total);
    if (!names.insert(check.name).second) {
      continue;
    }
    if (fails) {
      found.broken.push_back(check.name);
    }
    const auto is_same = [&](const RowQuery& it) {
      return it.name == check.name || it.sql == check.query || it.sql == check.query + "\n";
    };
    if (std::ranges::any_of(project.checks, is_same)) {
      ++found.known;
    } else if (project.checks.size() + found.checks.size() < kMostRowChecks) {
      found.checks.push_back(check);
    }
  }
  return found;
}

void append_checks(const std::vector<suggest::Check>& checks, const std::string& file) {
  const std::string before = beginning_of(file, kLargestFile_bytes);
  std::string text = std::string(before.ends_with('\n') ? "\n" : "\n\n") + kSuggestedHead;
  for (const suggest::Check& check : checks) {
    text += (&check == checks.data() ? "" : "\n") + yaml_of(check);
  }
  if (before.find("\r\n") != std::string::npos) {
    text = traces::escaped(text, {{'\n', "\r\n"}});
  }
  parse_yaml(before + text, file, {});
  if (!(std::ofstream(file, std::ios::binary | std::ios::app) << text << std::flush)) {
    throw faults::InputError(file + ": cannot be written");
  }
}

}  // namespace compose
