// Lets an aimed run go on from a snapshot shortly before its first fault. Up to that call it equals
// the run of its seed without faults, so all aimed runs of a seed can share those snapshots.
//
// A process can hold only one moment of a world. So each snapshot is a server process
// (aimed_server.h), which forks for each request. A worker sends its plan there and waits for the
// result. If the server declines, the worker makes the run itself.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <list>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "properties/engine/processes/channel.h"
#include "properties/engine/processes/shared_memo.h"
#include "properties/engine/runs/system.h"
#include "properties/engine/search/aimed/watch.h"
#include "traces/trial/engine/aimed_server.h"

namespace trial {

class AimedSnapshots {
 public:
  AimedSnapshots();
  ~AimedSnapshots() { end_servers(); }
  AimedSnapshots(const AimedSnapshots&) = delete;
  AimedSnapshots& operator=(const AimedSnapshots&) = delete;

  // Call it in the worker that has run `seed` without faults. Until then, that seed has no
  // snapshots.
  void note_calls(std::uint64_t seed, const std::vector<aim::Watch::Told>& calls);
  // Call it just before the worker of the task is forked, after Boots::prepare(). It does not wait
  // for a new snapshot. The servers end with the last copy of the result, which this outlives.
  std::shared_ptr<void> prepare(const fuzz::Task& task, const AimedRunner& runner);
  // Call it in that worker. Null: no snapshot has made the run.
  std::optional<runs::PlayedSeed> play(const fuzz::Task& task, const AimedRunner& runner) const;

 private:
  struct Server {
    std::uint64_t seed = 0;
    simnet::Time at;
    traces::Channel requests;
    pid_t child = 0;  // 0: it is a fork of an earlier server
  };

  // Frees their memory, and waits for them, so that their processor time counts for this process.
  void end_servers();
  void choose_server(const fuzz::Task& task, const AimedRunner& runner);
  std::vector<simnet::Time> moments_for(const fuzz::Task& task, const aim::Targets& targets);
  const Server* latest_server(std::uint64_t seed, simnet::Time until) const;
  const Server& add_server(const fuzz::Task& task, simnet::Time at, const AimedRunner& runner);

  const pid_t owner_;
  traces::SharedMemo noted_calls_;                                // by seed
  std::map<std::uint64_t, std::vector<aim::Watch::Told>> calls_;  // those that were read from it
  std::set<std::pair<std::uint64_t, simnet::Time>> demands_;      // seed and moment
  std::list<Server> servers_;
  const Server* chosen_ = nullptr;  // for `prepared_`
  fuzz::Task prepared_;
  std::weak_ptr<void> lease_;
};

}  // namespace trial
