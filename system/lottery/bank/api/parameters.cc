#include "system/lottery/bank/api/parameters.h"

#include <algorithm>
#include <charconv>
#include <utility>

namespace lottery::api {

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
  for (auto& [name, value] : form_pairs(form)) {
    if (value.size() > kLongest || fields_.size() + expansions_.size() == kMost) {
      throw Invalid("", name, "A request has at most 1000 parameters of at most 5000 bytes.");
    }
    if (name.starts_with("expand[")) {
      expansions_.push_back(std::move(value));
    } else {
      fields_.insert_or_assign(std::move(name), std::move(value));
    }
  }
}

void Parameters::allow(std::string_view names) const {
  const std::string known = " " + std::string(names) + " ";
  for (const auto& [name, value] : fields_) {
    const std::string first = name.substr(0, name.find('['));
    if (first.find(' ') != std::string::npos ||
        known.find(" " + first + " ") == std::string::npos) {
      throw Invalid(
          "parameter_unknown", first,
          "Received unknown parameter: " + first + ". This bank knows: " + std::string(names));
    }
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
  if (code.size() != 3 || !std::ranges::all_of(code, [](char c) { return c >= 'a' && c <= 'z'; })) {
    throw Invalid("", name, "A currency has three letters, such as eur.");
  }
  return code;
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

std::string Parameters::canonical() const {
  std::string all;
  for (const auto& [name, value] : fields_) {
    all += encoded(name) + "=" + encoded(value) + "&";
  }
  for (const std::string& path : expansions_) {
    all += encoded(path) + "&";
  }
  return all;
}

}  // namespace lottery::api
