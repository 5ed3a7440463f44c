// Finds passwords and keys within a value, a command, or a file of settings or source code.
#pragma once

#include <iosfwd>

#include "traces/compose/project/project.h"

namespace compose {

// Shorter pieces of a secret, and its shorter encodings, would occur by chance.
inline constexpr std::size_t kDistinctive_bytes = 8;

struct Secret {
  std::string variable;
  std::string value;
  bool is_part = false;  // of the variable's value, as the password in a URL
};

bool is_secret_name(const std::string& name);

// A switch or a small count, which a replay needs as it was.
bool is_setting(const std::string& value);

// Such as "postgres" or "root", which other variables have for their own reasons.
bool is_plain_word(const std::string& value);

// Hiding such a value would garble other text, and so give it away. The keys of the mock provider
// are among them, because they are in the manual.
bool is_common(const std::string& value);

// Those within the value of a variable, such as a URL or a JSON object.
Words passwords_in(const std::string& value);

// `source`: names those that have no name of their own.
std::vector<Secret> secrets_in_line(const std::string& line, const std::string& source);

// Of a file of settings or source code. Only what looks like a password or a key counts.
std::vector<Secret> secrets_in_settings(const std::string& name, std::istream& lines,
                                        const SecretNames& listed);

}  // namespace compose
