#include "traces/compose/client_retries.h"

#include <algorithm>

#include "traces/search/aimed/actions.h"
#include "traces/text.h"

namespace compose {
namespace {

using std::chrono::seconds;

// With pauses of 1, 2, 3 s and so on, they outlast the usual outages of the aimed search.
constexpr int kMostRepeats = 8;
// A pool may have this many connections that have died, and each of them fails one request.
constexpr int kMostRepeatsOfACheck = 30;
constexpr int kMostWaitsForStart = 120;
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

bool ClientRetries::is_excused(const Replica& replica) const {
  return replica.service.role == Role::client && replica.service.retries != Retries::own &&
         may_have_met_a_fault();
}

bool ClientRetries::restarts(const Replica& replica) const {
  return replica.service.retries == Retries::restart && replica.restarts < kMostRestarts &&
         is_excused(replica) && !do_clients_leave(circumstances_().seed);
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

std::optional<Repeater::Pause> ClientRetries::pause_after(const Replica& replica,
                                                          simnet::HostId peer,
                                                          const Repeater::Failure& failure) {
  if (failure.request && !may_repeat(replica, *failure.request)) {
    return std::nullopt;
  }
  const bool is_check = replica.service.role == Role::final;
  const bool repeats = is_check ? failure.repeats < kMostRepeatsOfACheck && !failure.is_silence
                                : failure.repeats < kMostRepeats &&
                                      replica.service.retries == Retries::requests &&
                                      !do_clients_leave(circumstances_().seed);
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
  return Repeater::Pause{.length = seconds(waits || is_check ? 1 : 1 + failure.repeats),
                         .waits_for_start = waits};
}

}  // namespace compose
