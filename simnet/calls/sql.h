// What an SQL statement does, as far as its tokens tell.
//
// Limits: it knows no schema. So it misses the tables behind views, triggers, functions and foreign
// keys, and takes equal names in two schemas for one table. Of the tables that MySQL's UPDATE and
// DELETE join, only the first counts as written.
#pragma once

#include <string_view>

#include "simnet/calls/call.h"
#include "simnet/calls/sql_tokens.h"

namespace calls {

struct Statement {
  // In its operation each value is a ?, and so is a list of values. Its parameters are the
  // literals.
  Request request;
  std::size_t placeholders = 0;
  bool rolls_back = false;  // the whole transaction, not to a savepoint
};

// `sql` may have several statements.
Statement analyse(std::string_view sql, Dialect dialect);

}  // namespace calls
