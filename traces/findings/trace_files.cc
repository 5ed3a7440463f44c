#include "traces/findings/trace_files.h"

#include <algorithm>
#include <cctype>
#include <filesystem>

#include "properties/engine/trace/writer.h"
#include "simnet/digest.h"
#include "system/text/text.h"
#include "traces/findings/own_files.h"
#include "traces/terminal/words.h"

namespace commands {
namespace {

std::string rule_name_of(const fuzz::Cause& cause) {
  return cause.property.empty() ? std::string(to_string(cause.kind)) : cause.property;
}

}  // namespace

// One check may fail with different messages, and the branches of one seed in several ways.
std::string trace_file_name(const runs::Description& system, const FindingPlace& place) {
  constexpr std::size_t kHash_digits = 4;
  constexpr unsigned kDropped_bits = 40;
  const fuzz::Cause& cause = place.cause;
  const std::string rule = rule_name_of(cause);
  if (cause.kind == fuzz::Kind::non_determinism) {
    return fmt::format("{}-seed-{}.json", rule, place.seed);
  }
  const std::uint64_t hash = simnet::hash_bytes(rule + cause.place + cause.shape);
  const std::string failure =
      system.properties.empty()
          ? file_name_of_property(rule) + "-" + traces::hex(hash).substr(0, kHash_digits)
          : rule;
  const std::string branch =
      place.branch.empty()
          ? ""
          : fmt::format("-branch-{:06x}", place.branch.back().future >> kDropped_bits);
  return fmt::format("{}-seed-{}{}.json", failure, place.seed, branch);
}

std::string keep_finding(const runs::System& system, const FindingPlace& place,
                         const std::string& text) {
  std::error_code ignored;
  std::filesystem::create_directories(place.folder, ignored);  // save_text() says what is wrong
  std::string file = std::filesystem::path(place.folder) / trace_file_name(system.about, place);
  check_place_of_finding(file);
  traces::save_text(text, file, true, "--findings");
  return file;
}

void remove_finding(const std::string& file) {
  std::error_code ignored;
  std::filesystem::remove(file, ignored);
}

// Up to release 0.5.0, its name had only the seed, except for the lottery.
bool is_of_non_determinism(const std::string& file) {
  const std::string name = std::filesystem::path(file).filename();
  return name.starts_with("seed-") ||
         name.starts_with(fmt::format("{}-seed-", to_string(fuzz::Kind::non_determinism)));
}

std::set<std::string> trace_files_below(const std::string& folder, std::error_code& error) {
  std::set<std::string> files;
  for (std::filesystem::recursive_directory_iterator at(folder, error), end; !error && at != end;
       at.increment(error)) {
    if (at->path().extension() == ".json") {
      files.insert(at->path().string());
    }
  }
  std::set<std::string> own = files;
  for (const std::string& file : files) {
    if (whole_file(file) != file) {
      own.erase(whole_file(file));
    }
  }
  return own;
}

std::string whole_file(const std::string& file) {
  constexpr std::string_view kSmall = ".small.json";
  return file.ends_with(kSmall) ? file.substr(0, file.size() - kSmall.size()) + ".json" : file;
}

std::string fixed_mark_of(const std::string& file) {
  return std::filesystem::path(whole_file(file)).replace_extension(kFixedExtension);
}

std::string file_name_of_property(std::string property) {
  constexpr std::size_t kLongest_bytes = 40;
  property.resize(std::min(property.size(), kLongest_bytes));
  std::ranges::replace_if(property, [](unsigned char c) { return std::isalnum(c) == 0; }, '-');
  return property;
}

}  // namespace commands
