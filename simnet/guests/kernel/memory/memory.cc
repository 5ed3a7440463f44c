#include "simnet/guests/kernel/memory/memory.h"

#include <stdexcept>

#include "simnet/guests/kernel/processor.h"

namespace guests::kernel {

Memory::Memory(std::uint32_t host) {
  constexpr std::size_t kPlaces = (kGuestsEnd - kGuestsBegin) / kSize;
  for (std::size_t i = 0; i < kPlaces; ++i) {  // a guest of another world may have its place
    begin_ = reinterpret_cast<char*>(kGuestsBegin + (host + i) % kPlaces * kSize);
    if (::mmap(begin_, kSize, PROT_NONE,
               MAP_PRIVATE | MAP_NORESERVE | MAP_ANONYMOUS | MAP_FIXED_NOREPLACE, -1,
               0) == begin_) {
      free_.add(range(begin_, kSize));
      return;
    }
  }
  throw std::runtime_error(
      "there are no addresses for it: 2,048 guests run, or `ulimit -v` is low");
}

Memory::~Memory() { ::munmap(begin_, kSize); }

Memory::Ranges::interval_type Memory::range(const void* at, std::size_t bytes) const {
  const std::size_t from =
      reinterpret_cast<std::size_t>(at) - reinterpret_cast<std::size_t>(begin_);
  return {from, from + bytes};
}

bool Memory::is_inside(const void* at, std::size_t bytes) const {
  return bytes <= kSize && range(at, 0).lower() <= kSize - bytes;
}

bool Memory::has(const void* at, std::size_t bytes) const {
  return bytes == 0 || (is_inside(at, bytes) && !intersects(free_, range(at, bytes)));
}

bool Memory::is_free(const void* at, std::size_t bytes) const {
  return is_inside(at, bytes) && contains(free_, range(at, bytes));
}

char* Memory::map(char* at, std::size_t bytes, int protection, int real_file, off_t offset,
                  int sharing) {
  require(bytes > 0, EINVAL);
  bytes = whole_pages(bytes);
  for (auto gap = free_.rbegin(); at == nullptr && gap != free_.rend(); ++gap) {
    if (gap->upper() - gap->lower() >= bytes) {
      at = begin_ + gap->upper() - bytes;
    }
  }
  require(is_inside(at, bytes), ENOMEM);
  if (::mmap(at, bytes, protection,
             sharing | MAP_NORESERVE | MAP_FIXED | (real_file < 0 ? MAP_ANONYMOUS : 0), real_file,
             offset) != at) {
    throw Failure{errno};
  }
  free_.subtract(range(at, bytes));
  note(at, bytes, protection);
  return at;
}

void Memory::protect(char* at, std::size_t bytes, int protection) {
  require(reinterpret_cast<std::uintptr_t>(at) % kPage == 0, EINVAL);
  if (bytes == 0) {
    return;
  }
  require(has(at, bytes), ENOMEM);
  if (::mprotect(at, bytes, protection & ~PROT_GROWSDOWN) != 0) {
    throw Failure{errno};
  }
  note(at, whole_pages(bytes), protection);
}

void Memory::note(const char* at, std::size_t bytes, int protection) {
  const auto pages = range(at, bytes);
  (protection & (PROT_READ | PROT_WRITE)) != 0 ? readable_.add(pages) : readable_.subtract(pages);
  (protection & PROT_WRITE) != 0 ? writable_.add(pages) : writable_.subtract(pages);
}

bool Memory::allows(const void* at, std::size_t bytes, bool writing) const {
  return is_inside(at, bytes) && contains(writing ? writable_ : readable_, range(at, bytes));
}

void Memory::unmap(char* at, std::size_t bytes) {
  require(bytes > 0 && reinterpret_cast<std::uintptr_t>(at) % kPage == 0, EINVAL);
  if (is_inside(at, bytes)) {
    map(at, bytes, PROT_NONE);
    free_.add(range(at, whole_pages(bytes)));
    images.erase(images.lower_bound(at), images.lower_bound(at + bytes));
  }
}

char* Memory::resize(char* at, std::size_t bytes, std::size_t new_bytes, bool may_move) {
  bytes = whole_pages(bytes);
  new_bytes = whole_pages(new_bytes);
  require(bytes > 0 && new_bytes > 0, EINVAL);
  require(has(at, bytes), EFAULT);
  if (new_bytes < bytes) {
    unmap(at + new_bytes, bytes - new_bytes);
  }
  if (new_bytes <= bytes) {
    return at;
  }
  const int protection =
      (allows(at, 1, false) ? PROT_READ : 0) | (allows(at, 1, true) ? PROT_WRITE : 0);
  if (is_free(at + bytes, new_bytes - bytes)) {
    ::munmap(map(at + bytes, new_bytes - bytes, protection), new_bytes - bytes);
    if (::mremap(at, bytes, new_bytes, 0) == at) {
      return at;
    }
    unmap(at + bytes, new_bytes - bytes);
  }
  require(may_move, ENOMEM);
  char* const place = map(nullptr, new_bytes, protection);
  const bool moved = ::mremap(at, bytes, new_bytes, MREMAP_MAYMOVE | MREMAP_FIXED, place) == place;
  moved ? unmap(at, bytes) : unmap(place, new_bytes);
  require(moved, EFAULT);
  return place;
}

}  // namespace guests::kernel
