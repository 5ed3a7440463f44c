// Compose's variables: ${NAME} in values, and the files .env and env_file. Errors everywhere:
// faults::InputError.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>

namespace compose {

using Values = std::map<std::string, std::string>;

class Variables {
 public:
  // Null: it is not set.
  using Lookup = std::function<std::optional<std::string>(const std::string& name)>;

  explicit Variables(Lookup outside) : outside_(std::move(outside)) {}

  // From the first that has it: outside, `defaults`, `included`, the env file that is being read,
  // `implied`, `stand_ins`.
  std::optional<std::string> find(const std::string& name);
  // $NAME, ${NAME}, $$, and ${NAME-x} with - ? + or :- :? :+. `place`: for errors. `depth`: how
  // many defaults enclose it.
  std::string interpolated(std::string_view text, const std::string& place, std::size_t depth = 0);
  // Adds the lines NAME=VALUE or NAME: VALUE to `values`. A value may use those of `given`, and
  // else the earlier ones.
  void read_env_file(const std::string& path, Values& values, const Values& given = {});
  // The same for lines NAME=VALUE whose values are taken as they are.
  void read_raw_env_file(const std::string& path, Values& values);

  Values defaults;                   // of .env
  const Values* included = nullptr;  // FileScope::variables of the value that is being read
  Values implied;                    // COMPOSE_PROJECT_NAME
  std::map<std::string, std::optional<std::string>> used;  // what was asked of the outside
  std::set<std::string> missing;                           // that have counted as empty
  std::set<std::string> missing_in_secrets;  // the places of such variables, which are not named
  Values stand_ins;                          // for the secrets that a trace names
  std::set<std::string> stood_in;            // those of them that were needed
  Values found;                              // what find() has returned
  std::set<std::pair<std::string, std::string>> of_files;  // all names and values that were read

 private:
  std::string expanded(std::string_view inside, const std::string& place, std::size_t depth);
  std::string secret_value_in(std::string_view& rest, const std::string& place);
  std::string value_in(std::string_view& rest, const std::string& place);

  const Lookup outside_;
  Values of_env_file_;
};

}  // namespace compose
