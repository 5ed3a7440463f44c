#include "properties/engine/trace/repeats.h"

#include <algorithm>
#include <span>

namespace traces {
namespace {

using Words = std::vector<std::string_view>;

// The number of words in the phrase that stands twice at the end. 0: there is none.
std::size_t length_of_repeat(std::span<const std::string_view> words) {
  for (std::size_t length = 1; 2 * length <= words.size(); ++length) {
    const std::span phrase = words.last(length);
    if (std::ranges::equal(phrase, words.last(2 * length).first(length)) &&
        std::ranges::any_of(phrase, [](std::string_view it) { return it.find('#') != it.npos; })) {
      return length;
    }
  }
  return 0;
}

}  // namespace

Words words_without_repeats(std::string_view signature) {
  constexpr std::string_view kSeparators = " \t\n,;:.|/'\"()[]{}";
  Words words;
  std::size_t repeat_begin = 0;  // of the phrase that has repeated itself last
  std::size_t repeat_end = 0;
  while (!signature.empty()) {
    const std::string_view word = signature.substr(0, signature.find_first_of(kSeparators));
    signature.remove_prefix(std::max<std::size_t>(word.size(), 1));
    if (word.empty()) {
      continue;
    }
    words.push_back(word);
    if (const std::size_t length = length_of_repeat(words); length > 0) {
      words.resize(words.size() - length);
      repeat_end = words.size();
      repeat_begin = repeat_end - length;
    }
  }
  // Drops a last repetition that is cut off. A lone '#' stays: a signature merges adjacent numbers,
  // so it may be the end of the phrase and not the beginning of another.
  const std::span rest = std::span(words).subspan(repeat_end);
  if (rest.size() < repeat_end - repeat_begin && !(rest.size() == 1 && rest.front() == "#") &&
      std::ranges::equal(rest, std::span(words).subspan(repeat_begin, rest.size()))) {
    words.resize(repeat_end);
  }
  return words;
}

}  // namespace traces
