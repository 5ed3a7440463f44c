#include "system/text/secret_forms.h"

#include <algorithm>
#include <array>
#include <cctype>

namespace traces {
namespace {

constexpr std::size_t kNowhere = std::string_view::npos;

// Of Stripe, GitHub, GitLab, Slack and SendGrid, and the access key ids of AWS.
constexpr std::array<std::string_view, 14> kKeyPrefixes{
    "sk_test_", "sk_live_",    "rk_test_", "rk_live_", "whsec_", "ghp_", "gho_",
    "ghs_",     "github_pat_", "glpat-",   "xoxb-",    "xoxp-",  "SG.",  "AKIA"};

struct Range {
  std::size_t begin = 0;
  std::size_t end = 0;

  bool is_empty() const { return end <= begin; }
};

bool is_letter_or_digit(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0; }
bool is_in_name(char c) { return is_letter_or_digit(c) || c == '_' || c == '-' || c == '.'; }

std::size_t end_of_name(std::string_view text, std::size_t at) {
  while (at < text.size() && is_in_name(text[at])) {
    ++at;
  }
  return at;
}

// The keys of the mock provider, such as sk_test_1, are too short to be real ones.
Range key_at(std::string_view text, std::size_t at) {
  constexpr std::size_t kShortest_bytes = 8;  // after the prefix
  const std::string_view prefix = key_prefix_of(text.substr(at));
  std::size_t end = end_of_name(text, at);
  while (end > at && text[end - 1] == '.') {
    --end;
  }
  const bool is_key = !prefix.empty() && end >= at + prefix.size() + kShortest_bytes;
  return is_key ? Range{.begin = at, .end = end} : Range();
}

// `at`: behind the name.
Range value_of_name(std::string_view text, std::size_t at) {
  const std::string_view rest = text.substr(at);
  const bool is_json = rest.starts_with("\":") || rest.starts_with("':");
  if (!is_json && (!rest.starts_with('=') || rest.starts_with("=="))) {
    return {};
  }
  std::size_t begin = is_json ? text.find_first_not_of(' ', at + 2) : at + 1;
  if (begin >= text.size()) {
    return {};
  }
  const char quote = text[begin] == '"' || text[begin] == '\'' ? text[begin++] : '\0';
  // A placeholder of SQL, or a value that is hidden already.
  const bool is_placeholder =
      begin == text.size() || text.substr(begin).starts_with("${") ||
      (quote == '\0' && std::string_view("$?%:@").find(text[begin]) != kNowhere &&
       end_of_name(text, begin + 1) <= begin + 3);
  if (is_placeholder || (is_json && quote == '\0')) {
    return {};
  }
  const std::size_t end = quote == '\0' ? text.find_first_of(" \t\r\n&;,\"')}", begin)
                                        : text.find_first_of(std::string{quote, '\n'}, begin);
  return {.begin = begin, .end = std::min(end, text.size())};
}

// In scheme://user:PASSWORD@host. `at`: behind the scheme.
Range password_of_url(std::string_view text, std::size_t at) {
  constexpr std::string_view kSeparator = "://";
  if (!text.substr(at).starts_with(kSeparator)) {
    return {};
  }
  at += kSeparator.size();
  const std::string_view authority = text.substr(at, text.find_first_of("/ \t\r\n\"'", at) - at);
  const std::size_t colon = authority.find(':');
  const std::size_t sign = authority.rfind('@');
  if (colon == kNowhere || sign == kNowhere || authority.find("${") != kNowhere) {
    return {};
  }
  // Hiding a password that is also the user's name would give it away.
  const bool is_name = authority.substr(0, colon) == authority.substr(colon + 1, sign - colon - 1);
  return is_name ? Range() : Range{.begin = at + colon + 1, .end = at + sign};
}

// What follows the first line of a key in PEM, up to its last line or the end of the text.
Range private_key_at(std::string_view text, std::size_t at) {
  constexpr std::string_view kMark = "KEY-----";
  constexpr std::string_view kBefore = "PRIVATE ";
  if (!text.substr(at).starts_with(kMark) || !text.substr(0, at).ends_with(kBefore) ||
      text.substr(std::min(text.rfind("-----", at), at)).starts_with("-----END")) {
    return {};
  }
  const std::size_t begin = at + kMark.size();
  return {.begin = begin, .end = std::min(text.find("-----END", begin), text.size())};
}

// Calls `visit` with the beginning and the end of each word. It returns where to go on.
template <class Visit>
void for_each_word(std::string_view text, Visit visit) {
  for (std::size_t at = 0; at < text.size();) {
    at = is_letter_or_digit(text[at]) ? visit(at, end_of_name(text, at)) : at + 1;
  }
}

}  // namespace

std::string_view key_prefix_of(std::string_view text) {
  const auto* const found =
      std::ranges::find_if(kKeyPrefixes, [&](std::string_view it) { return text.starts_with(it); });
  return found == kKeyPrefixes.end() ? "" : *found;
}

bool names_a_password(std::string_view name) {
  constexpr std::array<std::string_view, 14> kEndings{
      "password", "passwd",       "passphrase",  "secret",      "secretkey",
      "apikey",   "accesskey",    "privatekey",  "accesstoken", "authtoken",
      "apitoken", "refreshtoken", "requirepass", "credential"};
  std::string letters;
  for (const char c : name) {
    if (is_letter_or_digit(c)) {
      letters += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    }
  }
  return std::ranges::any_of(kEndings, [&](std::string_view it) { return letters.ends_with(it); });
}

std::string without_known_forms(std::string_view text) {
  std::string result;
  std::size_t copied = 0;
  for_each_word(text, [&](std::size_t begin, std::size_t end) {
    Range secret = key_at(text, begin);
    secret = secret.is_empty() ? private_key_at(text, begin) : secret;
    secret = secret.is_empty() ? password_of_url(text, end) : secret;
    if (secret.is_empty()) {
      const Range value = value_of_name(text, end);
      secret =
          !value.is_empty() && names_a_password(text.substr(begin, end - begin)) ? value : secret;
    }
    if (secret.is_empty()) {
      return end;
    }
    result.append(text.substr(copied, secret.begin - copied)).append("${secret}");
    copied = secret.end;
    return secret.end;
  });
  return result.append(text.substr(copied));
}

std::vector<std::string> known_keys_in(std::string_view text) {
  std::vector<std::string> keys;
  for_each_word(text, [&](std::size_t begin, std::size_t end) {
    if (const Range key = key_at(text, begin); !key.is_empty()) {
      keys.emplace_back(text.substr(key.begin, key.end - key.begin));
    }
    return end;
  });
  return keys;
}

}  // namespace traces
