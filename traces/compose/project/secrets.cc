#include "traces/compose/project/secrets.h"

#include <openssl/evp.h>
#include <filesystem>
#include <fstream>

#include <algorithm>
#include <array>
#include <span>
#include <sstream>
#include <utility>

#include "traces/percent.h"
#include "traces/secret_forms.h"
#include "traces/text.h"
#include "traces/writer.h"

namespace compose {
namespace {

constexpr std::size_t kShortestInBase64_bytes = 6;

bool is_secret(const std::string& name, const std::string& value, const SecretNames& listed) {
  const bool is_key =
      !traces::key_prefix_of(value).empty() || value.find("PRIVATE KEY-----") != value.npos;
  return !value.empty() && !listed.not_secret.contains(name) &&
         (listed.secret.contains(name) || is_key || (is_secret_name(name) && !is_setting(value)));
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
