#include "system/bank/parameters.h"

#include <algorithm>
#include <charconv>

#include <utility>
#include "system/bank/currencies.h"
#include "system/bank/unknown_parameters.h"

namespace bank {
namespace {

std::vector<std::string> words_in(std::string_view text) {
  std::vector<std::string> words;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(' '), text.size());
    if (end > 0) {
      words.emplace_back(text.substr(0, end));
    }
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return words;
}

bool is_index(std::string_view part) {
  return part.size() < 4 && part.find_first_not_of("0123456789") == part.npos;
}

// `pattern`: a word of Parameters::allow(). A name that ends early clears what is below it.
bool fits_pattern(std::string_view name, std::string_view pattern, bool is_empty) {
  while (!pattern.empty() && !name.empty()) {
    const std::size_t close = name.find(']');
    if (pattern == "[*]") {
      return name.starts_with('[') && name.ends_with(']');
    }
    if (pattern.starts_with("[]") && name.starts_with('[') && close != name.npos &&
        is_index(name.substr(1, close - 1))) {
      pattern.remove_prefix(2);
      name.remove_prefix(close + 1);
    } else if (pattern.front() == name.front()) {
      pattern.remove_prefix(1);
      name.remove_prefix(1);
    } else {
      return false;
    }
  }
  return name.empty() && (pattern.empty() || (is_empty && pattern.starts_with('[')));
}

}  // namespace

std::string below(std::string_view prefix, std::string_view names) {
  std::string all;
  for (const std::string& name : words_in(names)) {
    const std::size_t first = std::min(name.find('['), name.size());
    all += std::string(prefix) + "[" + name.substr(0, first) + "]" + name.substr(first) + " ";
  }
  return all;
}

Answer error_answer(int status, std::string_view type, std::string_view code,
                    const std::string& message, std::string_view parameter) {
  Json error{{"type", type}, {"message", message}};
  if (!code.empty()) {
    error["code"] = code;
  }
  if (!parameter.empty()) {
    error["param"] = parameter;
  }
  return {status, Json{{"error", std::move(error)}}};
}

Parameters::Parameters(std::string_view form) {
  constexpr std::size_t kLongest = 5000;
  constexpr std::size_t kMost = 1000;
  if (form.starts_with('{')) {
    throw Invalid("", "", "The body is JSON. Send it as application/x-www-form-urlencoded.");
  }
  for (auto& [name, value] : rpc::form_pairs(form)) {
    if (value.size() > kLongest || fields_.size() + expansions_.size() == kMost) {
      throw Invalid("", name, "A request has at most 1000 parameters of at most 5000 bytes.");
    }
    if (name.starts_with("expand[")) {
      expansions_.push_back(std::move(value));
    } else if (name.ends_with("[]") && has(name)) {
      fields_.emplace(name.insert(name.size() - 1, std::to_string(fields_.size())),
                      std::move(value));
    } else {
      fields_.insert_or_assign(std::move(name), std::move(value));
    }
  }
}

void Parameters::allow(std::string_view names) const {
  const std::vector<std::string> known = words_in(names);
  for (const auto& [name, value] : fields_) {
    const auto fits = [&name = name, is_empty = value.empty()](const std::string& pattern) {
      return fits_pattern(name, pattern, is_empty);
    };
    if (std::ranges::any_of(known, fits)) {
      continue;
    }
    constexpr std::size_t kLongestName = 200;
    if (tolerates_unknown_ && name.size() <= kLongestName && !moves_money(name, value) &&
        !is_malformed(name, known)) {
      tolerated_.insert(name);
      continue;
    }
    const auto first_of = [](const std::string& each) { return each.substr(0, each.find('[')); };
    const bool is_nested = std::ranges::count(known, first_of(name), first_of) != 0;
    std::string others;
    for (const std::string& each : known) {
      const std::string shown = " " + (is_nested ? each : first_of(each));
      if ((!is_nested || first_of(each) == first_of(name)) && !others.ends_with(shown)) {
        others += shown;
      }
    }
    const std::string refused = is_nested ? name : first_of(name);
    throw Invalid("parameter_unknown", refused,
                  "Received unknown parameter: " + refused +
                      ". This bank knows:" + (others.empty() ? " none here" : others));
  }
}

std::string Parameters::required(std::string_view name) const {
  std::string value = text(name);
  if (value.empty()) {
    throw Invalid("parameter_missing", name, "Missing required param: " + std::string(name) + ".");
  }
  return value;
}

Json Parameters::text_or_null(std::string_view name) const {
  return text(name).empty() ? Json() : Json(text(name));
}

std::int64_t Parameters::integer(std::string_view name) const {
  const std::string digits = required(name);
  const char* const end = digits.data() + digits.size();
  std::int64_t value = 0;
  const auto [last, error] = std::from_chars(digits.data(), end, value);
  if (error != std::errc() || last != end || value < 0) {
    throw Invalid("parameter_invalid_integer", name,
                  std::string(name) + " must be a whole number from 0, and is " + digits + ".");
  }
  return value;
}

std::string Parameters::currency(std::string_view name) const {
  std::string code = required(name);
  std::ranges::transform(code, code.begin(), [](char c) { return static_cast<char>(c | ' '); });
  if (!is_currency(code)) {
    throw Invalid("", name, "Invalid currency: " + text(name) + ". Expected a code such as eur.");
  }
  return code;
}

bool Parameters::is_true(std::string_view name) const {
  const std::string word = choice(name, "true True false False");
  return word == "true" || word == "True";
}

std::string Parameters::choice(std::string_view name, std::string_view words) const {
  std::string word = text(name);
  if (!word.empty() && std::ranges::count(words_in(words), word) == 0) {
    throw Invalid(
        "", name,
        "Invalid " + std::string(name) + ": " + word + ". This bank knows: " + std::string(words));
  }
  return word;
}

bool Parameters::has_any(const std::string& name) const {
  const auto next = fields_.lower_bound(name + "[");
  return has(name) || (next != fields_.end() && next->first.starts_with(name + "["));
}

Json Parameters::tree(const std::string& name) const {
  const std::string begin = name + "[";
  std::map<int, Json> elements;
  Json members = Json::object();
  for (auto it = fields_.lower_bound(begin); it != fields_.end() && it->first.starts_with(begin);
       ++it) {
    const std::string part =
        it->first.substr(begin.size(), it->first.find(']', begin.size()) - begin.size());
    (is_index(part) ? elements[std::stoi("0" + part)] : members[part]) = tree(begin + part + "]");
  }
  Json list = Json::array();
  for (auto& [index, element] : elements) {
    list.push_back(std::move(element));
  }
  return !list.empty() ? list : !members.empty() ? members : text_or_null(name);
}

void Parameters::copy_into(Json& object, std::string_view names, const std::string& prefix) const {
  for (const std::string& member : words_in(names)) {
    const std::string name = prefix.empty() ? member : prefix + "[" + member + "]";
    if (member != "metadata") {
      object[member] = has_any(name) ? tree(name) : object.value(member, Json());
      continue;
    }
    Json& kept = object[member];
    kept = has(name) || !kept.is_object() ? Json::object() : kept;
    const Json given = metadata(name);
    for (const auto& [key, value] : given.items()) {
      value == "" ? void(kept.erase(key)) : void(kept[key] = value);
    }
  }
}

Json Parameters::url(std::string_view name) const {
  const std::string value = text(name);
  if (!value.empty() && !value.starts_with("http://") && !value.starts_with("https://")) {
    throw Invalid("url_invalid", name, std::string(name) + " must begin with http:// or https://.");
  }
  return text_or_null(name);
}

Json Parameters::metadata(const std::string& name) const {
  Json members = Json::object();
  const std::string begin = name + "[";
  for (auto it = fields_.lower_bound(begin); it != fields_.end() && it->first.starts_with(begin);
       ++it) {
    const std::string key = it->first.substr(begin.size(), it->first.size() - begin.size() - 1);
    if (members.size() == 50 || key.size() > 40 || it->second.size() > 500) {
      throw Invalid("", name, "Metadata has at most 50 keys of 40 characters, with values of 500.");
    }
    members[key] = it->second;
  }
  return members;
}

std::string Parameters::canonical(bool with_expansions) const {
  std::string all;
  for (const auto& [name, value] : fields_) {
    all += rpc::encoded(name) + "=" + rpc::encoded(value) + "&";
  }
  for (const std::string& path : expansions_) {
    all += with_expansions ? rpc::encoded(path) + "&" : "";
  }
  return all;
}

}  // namespace bank
