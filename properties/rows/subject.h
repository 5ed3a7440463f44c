// The rows that a failed check is about. A trace notes them for its explanation, so they have no
// secrets.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "properties/rows/words.h"

namespace rows {

inline constexpr const char* kSubjectMember = "rows";  // of what a scenario notes of its programs

struct Subject {
  struct Item {
    std::string table;                                             // empty: it is a row of a query
    std::vector<std::pair<std::string, std::string>> values = {};  // by column; as value_words()
  };

  std::vector<std::string> tables = {};  // that the check reads
  std::vector<Item> rows = {};

  // `of`: has the names of its columns.
  void add(const std::string& table, const Table& of, const Row& row, const Clean& clean);
};

faults::Json to_json(const Subject& subject);
// Empty for anything that to_json() has not written.
Subject subject_from(const faults::Json& json);

}  // namespace rows
