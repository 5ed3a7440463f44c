// One run of a project: it starts and restarts the services, and calls the checks.
#pragma once

#include "traces/compose/checks/checks.h"
#include "traces/compose/composer.h"
#include "traces/compose/containers.h"
#include "traces/compose/head_start.h"
#include "traces/compose/liveness.h"
#include "traces/compose/observed.h"
#include "traces/compose/replica.h"
#include "traces/compose/reports.h"
#include "traces/compose/start_order.h"
#include "traces/trial/engine/program_scene.h"

namespace compose {

class Scene final : public trial::ProgramScene {
 public:
  // `observed`: of this run; may be null. Ownership: all outlive it.
  Scene(trial::Run& run, const Project& project, const ScenePlan& plan, Observed* observed);

  void attach(const trial::Facilities& facilities) override;
  void between_events() override;
  void start_up_ends() override;
  void seed_begins() override;
  void calm_begins() override;
  void end() override;
  faults::Json files() const override;
  faults::Json notes() const override;
  traces::BlindSpots review(const std::vector<calls::Call>& calls) override;
  guests::Started* guest_of(const std::string& machine) override;

 private:
  void add(const Service& service);
  bool is_first_run() const { return observed_ != nullptr && observed_->is_first_run; }
  ClientRetries::Circumstances circumstances() const;
  void stop_excused_clients();
  void on_settled(simnet::Time since, std::function<void()> then);
  bool checks_itself() const;  // by assertions, test commands or a history
  void boot(Replica& replica);
  void start(Replica& replica);
  void observe_first_client();
  void run_hook(Replica& replica, std::size_t index);
  void on_exit(Replica& replica, int code);
  void note_failure(Replica& replica, int code, bool restarts);
  void write_back_everything();
  void await_setup();
  void end_for_good(Replica& replica, int code);
  void on_ended(Replica& replica, int code);

  trial::Run& run_;
  const Project& project_;
  const ScenePlan& plan_;  // a shared start-up runs before it is known
  Observed* const observed_;
  Reports reports_;
  HeadStart head_start_;
  Replicas replicas_;
  QuietPeriods quiet_{run_};
  ClientRetries retries_{run_, project_, [this] { return circumstances(); }};
  Containers containers_;
  Composer composer_{run_, replicas_, quiet_, [this] { order_.update_soon(); }};
  StartOrder order_;
  Liveness liveness_{run_, project_, replicas_, order_};
  std::optional<Checks> checks_;  // null: nothing needs them
  simnet::Time start_up_ended_{};
  std::optional<simnet::Time> calm_since_;
  traces::BlindSpots blind_spots_;  // those that no other part keeps
  std::uint64_t disk_changes_before_clients_ = 0;
  const std::vector<calls::Call>* calls_ = nullptr;  // with `checks_`
  bool has_started_a_client_ = false;
  bool has_excused_a_check_ = false;  // the exit code of a client, which would have counted
};

}  // namespace compose
