// Runs the commands of Antithesis's test templates (its manual, "Test commands"). The seed chooses
// one template for a run. From antithesis_setup on, the run has three phases:
//
// 1. One `first_` command runs, without faults.
// 2. While faults strike, drivers and `anytime_` commands start at random moments. Either one
//    `singleton_driver_` runs, once; or any number of the others, each `serial_driver_` alone.
// 3. Either all commands are killed, and one `eventually_` command runs. Or the drivers end by
//    themselves, and one `finally_` command runs, unless a fault has killed one of them.
#pragma once

#include "traces/compose/quiet_periods.h"
#include "traces/compose/replica.h"

namespace compose {

class Composer {
 public:
  // `on_progress`: called when a command has ended. Ownership: all outlive it.
  Composer(trial::Run& run, Replicas& replicas, QuietPeriods& quiet,
           std::function<void()> on_progress);

  // No effect if it has begun, or if no service has a command.
  void begin();
  bool has_begun() const { return phase_ != Phase::waiting; }
  // Its processes are gone.
  void replica_stops(const Replica& replica);
  void faults_end();
  bool have_drivers_ended() const;
  // REQUIRES: after faults_end(), and have_drivers_ended().
  void check();
  bool has_ended() const { return running_.empty(); }
  // Reports a command that still runs.
  void end();

 private:
  using Kind = TestCommand::Kind;
  enum class Phase : std::uint8_t { waiting, first, driving, draining, checking };

  struct Choice {
    const Replica* replica;
    const TestCommand* command;
  };
  struct Running {
    Choice choice;
    std::function<void()> kill;
  };

  std::size_t below(std::size_t end) const;
  std::vector<Choice> commands_of(const std::function<bool(Kind)>& is_wanted) const;
  bool has(Kind kind) const;
  void choose_template();
  std::size_t count_running(const std::function<bool(Kind)>& is_counted) const;
  bool may_start(Kind kind) const;
  bool start_one(const std::function<bool(Kind)>& is_wanted);
  void on_end(std::uint64_t number, int code, const std::optional<Failure>& failure);
  void begin_driving();
  void drive();
  void kill_all();

  trial::Run& run_;
  Replicas& replicas_;
  QuietPeriods& quiet_;
  const std::function<void()> on_progress_;
  Phase phase_ = Phase::waiting;
  std::string template_name_;
  std::map<std::uint64_t, Running> running_;  // by their numbers
  std::uint64_t started_ = 0;
  bool is_singleton_ = false;
  bool has_driven_ = false;
  bool has_lost_driver_ = false;
  Kind check_ = Kind::finally;
};

}  // namespace compose
