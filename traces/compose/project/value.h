// Reads the values of a Compose file. Errors everywhere: faults::InputError with line, column and
// key.
#pragma once

#include "traces/compose/project/project.h"
#include "traces/compose/project/secrets.h"
#include "traces/compose/project/yaml.h"

namespace compose {

// What all values of one file share.
struct Reading {
  Variables variables;
  Project& project;
  std::set<std::string> ignored = {};  // keys
  SecretNames listed = {};

  // Those of the variables that were read so far.
  std::vector<Secret> secrets() const { return find_secrets(variables, listed, project.services); }
};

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
  // From the folder of the Compose file; `~` is the home folder.
  std::string real_path(const std::string& written) const;
  // A list as it is, a text split as a shell would.
  Words command() const;

  std::vector<Value> items() const;  // of a list; else itself, unless it is null
  std::vector<Value> members() const;
  // REQUIRES: allow() was called.
  Value operator[](const std::string& name) const;
  // Refuses a map with other keys than `known`, `ignored`, and those that begin with x-. Null
  // counts as an empty map.
  void allow(const Words& known, const Words& ignored = {}) const;

  [[noreturn]] void fail(const std::string& what) const;
  [[noreturn]] void expected(const std::string& what) const;

  Reading& reading;
  const Node& node;
  const std::string key;
};

}  // namespace compose
