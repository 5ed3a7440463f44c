// The memory of SQLite: free lists by size, which cost a third of malloc() and free(). SQLite asks
// for many small blocks, because Debian's build leaves out its own pools (SQLITE_OMIT_LOOKASIDE).
//
// Limits: memory is never returned. One thread only. Sanitizers see single blocks only with
// malloc(), so builds with AddressSanitizer keep it.
#pragma once

namespace simnet {

// Call this before SQLite is used.
void use_free_lists_for_sqlite();

// Configures SQLite for simulations, with these lists, and initialises it. False: that failed. If
// it is initialised already, it keeps its allocator, locks and statistics, which only cost time.
bool set_up_sqlite();

}  // namespace simnet
