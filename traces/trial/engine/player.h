// One run of a setup: its world, scene and faults. A run with a boot (boot.h) has two parts. Its
// start-up must not look at the recipe, because a snapshot of it serves many recipes.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "faults/nemesis.h"
#include "system/probe/probe.h"
#include "traces/trial/engine/boot.h"
#include "traces/trial/engine/judge.h"
#include "traces/trial/engine/observers.h"
#include "traces/trial/engine/program_scene.h"
#include "traces/trial/play.h"

namespace trial {

// Ownership: each `setup` and `how` outlives the calls that follow, up to stand_still().
// Errors: faults::InputError if the recipe does not fit the setup.
class Player {
 public:
  struct ForSnapshot {
    std::uint64_t seed = 0;
    std::chrono::milliseconds until{};  // find_end_of_start_up() may make it later
  };

  // A whole run.
  Player(const Setup& setup, const Play& how, const std::optional<Boot>& boot);
  // Only a start-up. It is always recorded and watched, since the run that resumes it may need
  // that.
  Player(const Setup& setup, const Play& how, const ForSnapshot& boot);
  ~Player();
  Player(const Player&) = delete;
  Player& operator=(const Player&) = delete;
  // Keeps it until the process ends, for instance because its guests belong to another process.
  static void abandon(std::unique_ptr<Player> player);

  simnet::World& world() { return world_; }
  const traces::Trace& recipe() const { return trace_; }
  Boot boot() const { return boot_.value_or(Boot()); }

  // False: Play::interrupted has ended it.
  bool start_up();
  // The same, but at least up to the next millisecond after Run::ready(). False: that has not come
  // by `limit`.
  bool find_end_of_start_up(simnet::Time limit);
  // After that has failed: the rest of the run, without faults; nothing if it is not to be whole.
  Played go_without_seed(bool is_whole);
  void stand_still();
  void resume(const Setup& setup, const Play& how);

  // After resume(), for a run without faults: up to a later snapshot. It may follow stand_still().
  void go_until(simnet::Time time, const Setup& setup, const Play& how);
  // After that and stand_still(): it becomes the run of `setup`, which has the same seed and
  // faults that wait for calls (boot.h). False: one of these calls is past, or the run is over.
  bool resume_with_faults(const Setup& setup, const Play& how);

  // The rest of the run.
  Played go();

 private:
  Player(const Setup& setup, const Play& how, std::optional<Boot> boot, std::uint64_t world_seed);

  void set_play(const Setup& setup, const Play& how);
  void set_recipe();
  bool begin();
  void begin_faults_and_steps();
  void withdraw_held_faults();
  traces::LiveRun live_run();
  void between_events(simnet::Time next);
  void boot_machines();
  Played go_to_end(bool is_whole);
  void boot_again();
  bool advance(simnet::Time until);
  bool is_start_up_given_up();
  bool end_slice();
  void cover(fuzz::Coverage& coverage);
  void listen();
  void attach_scene();
  Judge judge() { return {run_, *nemesis_, setup_->programs.has_value()}; }
  void note_programs();
  Played result(bool whole);

  const Setup* setup_;
  const Play* how_;
  std::optional<Boot> boot_;
  probe::Counts probes_;
  std::optional<probe::Recording> recording_{std::in_place, probes_};
  // What the scene refers to may belong to the setup that has made it.
  const decltype(Setup::begin) begin_;
  simnet::World world_;
  Run run_;
  Observers observers_;
  std::unique_ptr<Scene> scene_;
  ProgramScene* attached_ = nullptr;  // that scene, once it has its Facilities
  traces::Trace trace_;
  std::optional<faults::Nemesis> nemesis_;
  bool has_booted_machines_ = false;
  bool has_begun_ = false;  // the part of the run's own seed
  std::uint64_t start_up_steps_ = 0;
  std::size_t due_faults_ = 0;  // those of the plan whose time has come
};

}  // namespace trial
