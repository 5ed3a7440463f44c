// Decides which values in a project's variables and files are secrets. docs/reference/compose.md
// has the rules.
#pragma once

#include <iosfwd>

#include "traces/compose/project/project.h"

namespace compose {

struct Secret {
  std::string variable;
  std::string value;
  bool is_part = false;  // of the variable's value, as the password in a URL
};

bool is_secret_name(const std::string& name);

std::vector<Secret> find_secrets(const Variables& variables, const SecretNames& listed,
                                 const std::vector<Service>& services);

// All of the content, and each password within it.
std::vector<Secret> secrets_in_file(const std::string& name, const std::string& content);

// Of a file of settings or source code. Only what looks like a password or a key counts.
std::vector<Secret> secrets_in_settings(const std::string& name, std::istream& lines,
                                        const SecretNames& listed);

// Those of a mounted file that a service opens.
void hide_secrets_of_file(const std::string& path, const SecretNames& listed,
                          traces::Redactor& redactor);

// Replaces each value, also in base64 and in hexadecimal, by the name of its variable.
traces::Redactor redactor_of(const std::vector<Secret>& secrets);

// Those of the variables that have a secret in their value, with a made-up one in its place.
Values with_stand_ins(const Values& variables, const std::vector<Secret>& secrets,
                      const SecretNames& listed);

}  // namespace compose
