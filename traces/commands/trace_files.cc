#include "traces/commands/trace_files.h"

#include <algorithm>
#include <cctype>
#include <filesystem>

#include "simnet/digest.h"
#include "traces/commands/own_files.h"
#include "traces/commands/words.h"
#include "traces/search/stored/known_findings.h"
#include "traces/text.h"
#include "traces/writer.h"

namespace commands {
namespace {

constexpr std::string_view kReleasedBeginning = "seed-";

std::string rule_name_of(const fuzz::Cause& cause) {
  return cause.property.empty() ? std::string(to_string(cause.kind)) : cause.property;
}

// Branches of one seed may fail in several ways. A non-deterministic run is known by its name.
std::string released_name_of(const System& system, const FindingPlace& place) {
  const std::filesystem::path name = system.trace_name(rule_name_of(place.cause), place.seed);
  if (place.branch.empty() || place.cause.kind == fuzz::Kind::non_determinism) {
    return name;
  }
  constexpr unsigned kDropped_bits = 40;
  return fmt::format("{}-branch-{:06x}{}", name.stem().string(),
                     place.branch.back().future >> kDropped_bits, name.extension().string());
}

// One check may fail with different messages, which the hash tells apart.
std::string named_after(const fuzz::Cause& cause, const std::filesystem::path& released) {
  constexpr std::size_t kHash_digits = 4;
  const std::uint64_t hash = simnet::hash_bytes(rule_name_of(cause) + cause.place + cause.shape);
  return released.parent_path() /
         fmt::format("{}-{}-{}", file_name_of_property(rule_name_of(cause)),
                     traces::hex(hash).substr(0, kHash_digits), released.filename().string());
}

// Empty: it is not named after its failure.
std::string released_file_of(const std::filesystem::path& file) {
  const std::string name = file.filename();
  const std::size_t dash = name.rfind("-" + std::string(kReleasedBeginning));
  return dash == std::string::npos ? "" : (file.parent_path() / name.substr(dash + 1)).string();
}

// For the trace of another failure, if it has no other name yet.
void rename_earlier_failure(const System& system, const std::string& released,
                            const fuzz::Cause& next) {
  std::optional<fuzz::Cause> cause;
  try {
    cause = cause_of(traces::read_trace_file(released, system.reader).verdict);
  } catch (const faults::InputError&) {
    return;  // there is none
  }
  std::error_code ignored;
  if (cause && named_after(*cause, released) != named_after(next, released) &&
      !std::filesystem::exists(named_after(*cause, released), ignored)) {
    std::filesystem::rename(released, named_after(*cause, released), ignored);
    std::filesystem::rename(small_file(released), small_file(named_after(*cause, released)),
                            ignored);
    std::filesystem::rename(fixed_mark_of(released), fixed_mark_of(named_after(*cause, released)),
                            ignored);
  }
}

void write_finding(const System& system, const std::string& file, const std::string& text) {
  check_place_of_finding(system, file);
  traces::save_text(text, file, true, "--findings");
}

std::string text_of_trace(const std::string& file) {
  return input::read_text_file(file, input::kInputLimit_bytes);
}

bool has_released_copy(const std::string& file) {
  const std::string released = released_file_of(file);
  try {
    std::error_code ignored;
    return std::filesystem::exists(released, ignored) &&
           text_of_trace(released) == text_of_trace(file);
  } catch (const faults::InputError&) {
    return false;
  }
}

}  // namespace

std::string keep_finding(const System& system, const FindingPlace& place, const std::string& text) {
  std::error_code ignored;
  std::filesystem::create_directories(place.folder, ignored);  // save_text() says what is wrong
  std::string released = std::filesystem::path(place.folder) / released_name_of(system, place);
  if (!system.is_trial || place.cause.kind == fuzz::Kind::non_determinism) {
    write_finding(system, released, text);
    return released;
  }
  rename_earlier_failure(system, released, place.cause);
  write_finding(system, released, text);
  if (!system.has_signatures) {
    return released;
  }
  if (is_own_file(small_file(released), FileKind::trace)) {  // it is of another run
    std::filesystem::remove(small_file(released), ignored);
  }
  std::string named = named_after(place.cause, released);
  write_finding(system, named, text);
  return named;
}

void copy_to_released_name(const System& system, const std::string& file) {
  if (const std::string released = released_file_of(file);
      system.has_signatures && !released.empty()) {
    write_finding(system, released, text_of_trace(file));
  }
}

void remove_finding(const std::string& file) {
  std::error_code ignored;
  if (has_released_copy(file)) {
    std::filesystem::remove(released_file_of(file), ignored);
  }
  std::filesystem::remove(file, ignored);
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
    if (has_released_copy(file)) {
      own.erase(released_file_of(file));
    }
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
