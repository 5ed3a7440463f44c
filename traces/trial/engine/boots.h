// Pays for a start-up (boot.h) once. A start-up runs in this process and then stands still, as a
// snapshot (properties/engine/processes/snapshot.h). Sweeps and experiments make each run in a fork
// of this process, where play() finds the snapshot and goes on from it. In this process itself,
// play() uses the snapshot up. Without one it runs from second 0, with the same result.
#pragma once

#include <sys/types.h>

#include <list>
#include <map>
#include <memory>
#include <set>

#include "traces/trial/engine/boot.h"
#include "traces/trial/engine/setup.h"
#include "traces/trial/play.h"

namespace trial {

class Player;

class Boots {
 public:
  // `memory_bytes`: for all snapshots; those that were used longest ago go first.
  explicit Boots(std::uint64_t memory_bytes);
  ~Boots();
  Boots(const Boots&) = delete;
  Boots& operator=(const Boots&) = delete;

  // Runs seed 1 until its scene is ready (Run::ready()). From then on, each block of
  // `seeds_per_boot` seeds shares a start-up of at least that length. Returns the whole run instead
  // if the scene is not ready within Setup::lasts; it is interrupted if it hangs.
  std::optional<Played> find_start_up(const Setup& setup, const Play& how,
                                      std::uint64_t seeds_per_boot);

  bool has_snapshots() const { return !snapshots_.empty(); }
  // Null: this run has no shared start-up. For a new run, this and the next function run the
  // start-up if its length is not known yet.
  std::optional<Boot> boot_of(const Setup& setup, const Play& how);
  // The setup from which this run draws its recipe. Its faults come later if the start-up is slower
  // than the first one. It has none if the scene does not get ready, because they could hide that.
  Setup fitted_to_start_up(Setup setup, const Play& how);
  // Makes the snapshot for this run, unless it exists or does not fit into the memory.
  void prepare(const Setup& setup, const Play& how);
  bool has_snapshot_for(const Setup& setup, const Play& how);
  // How many further snapshots as large as that of a start-up fit into the memory.
  std::size_t room_for_snapshots() const;
  // The snapshot for this run, ready to go on. Null: there is none.
  std::unique_ptr<Player> take(const Setup& setup, const Play& how);
  // Whether that would go on with the very guests of this process, which a fork could then no
  // longer copy. Such a fork calls copy_snapshot() first, and has a snapshot of its own.
  bool moves_own_snapshot(const Setup& setup, const Play& how);
  void copy_snapshot(const Setup& setup, const Play& how);

 private:
  struct Snapshot {
    Boot boot;
    std::unique_ptr<Player> player;
    pid_t owner = 0;
  };

  struct StartUp {
    std::chrono::milliseconds until{};
    bool gets_ready = true;
  };

  StartUp start_up_of(const Setup& setup, std::uint64_t boot_seed);
  // Runs a start-up with `work`, and keeps its snapshot if that returns true. False: it has not.
  bool make(const Setup& setup, const Boot& boot, const std::function<bool(Player&)>& work);
  std::list<Snapshot>::iterator find(const Boot& boot);
  std::list<Snapshot>::iterator find_for(const Setup& setup, const Play& how);
  void keep(std::unique_ptr<Player> player);
  void drop_oldest();

  std::uint64_t memory_bytes_;
  std::uint64_t largest_bytes_ = 0;             // of a snapshot so far
  std::uint64_t seeds_per_boot_ = 0;            // 0: new runs share no start-up
  std::chrono::milliseconds until_{};           // of the first start-up
  std::map<std::uint64_t, StartUp> start_ups_;  // of new runs, by boot seed
  std::set<std::uint64_t>
      given_up_;                   // boot seeds; their runs begin at second 0, and may hang there
  std::list<Snapshot> snapshots_;  // the one that was used last comes first
};

// Boots::prepare(), if the setup has boots. Call it before several forks make such runs.
void prepare_start_up(const Setup& setup, const Play& how);

}  // namespace trial
