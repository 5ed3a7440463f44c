#include "traces/compose/project/secrets.h"

#include <openssl/evp.h>
#include <filesystem>
#include <fstream>

#include <algorithm>
#include <array>
#include <cctype>
#include <span>
#include <sstream>
#include <utility>

#include "properties/engine/trace/writer.h"
#include "simnet/calls/bytes.h"
#include "system/text/percent.h"
#include "system/text/secret_forms.h"
#include "system/text/text.h"
#include "traces/compose/project/value.h"

namespace compose {
namespace {

// Shorter pieces of a secret, and its shorter encodings, would occur by chance.
constexpr std::size_t kDistinctive_bytes = 8;
constexpr std::size_t kShortestInBase64_bytes = 6;

// A switch or a small count, which a replay needs as it was.
bool is_setting(const std::string& value) {
  static const std::set<std::string> kSwitches{"yes", "no", "true", "false", "on", "off", "none"};
  return kSwitches.contains(calls::lower_case(value)) ||
         (value.size() <= 3 && value.find_first_not_of("0123456789") == std::string::npos);
}

// Such as "postgres" or "root", which other variables have for their own reasons.
bool is_plain_word(const std::string& value) {
  return value.size() <= kDistinctive_bytes &&
         std::ranges::all_of(value, [](unsigned char c) { return std::islower(c) != 0; });
}

// Hiding such a value would garble other text, and so give it away. The keys of the mock provider
// are in the manual.
bool is_common(const std::string& value) {
  return is_plain_word(value) || is_setting(value) || value == "sk_test_1" || value == "whsec_test";
}

bool has_any(const std::string& text, int (*is_of_class)(int)) {
  return std::ranges::any_of(text, [&](unsigned char c) { return is_of_class(c) != 0; });
}

// Unlike a word or a version, it mixes letters with digits, or is long and mixes both cases.
bool looks_random(const std::string& text, std::size_t shortest) {
  constexpr std::size_t kWithoutDigits_bytes = 20;
  return text.size() >= shortest && has_any(text, isalpha) &&
         (has_any(text, isdigit) || (text.size() >= kWithoutDigits_bytes &&
                                     has_any(text, isupper) && has_any(text, islower)));
}

// In https://hooks.example.com/services/TOKEN. A path at one of the project's services has none.
void add_tokens_of_paths(const std::string& value, Words& passwords) {
  constexpr std::size_t kShortest_bytes = 10;
  std::istringstream words(traces::escaped(value, {{',', " "}}));
  for (std::string word; words >> word;) {
    const std::size_t scheme = word.find("://");
    if (scheme == std::string::npos) {
      continue;
    }
    const Words parts =
        split_at('/', word.substr(scheme + 3, word.find_first_of("?#") - (scheme + 3)));
    if (parts.empty() || parts.front().find('.') == std::string::npos) {
      continue;
    }
    std::copy_if(parts.begin() + 1, parts.end(), std::back_inserter(passwords),
                 [](const std::string& part) {
                   return looks_random(part, kShortest_bytes) &&
                          part.find_first_of(".@") == std::string::npos;
                 });
  }
}

bool is_secret(const std::string& name, const std::string& value, const SecretNames& listed) {
  const bool is_key =
      !traces::key_prefix_of(value).empty() || value.find("PRIVATE KEY-----") != value.npos;
  return !value.empty() && !listed.not_secret.contains(name) &&
         (listed.secret.contains(name) || is_key || (is_secret_name(name) && !is_setting(value)));
}

// In scheme://user:PASSWORD@host, scheme://TOKEN@host, and Go's user:PASSWORD@tcp(host). People
// often leave a / or an @ in the password unescaped.
void add_passwords_of_urls(const std::string& value, Words& passwords) {
  constexpr std::size_t kToken_bytes = 16;
  std::istringstream words(traces::escaped(value, {{',', " "}}));
  for (std::string word; words >> word;) {
    const std::size_t scheme = word.find("://");
    if (scheme == word.npos && word.find("@tcp(") == word.npos &&
        word.find("@unix(") == word.npos) {
      continue;
    }
    const std::string rest = word.substr(scheme == word.npos ? 0 : scheme + 3);
    const std::string user = rest.substr(0, rest.find('@') == rest.npos ? 0 : rest.rfind('@'));
    const std::size_t colon = user.find(':');
    const std::string password = user.substr(colon + 1);  // all of it, if there is no colon
    const std::size_t after_port = password.find_first_not_of("0123456789");
    const bool is_path = user.find('/') < colon ||
                         (after_port > 0 && after_port != user.npos && password[after_port] == '/');
    if (!is_path && (colon != user.npos || user.size() >= kToken_bytes)) {
      passwords.push_back(password);
    }
  }
}

// In password=PASSWORD and "token": "TOKEN", by the name before it.
void add_named_passwords(const std::string& value, Words& passwords) {
  for (std::size_t at = 0; (at = value.find_first_of("=:", at + 1)) != std::string::npos;) {
    const bool is_json = value[at] == ':';
    if (is_json && value[at - 1] != '"') {
      continue;
    }
    const std::string before = value.substr(0, is_json ? at - 1 : at);
    const std::string name = before.substr(before.find_last_of(" ;&?,{\"") + 1);
    std::size_t begin = std::min(value.find_first_not_of(' ', at + 1), value.size());
    const char quote = value[begin] == '\'' || value[begin] == '"' ? value[begin++] : '\0';
    const std::size_t end =
        quote != '\0' ? value.find(quote, begin) : value.find_first_of(" ;&", begin);
    if (const std::string password = value.substr(begin, end - begin);
        is_secret_name(calls::lower_case(name)) && !is_setting(password) &&
        (!is_json || quote != '\0')) {
      passwords.push_back(password);
    }
  }
}

Words passwords_in(const std::string& value) {
  Words passwords;
  add_passwords_of_urls(value, passwords);
  add_named_passwords(value, passwords);
  add_tokens_of_paths(value, passwords);
  std::ranges::move(traces::known_keys_in(value), std::back_inserter(passwords));
  if (constexpr std::string_view kBearer = "Bearer "; value.starts_with(kBearer)) {
    passwords.push_back(value.substr(kBearer.size()));
  }
  std::erase(passwords, "");
  return passwords;
}

// The literal that follows the name at [begin, end) of a line of settings, source code or shell:
// NAME=VALUE, "NAME": "VALUE", define('NAME', 'VALUE'), --NAME VALUE. Empty: there is none.
std::string literal_after(const std::string& line, std::size_t begin, std::size_t end) {
  constexpr std::size_t kShortest_bytes = 6;
  const std::size_t first = line.find_first_not_of(" \t\"']=:>,", end);
  if (first == std::string::npos || first == end) {
    return {};
  }
  const std::string gap = line.substr(end, first - end);
  const bool is_quoted = gap.size() > 1 && (gap.back() == '"' || gap.back() == '\'');
  const std::size_t last =
      is_quoted ? line.find(gap.back(), first) : line.find_first_of(" \t;&<\"'", first);
  std::string value = line.substr(first, last - first);
  const bool is_expression =
      is_quoted
          ? value.starts_with('$') || value.find("${") != std::string::npos || value.ends_with('}')
          : value.find_first_of("$({[,") != std::string::npos || value.starts_with('-');
  // Without quotes, source code names a variable there. Settings have no space before "=".
  const bool is_assigned =
      is_quoted ? gap.find_first_of("=:") != std::string::npos : begin == 0 && gap == "=";
  const bool is_literal = is_assigned || line[begin] == '-' || looks_random(value, kShortest_bytes);
  return !is_expression && is_literal && value.size() >= kShortest_bytes ? value : "";
}

// In PASSWORD = getenv("X", "WORD"), name="password" value="WORD" and "tokens": ["WORD"].
Words quoted_tokens_in(const std::string& rest_of_line) {
  Words tokens = split_at('"', traces::escaped(rest_of_line, {{'\'', "\""}}));
  std::erase_if(tokens, [](const std::string& it) {
    return !looks_random(it, kDistinctive_bytes) || !has_any(it, islower) ||
           it.find_first_of(" ${(),:") != std::string::npos;
  });
  return tokens;
}

// `source`: names those that have no name of their own.
std::vector<Secret> secrets_in_line(const std::string& line, const std::string& source) {
  constexpr std::size_t kToken_bytes = 2 * kDistinctive_bytes;
  const auto is_in_name = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '_' || c == '-';
  };
  std::vector<Secret> secrets;
  for (auto at = line.begin(); (at = std::find_if(at, line.end(), is_in_name)) != line.end();) {
    const auto begin = std::exchange(at, std::find_if_not(at, line.end(), is_in_name));
    const std::string name(begin, at);
    const bool is_password = traces::names_a_password(name) || calls::lower_case(name) == "pass";
    const bool is_token = name == "Bearer" || (is_secret_name(name) &&
                                               !calls::lower_case(name).starts_with("idempotency"));
    if (!is_password && !is_token && name != "-u") {
      continue;
    }
    const std::string value = literal_after(line, begin - line.begin(), at - line.begin());
    const bool is_named = !name.starts_with('-') && name != "Bearer";
    if (name == "-u") {  // curl's USER:PASSWORD
      const std::string password =
          value.find(':') == std::string::npos ? "" : value.substr(value.find(':') + 1);
      if (looks_random(password, kDistinctive_bytes)) {
        secrets.push_back({source, password, true});
      }
    } else if (is_password ? !value.empty() : looks_random(value, kToken_bytes)) {
      secrets.push_back({is_named ? name : source, value, !is_named});
    } else if (is_password || name.ends_with("tokens")) {
      for (const std::string& token : quoted_tokens_in({at, line.end()})) {
        secrets.push_back({name, token});
      }
    }
  }
  Words parts = traces::known_keys_in(line);
  add_passwords_of_urls(line, parts);
  add_tokens_of_paths(traces::escaped(line, {{'"', " "}, {'\'', " "}}), parts);
  for (const std::string& part : parts) {
    if (!part.empty() && part.find_first_of("${%") != 0) {
      secrets.push_back({source, part, true});
    }
  }
  std::erase_if(secrets, [](const Secret& it) { return is_common(it.value); });
  return secrets;
}

// With DB_PASSWORD: ${WORD} in the file, WORD is a secret. A value that stands in the file itself
// has the name of its entry.
void add_secrets_of_services(const std::vector<Service>& services, const Values& variables,
                             const SecretNames& listed, std::vector<Secret>& secrets,
                             std::vector<Secret>& of_services) {
  for (const Service& service : services) {
    for (const std::string& entry : service.program.environment.value_or(Words())) {
      const std::string name = entry.substr(0, entry.find('='));
      const std::string value = entry.substr(name.size() + 1);
      const bool is_whole = is_secret(name, value, listed);
      const Words parts = is_whole ? Words{value} : passwords_in(value);
      for (const auto& [outer, given] : variables) {
        const auto is_in = [&given = given](const std::string& part) {
          return part == given ||
                 (given.size() >= kDistinctive_bytes && part.find(given) != part.npos);
        };
        if (!listed.not_secret.contains(outer) && std::ranges::any_of(parts, is_in)) {
          secrets.push_back({outer, given});
        }
      }
      for (const std::string& part : listed.not_secret.contains(name) ? Words() : parts) {
        if (listed.secret.contains(name) || !is_common(part)) {
          of_services.push_back({name, part, !is_whole});
        }
      }
    }
    const std::string command =
        fmt::format("{} ; {}", fmt::join(service.program.arguments, " "),
                    fmt::join(service.health ? service.health->command : Words(), " "));
    std::ranges::move(secrets_in_line(command, "the command of " + service.name),
                      std::back_inserter(of_services));
  }
}

// The characters that depend only on the value, when `offset` bytes stand before it.
std::string in_base64(const std::string& value, std::size_t offset) {
  const std::string bytes = std::string(offset, '\0') + value;
  std::string text(bytes.size() / 3 * 4 + 5, '\0');
  EVP_EncodeBlock(reinterpret_cast<unsigned char*>(text.data()),
                  reinterpret_cast<const unsigned char*>(bytes.data()),
                  static_cast<int>(bytes.size()));
  return text.substr(0, bytes.size() * 4 / 3).substr((offset * 4 + 2) / 3);
}

Words encodings_of(const std::string& value) {
  const std::string quoted = faults::Json(traces::legible(value)).dump(-1, ' ', true);
  const std::span bytes(reinterpret_cast<const unsigned char*>(value.data()), value.size());
  Words forms{quoted.substr(1, quoted.size() - 2), fmt::format("{:02x}", fmt::join(bytes, "")),
              fmt::format("{:02X}", fmt::join(bytes, ""))};
  // The lines of a key, the items of a list, and what follows Laravel's "base64:".
  std::istringstream pieces(traces::escaped(value, {{',', "\n"}, {':', "\n"}}));
  for (std::string piece; std::getline(pieces, piece);) {
    forms.push_back(piece);
  }
  std::erase_if(forms, [](const std::string& form) { return form.size() < kDistinctive_bytes; });
  for (std::size_t offset = 0; offset < 3 && value.size() >= kShortestInBase64_bytes; ++offset) {
    forms.push_back(in_base64(value, offset));
    forms.push_back(traces::escaped(forms.back(), {{'+', "-"}, {'/', "_"}}));
  }
  return forms;
}

// A secret with spaces becomes several arguments of a command, so its words are hidden too.
Words long_words_of(const std::string& value) {
  constexpr std::size_t kShortest_bytes = 6;
  Words words = value.find('\n') == std::string::npos ? split_at(' ', value) : Words();
  std::erase_if(words, [&](const std::string& word) {
    return word.size() < kShortest_bytes || word == value || word == "Bearer";
  });
  return words;
}

void add_to(traces::Redactor& redactor, const std::vector<Secret>& secrets) {
  for (const auto& [variable, value, is_part] : secrets) {
    const std::string name = is_part ? "${password of " + variable + "}" : "${" + variable + "}";
    for (const std::string& plain : {value, is_part ? traces::percent_decoded(value) : value}) {
      redactor.add(plain, name);
      for (const std::string& form : encodings_of(plain)) {
        redactor.add(form, name);
      }
    }
    for (const std::string& word : long_words_of(value)) {
      redactor.add(word, name);
    }
  }
}

}  // namespace

bool is_secret_name(const std::string& name) {
  std::string words = "_" + calls::lower_case(name) + "_";
  std::ranges::replace_if(words, [](unsigned char c) { return std::isalnum(c) == 0; }, '_');
  const auto has = [&](const char* part) { return words.find(part) != std::string::npos; };
  const auto ends_with = [&](const char* word) {
    return words.ends_with(fmt::format("_{}_", word));
  };
  constexpr std::array kOfSecrets{"password",   "passwd",    "passphrase", "secret", "token",
                                  "credential", "apikey",    "_pass_",     "_pw_",   "_pwd_",
                                  "_key_",      "_keys_",    "_salt_",     "_auth_", "_pepper_",
                                  "_cookie_",   "accesskey", "privatekey"};
  constexpr std::array kOfSettings{"file",    "path", "dir",    "url",     "uri",    "host",
                                   "port",    "name", "user",   "type",    "mode",   "method",
                                   "timeout", "ttl",  "length", "enabled", "domain", "prefix"};
  return name != "PWD" && std::ranges::any_of(kOfSecrets, has) && !has("_public_") &&
         !has("_publishable_") && std::ranges::none_of(kOfSettings, ends_with);
}

std::vector<Secret> find_secrets(const Variables& variables, const SecretNames& listed,
                                 const std::vector<Service>& services) {
  std::vector<std::pair<std::string, std::string>> all(variables.found.begin(),
                                                       variables.found.end());
  all.insert(all.end(), variables.of_files.begin(), variables.of_files.end());
  std::vector<Secret> secrets;
  for (const auto& [name, value] : all) {
    if (is_secret(name, value, listed)) {
      secrets.push_back({name, value});
    }
  }
  std::vector<Secret> of_services;
  add_secrets_of_services(services, variables.found, listed, secrets, of_services);
  for (const auto& [name, value] : all) {
    for (const std::string& password :
         listed.not_secret.contains(name) ? Words() : passwords_in(value)) {
      secrets.push_back({name, password, true});
    }
  }
  // The first name of a value counts, and that of its variable tells a user more.
  std::ranges::move(of_services, std::back_inserter(secrets));
  return secrets;
}

std::vector<Secret> secrets_in_file(const std::string& name, const std::string& content) {
  std::vector<Secret> secrets{{name, content}};
  std::istringstream lines(traces::escaped(content, {{'\r', ""}}));
  for (std::string line; std::getline(lines, line);) {
    for (const std::string& password : passwords_in(line)) {
      secrets.push_back({name, password, true});
    }
  }
  return secrets;
}

std::vector<Secret> secrets_in_settings(const std::string& name, std::istream& lines,
                                        const SecretNames& listed) {
  constexpr std::size_t kLongestLine_bytes = 4096;
  const bool is_pgpass = name.ends_with("pgpass");
  std::vector<Secret> secrets;
  std::string above;  // a key of YAML whose value stands in the next line
  bool is_in_private_key = false;
  for (std::string line; std::getline(lines, line) && line.find('\0') == std::string::npos;) {
    line.resize(std::min(line.find_last_not_of('\r') + 1, kLongestLine_bytes));
    std::ranges::move(secrets_in_line(above + line, name), std::back_inserter(secrets));
    const std::size_t last = line.find_last_not_of(" |>-");
    above = last != std::string::npos && line[last] == ':' ? line.substr(0, last + 1) : "";
    const std::string value = is_pgpass ? line.substr(line.rfind(':') + 1) : line;
    const bool is_bare = is_secret_name(name) && looks_random(line, kDistinctive_bytes) &&
                         line.find_first_of(" \t:;(\"'") == std::string::npos &&
                         std::min(line.find('='), line.size()) + 2 >= line.size();
    if (line.find("PRIVATE KEY-----") != std::string::npos) {
      is_in_private_key = line.starts_with("-----BEGIN");
    } else if ((is_in_private_key || is_pgpass || is_bare) && !is_common(value)) {
      secrets.push_back({name, value, true});
    }
  }
  std::erase_if(secrets, [&](const Secret& it) { return listed.not_secret.contains(it.variable); });
  return secrets;
}

void hide_secrets_of_file(const std::string& path, const SecretNames& listed,
                          traces::Redactor& redactor) {
  constexpr std::uintmax_t kLargest_bytes = 256 << 10;
  constexpr std::array kOfLibraries{"/node_modules/", "/vendor/", "/site-packages/"};
  const auto is_below = [&](const char* folder) { return path.find(folder) != std::string::npos; };
  if (std::error_code error; std::ranges::any_of(kOfLibraries, is_below) ||
                             std::filesystem::file_size(path, error) > kLargest_bytes) {
    return;
  }
  std::ifstream lines(path);
  add_to(redactor, secrets_in_settings(std::filesystem::path(path).filename(), lines, listed));
}

traces::Redactor redactor_of(const std::vector<Secret>& secrets) {
  traces::Redactor redactor;
  redactor.hide_known_forms();
  add_to(redactor, secrets);
  return redactor;
}

Values with_stand_ins(const Values& variables, const std::vector<Secret>& secrets,
                      const SecretNames& listed) {
  Values changed;
  for (const auto& [name, value] : variables) {
    traces::Redactor replacer;
    for (const Secret& secret : secrets) {
      // Programs check how a key begins, and frameworks demand 32 bytes. One value has one
      // stand-in, whichever variable has it.
      const Secret& first = *std::ranges::find(secrets, secret.value, &Secret::value);
      if (secret.variable == name || !is_plain_word(secret.value)) {
        replacer.add(secret.value, fmt::format("{}stand-in-for-the-secret-value-of-{}",
                                               traces::key_prefix_of(first.value), first.variable));
      }
    }
    const std::string stand_in = replacer.redacted(value);
    if (!listed.not_secret.contains(name) &&
        (stand_in != value || std::ranges::count(secrets, name, &Secret::variable) != 0)) {
      changed[name] = traces::legible(stand_in);
    }
  }
  return changed;
}

}  // namespace compose
