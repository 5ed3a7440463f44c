#include "simnet/calls/changes.h"

#include <algorithm>

namespace calls {

Change change_by(const Call& call, const std::vector<StatementFootprint>& statements) {
  const auto calls_stored_code = [](const StatementFootprint& it) {
    return it.effect.is_procedure || (!it.effect.functions.empty() && changes_data(it.footprint));
  };
  const bool is_script =
      call.protocol == Protocol::redis &&
      is_listed({Token::Kind::word, call.request.operation}, " EVAL EVALSHA FCALL ");
  const bool is_idle = call.answer && (call.answer->has_failed || call.answer->changed_rows == 0);
  if (!call.request.writes.empty() && !is_idle) {
    return Change::certain;
  }
  return is_script || std::ranges::any_of(statements, calls_stored_code) ? Change::unknown
                                                                         : Change::none;
}

}  // namespace calls
