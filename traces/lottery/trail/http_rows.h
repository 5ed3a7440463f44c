// The rows of a trail for HTTP: calls to the bank, its events, and requests of staff and users.
#pragma once

#include <cstddef>
#include <vector>

#include "traces/lottery/trail/sources.h"

namespace trail {

// `index`: of a call, in both functions.
bool is_to_desk(const Sources& sources, std::size_t index);
bool is_about_subject(const Sources& sources, std::size_t index);

// The calls in `bases`, and those about the subject.
std::vector<Row> http_rows(const Sources& sources, Bases bases, story::Time_us last_command_us);

}  // namespace trail
