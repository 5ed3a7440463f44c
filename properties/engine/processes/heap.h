// Changes the memory layout of this process: from now on, memory is allocated in another order of
// addresses than in other processes. Code whose behaviour depends on the order of addresses then
// gives another digest. Processes that were not forked from each other have different addresses
// anyway, but mostly in the same order.
//
// Some runs are repeated, and both digests must match. A hash of scenario and seed selects them.
// Two forks of one process would have the same addresses, so the second run is made by the same
// program, started again. Before the run, it frees every second block of each size in random order,
// once. Its uninitialised memory differs too (`MALLOC_PERTURB_`, and `junk` of jemalloc). So the
// digest also changes if the code depends on the hash of a pointer or on an uninitialised byte.
// Planted bug N01 depends on the order of pointers: the runs differ for nearly every seed of
// `quick`.
//
// Under AddressSanitizer, which has another allocator, all blocks keep their order.
#pragma once

#include <cstdint>

namespace fuzz {

// Works for blocks of up to 4 kB. About 16 MB stay allocated until the process ends.
void disorder_heap(std::uint64_t seed);

}  // namespace fuzz
