// The queue of future events: tasks ordered by time. Tasks of equal time run in the order in which
// they were added. No task is added for a time before the last popped one, so a monotone queue is
// enough: a radix heap (Ahuja, Mehlhorn, Orlin, Tarjan 1990) of base 64, whose digits have 6 bits.
//   - Slot d of level l holds the times whose highest digit that differs from the base is digit l,
//     with the value d. When a slot is due, its entries are moved to lower levels.
//   - A due slot with few entries is sorted instead. It becomes the front, which also takes
//     everything that is added within its time span from then on.
//   - Tasks for the very time of the last pop wait in a first-in-first-out line.
// All three keep equal times in order, so no sequence number is stored.
//
// Costs: an entry is moved at most once per level, and moving it does not touch its task. In a
// large world, the memory that the next tasks will touch is prefetched. A cancelled task leaves a
// spent entry behind. When more than half of all entries are spent, they are removed.
//
// The cost of a binary heap would grow with the number of pending events, and each of its steps
// misses the cache.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <vector>

#include "simnet/task.h"
#include "simnet/time.h"

namespace simnet {

class EventQueue {
 public:
  struct Item {
    Time at;
    Task* task;
  };

  EventQueue() = default;
  ~EventQueue();
  EventQueue(const EventQueue&) = delete;
  EventQueue& operator=(const EventQueue&) = delete;

  bool empty() const { return size_ == 0; }
  std::size_t size() const { return size_; }  // entries, spent ones too
  // The time of the first entry. REQUIRES: !empty().
  Time next_time();

  // Takes over the task. REQUIRES: `at` is not before the last popped time.
  void push(Time at, std::unique_ptr<Task> task) { add(at, *task.release()); }
  // Adds another entry for a task that has one, or whose entry was just popped.
  void push_again(Time at, Task& task) { add(at, task); }
  // The caller must release the entry with Task::drop_entry(). REQUIRES: !empty().
  Item pop();
  // The same, but returns false if no entry is due at `until` or before.
  bool pop_until(Time until, Item& item);
  // Call when a popped entry was spent.
  void forget_spent() { spent_ -= spent_ > 0 ? 1 : 0; }
  // Call when a task was spent that still has an entry here.
  void count_spent() {
    ++spent_;
    sweep_if_worth_it();
  }

 private:
  static constexpr int kDigit_bits = 6;
  static constexpr std::size_t kSlots = std::size_t{1} << kDigit_bits;
  static constexpr int kLevels = (63 + kDigit_bits) / kDigit_bits;
  static constexpr std::size_t kSortUpTo = 48;       // entries; a larger slot moves to lower levels
  static constexpr std::size_t kFrontLimit = 192;    // entries; a larger front is split
  static constexpr std::size_t kLineLimit = 4096;    // the line is compacted after so many pops
  static constexpr std::size_t kWarmAbove = 1024;    // entries; a smaller world fits into the cache
  static constexpr std::size_t kPrefetchUpTo = 256;  // entries that the cache has room for
  static constexpr std::size_t kSweepAbove = 1024;
  using Entries = std::vector<Item>;
  struct Level {
    std::uint64_t occupied = 0;
    std::array<Entries, kSlots> slots;
  };

  static std::uint64_t ticks(Time at) {
    return static_cast<std::uint64_t>(at.time_since_epoch().count());
  }
  void add(Time at, Task& task);
  Item pop_line();
  Item pop_front();
  void add_to_front(Item item);
  void add_to_levels(Item item);
  void split_front();
  void refill();
  void look_ahead();
  void prefetch_rest(const Entries& entries) const;
  void warm_next() const;
  void take_slot(int level, std::size_t slot);
  static void sort_by_time(Entries& entries);
  void sort_by_last_digit(Entries& entries);
  void sweep_if_worth_it() {
    if (spent_ > kSweepAbove && spent_ > size_ / 2) {
      sweep();
    }
  }
  void sweep();
  std::size_t sweep(Entries& entries);

  std::size_t size_ = 0;
  std::size_t spent_ = 0;
  bool ending_ = false;
  Time now_{};                   // of the last pop; the line's time
  std::uint64_t base_ = 0;       // start of the front's span
  std::uint64_t front_end_ = 1;  // whatever is due before this is in the line or the front
  Entries line_;                 // from line_next_ on
  std::size_t line_next_ = 0;
  Entries front_;                   // latest first
  Entries sorted_;                  // memory for sorting
  const Entries* ahead_ = nullptr;  // the slot that will follow the front; null: not known
  std::size_t ahead_next_ = 0;      // its first entry whose task was not prefetched
  std::uint32_t levels_occupied_ = 0;
  std::array<std::unique_ptr<Level>, kLevels> levels_;
};

}  // namespace simnet
