// The options of `drawproof check`, and its report.
#pragma once

#include <string>
#include <vector>

#include "faults/input.h"
#include "properties/linearizability/files/judge.h"

namespace cli {

struct CheckOptions : linearizability::Judging {
  std::vector<std::string> files;  // "-": standard input
  std::string configurations = "1048576";
  bool json = false;
};

void print_text(const CheckOptions& options, const std::string& file,
                const linearizability::CheckReport& report);
faults::Json to_json(const CheckOptions& options, const std::string& file,
                     const linearizability::CheckReport& report);

}  // namespace cli
