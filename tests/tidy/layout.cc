#include "tests/tidy/layout.h"

#include <algorithm>
#include <map>
#include <regex>
#include <set>

namespace tidy {
namespace {

struct ReleasedNouns {
  std::string_view path;  // its beginning
  std::set<std::string_view> nouns;
};

bool is_released(const std::string& path, std::string_view noun) {
  static const ReleasedNouns kReleased[] = {
      // Story::accounts, ::purchases, ::draws and ::bank, and their lines in exports
      {"traces/story/story.h", {"ledger", "purchase", "ticket", "prize", "bank", "payout"}},
      {"traces/story/window.cc", {"purchase", "bank"}},
      {"traces/exports/chrome.", {"ledger", "purchase", "bank"}},
      {"traces/exports/jsonl.cc", {"purchase", "bank"}},
      // RecipeSize::tickets
      {"properties/engine/shrink/shrink.", {"ticket"}},
      // trial::bank(), which runs `drawproof bank`
      {"traces/trial/bank.h", {"bank"}},
      // `builtin: bank`, which does the same
      {"traces/compose/", {"bank"}},
      // the checks of its records
      {"properties/rows/provided_tables.h", {"bank"}},
      {"properties/rows/suggest/", {"bank"}},
      // what other shops call their tables
      {"properties/rows/suggest/names.cc", {"ticket", "purchase", "payout"}},
      // OpenSSL's name for what resumes a session
      {"simnet/containers/tls/terminator.cc", {"ticket"}},
      // the model of Jepsen's bank workload
      {"properties/linearizability/", {"bank"}}};
  return std::ranges::any_of(kReleased, [&](const ReleasedNouns& released) {
    return path.starts_with(released.path) && released.nouns.contains(noun);
  });
}

bool is_in_any(std::string_view path, std::initializer_list<std::string_view> folders) {
  return std::ranges::any_of(folders,
                             [&](std::string_view it) { return starts_with_folder(path, it); });
}

bool is_program_text(const std::string& path) {
  static const std::regex kEnding(R"(\.(cc|h|js|css|html)$)");
  return std::regex_search(path, kEnding);
}

}  // namespace

Findings check_platform_nouns(const File& file) {
  constexpr std::string_view kNouns[] = {"lottery", "ticket",  "purchase", "buyer",
                                         "ledger",  "bank",    "prize",    "payout",
                                         "winner",  "cashier", "jackpot"};
  if (!is_program_text(file.path) ||
      !is_in_any(file.path,
                 {"simnet", "faults", "traces", "properties/linearizability", "properties/model",
                  "properties/engine", "properties/rows", "system/text"}) ||
      is_in_any(file.path, {"traces/lottery", "traces/cli"})) {
    return {};
  }
  std::string text = file.text;
  std::ranges::transform(text, text.begin(), [](unsigned char c) { return std::tolower(c); });
  Findings findings;
  for (const std::string_view noun : kNouns) {
    if (const std::size_t at = text.find(noun);
        at != std::string::npos && !is_released(file.path, noun)) {
      findings.push_back(file.path + ":" + std::to_string(line_at(text, at)) + ": `" +
                         std::string(noun) +
                         "`: the platform does not know the lottery; give it a hook");
    }
  }
  return findings;
}

std::vector<std::string> files_with(const std::vector<File>& files, std::string_view folder,
                                    const std::string& pattern) {
  const std::regex wanted(pattern);
  std::vector<std::string> paths;
  for (const File& file : files) {
    if (is_cpp(file.path) && starts_with_folder(file.path, folder) &&
        std::regex_search(code_only(file.text), wanted)) {
      paths.push_back(file.path);
    }
  }
  return paths;
}

Findings check_folder_sizes(const std::vector<File>& files) {
  constexpr std::size_t kUnitsMax = 30;
  std::map<std::string, std::set<std::string>> units;
  for (const File& file : files) {
    if (is_program_text(file.path) &&
        is_in_any(file.path, {"properties", "traces", "system/serve"})) {
      units[folder_of(file.path)].insert(file.path.substr(0, file.path.rfind('.')));
    }
  }
  Findings findings;
  for (const auto& [folder, names] : units) {
    if (names.size() > kUnitsMax) {
      findings.push_back(folder + " has " + std::to_string(names.size()) +
                         " units; divide it by subject");
    }
  }
  return findings;
}

}  // namespace tidy
