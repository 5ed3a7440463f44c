#include "system/input/options.h"

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <fstream>

#include "system/input/say.h"
#include "system/input/utf8.h"

namespace input {

namespace fs = std::filesystem;

bool parse_number(std::string_view text, std::uint64_t& value) {
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  return error == std::errc() && end == text.data() + text.size();
}

std::uint64_t natural(const std::string& text, const std::string& option, std::uint64_t low,
                      std::uint64_t high) {
  std::uint64_t number = 0;
  if (!parse_number(text, number) || number < low || number > high) {
    throw InputError(
        fmt::format("{}: expected an integer from {} to {}, got \"{}\"", option, low, high, text));
  }
  return number;
}

std::string harmless(const std::string& text) {
  // U+0080 to U+009F are control characters too, and some terminals obey them.
  return masked(text, [](char32_t c) { return c < 0x20 || (c >= 0x7f && c <= 0x9f); });
}

void check_can_save(const std::string& path, bool replace, const std::string& option) {
  std::error_code error;
  if (fs::is_directory(path, error)) {
    throw InputError(option + ": " + path + " is a directory");
  }
  if (!replace && fs::exists(path, error)) {
    throw InputError(option + ": " + path + " exists; --force replaces it");
  }
  const fs::path folder = fs::path(path).parent_path();
  if (!folder.empty() && !fs::is_directory(folder, error)) {
    throw InputError(option + ": " + path + " cannot be written: there is no folder " +
                     folder.string());
  }
}

void save_text(const std::string& text, const std::string& path, bool replace,
               const std::string& option) {
  check_can_save(path, replace, option);
  std::error_code error;
  const bool in_place = fs::is_symlink(path, error) || fs::is_other(path, error);  // a pipe, say
  std::string half = in_place ? path : path + ".part";
  while (!in_place && fs::is_regular_file(half, error)) {  // it may be somebody else's
    half += ".part";
  }
  error.clear();
  std::ofstream file(half, std::ios::binary | std::ios::trunc);
  file << text;
  file.close();
  if (file && !in_place) {
    fs::rename(half, path, error);
  }
  if (!file || error) {
    if (!in_place) {
      fs::remove(half, error);
    }
    throw InputError(option + ": " + path + " cannot be written");
  }
}

}  // namespace input
