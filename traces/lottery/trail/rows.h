// All that has happened to the subject of a violation, and the choice of what fits on the paper.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "traces/causes/explanation.h"

namespace trail {

struct Row {
  // If there is too little room, the first kinds go first, and early rows before late ones.
  enum class Kind : std::uint8_t {
    idle,      // a command that has changed nothing
    read,      // a look at the bank, or its event
    lease,     // the ledger hands out work
    start,     // a user's command, or a fault that the explanation lists again below
    decision,  // any other command with news, the answer before it, a payment, or an act of staff
    failure,   // a call to the bank that has failed
    change,  // any other command that changes a record, the answer before it, or a call that moves
             // money
    essential  // money moves, a refund or payout is sent, or the violation names the command
  };

  commands::ExplainedStep step;
  Kind kind = Kind::read;
  bool is_change = false;  // of a record, so that equal rows before and after it stay apart
};

// With short ids (phrases.h).
Row row_of(story::Line line, const std::string& event, Row::Kind kind);

// In the order of time. Equal rows between two changes become one, and a first step counts what is
// left out.
std::vector<commands::ExplainedStep> fitted(std::vector<Row> rows, std::size_t most_lines);

}  // namespace trail
