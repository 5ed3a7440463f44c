// Changes the memory layout of this process: from now on, memory is allocated in another order of
// addresses than in other processes. Code whose behaviour depends on the order of addresses then
// gives another digest. Processes that were not forked from each other have different addresses
// anyway, but mostly in the same order.
//
// Some runs are repeated, and both digests must match. A hash of scenario and seed selects them.
// Two forks of one process would have the same addresses, so the second run is made by the same
// program, started again. Three things differ there:
// - the addresses,
// - the memory layout: before the run, the worker frees every second block of each size up to 4 kB
//   in random order, so that later allocations have another order of addresses,
// - the content of uninitialised memory (`MALLOC_PERTURB_`, and `junk` of jemalloc).
//
// So the digest changes if the code depends on the order of pointers, on the hash of a pointer or
// on an uninitialised byte. Planted bug N01 depends on the order of pointers: the runs differ for
// nearly every seed of `quick`.
//
// The memory layout is changed once, at the start. Blocks larger than 4 kB keep their order. So do
// all blocks under AddressSanitizer, which has another allocator.
#pragma once

#include <cstdint>

namespace fuzz {

// Works for blocks of up to 4 kB. About 16 MB stay allocated until the process ends.
void disorder_heap(std::uint64_t seed);

}  // namespace fuzz
