#include "system/lottery/rules/key_rows.h"

#include <xxhash.h>

#include <algorithm>
#include <utility>

namespace lottery {

std::uint64_t KeyRows::hash(std::string_view key) { return XXH3_64bits(key.data(), key.size()); }

void KeyRows::add(std::uint64_t hash, std::int64_t row) {
  Part& part = parts_[hash >> kPartShift];
  if (part.is_full(part.used + 1)) {
    part.grow();
  }
  part.put({print(hash), static_cast<std::uint32_t>(row + 1)});
  ++part.used;
}

// The places are all over the memory, so several of them are on their way at a time.
void KeyRows::add(std::span<const std::uint64_t> hashes, std::int64_t first_row) {
  constexpr std::size_t kTogether = 32;
  while (!hashes.empty()) {
    const auto next = hashes.first(std::min(kTogether, hashes.size()));
    for (const std::uint64_t hash : next) {
      const Part& part = parts_[hash >> kPartShift];
      if (!part.slots.empty()) {
        __builtin_prefetch(&part.slots[part.place(hash)], 1);
      }
    }
    for (const std::uint64_t hash : next) {
      add(hash, first_row++);
    }
    hashes = hashes.subspan(next.size());
  }
}

// A search ends at the first free slot, so the slots behind the new gap are put again.
void KeyRows::remove(std::uint64_t hash, std::int64_t row) {
  Part& part = parts_[hash >> kPartShift];
  if (part.used == 0) {
    return;
  }
  bool removed = false;
  for (std::size_t at = part.place(hash); part.slots[at].row != 0; at = part.after(at)) {
    if (removed) {
      part.put(std::exchange(part.slots[at], {}));
    } else if (part.slots[at].row == row + 1) {
      part.slots[at] = {};
      --part.used;
      removed = true;
    }
  }
}

void KeyRows::reserve(std::int64_t rows) {
  for (Part& part : parts_) {
    while (part.is_full(static_cast<std::size_t>(rows) / parts_.size())) {
      part.grow();
    }
  }
}

void KeyRows::Part::put(Slot slot) {
  std::size_t at = place(slot.print);
  while (slots[at].row != 0) {
    at = after(at);
  }
  slots[at] = slot;
}

void KeyRows::Part::grow() {
  constexpr std::size_t kFewest = 4;
  std::vector<Slot> old(slots.empty() ? kFewest : 2 * slots.size());
  old.swap(slots);
  for (const Slot& slot : old) {
    if (slot.row != 0) {
      put(slot);
    }
  }
}

}  // namespace lottery
