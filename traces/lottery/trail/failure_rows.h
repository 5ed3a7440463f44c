// The rows of a trail for calls about the subject that have come to nothing: requests that a fault
// has lost within their caller, and calls to the ledger without an answer or an entry of the log.
#pragma once

#include <vector>

#include "traces/lottery/trail/sources.h"

namespace trail {

// As story::call_rows(), but without the answers that a fault has dropped within their callers.
std::vector<story::CallRow> calls_as_callers_saw_them(const story::Story& story,
                                                      const Notes& notes);

std::vector<Row> failure_rows(const Sources& sources);

}  // namespace trail
