// Chooses the calls that show a race, and puts them into words.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "properties/engine/observed/race.h"
#include "simnet/calls/footprints.h"
#include "system/text/redactor.h"

namespace story {

struct RacingCall {
  // One step of a call that takes several.
  struct Part {
    std::string sql;  // empty: the call has no other statement
    bool is_commit = false;
    std::optional<calls::Answer> answer = {};
    std::int64_t answered_us = calls::kNever;
  };

  std::size_t call = 0;
  std::size_t column = 0;
  std::int64_t at_us = 0;    // when it was let through to its callee
  bool is_request = false;   // the column's own, for which its other calls are made
  bool was_refused = false;  // a lock of SQLite
  std::optional<Part> part = {};
};

// For this long no column has gone on.
struct RacePause {
  std::size_t column = 0;  // that has moved last
  std::int64_t at_us = 0;
  std::int64_t lasts_ms = 0;
};

// A short race shows all calls. A longer one shows those that conflict, and of many conflicts those
// on data that two columns have read alike, since that is where a check goes stale.
Race race_of(std::vector<std::string> columns, std::vector<RacingCall> racing,
             const std::vector<calls::Call>& calls, calls::Footprints& footprints,
             const traces::Redactor& redactor, const std::optional<RacePause>& pause = {});

// The request of a call in one line. The columns of a SELECT and the middle of a long text are cut.
std::string brief_request(const calls::Call& call, const traces::Redactor& redactor);

}  // namespace story
