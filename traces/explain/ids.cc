#include "traces/explain/ids.h"

#include <algorithm>
#include <cctype>

namespace run_diff {
namespace {

constexpr std::string_view kFigures = "0123456789";
constexpr std::size_t kLongNumber_digits = 9;  // as times have them
constexpr std::size_t kIdsOfList = 3;

bool is_figure(unsigned char c) { return std::isdigit(c) != 0; }
bool is_letter(unsigned char c) { return std::isalpha(c) != 0; }
bool is_within_word(char c) {
  return is_figure(c) || is_letter(c) || std::string_view("_@.-").find(c) != std::string_view::npos;
}

bool is_small_number(std::string_view word) {
  return !word.empty() && word.size() < kLongNumber_digits && std::ranges::all_of(word, is_figure);
}

// "2026-01-01T00", "1767225603.25", "03.950Z", "12ms".
bool is_time_or_measure(std::string_view word) {
  if (!is_figure(word.front()) || is_small_number(word)) {
    return false;
  }
  constexpr std::size_t kLongestUnit = 2;
  const std::size_t letters = word.find_first_not_of("0123456789.-T");
  return letters == std::string_view::npos ||
         (word.size() - letters <= kLongestUnit && word.size() < 2 * kLongNumber_digits &&
          word.substr(letters).find_first_not_of("Zmsunh") == std::string_view::npos);
}

bool is_id(std::string_view word) {
  constexpr std::size_t kShortest = 3;
  return word.size() >= kShortest && !is_time_or_measure(word) &&
         std::ranges::any_of(word, is_letter) &&
         (std::ranges::any_of(word, is_figure) || word.find('@') != std::string_view::npos);
}

// "seat-of-ann1" has "seat-of", "of-ann1", "ann1" and others.
std::vector<std::string_view> parts_of_word(std::string_view word) {
  constexpr std::ptrdiff_t kMostHyphens = 8;
  std::vector<std::string_view> parts;
  if (std::ranges::count(word, '-') > kMostHyphens) {
    return parts;
  }
  for (std::size_t begin = 0; begin < word.size();) {
    for (std::size_t end = begin; end < word.size();) {
      end = std::min(word.find('-', end + 1), word.size());
      parts.push_back(word.substr(begin, end - begin));
    }
    begin = std::min(word.find('-', begin), word.size()) + 1;
  }
  return parts;
}

// What stands between two words of one text.
std::string_view gap_between(std::string_view first, std::string_view second) {
  return {std::to_address(first.end()), std::to_address(second.begin())};
}

// "order" for "metadata[order]" and for "orders.id".
std::string noun_in(std::string_view name) {
  name = name.substr(0, name.find_last_not_of(']') + 1);
  std::size_t begin = name.find_last_of(".[") + 1;
  if (name.substr(begin) == "id" && begin > 0) {
    name = name.substr(0, begin - 1);
    begin = name.find_last_of(".[") + 1;
  }
  return std::string(name.substr(begin));
}

}  // namespace

std::vector<std::string_view> words_in(std::string_view text) {
  std::vector<std::string_view> words;
  while (!text.empty()) {
    std::string_view word(text.begin(), std::ranges::find_if_not(text, is_within_word));
    text.remove_prefix(std::max<std::size_t>(word.size(), 1));
    word.remove_prefix(std::min(word.find_first_not_of(".-@"), word.size()));
    word = word.substr(0, word.find_last_not_of(".-@") + 1);
    if (!word.empty()) {
      words.push_back(word);
    }
  }
  return words;
}

std::string stem_of(std::string_view noun) {
  std::string stem(noun);
  std::ranges::transform(stem, stem.begin(), [](unsigned char c) { return std::tolower(c); });
  std::erase(stem, '_');
  if (stem.size() > 4 && stem.ends_with("id")) {
    stem.resize(stem.size() - 2);
  }
  if (stem.size() > 3 && stem.ends_with('s')) {
    stem.pop_back();
  }
  return stem;
}

std::string kind_of_id(const std::string& id) {
  if (id.find('@') != std::string::npos) {
    return "@";
  }
  if (const std::size_t end = id.find_first_of(" _"); end != std::string::npos) {
    return id.substr(0, id[end] == ' ' ? end : end + 1);
  }
  const std::size_t figure = std::min(id.find_first_of(kFigures), id.size());
  const bool is_counted = id.find_first_not_of("0123456789.-", figure) == std::string::npos;
  constexpr std::size_t kShortestRandom = 8;
  return is_counted && (id.size() < kShortestRandom || id.size() - figure < kShortestRandom / 2)
             ? id.substr(0, figure) + "#"
             : "#" + std::to_string(id.size());
}

bool have_one_in_common(const Ids& a, const Ids& b) {
  return std::ranges::any_of(a, [&](const std::string& id) { return b.contains(id); });
}

std::string masked(std::string_view text, const std::function<bool(const std::string&)>& keeps) {
  std::string result;
  const char* copied = text.data();
  for (const std::string_view word : words_in(text)) {
    result.append(copied, std::to_address(word.begin()));
    copied = word.data() + word.size();
    const bool is_of_clock = is_small_number(word) && word.size() == 2 &&
                             (result.ends_with("#:") || result.ends_with("#+") ||
                              (copied != text.data() + text.size() && *copied == ':'));
    if (is_of_clock || is_time_or_measure(word)) {
      result += '#';
    } else if (const std::string id(word); is_id(word) && !(keeps && keeps(id))) {
      result += kind_of_id(id);
    } else {
      result += word;
    }
  }
  return result.append(copied, text.data() + text.size());
}

IdIndex::IdIndex(const Calls& calls) {
  for (const story::CallRow& call : calls) {
    learn_nouns(call);
  }
  for (const story::CallRow& call : calls) {
    Ids& asked = in_requests_.emplace_back();
    add_words(call.request, ":/=", asked);
    add_values(call, call.request_values, asked);
    for (const std::string_view word : words_in(call.operation)) {
      asked.erase(std::string(word));  // such as the alias t1
    }
    Ids& all = all_.emplace_back(asked);
    add_values(call, call.answer_values, all);
    if (call.is_sql() && call.operation.starts_with("INSERT") && !call.data.empty() &&
        !call.answer_values.empty()) {  // with RETURNING id
      add_numbered(call.data.front(), call.answer_values.front().second, all);
    }
    std::map<std::string, std::size_t> kinds;
    bool is_list = false;
    for (const std::string& id : all) {
      ++uses_[id];
      is_list = ++kinds[kind_of_id(id)] > kIdsOfList || is_list;
    }
    is_list_.push_back(is_list || call.row_count >= kIdsOfList + 1);
    calls_with_ids_ += all.empty() ? 0 : 1;
  }
}

void IdIndex::learn_nouns(const story::CallRow& call) {
  const std::vector<std::string_view> words = words_in(call.request);
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (is_id(words[i])) {
      whole_words_.emplace(words[i]);
    }
    const std::string_view gap = i == 0 ? "" : gap_between(words[i - 1], words[i]);
    if (!call.is_sql() && is_small_number(words[i]) && (gap == "/" || gap == ":")) {
      nouns_.insert(stem_of(words[i - 1]));
    }
  }
  for (const auto* const values : {&call.request_values, &call.answer_values}) {
    for (const auto& [name, value] : *values) {
      if (is_id(value)) {
        whole_words_.insert(value);
      }
      if (name.ends_with("_id") || name.ends_with("Id")) {
        nouns_.insert(stem_of(noun_in(name)));
      }
    }
  }
  for (const std::string& table : call.is_sql() ? call.data : std::vector<std::string>()) {
    nouns_.insert(stem_of(table));
  }
}

void IdIndex::add_numbered(std::string_view noun, std::string_view number, Ids& ids) const {
  if (const std::string stem = stem_of(noun); is_small_number(number) && nouns_.contains(stem)) {
    ids.insert(stem + " " + std::string(number));
  }
}

// `separators`: the characters that may stand between a noun and its number.
void IdIndex::add_words(std::string_view text, std::string_view separators, Ids& ids) const {
  const std::vector<std::string_view> words = words_in(text);
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (is_id(words[i])) {
      ids.emplace(words[i]);
      for (const std::string_view part : parts_of_word(words[i])) {
        if (whole_words_.contains(std::string(part))) {
          ids.emplace(part);
        }
      }
    } else if (i > 0 && gap_between(words[i - 1], words[i]).find_first_not_of(separators) ==
                            std::string_view::npos) {
      add_numbered(words[i - 1], words[i], ids);
    }
  }
}

void IdIndex::add_values(const story::CallRow& call, const std::vector<story::NamedValue>& values,
                         Ids& ids) const {
  for (const auto& [name, value] : values) {
    add_words(value, ":/=", ids);
    if (name != "id") {
      add_numbered(noun_in(name), value, ids);
    } else if (const std::vector<std::string_view> route = words_in(call.operation);
               call.is_http() && !route.empty()) {
      add_numbered(route.back(), value, ids);
    }
  }
}

bool IdIndex::is_rare(const std::string& id) const {
  constexpr std::size_t kFew = 8;
  constexpr std::size_t kLargeShare = 3;  // one in so many
  return uses_of(id) <= std::max(kFew, calls_with_ids_ / kLargeShare);
}

std::size_t IdIndex::unique_beginning(const std::string& id) const {
  const auto common_with = [&](const std::string& other) {
    const bool is_part = other.starts_with(id) || id.starts_with(other);
    return is_part ? 0
                   : static_cast<std::size_t>(std::ranges::mismatch(id, other).in1 - id.begin());
  };
  const auto own = uses_.lower_bound(id);
  const auto next =
      std::find_if(own, uses_.end(), [&](const auto& it) { return !it.first.starts_with(id); });
  return 1 + std::max(own == uses_.begin() ? 0 : common_with(std::prev(own)->first),
                      next == uses_.end() ? 0 : common_with(next->first));
}

Ids IdIndex::named_in(std::string_view text) const {
  Ids ids;
  add_words(text, ":/=# ", ids);
  std::erase_if(ids, [this](const std::string& id) { return !has(id); });
  return ids;
}

}  // namespace run_diff
