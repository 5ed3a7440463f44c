// Reads the values of a Compose file. Errors everywhere: faults::InputError with line, column and
// key.
#pragma once

#include "traces/compose/project/project.h"
#include "traces/compose/project/secrets.h"
#include "traces/compose/project/yaml.h"

namespace compose {

// What all values of one project share.
struct Reading {
  Variables variables;
  Project& project;
  std::set<std::string> ignored = {};  // keys
  SecretNames listed = {};
  std::vector<Secret> secrets_of_files = {};  // of the key `secrets`
  std::set<std::string> public_names = {};    // of the project and its services
  bool is_survey = false;                     // as in ReadOptions

  // Those of the variables and files that were read so far.
  std::vector<Secret> secrets() const;
  // Without those among `public_names`, because replacing such a value would give it away.
  std::vector<Secret> hidden_secrets() const;
  // Calls `read`. For `drawproof init` (is_survey), a faults::InputError is caught and added to
  // Project::problems, which keeps the first 1,000.
  void attempt(const std::function<void()>& read);
};

// While it lives, variables are also looked for in the .env of the node's own project.
class InScope {
 public:
  InScope(Variables& variables, const Node& node)
      : variables_(variables), before_(variables.included) {
    variables.included = node.scope ? &node.scope->variables : before_;
  }
  ~InScope() { variables_.included = before_; }
  InScope(const InScope&) = delete;
  InScope& operator=(const InScope&) = delete;

 private:
  Variables& variables_;
  const Values* const before_;
};

Words split_at(char separator, const std::string& text);

class Value {
 public:
  Value(Reading& reading, const Node& node, std::string key)
      : reading(reading), node(node), key(std::move(key)) {}

  // False for a member that is missing or null.
  explicit operator bool() const { return node.kind != Node::Kind::null; }
  bool is_list() const { return node.kind == Node::Kind::list; }
  bool is_map() const { return node.kind == Node::Kind::map; }

  std::string text() const;  // with the values of its variables
  std::string text_or(const std::string& otherwise) const { return *this ? text() : otherwise; }
  std::size_t choice(const Words& words) const;  // the position of its text
  bool is_true() const;                          // null is false
  std::uint64_t number(std::uint64_t low, std::uint64_t high) const;
  simnet::Duration duration() const;  // "1m30s"; at most 12 hours
  // From the folder of its file (FileScope); `~` is the home folder. The first need not exist.
  std::string path(const std::string& written) const;
  std::string real_path(const std::string& written) const;
  // An absolute path in a container, in its normal form.
  std::string guest_path(const std::string& written) const;
  // A list as it is, a text split as a shell would.
  Words command() const;

  std::vector<Value> items() const;  // of a list; else itself, unless it is null
  std::vector<Value> members() const;
  // REQUIRES: allow() was called.
  Value operator[](const std::string& name) const;
  // Refuses a map with other keys than `known`, `ignored`, and those that begin with x-. Null
  // counts as an empty map.
  void allow(const Words& known, const Words& ignored = {}) const;

  // For what would change the behaviour of a service, and is not simulated. It is an error, except
  // in the run of a trace, which an earlier release may have made without it.
  void refuse(const std::string& why) const;
  [[noreturn]] void fail(const std::string& what) const;
  [[noreturn]] void expected(const std::string& what) const;

  Reading& reading;
  const Node& node;
  const std::string key;
};

}  // namespace compose
