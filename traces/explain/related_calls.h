// Finds the calls that help to understand a given one. Calls are indices in Run::calls, and
// story::kNobody stands for none.
#pragma once

#include <vector>

#include "traces/explain/comparison.h"
#include "traces/explain/row_effects.h"

namespace run_diff {

// The latest earlier call of its site that asks the same of one order or payment, or was made for
// an earlier try of the same request.
std::size_t twin_of(const Comparison& compared, std::size_t call);

// At most two: a statement that has changed no row, and the reads whose values it has used or
// whose table it writes. One whose answer the passing run lacks comes first.
std::vector<std::size_t> basis_of(const Comparison& compared, const Run& run, std::size_t write);

// The request that has created what this one names in its path, such as a payment.
std::size_t creator_of(const Run& run, std::size_t call);

// The latest effect before this call on what it reads or writes. One on a row whose key the call
// names comes first.
std::size_t latest_write_before(const Run& run, const RowEffects& effects, std::size_t call);

// The request nearest to this effect that changes what the row refers to elsewhere, such as
// its payment. It has a token of the row in its path, other than the row's key.
std::size_t nearest_request_about(const Run& run, const Effect& effect);

// A read just before this write that has returned a value which only the write of the
// passing run has. The program had the right value at hand, and has written another.
std::size_t unused_read_of(const Run& run, std::size_t write, const story::CallRow& passing);

}  // namespace run_diff
