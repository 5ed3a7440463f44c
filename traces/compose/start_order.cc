#include "traces/compose/start_order.h"

#include <algorithm>
#include <utility>

#include "system/text/text.h"

namespace compose {
namespace {

// Between the end of faults and clients, and the final services.
constexpr simnet::Duration kSettling = std::chrono::seconds(5);

}  // namespace

// Only while somebody waits for the result.
void StartOrder::check_health(Replica& replica) {
  if (std::exchange(replica.is_checked, true)) {
    return;
  }
  const HealthCheck& health = *replica.service.health;
  const auto on_end = [this, &replica, &health](int code, const std::string& output) {
    replica.is_checked = false;
    replica.is_healthy = code == 0;
    const bool is_first = replica.last_check.empty();
    const std::string said = output.empty()
                                 ? fmt::format("no output from {}", fmt::join(health.command, " "))
                                 : output.substr(0, output.find('\n'));
    replica.last_check =
        fmt::format(" (its check ends with code {}: {})", code, run_.cleaned(said));
    if (constexpr int kNotFound = 127; code == kNotFound && is_first && observed_ != nullptr) {
      observed_->on_failure(
          replica.host->name() + " cannot run its healthcheck" + replica.last_check, "");
    }
    if (replica.is_healthy) {
      run_.tell(*replica.host, "is healthy");
    }
    update_soon();
  };
  run_.world().at(run_.world().now() + health.interval, [&health, weak = replica.guest, on_end] {
    if (const auto guest = weak.lock(); guest && *guest) {
      (*guest)->execute(health.command, health.timeout, on_end);
    }
  });
}

std::string StartOrder::obstacle(Replica& replica, Condition condition) {
  const std::string& name = replica.host->name();
  if (condition == Condition::completed) {
    return replica.code == 0 || replica.has_given_up ? "" : name + " to end with code 0";
  }
  if (replica.starts == 0) {
    return name + " to start";
  }
  if (replica.runs_hooks) {
    return name + " to end its post_start";
  }
  if (condition == Condition::started || !replica.service.health ||
      (replica.is_healthy && replica.host->up())) {
    return "";
  }
  check_health(replica);
  return name + " to be healthy" + replica.last_check;
}

std::string StartOrder::obstacle(const Replica& dependent) {
  std::string first;
  for (Replica& other : replicas_) {
    if (const auto wanted = dependent.service.depends_on.find(other.service.name);
        wanted != dependent.service.depends_on.end()) {
      const std::string why = obstacle(other, wanted->second);
      if (!why.empty() && other.code && !run_.is_finished()) {
        run_.finish();  // it would wait for ever
      }
      first = first.empty() ? why : first;
    }
  }
  return first;
}

bool StartOrder::have_ended(Role role) const {
  return std::ranges::all_of(replicas_, [role](const Replica& replica) {
    return replica.service.role != role || replica.code;
  });
}

void StartOrder::calm_begins() {
  is_calm_ = true;
  composer_.faults_end();
  for (Replica& replica : replicas_) {
    replica.is_healthy = false;
    if (!run_.is_before_faults()) {
      replica.crash_loop.clear();
    }
  }
  update_soon();
}

bool StartOrder::keeps_failing(const Replica& replica) const {
  const simnet::Duration uptime =
      replica.host->up() ? run_.world().now() - replica.started : simnet::Duration();
  return replica.service.role == Role::server && !replica.service.health && !replica.code &&
         replica.crash_loop.goes_on(uptime);
}

// Waits until all servers run and are healthy.
void StartOrder::settle() {
  bool is_ready = true;
  for (Replica& replica : replicas_) {
    if (replica.service.role == Role::server && !replica.code) {
      is_ready = obstacle(replica, Condition::healthy).empty() && is_ready;
    }
  }
  if (is_ready && !std::exchange(is_settling_, true)) {
    await_stable_servers();
  }
}

void StartOrder::await_stable_servers() {
  run_.world().at(run_.world().now() + kSettling, [this, since = run_.world().now()] {
    if (std::ranges::any_of(replicas_, [this](const Replica& it) { return keeps_failing(it); })) {
      await_stable_servers();
      return;
    }
    actions_.on_settled(since, [this] {
      is_settled_ = true;
      composer_.check();
      update();
    });
  });
}

void StartOrder::update_soon() {
  run_.world().at(run_.world().now(), [this] { update(); });
}

void StartOrder::update() {
  if (is_calm_ && !is_settling_ && have_ended(Role::client) && composer_.have_drivers_ended()) {
    settle();
  }
  for (Replica& replica : replicas_) {
    if (replica.may_start || (replica.service.role == Role::final && !is_settled_)) {
      continue;
    }
    if (const std::string why = obstacle(replica); !why.empty()) {
      if (observed_ != nullptr) {
        observed_->awaited = replica.host->name() + " has last waited for " + why;
      }
      continue;
    }
    if (replica.service.role == Role::client && run_.is_starting_up()) {
      if (head_start_.clients_could_start()) {
        actions_.on_clients_could_start();
      }
      continue;
    }
    replica.may_start = true;
    if (replica.host->up()) {
      const auto work = [this, &replica] { actions_.start(replica); };
      replica.host->context().schedule(
          run_.world().now(), std::make_unique<simnet::FunctionTask<decltype(work)>>(work));
    }
  }
  if (is_settled_ && have_ended(Role::final) && composer_.has_ended()) {
    run_.finish();
  }
}

}  // namespace compose
