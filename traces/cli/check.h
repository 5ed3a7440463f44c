// The options of `drawproof check`, and its report.
#pragma once

#include <string>
#include <vector>

#include "faults/input.h"
#include "properties/linearizability/check.h"

namespace cli {

struct CheckOptions {
  std::vector<std::string> files;  // "-": standard input
  std::string model;
  std::string format = "auto";  // jsonl, edn, auto
  bool key_independent = false;
  std::string initial;  // the initial state as JSON or EDN; empty: not given
  bool allow_negative = false;
  std::string configurations = "1048576";
  bool json = false;
};

void print_text(const CheckOptions& options, const std::string& file,
                const linearizability::CheckReport& report);
faults::Json to_json(const CheckOptions& options, const std::string& file,
                     const linearizability::CheckReport& report);

}  // namespace cli
