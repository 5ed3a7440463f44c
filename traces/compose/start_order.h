// Decides when the services of a project start: by `depends_on`, by health checks, and by their
// roles. It also ends the run when the final services have.
#pragma once

#include <functional>
#include <string>

#include "traces/compose/composer.h"
#include "traces/compose/head_start.h"
#include "traces/compose/observed.h"
#include "traces/compose/replica.h"

namespace compose {

class StartOrder {
 public:
  struct Actions {
    std::function<void(Replica&)> start;           // called in a task of its machine
    std::function<void()> on_clients_could_start;  // during a shared start-up
    // When all has been calm since that time. It calls `then` to let the final services start.
    std::function<void(simnet::Time since, std::function<void()> then)> on_settled;
  };

  // `observed` may be null. Ownership: all that is referred to outlives it.
  StartOrder(trial::Run& run, Replicas& replicas, Composer& composer, HeadStart& head_start,
             Observed* observed, Actions actions)
      : run_(run),
        replicas_(replicas),
        composer_(composer),
        head_start_(head_start),
        observed_(observed),
        actions_(std::move(actions)) {}

  // Starts whatever may start: now, or in an event of the present moment.
  void update();
  void update_soon();
  void calm_begins();

  // Why a dependent must wait for this replica; empty: it need not.
  std::string obstacle(Replica& replica, Condition condition);
  // The first such reason of this dependent.
  std::string obstacle(const Replica& dependent);
  bool have_ended(Role role) const;
  // For a server without a healthcheck: it is in a crash loop, although no fault is active.
  // The final services wait for it.
  bool keeps_failing(const Replica& replica) const;
  bool is_calm() const { return is_calm_; }
  // After the faults and the clients, all servers have been healthy.
  bool is_settling() const { return is_settling_; }
  // That was long enough ago for the final services to start.
  bool is_settled() const { return is_settled_; }

 private:
  void check_health(Replica& replica);
  void settle();
  void await_stable_servers();

  trial::Run& run_;
  Replicas& replicas_;
  Composer& composer_;
  HeadStart& head_start_;
  Observed* const observed_;
  const Actions actions_;
  bool is_calm_ = false;
  bool is_settling_ = false;
  bool is_settled_ = false;
};

}  // namespace compose
