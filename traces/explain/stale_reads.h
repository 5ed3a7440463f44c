// Finds the writes that rest on a read which another commit has made untrue.
#pragma once

#include <vector>

#include "traces/explain/row_effects.h"

namespace run_diff {

// The calls of the request or job of this call, in their order. A job is a series of calls that a
// machine makes for no request, each right after the answer to the previous one.
std::vector<std::size_t> calls_of_actor(const Run& run, std::size_t call);

struct StaleRead {
  std::size_t read = 0;
  std::size_t effect = 0;  // of another request or job, on a row that it has read or would have
  // The next write of the reader: to the same row or table if there is one, even if it changes no
  // row.
  std::size_t write = 0;
  bool is_read_again = false;  // after that commit, and before the write
};

// The other commit comes between read and write, or its statement came before the read and was not
// committed yet. There is one for each read, at most.
std::vector<StaleRead> stale_reads(const Run& run, const RowEffects& effects);

}  // namespace run_diff
