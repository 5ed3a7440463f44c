#include "properties/engine/runs/signature.h"

#include <algorithm>
#include <cctype>

#include "properties/engine/trace/writer.h"

namespace fuzz {
namespace {

constexpr std::size_t kLongest_bytes = 500;
constexpr std::string_view kJoiners = "_-.";

bool is_digit(unsigned char c) { return std::isdigit(c) != 0; }
bool is_upper(unsigned char c) { return std::isupper(c) != 0; }
bool is_lower(unsigned char c) { return std::islower(c) != 0; }
bool is_of_word(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || kJoiners.find(c) != kJoiners.npos;
}

// About half of the letters of a random id are capitals. Names such as ZeroDivisionError have
// fewer, and those such as HTTPError have them in one run.
bool has_random_capitals(std::string_view word) {
  std::size_t rises = 0;
  for (std::size_t i = 1; i < word.size(); ++i) {
    rises += is_lower(word[i - 1]) && is_upper(word[i]) ? 1 : 0;
  }
  return word.size() >= 8 && rises >= 2 &&
         3 * static_cast<std::size_t>(std::ranges::count_if(word, is_upper)) >= word.size();
}

// Some parts of a UUID or a token have no digit, and vary all the same.
bool is_one_id(std::string_view word) {
  const bool is_hexadecimal = word.find_first_not_of("0123456789abcdefABCDEF-.") == word.npos;
  return std::ranges::any_of(word, is_digit) && is_hexadecimal;
}

void add_id(std::string& signature) {
  const std::size_t last = signature.find_last_not_of(" ,;:/|\"'");
  if (last != std::string::npos && signature[last] == '#') {
    signature.resize(last + 1);
  } else {
    signature += '#';
  }
}

void add_word(std::string& signature, std::string_view word) {
  if (is_one_id(word)) {
    add_id(signature);
    return;
  }
  while (!word.empty()) {
    const std::string_view part = word.substr(0, word.find_first_of(kJoiners));
    if (has_random_capitals(part)) {  // a token in base64url, which may contain joiners
      add_id(signature);
      return;
    }
    if (std::ranges::any_of(part, is_digit)) {
      add_id(signature);
    } else {
      signature += part;
    }
    signature += word.substr(part.size(), 1);
    word.remove_prefix(std::min(part.size() + 1, word.size()));
  }
}

}  // namespace

std::string signature_of(std::string_view message) {
  std::string signature;
  while (!message.empty() && signature.size() < kLongest_bytes) {
    const std::string_view word(message.begin(), std::ranges::find_if_not(message, is_of_word));
    if (word.empty()) {
      signature += message.front();
    } else {
      add_word(signature, word);
    }
    message.remove_prefix(std::max<std::size_t>(word.size(), 1));
  }
  return traces::legible(signature);
}

}  // namespace fuzz
