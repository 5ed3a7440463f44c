// The runs of a campaign and their order. With S scenarios, run number k runs scenario k mod S with
// the seed base + k / S. A search (guide.h) takes its seeds from this sequence.
#pragma once

#include <cstdint>
#include <optional>

#include "properties/engine/runs/task.h"

namespace fuzz {

struct ScheduleOptions {
  std::size_t scenarios = 1;
  std::uint64_t seed_base = 0;        // seeds wrap at 2^64
  std::optional<std::uint64_t> runs;  // of all shards together; null: no end
  std::uint64_t shard = 0;  // this shard runs the seeds base + m with m mod shards == shard
  std::uint64_t shards = 1;
  unsigned repeat_percent = 0;  // how many percent of the runs are repeated
};

class Schedule {
 public:
  // REQUIRES: scenarios > 0, shard < shards, repeat_percent <= 100.
  explicit Schedule(const ScheduleOptions& options) : options_(options) {}

  // The next run of this shard. Null: there are no more.
  std::optional<Task> next();

  // How many runs this shard has in total. Null: there is no end.
  std::optional<std::uint64_t> count() const;

 private:
  const ScheduleOptions options_;
  std::uint64_t number_ = 0;
};

// Whether a run must be repeated. This depends only on the arguments, so that every shard and every
// resumed campaign decides alike.
bool chosen_for_repeat(std::size_t scenario, std::uint64_t seed, unsigned percent);

}  // namespace fuzz
