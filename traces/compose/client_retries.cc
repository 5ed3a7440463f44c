#include "traces/compose/client_retries.h"

#include <algorithm>

#include "properties/engine/search/aimed/actions.h"
#include "system/text/text.h"

namespace compose {
namespace {

using std::chrono::seconds;

// With pauses of 1, 2, 3 s and so on, they outlast the usual outages of the aimed search.
constexpr int kMostRepeats = 8;
// A pool may have this many connections that have died, and each of them fails one request.
constexpr int kMostRepeatsOfACheck = 30;
constexpr int kMostWaitsForStart = 120;
constexpr int kLongestPause_s = 10;
constexpr std::uint64_t kMostRestarts = 3;

// A retry may repair what a failed request has left half done, and so hide what happens to a user
// who leaves. The aimed search relies on seed 2 being such a seed (aim::Targets).
bool do_clients_leave(std::uint64_t seed) { return seed % 3 == 2; }

bool has_faults_of_its_own(const Service& service) {
  const auto is_option = [](const std::string& it) { return it.starts_with("--faults"); };
  return service.is_bank && std::ranges::any_of(service.program.arguments, is_option);
}

bool is_idempotent(const calls::Request& request) {
  return request.only_reads() || !request.idempotency_key.empty() ||
         request.operation.starts_with("PUT ") || request.operation.starts_with("DELETE ");
}

}  // namespace

void ClientRetries::connect(const Replica& replica, guests::Program& program) {
  if (replica.service.retries == Retries::own) {
    return;
  }
  program.tunnel_to = [this, &replica, inner = std::move(program.tunnel_to)](
                          simnet::HostId peer,
                          std::uint16_t port) -> std::unique_ptr<guests::Tunnel> {
    if (peer == replica.host->id()) {
      return nullptr;
    }
    Repeater::Policy policy{
        .pause_after = std::bind_front(&ClientRetries::pause_after, this, std::cref(replica), peer),
        .on_answer = [this, &replica, peer] { answered_.emplace(replica.host->id(), peer); }};
    return std::make_unique<Repeater>(inner ? inner(peer, port) : nullptr, port, std::move(policy));
  };
}

bool ClientRetries::may_have_met_a_fault() const {
  return !run_.is_before_faults() || circumstances_().is_serial_run ||
         std::ranges::any_of(project_.services, has_faults_of_its_own);
}

ClientExperience ClientRetries::experience_of(const Replica& replica) const {
  const ClientRequests* const requests = circumstances_().requests;
  return requests == nullptr ? ClientExperience()
                             : requests->experience_of(replica.host->id(), replica.started);
}

bool ClientRetries::is_recovery_overdue() const {
  const std::optional<simnet::Time> calm_since = circumstances_().calm_since;
  return calm_since && run_.world().now() > *calm_since + (project_.grace / 4);
}

// A script that runs again sends all of its requests again.
bool ClientRetries::may_run_again() const {
  return !project_.history && project_.never_repeated.empty() &&
         project_.repeats_posts.value_or(true);
}

bool ClientRetries::is_excused(const Replica& replica) const {
  const Service& service = replica.service;
  if (service.role != Role::client) {
    return false;
  }
  const ClientExperience met = experience_of(replica);
  if (service.retries != Retries::own) {
    return may_have_met_a_fault() ||
           (!met.declined.empty() && !met.has_got_an_error && !met.has_last_request_failed);
  }
  if (!service.has_default_retries || !may_have_met_a_fault()) {
    return false;
  }
  // When it runs again, it may be refused for what its first run has done.
  return met.has_last_request_failed ? !may_run_again() && !is_recovery_overdue()
                                     : replica.is_run_again;
}

std::optional<simnet::Duration> ClientRetries::pause_before_restart(Replica& replica) const {
  const Service& service = replica.service;
  const Circumstances now = circumstances_();
  if (service.retries == Retries::restart) {
    const bool restarts = service.role == Role::client && replica.restarts < kMostRestarts &&
                          may_have_met_a_fault() && !do_clients_leave(now.seed);
    return restarts ? std::optional(seconds(1)) : std::nullopt;
  }
  if (service.role != Role::client || !service.has_default_retries) {
    return std::nullopt;
  }
  const ClientExperience met = experience_of(replica);
  const bool awaits_start = !met.has_got_a_response && !may_have_met_a_fault();
  if (!met.has_last_request_failed || is_recovery_overdue() ||
      !(awaits_start || (may_have_met_a_fault() && may_run_again()))) {
    return std::nullopt;
  }
  replica.is_run_again = replica.is_run_again || !awaits_start;
  run_.tell(*replica.host, "has ended at a failed request, so the simulator runs it again");
  return seconds(std::min<std::uint64_t>(1 + replica.restarts, kLongestPause_s));
}

bool ClientRetries::may_be_stopped(const Replica& replica) const {
  const Service& service = replica.service;
  const ClientRequests* const requests = circumstances_().requests;
  return service.role == Role::client && may_have_met_a_fault() &&
         (service.retries != Retries::own || (service.has_default_retries && requests != nullptr &&
                                              requests->waits_for_nobody(replica.host->id())));
}

// A history would lack the second write.
bool ClientRetries::may_repeat(const Replica& replica, const calls::Request& request) const {
  if (replica.service.role == Role::final) {
    return request.only_reads();
  }
  return !project_.history && !aim::matches(project_.never_repeated, request.operation) &&
         (project_.repeats_posts.value_or(true) || is_idempotent(request));
}

// A proxy answers 502 or 503 while the server behind it starts. After a fault that is an ordinary
// failure. A serial run does not know when the faults of the judged run began, so there the start
// lasts until the server has answered anybody.
bool ClientRetries::awaits_start(const Replica& replica, simnet::HostId peer,
                                 const Repeater::Failure& failure) const {
  constexpr int kBadGateway = 502;
  constexpr int kUnavailable = 503;
  if (answered_.contains({replica.host->id(), peer}) ||
      failure.waits_for_start >= kMostWaitsForStart) {
    return false;
  }
  const bool has_answered_anybody =
      std::ranges::any_of(answered_, [peer](const auto& it) { return it.second == peer; });
  const bool is_early =
      circumstances_().is_serial_run ? !has_answered_anybody : run_.is_before_faults();
  return !failure.request ||
         (is_early && (failure.status == kBadGateway || failure.status == kUnavailable));
}

// For a request whose usual repeats are used up. Once the faults have ended, it must succeed in the
// end, so it is repeated until that is overdue, and then reported. The bank's own faults never end.
bool ClientRetries::awaits_recovery(const Replica& replica, simnet::HostId peer,
                                    const Repeater::Failure& failure) {
  constexpr int kFirstServerError = 500;
  const Circumstances now = circumstances_();
  const bool is_error =
      !failure.is_silence && (failure.status == 0 || failure.status >= kFirstServerError);
  if (!is_error || std::ranges::any_of(project_.services, has_faults_of_its_own)) {
    return false;
  }
  if (!is_recovery_overdue()) {
    return true;
  }
  if (!now.is_serial_run) {
    const std::string request =
        failure.request ? run_.cleaned(failure.request->operation) : "a connection";
    const std::string result =
        failure.status == 0 ? "no response" : fmt::format("the status {}", failure.status);
    run_.violated_with_signature(
        kAllRecover,
        fmt::format("{} still gets {} from {} for {}, after {} tries and {} s without faults",
                    replica.host->name(), result, run_.world().host(peer).name(), request,
                    failure.repeats + 1,
                    (run_.world().now() - now.calm_since.value()) / seconds(1)),
        request + ": " + result);
  }
  return false;
}

std::optional<Repeater::Pause> ClientRetries::pause_after(const Replica& replica,
                                                          simnet::HostId peer,
                                                          const Repeater::Failure& failure) {
  if (failure.request && !may_repeat(replica, *failure.request)) {
    return std::nullopt;
  }
  const bool is_check = replica.service.role == Role::final;
  const bool repeats =
      is_check ? failure.repeats < kMostRepeatsOfACheck && !failure.is_silence
               : replica.service.retries == Retries::requests &&
                     !do_clients_leave(circumstances_().seed) &&
                     (failure.repeats < kMostRepeats || awaits_recovery(replica, peer, failure));
  const bool waits = awaits_start(replica, peer, failure);
  if (!waits && !(repeats && may_have_met_a_fault())) {
    return std::nullopt;
  }
  if (failure.request) {
    const std::string result =
        failure.status == 0 ? "no answer" : fmt::format("the status {}", failure.status);
    run_.tell(*replica.host, fmt::format("has got {}, so the simulator repeats {}", result,
                                         run_.cleaned(failure.request->operation)));
  }
  return Repeater::Pause{
      .length = seconds(waits || is_check ? 1 : std::min(1 + failure.repeats, kLongestPause_s)),
      .waits_for_start = waits};
}

}  // namespace compose
