#include "traces/compose/secrets.h"

#include <openssl/evp.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <sstream>

#include "traces/text.h"
#include "traces/writer.h"

namespace compose {
namespace {

// Programs check how such a key begins, so a stand-in keeps that.
constexpr std::array<std::string_view, 7> kKeyPrefixes{
    "sk_test_", "sk_live_", "rk_test_", "rk_live_", "whsec_", "ghp_", "github_pat_"};
// Shorter pieces of a secret, and its shorter encodings, would occur by chance.
constexpr std::size_t kDistinctive_bytes = 8;

std::string lower_case(std::string text) {
  std::ranges::transform(text, text.begin(), [](unsigned char c) { return std::tolower(c); });
  return text;
}

bool is_secret_name(const std::string& name) {
  std::string words = "_" + lower_case(name) + "_";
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

// A switch or a small count, which a replay needs as it was.
bool is_setting(const std::string& value) {
  static const std::set<std::string> kSwitches{"yes", "no", "true", "false", "on", "off", "none"};
  return kSwitches.contains(lower_case(value)) ||
         (value.size() <= 3 && value.find_first_not_of("0123456789") == std::string::npos);
}

std::string_view prefix_of(const std::string& key) {
  const auto* const found =
      std::ranges::find_if(kKeyPrefixes, [&](std::string_view it) { return key.starts_with(it); });
  return found == kKeyPrefixes.end() ? "" : *found;
}

bool is_secret(const std::string& name, const std::string& value, const SecretNames& listed) {
  const bool is_key = !prefix_of(value).empty() || value.find("PRIVATE KEY-----") != value.npos;
  return !value.empty() && !listed.not_secret.contains(name) &&
         (listed.secret.contains(name) || is_key || (is_secret_name(name) && !is_setting(value)));
}

// In scheme://user:PASSWORD@host, scheme://TOKEN@host, and password=PASSWORD.
Words passwords_in(const std::string& value) {
  constexpr std::size_t kToken_bytes = 16;
  Words passwords;
  for (std::size_t at = 0; (at = value.find("://", at)) != std::string::npos;) {
    at += 3;
    const std::string rest = value.substr(at, value.find_first_of("/ ", at) - at);
    const std::string user = rest.substr(0, rest.find('@') == rest.npos ? 0 : rest.rfind('@'));
    if (user.find(':') != std::string::npos || user.size() >= kToken_bytes) {
      passwords.push_back(user.substr(user.find(':') + 1));
    }
  }
  const std::string lower = lower_case(value);
  for (const std::string_view key : {"password=", "pwd="}) {
    for (std::size_t at = 0; (at = lower.find(key, at)) != std::string::npos;) {
      at += key.size();
      const bool is_quoted = value[at] == '\'' || value[at] == '"';
      const std::size_t end =
          is_quoted ? value.find(value[at], at + 1) : value.find_first_of(" ;&", at);
      at += is_quoted ? 1 : 0;
      passwords.push_back(value.substr(at, end - at));
    }
  }
  std::erase(passwords, "");
  return passwords;
}

// With DB_PASSWORD: ${WORD} in the file, WORD is a secret. A value that stands in the file itself
// is one only if the user says so.
void add_secrets_of_services(const std::vector<Service>& services, const Values& variables,
                             const SecretNames& listed, std::vector<Secret>& secrets) {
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
      if (is_whole && listed.secret.contains(name)) {
        secrets.push_back({name, value});
      }
    }
  }
}

std::string percent_decoded(const std::string& text) {
  std::string decoded;
  for (std::size_t i = 0; i < text.size(); ++i) {
    unsigned char code = 0;
    const bool is_escape =
        text[i] == '%' && i + 2 < text.size() &&
        std::from_chars(&text[i + 1], &text[i + 3], code, 16).ptr == &text[i + 3];
    decoded += is_escape ? static_cast<char>(code) : text[i];
    i += is_escape ? 2 : 0;
  }
  return decoded;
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
  Words forms{quoted.substr(1, quoted.size() - 2), ""};
  for (const unsigned char byte : value) {
    forms.back() += fmt::format("{:02x}", byte);
  }
  for (std::size_t offset = 0; offset < 3; ++offset) {
    forms.push_back(in_base64(value, offset));
    forms.push_back(traces::escaped(forms.back(), {{'+', "-"}, {'/', "_"}}));
  }
  std::istringstream lines(value);
  for (std::string line; std::getline(lines, line);) {
    forms.push_back(line);
  }
  std::erase_if(forms, [](const std::string& form) { return form.size() < kDistinctive_bytes; });
  return forms;
}

}  // namespace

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
  add_secrets_of_services(services, variables.found, listed, secrets);
  for (const auto& [name, value] : all) {
    for (const std::string& password :
         listed.not_secret.contains(name) ? Words() : passwords_in(value)) {
      secrets.push_back({name, password, true});
    }
  }
  return secrets;
}

traces::Redactor redactor_of(const std::vector<Secret>& secrets) {
  traces::Redactor redactor;
  for (const auto& [variable, value, is_part] : secrets) {
    const std::string name = is_part ? "${password of " + variable + "}" : "${" + variable + "}";
    for (const std::string& plain : {value, is_part ? percent_decoded(value) : value}) {
      redactor.add(plain, name);
      for (const std::string& form : encodings_of(plain)) {
        redactor.add(form, name);
      }
    }
  }
  return redactor;
}

Values with_stand_ins(const Values& variables, const std::vector<Secret>& secrets) {
  traces::Redactor replacer;
  for (const Secret& secret : secrets) {
    // Frameworks demand 32 bytes of a key.
    replacer.add(secret.value, fmt::format("{}stand-in-for-the-secret-value-of-{}",
                                           prefix_of(secret.value), secret.variable));
  }
  Values changed;
  for (const auto& [name, value] : variables) {
    const std::string stand_in = replacer.redacted(value);
    if (stand_in != value || std::ranges::count(secrets, name, &Secret::variable) != 0) {
      changed[name] = traces::legible(stand_in);
    }
  }
  return changed;
}

}  // namespace compose
