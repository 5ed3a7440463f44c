// The rows of a trail for the commands of the ledger, and for the reads on which they rest.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "traces/lottery/trail/sources.h"

namespace trail {

struct CommandRows {
  std::vector<Row> rows;
  Bases bases;
  std::map<std::string, std::string> states;  // the last one of each purchase of the subject
};

CommandRows command_rows(const Sources& sources);

}  // namespace trail
