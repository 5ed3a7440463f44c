#include "simnet/sqlite_memory.h"

#include <sqlite3.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdlib>
#include <cstring>
#include <new>

#include "simnet/pool.h"

namespace simnet {
namespace {

// A block is a header and the bytes for SQLite, which must be aligned to 8.
struct Header {
  std::size_t size = 0;  // of the bytes after it
};
struct Free {
  Free* next = nullptr;
};

constexpr std::size_t kStep = 16;
constexpr std::size_t kLargest = 4096;  // larger blocks come from malloc()
constexpr std::size_t kSlab = 64 << 10;

std::array<Free*, kLargest / kStep + 1> free_blocks{};
std::byte* slab = nullptr;
std::size_t slab_left = 0;

int rounded(int size) {
  return std::max<int>(kStep, (size + static_cast<int>(kStep) - 1) & ~static_cast<int>(kStep - 1));
}

Header& header_of(void* block) { return *(static_cast<Header*>(block) - 1); }

void* with_header(void* memory, std::size_t size) {
  if (memory == nullptr) {
    return nullptr;
  }
  auto* header = static_cast<Header*>(memory);
  header->size = size;
  return header + 1;
}

void* cut_from_slab(std::size_t size) {
  const std::size_t whole = size + sizeof(Header);
  if (slab_left < whole) {
    slab = static_cast<std::byte*>(std::malloc(kSlab));
    slab_left = slab == nullptr ? 0 : kSlab;
  }
  if (slab_left < whole) {
    return nullptr;
  }
  slab_left -= whole;
  return with_header(slab + slab_left, size);
}

void* allocate(int wanted) {
  const auto size = static_cast<std::size_t>(rounded(wanted));
  if (size > kLargest) {
    return with_header(std::malloc(size + sizeof(Header)), size);
  }
  Free*& first = free_blocks[size / kStep];
  if (first == nullptr) {
    return cut_from_slab(size);
  }
  Free* const block = first;
  first = block->next;
  return block;
}

void release(void* block) {
  const std::size_t size = header_of(block).size;
  if (size > kLargest) {
    std::free(&header_of(block));
    return;
  }
  Free*& first = free_blocks[size / kStep];
  first = new (block) Free{first};
}

void* resize(void* block, int wanted) {
  const std::size_t size = header_of(block).size;
  if (static_cast<std::size_t>(rounded(wanted)) == size) {
    return block;
  }
  void* const moved = allocate(wanted);
  if (moved != nullptr) {
    std::memcpy(moved, block, std::min(size, static_cast<std::size_t>(wanted)));
    release(block);
  }
  return moved;
}

int size_of(void* block) { return block == nullptr ? 0 : static_cast<int>(header_of(block).size); }
int begin(void*) { return SQLITE_OK; }
void end(void*) {}

}  // namespace

void use_free_lists_for_sqlite() {
  if constexpr (!pool::kPooled) {
    return;
  }
  static sqlite3_mem_methods methods{allocate, release, resize, size_of,
                                     rounded,  begin,   end,    nullptr};
  sqlite3_config(SQLITE_CONFIG_MALLOC, &methods);
}

bool set_up_sqlite() {
  static const bool done = [] {
    sqlite3_config(SQLITE_CONFIG_SINGLETHREAD);
    sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
    use_free_lists_for_sqlite();
    return sqlite3_initialize() == SQLITE_OK;
  }();
  return done;
}

}  // namespace simnet
