#include "traces/terminal/words.h"

#include <unistd.h>

#include <charconv>
#include <filesystem>
#include <map>

#include "faults/input.h"
#include "system/input/duration.h"
#include "system/text/text.h"

namespace commands {
namespace {

using input::parse_number;

}  // namespace

simnet::Time virtual_time(const std::string& text, const std::string& option) {
  constexpr double kMost_s = 1e6;
  double seconds = -1;
  const auto [end, error] =
      std::from_chars(text.data(), text.data() + text.size(), seconds, std::chars_format::fixed);
  if (error != std::errc() || end != text.data() + text.size() || !(seconds >= 0) ||
      seconds > kMost_s) {
    throw faults::InputError(option + ": expected virtual seconds from 0 to 1000000, got \"" +
                             text + "\"");
  }
  return simnet::Time(
      std::chrono::duration_cast<simnet::Duration>(std::chrono::duration<double>(seconds)));
}

double budget_s(const std::string& text, const std::string& option) {
  return text == "0" ? 0 : static_cast<double>(input::parse_duration(text, option)) / 1e6;
}

Period::Period(const std::string& from_text, const std::string& until_text)
    : from(from_text.empty() ? simnet::Time() : virtual_time(from_text, "--from")),
      until(until_text.empty() ? simnet::Time::max() : virtual_time(until_text, "--until")) {
  if (until < from) {
    throw faults::InputError(fmt::format("--until: expected no less than --from ({}), got \"{}\"",
                                         from_text, until_text));
  }
}

void check_distinct(const std::vector<std::pair<std::string, std::string>>& files) {
  std::map<std::filesystem::path, std::string> options;
  for (const auto& [option, file] : files) {
    std::error_code error;
    if (file.empty() || std::filesystem::is_other(file, error)) {
      continue;
    }
    const auto path = std::filesystem::weakly_canonical(std::filesystem::absolute(file), error);
    if (const auto [first, is_new] = options.emplace(path, option); !is_new && !error) {
      throw faults::InputError(
          fmt::format("{}: expected another file than {}, got {}", option, first->second, file));
    }
  }
}

void check_folder_can_be_made(const std::string& folder, const std::string& option) {
  std::filesystem::path place = std::filesystem::absolute(folder);
  while (!std::filesystem::exists(place)) {
    place = place.parent_path();
  }
  if (!std::filesystem::is_directory(place) || ::access(place.c_str(), W_OK) != 0) {
    throw faults::InputError(option + ": expected a folder that can be written, got " + folder);
  }
}

void make_folder(const std::string& folder, const std::string& option) {
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (!std::filesystem::is_directory(folder, error)) {
    throw faults::InputError(option + ": " + folder + " is no folder, and none can be made there");
  }
}

std::string small_file(const std::string& file) {
  const std::filesystem::path path(file);
  return (path.parent_path() / (path.stem().string() + ".small.json")).string();
}

std::string note_line(const char* label, const std::string& text) {
  return input::harmless(fmt::format("{:15}{}", label, text));
}

std::string quoted(const std::string& text) {
  constexpr std::string_view kPlain =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-+=.,/:@%";
  if (!text.empty() && text.find_first_not_of(kPlain) == std::string::npos) {
    return text;
  }
  std::string result = "'";
  for (const char c : text) {
    result += c == '\'' ? "'\\''" : std::string(1, c);
  }
  return result + "'";
}

SeedRange parse_range(const std::string& text, const std::string& option) {
  SeedRange range;
  const std::size_t dots = text.find("..");
  const bool parsed = dots != std::string::npos &&
                      parse_number(std::string_view(text).substr(0, dots), range.first) &&
                      parse_number(std::string_view(text).substr(dots + 2), range.last);
  if (!parsed || range.first > range.last) {
    throw faults::InputError(option + ": expected A..B with A <= B, for instance 1..500, got \"" +
                             text + "\"");
  }
  if (range.count() == 0) {
    throw faults::InputError(option + ": \"" + text + "\" is more seeds than can be counted");
  }
  return range;
}

search::Shard parse_shard(const std::string& text, const std::string& option) {
  constexpr std::uint64_t kShardsMax = 1'000'000;
  search::Shard shard;
  const std::size_t slash = text.find('/');
  const bool parsed = slash != std::string::npos &&
                      parse_number(std::string_view(text).substr(0, slash), shard.index) &&
                      parse_number(std::string_view(text).substr(slash + 1), shard.count);
  if (!parsed || shard.index >= shard.count || shard.count > kShardsMax) {
    throw faults::InputError(option + ": expected i/n with i from 0 to n - 1, got \"" + text +
                             "\"");
  }
  return shard;
}

}  // namespace commands
