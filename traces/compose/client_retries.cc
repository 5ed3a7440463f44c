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
constexpr int kMostRepeatsAtStart = 120;
constexpr std::uint64_t kMostRestarts = 3;

// A retry may repair what a failed request has left half done, and so hide what happens to a user
// who leaves. The aimed search relies on seed 2 being such a seed (aim::Targets).
bool do_clients_leave(std::uint64_t seed) { return seed % 3 == 2; }

bool has_faults_of_its_own(const Service& service) {
  const auto is_option = [](const std::string& it) { return it.starts_with("--faults"); };
  return service.is_bank && std::ranges::any_of(service.program.arguments, is_option);
}

// A proxy answers 502 or 503 while the server behind it starts.
bool looks_like_a_start(const Repeater::Failure& failure) {
  constexpr int kBadGateway = 502;
  constexpr int kUnavailable = 503;
  return !failure.request || failure.status == kBadGateway || failure.status == kUnavailable;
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

std::optional<simnet::Duration> ClientRetries::pause_after(const Replica& replica,
                                                           simnet::HostId peer,
                                                           const Repeater::Failure& failure) {
  if (failure.request && !may_repeat(replica, *failure.request)) {
    return std::nullopt;
  }
  const int earlier = failure.earlier_failures;
  const bool is_check = replica.service.role == Role::final;
  const bool repeats = is_check || (replica.service.retries == Retries::requests &&
                                    !do_clients_leave(circumstances_().seed));
  const bool awaits_start = !answered_.contains({replica.host->id(), peer}) &&
                            looks_like_a_start(failure) && earlier < kMostRepeatsAtStart;
  const int most = is_check ? kMostRepeatsOfACheck : kMostRepeats;
  if (!awaits_start && !(repeats && earlier < most && may_have_met_a_fault())) {
    return std::nullopt;
  }
  if (failure.request) {
    const std::string result =
        failure.status == 0 ? "no answer" : fmt::format("the status {}", failure.status);
    run_.tell(*replica.host, fmt::format("has got {}, so the simulator repeats {}", result,
                                         run_.cleaned(failure.request->operation)));
  }
  return seconds(awaits_start || is_check ? 1 : 1 + earlier);
}

}  // namespace compose
