#include "traces/lottery/bugs/bug_catalogue.h"

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <optional>

#include "faults/input.h"
#include "traces/terminal/words.h"
#include "traces/lottery/bugs/mutants.h"
#include "system/text/text.h"
#include "properties/engine/trace/writer.h"

namespace cli {
namespace {

namespace fs = std::filesystem;

constexpr std::int64_t kSeedsPerMutant = 30;
constexpr std::uint64_t kMutantsMax = 10'000;

constexpr const char* kBlanks = " \t\r\n";

struct Span {
  std::size_t begin = 0;
  std::size_t end = 0;
};

// The first `"name": 123` from there on.
std::optional<Span> find_number(const std::string& text, const std::string& name,
                                std::size_t from) {
  const std::string quoted = '"' + name + '"';
  for (std::size_t at = text.find(quoted, from); at != std::string::npos;
       at = text.find(quoted, at + 1)) {
    const std::size_t colon = text.find_first_not_of(kBlanks, at + quoted.size());
    if (colon != std::string::npos && text[colon] == ':') {
      return Span{at,
                  text.find_first_not_of("0123456789", text.find_first_not_of(kBlanks, colon + 1))};
    }
  }
  return std::nullopt;
}

std::vector<std::string> sources_in(const std::string& folder) {
  std::error_code error;
  if (!fs::is_directory(folder, error)) {
    throw faults::InputError("--under: there is no folder " + folder +
                             " here; run this in the root of the sources");
  }
  std::vector<std::string> files;
  for (const auto& entry : fs::recursive_directory_iterator(folder)) {
    if (entry.path().extension() == ".cc" || entry.path().filename() == "page_model.js") {
      files.push_back(entry.path().lexically_normal().string());
    }
  }
  std::ranges::sort(files);
  return files;
}

std::vector<traces::Mutant> all_mutants(const std::vector<std::string>& folders) {
  std::vector<traces::Mutant> all;
  for (const std::string& folder : folders) {
    for (const std::string& file : sources_in(folder)) {
      const std::string text = input::read_text_file(file, input::kInputLimit_bytes);
      std::ranges::move(traces::mutants_of(file, text), std::back_inserter(all));
    }
  }
  return all;
}

// `number`: of all mutants of the catalogue, from 0 to kMutantsMax - 1.
faults::Json entry_of(const traces::Mutant& mutant, std::size_t number) {
  const std::string place =
      fs::path(mutant.file).filename().string() + ":" + std::to_string(mutant.line);
  return {{"id", fmt::format("G{:04}", number)},
          {"name", place},
          {"file", mutant.file},
          {"search", mutant.search},
          {"replace", mutant.replace},
          {"caught_by", {"any"}},
          {"needs_fault", false},
          {"fast", true},
          {"scenario", "quick"},
          {"seeds", kSeedsPerMutant},
          {"fault", ""},
          {"source", mutant.rule}};
}

}  // namespace

std::vector<Bug> read_catalogue(const std::string& file) {
  const faults::Json json = faults::read_json_file(file);
  faults::Fields fields(json, file);
  fields.integer("version", 1, 1);
  fields.boolean_or("invariants", true);  // for properties/bugs.cmake
  const faults::Json& list = fields.array("bugs");
  fields.finish();
  std::vector<Bug> bugs;
  for (std::size_t i = 0; i < list.size(); ++i) {
    faults::Fields entry(list[i], file + ": bugs[" + std::to_string(i) + "]");
    Bug bug;
    bug.id = entry.text("id");
    bug.name = entry.text("name");
    bug.caught_by = entry.texts("caught_by");
    bug.needs_fault = entry.boolean("needs_fault");
    bug.fast = entry.boolean("fast");
    bug.scenario = entry.text("scenario");
    bug.seeds = entry.integer("seeds", 1, 1'000'000);
    bug.seed = entry.integer_or("seed", 1, 1, bug.seeds);
    bug.file = entry.text("file");
    if (entry.has("seen_in")) {
      bug.seen_in = entry.texts("seen_in");
    }
    bug.what = entry.text_or("what", "");
    bug.fault = entry.text("fault");
    for (const char* told : {"search", "replace", "source"}) {
      entry.text(told);  // for properties/bugs.cmake and for people
    }
    entry.finish();
    bugs.push_back(std::move(bug));
  }
  return bugs;
}

// Entries are in the order of the file, and each has one member `seeds`. The quotes of a name
// cannot stand inside a string, where they would be escaped.
void store_seeds(const std::string& file, const std::map<std::string, std::uint64_t>& seeds) {
  std::string text = input::read_text_file(file, input::kInputLimit_bytes);
  while (const std::optional<Span> stored = find_number(text, "seed", 0)) {
    const std::size_t before = text.find_last_not_of(kBlanks, stored->begin - 1);
    if (text[before] == ',') {
      text.erase(before, stored->end - before);
    } else {
      const std::size_t next = text.find('"', stored->end);
      text.erase(stored->begin, next - stored->begin);
    }
  }
  std::size_t at = 0;
  for (const Bug& bug : read_catalogue(file)) {
    at = find_number(text, "seeds", at).value_or(Span{at, at}).end;
    const auto seed = seeds.contains(bug.id) ? seeds.at(bug.id) : std::uint64_t(bug.seed);
    text.insert(at, seed == 1 ? "" : fmt::format(",\n      \"seed\": {}", seed));
  }
  traces::save_text(text, file, true, "--catalogue");
}

std::string generate_catalogue(const Generation& generation) {
  const std::uint64_t count = commands::natural(generation.count, "--generate", 0, kMutantsMax);
  const std::uint64_t choice = commands::natural(generation.choice, "--choice");
  if (generation.output.empty()) {
    throw faults::InputError("--generate needs --output, the file for the catalogue");
  }
  const std::vector<traces::Mutant> all = all_mutants(generation.folders);
  const std::vector<traces::Mutant> chosen = traces::choose(all, count, choice);
  faults::Json json = {{"version", 1}, {"bugs", faults::Json::array()}};
  for (std::size_t i = 0; i < chosen.size(); ++i) {
    json["bugs"].push_back(entry_of(chosen[i], i));
  }
  traces::save_text(json.dump(2) + "\n", generation.output, generation.force, "--output");
  return fmt::format("{}: {} of {} possible mutants", generation.output, chosen.size(), all.size());
}

}  // namespace cli
