#include "simnet/guests/kernel/memory/memory.h"

#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>

#include "simnet/guests/kernel/memory/shared_file.h"

namespace guests::kernel {
namespace {

constexpr int kAnyAccess = PROT_READ | PROT_WRITE | PROT_EXEC;

void require_done(long result) { require(result >= 0, static_cast<int>(-result)); }

}  // namespace

Memory::Memory(std::shared_ptr<StubGroup> group, const Hints& hints)
    : host(group->running_host()), stub_(std::move(group), hints) {
  stub_.group()->memories.push_back(this);
}

Memory::Memory(Memory& parent)
    : host(parent.host),
      areas_(parent.areas_),
      wiped_on_fork_(parent.wiped_on_fork_),
      stub_(parent.stub_),
      heap_begin_(parent.heap_begin_),
      heap_end_(parent.heap_end_) {
  for (const auto& [at, end] : wiped_on_fork_) {
    stub_.call(SYS_madvise, {at, end - at, MADV_DONTNEED});
  }
  stub_.group()->memories.push_back(this);
}

Memory::~Memory() { std::erase(stub_.group()->memories, this); }

bool Memory::maps(const MemoryFile& file) const {
  return std::ranges::any_of(areas_,
                             [&](const auto& it) { return it.second.object.get() == &file; });
}

bool Memory::maps_a_shared_file_privately() const {
  return std::ranges::any_of(areas_, [](const auto& it) {
    return !it.second.is_shared &&
           dynamic_cast<const SharedFile*>(it.second.object.get()) != nullptr;
  });
}

const Memory::Area* Memory::area_at(Address at) const {
  auto found = areas_.upper_bound(at);
  return found != areas_.begin() && at < (--found)->second.end ? &found->second : nullptr;
}

bool Memory::allows(Address at, std::size_t bytes, int access) const {
  for (Address next = at; next - at < bytes;) {
    const Area* const area = area_at(next);
    if (area == nullptr || (access != PROT_NONE && (area->protection & access) == 0)) {
      return false;
    }
    next = area->end;
  }
  return true;
}

bool Memory::is_free(Address at, std::size_t bytes) const {
  const auto next = areas_.lower_bound(at);
  return is_inside(at, bytes) && area_at(at) == nullptr &&
         (next == areas_.end() || next->first - at >= bytes);
}

// The highest, as on Linux.
Address Memory::free_place(std::size_t bytes) const {
  Address end = kEnd;
  for (auto area = areas_.rbegin(); area != areas_.rend() && end - area->second.end < bytes;
       ++area) {
    end = area->first;
  }
  require(end - kLowest >= bytes, ENOMEM);
  return end - bytes;
}

// Returns the first area from there on.
Memory::Areas::iterator Memory::split_at(Address at) {
  const auto next = areas_.lower_bound(at);
  if (next == areas_.begin() || std::prev(next)->second.end <= at) {
    return next;
  }
  Area& cut = std::prev(next)->second;
  const auto second = areas_.emplace_hint(next, at, cut);
  cut.end = at;
  return second;
}

void Memory::forget(Address at, std::size_t bytes) {
  const auto first = split_at(at);
  areas_.erase(first, split_at(at + bytes));
  keep_on_fork(at, at + bytes);
}

void Memory::keep_on_fork(Address at, Address end) {
  for (const auto& [first, last] : std::exchange(wiped_on_fork_, {})) {
    if (first < at) {
      wiped_on_fork_.emplace(first, std::min(last, at));
    }
    if (last > end) {
      wiped_on_fork_.emplace(std::max(first, end), last);
    }
  }
}

void Memory::set_wiped_on_fork(Address at, std::size_t bytes, bool is_wiped) {
  const Address end = at + whole_pages(bytes);
  for (Address next = at; is_wiped && next < end; next = area_at(next)->end) {
    require(!area_at(next)->object, EINVAL);  // it is only for private, anonymous memory
  }
  keep_on_fork(at, end);
  if (is_wiped && at < end) {
    wiped_on_fork_.emplace(at, end);
  }
}

void Memory::map_shared_files_again() {
  for (const auto& [at, area] : areas_) {
    const auto* const file = dynamic_cast<const SharedFile*>(area.object.get());
    if (file == nullptr || stub_.process() == 0) {
      continue;
    }
    if (area.is_shared) {
      require_done(stub_.map_file(file->descriptor.number(),
                                  {at, area.end - at, static_cast<unsigned>(area.protection),
                                   MAP_SHARED | MAP_NORESERVE | MAP_FIXED, 0, at - area.origin}));
    } else {
      map_private_again(at, area, *file);
    }
  }
}

// A private mapping shows later changes of its file, except in the pages that the guest has written
// to. Those are taken to be the pages that differ from the file. So a page that was overwritten
// with the same bytes follows the file in the copy, and not in the original.
void Memory::map_private_again(Address at, const Area& area, const SharedFile& file) {
  constexpr unsigned kWritable = PROT_READ | PROT_WRITE;
  constexpr std::size_t kPart_bytes = sizeof(Copies::bytes);
  const std::size_t bytes = area.end - at;
  const Address end_of_file = std::min(area.end, area.origin + whole_pages(file.size()));
  require_done(stub_.call(SYS_mprotect, {at, bytes, kWritable}));
  std::map<Address, std::string> written;
  for (Address part = at; part < end_of_file; part += kPart_bytes) {
    std::string mapped(std::min(kPart_bytes, end_of_file - part), '\0');
    std::string stored = mapped;
    require(
        stub_.read(part, mapped) && ::pread(file.descriptor.number(), stored.data(), stored.size(),
                                            static_cast<off_t>(part - area.origin)) >= 0,
        EIO);
    for (std::size_t page = 0; page < mapped.size(); page += kPage) {
      if (mapped.compare(page, kPage, stored, page, kPage) != 0) {
        written.emplace(part + page, mapped.substr(page, kPage));
      }
    }
  }
  require_done(stub_.map_file(
      file.descriptor.number(),
      {at, bytes, kWritable, MAP_PRIVATE | MAP_NORESERVE | MAP_FIXED, 0, at - area.origin}));
  for (const auto& [page, content] : written) {
    stub_.write(page, content);
  }
  require_done(stub_.call(SYS_mprotect, {at, bytes, static_cast<unsigned>(area.protection)}));
}

void Memory::join_at(Address at) {
  const auto second = areas_.find(at);
  if (second == areas_.end() || second == areas_.begin()) {
    return;
  }
  Area& first = std::prev(second)->second;
  const Area& other = second->second;
  if (first.end == at && first.protection == other.protection && first.object == other.object &&
      first.is_shared == other.is_shared && (!first.object || first.origin == other.origin)) {
    first.end = other.end;
    areas_.erase(second);
  }
}

void Memory::note(Address at, Area area) {
  const Address end = area.end;
  forget(at, end - at);
  areas_.emplace(at, std::move(area));
  join_at(end);
  join_at(at);
}

Address Memory::map(Address at, std::size_t bytes, int protection, Backing backing,
                    bool is_shared) {
  require(bytes > 0 && at % kPage == 0, EINVAL);
  require(bytes < kEnd, ENOMEM);
  bytes = whole_pages(bytes);
  at = at == 0 ? free_place(bytes) : at;
  require(is_inside(at, bytes), at < kLowest ? EPERM : ENOMEM);
  protection &= kAnyAccess;
  if (is_shared && backing.real_descriptor < 0) {
    const auto zeros = std::make_shared<SharedFile>(stub_.group(), "/dev/zero (deleted)", bytes);
    backing = {zeros, zeros->descriptor.number()};
  }
  const bool has_file = backing.real_descriptor >= 0;
  const unsigned flags = (is_shared ? MAP_SHARED : MAP_PRIVATE) | MAP_NORESERVE | MAP_FIXED |
                         (has_file ? 0 : MAP_ANONYMOUS);
  const auto offset = static_cast<Address>(backing.offset);
  const Stub::Arguments arguments{at, bytes, static_cast<unsigned>(protection), flags, 0, offset};
  require_done(has_file ? stub_.map_file(backing.real_descriptor, arguments)
                        : stub_.call(SYS_mmap, arguments));
  note(at, {at + bytes, protection, is_shared, std::move(backing.object), at - offset});
  return at;
}

void Memory::protect(Address at, std::size_t bytes, int protection) {
  require(at % kPage == 0, EINVAL);
  require(has(at, bytes), ENOMEM);
  protection &= kAnyAccess;
  require_done(stub_.call(SYS_mprotect, {at, bytes, static_cast<unsigned>(protection)}));
  const auto end = split_at(at + whole_pages(bytes));
  for (auto area = split_at(at); area != end; ++area) {
    area->second.protection = protection;
  }
  join_at(at + whole_pages(bytes));
  join_at(at);
}

void Memory::unmap(Address at, std::size_t bytes) {
  require(bytes > 0 && at % kPage == 0 && bytes <= SIZE_MAX / 2, EINVAL);
  if (at < kEnd) {
    bytes = std::min(whole_pages(bytes), kEnd - at);
    require_done(stub_.call(SYS_munmap, {at, bytes}));
    forget(at, bytes);
  }
}

Address Memory::resize(Address at, std::size_t bytes, std::size_t new_bytes, bool may_move,
                       Address to) {
  bytes = whole_pages(bytes);
  new_bytes = whole_pages(new_bytes);
  require(bytes > 0 && new_bytes > 0 && at % kPage == 0, EINVAL);
  require(has(at, bytes), EFAULT);
  if (to == 0 && new_bytes <= bytes) {
    if (new_bytes < bytes) {
      unmap(at + new_bytes, bytes - new_bytes);
    }
    return at;
  }
  Area area = *area_at(at);
  require(at + bytes <= area.end, EFAULT);
  const bool stays = to == 0 && is_free(at + bytes, new_bytes - bytes);
  require(stays || may_move, ENOMEM);
  to = stays ? at : to == 0 ? free_place(new_bytes) : to;
  require(is_inside(to, new_bytes), EINVAL);
  require_done(stub_.call(
      SYS_mremap,
      {at, bytes, new_bytes, stays ? 0U : MREMAP_MAYMOVE | MREMAP_FIXED, stays ? 0 : to}));
  const auto later = wiped_on_fork_.upper_bound(at);
  const bool is_wiped = later != wiped_on_fork_.begin() && at < std::prev(later)->second;
  forget(at, bytes);
  area.end = to + new_bytes;
  area.origin += to - at;
  note(to, std::move(area));
  set_wiped_on_fork(to, new_bytes, is_wiped);
  return to;
}

Address Memory::move_heap_end(Address to) {
  const Address before = whole_pages(heap_end_);
  const Address after = whole_pages(to);
  if (to < heap_begin_ || to > kEnd || (after > before && !is_free(before, after - before))) {
    return heap_end_;
  }
  if (after > before) {
    map(before, after - before, PROT_READ | PROT_WRITE);
  } else if (after < before) {
    unmap(after, before - after);
  }
  return heap_end_ = to;
}

void Memory::read(Address at, std::span<char> into) {
  require(allows(at, into.size(), PROT_READ | PROT_WRITE) && stub_.read(at, into), EFAULT);
}

std::string Memory::read(Address at, std::size_t bytes) {
  require(allows(at, bytes, PROT_READ | PROT_WRITE), EFAULT);
  std::string copy(bytes, '\0');
  require(stub_.read(at, copy), EFAULT);
  return copy;
}

std::string Memory::read_text(Address at, std::size_t most) {
  std::string text;
  while (text.size() < most) {
    const Address next = at + text.size();
    const std::string part =
        read(next, std::min({most - text.size(), kPage - next % kPage, kTextPart_bytes}));
    text += part.substr(0, part.find('\0'));
    if (part.find('\0') != part.npos) {
      break;
    }
  }
  return text;
}

void Memory::write(Address at, std::string_view bytes) {
  require_writable(at, bytes.size());
  stub_.write(at, bytes);
  if (!bytes.empty() && area_at(at)->is_shared) {
    stub_.flush();
  }
}

}  // namespace guests::kernel
