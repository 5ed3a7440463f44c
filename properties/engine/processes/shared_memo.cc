#include "properties/engine/processes/shared_memo.h"

#include <sys/mman.h>

#include <algorithm>
#include <array>
#include <atomic>

namespace traces {

// No lock is held, because a process may be killed at any moment. An entry is complete when it has
// its flag.
struct SharedMemo::Index {
  struct Entry {
    std::atomic<bool> is_complete;
    std::size_t begin;
    std::size_t key_bytes;
    std::size_t value_bytes;
  };
  static constexpr std::size_t kEntries = 16384;

  std::atomic<std::size_t> used_entries;
  std::atomic<std::size_t> used_bytes;
  std::array<Entry, kEntries> entries;
};

SharedMemo::SharedMemo(std::size_t capacity_bytes) {
  const std::size_t size = sizeof(Index) + capacity_bytes;
  void* const memory = mmap(nullptr, size, PROT_READ | PROT_WRITE,
                            MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (memory != MAP_FAILED) {
    index_ = static_cast<Index*>(memory);  // zeros are an empty index
    texts_ = std::span(static_cast<char*>(memory), size).subspan(sizeof(Index));
  }
}

SharedMemo::~SharedMemo() {
  if (index_ != nullptr) {
    munmap(index_, sizeof(Index) + texts_.size());
  }
}

std::optional<std::string> SharedMemo::find(std::string_view key) const {
  const std::size_t count =
      index_ == nullptr ? 0 : std::min(index_->used_entries.load(), Index::kEntries);
  const std::string_view texts(texts_.data(), texts_.size());
  for (std::size_t i = 0; i < count; ++i) {
    const Index::Entry& entry = index_->entries.at(i);
    if (entry.is_complete && texts.substr(entry.begin, entry.key_bytes) == key) {
      return std::string(texts.substr(entry.begin + entry.key_bytes, entry.value_bytes));
    }
  }
  return std::nullopt;
}

void SharedMemo::add(std::string_view key, std::string_view value) {
  if (index_ == nullptr) {
    return;
  }
  const std::size_t place = index_->used_entries++;
  const std::size_t begin = index_->used_bytes.fetch_add(key.size() + value.size());
  if (place >= Index::kEntries || begin + key.size() + value.size() > texts_.size()) {
    return;
  }
  std::ranges::copy(value, std::ranges::copy(key, texts_.subspan(begin).begin()).out);
  Index::Entry& entry = index_->entries.at(place);
  entry.begin = begin;
  entry.key_bytes = key.size();
  entry.value_bytes = value.size();
  entry.is_complete = true;
}

}  // namespace traces
