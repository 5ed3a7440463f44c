#include "system/replica/replica.h"

#include <algorithm>
#include <map>
#include <set>
#include <stdexcept>
#include <utility>

#include "system/probe/probe.h"
#include "system/replica/codec.h"
#include "system/replica/events.h"
#include "system/replica/impl.h"
#include "system/replica/tracepoints.h"

namespace replica {
namespace {

raft::Configuration initial_configuration(const std::vector<Member>& members) {
  raft::Configuration configuration;
  for (const Member& member : members) {
    if (!member.joins_later) {
      (member.learner ? configuration.learners : configuration.voters).push_back(member.id);
    }
  }
  std::sort(configuration.voters.begin(), configuration.voters.end());
  std::sort(configuration.learners.begin(), configuration.learners.end());
  return configuration;
}

std::set<raft::NodeId> voters_of(const raft::Configuration& configuration) {
  return {configuration.voters.begin(), configuration.voters.end()};
}

std::map<raft::NodeId, env::Endpoint> peers_of(const ReplicaOptions& options) {
  std::map<raft::NodeId, env::Endpoint> peers;
  for (const Member& member : options.members) {
    if (member.id != options.id) {
      peers.emplace(member.id, member.endpoint);
    }
  }
  return peers;
}

std::uint16_t own_port(const ReplicaOptions& options) {
  const auto own = std::find_if(options.members.begin(), options.members.end(),
                                [&](const Member& member) { return member.id == options.id; });
  if (own == options.members.end()) {
    throw std::invalid_argument("a replica must be one of its members");
  }
  return own->endpoint.port;
}

env::awaitable<Replica::Outcome> outcome_of(env::WaiterPtr<Replica::Outcome> waiter) {
  co_await waiter->wait();
  co_return *waiter->value();
}

}  // namespace

Replica::Impl::Impl(env::Env& env, StateMachine& machine, ReplicaOptions options)
    : env_(env),
      machine_(machine),
      options_(std::move(options)),
      log_(env.database_file(options_.log_name), initial_configuration(options_.members)),
      founders_(env, env.database_file(options_.log_name + "-founders"), options_.id,
                voters_of(initial_configuration(options_.members)), peers_of(options_),
                options_.may_bootstrap),
      core_(recover()),
      transport_(env, *this, own_port(options_), peers_of(options_), arriving_file()),
      told_commit_(core_.commit()),
      checkpoint_written_(env) {}

void Replica::Impl::rebuild_state() {
  for (const raft::Entry& entry : log_.missed_by(machine_.applied_index())) {
    const bool command = entry.kind == raft::EntryKind::command;
    machine_.apply(entry.index, entry.term, command ? entry.data : std::string_view());
  }
  machine_.make_durable();
  if (peers_of(options_).empty() && log_.begins_after(machine_.applied_index())) {
    throw store::Error(SQLITE_CORRUPT,
                       "the state ends with entry " + std::to_string(machine_.applied_index()) +
                           ", and the log begins later. The files " + options_.log_name +
                           "-past-N had what is missing. Put the whole folder back from a copy");
  }
}

raft::Core Replica::Impl::recover() {
  // On a full disk, their room may be what a start needs.
  empty_checkpoint_file();
  make_room(arriving_file(), checkpoint_file());
  rebuild_state();
  if (options_.keep_history) {
    log_.keep_history();
  }
  raft::Restored restored = log_.recover(machine_.applied_index());
  const bool is_new = restored.hard_state.term == 0 && restored.distrusted_up_to == 0;
  founders_.open(
      {log_.existed(), is_new, restored.distrusted_up_to == UINT64_MAX, options_.is_copy});
  probe::tracepoint(StandingKnown{founders_.told()});
  if (founders_.has_forgotten() && restored.distrusted_up_to != UINT64_MAX) {
    log_.distrust_for_ever();
    restored.hard_state = log_.head().hard_state;
    restored.distrusted_up_to = log_.head().distrusted_up_to;
  }
  if (founders_.standing() != Standing::waiting) {
    tell_opened(restored.log);
  }
  return core_from(std::move(restored));
}

void Replica::Impl::tell_opened(const std::vector<raft::Entry>& entries) {
  const Head& head = log_.head();
  const Opened opened{options_.id,          head.hard_state.term, head.hard_state.vote,
                      head.first_index(),   head.last_index,      machine_.applied_index(),
                      head.distrusted_up_to};
  env_.emit(opened);
  tell_entries(entries);
}

raft::Core Replica::Impl::core_from(raft::Restored restored) {
  raft::Options options;
  options.id = options_.id;
  options.election_ticks = options_.election_ticks;
  options.heartbeat_ticks = options_.heartbeat_ticks;
  options.append_bytes_max = options_.append_bytes_max;
  options.inflight_max = options_.appends_in_flight_max;
  options.random = [&env = env_] { return env.random("raft.election"); };
  return {std::move(options), std::move(restored)};
}

void Replica::Impl::start() {
  transport_.start();
  if (takes_part()) {
    begin();
  } else {
    env::spawn(env_, begin_when_founded());
  }
}

env::awaitable<void> Replica::Impl::begin_when_founded() {
  try {
    co_await founders_.settle();
    if (founders_.standing() == Standing::lost) {
      log_.distrust_for_ever();
      raft::Restored nothing;
      nothing.snapshot = log_.head().mark;
      nothing.distrusted_up_to = log_.head().distrusted_up_to;
      core_ = core_from(std::move(nothing));
      const DiskWasLost lost{options_.id};
      env_.emit(lost);
    }
    tell_opened({});
  } catch (const store::Error& error) {
    stopped_ = true;
    env_.fail_stop(error.what());
    co_return;
  }
  begin();
}

// The others are asked again each time: they may have gone on, or got better disks.
env::awaitable<Founders::Promised> Replica::Impl::remember_promises() {
  std::optional<raft::Index> told;
  for (;;) {
    Founding own = founding();
    const Founders::Promised promised = co_await founders_.remember(std::move(own));
    probe::tracepoint(SurveyEnded{promised});
    if (!promised.relies_on_copies || !options_.witness) {
      co_return promised;
    }
    const std::optional<raft::Index> witnessed = co_await options_.witness();
    probe::tracepoint(WitnessAnswered{witnessed});
    if (witnessed && *witnessed <= promised.log.index) {
      co_return promised;
    }
    const CopiesInDoubt doubt{options_.id, promised.log.index, witnessed.value_or(0)};
    if (std::exchange(told, doubt.witnessed) != doubt.witnessed) {
      env_.emit(doubt);
    }
    co_await env::sleep_for(env_, options_.election_ticks * options_.tick);
  }
}

// The disk says that the vote is lost until the log is whole again: see drive().
env::awaitable<void> Replica::Impl::regain_vote() {
  if (founders_.standing() == Standing::copied) {
    const DiskIsACopy copy{options_.id};
    env_.emit(copy);
  }
  const Founders::Promised promised = co_await remember_promises();
  if (core_.may_vote()) {
    co_return;  // a leader has sent the lost entries meanwhile
  }
  core_.regain_vote(promised.term, promised.log);
  wake();
  const VoteRegained regained{options_.id, promised.term};
  env_.emit(regained);
}

// A member that has lost entries gets them from a leader. But there may be none without its own
// vote, as among two voters. Then it asks what it can have confirmed, like one that has lost its
// disk.
env::awaitable<void> Replica::Impl::regain_vote_without_a_leader() {
  const std::uint32_t patience_ticks = 3 * options_.election_ticks;
  do {
    co_await env::sleep_for(env_, patience_ticks * options_.tick);
  } while (!core_.may_vote() && core_.leader() != raft::kNobody &&
           core_.silent_ticks() < options_.election_ticks);
  if (!core_.may_vote()) {
    probe::hit<"replica.no_leader_repairs_the_log">();
    co_await regain_vote();
  }
}

Founding Replica::Impl::founding() const {
  Founding founding = founders_.told();
  if (founders_.standing() == Standing::begun &&
      !core_.may_vote()) {  // its log vouches for nothing
    founding.standing = static_cast<std::uint64_t>(Standing::lost);
  }
  founding.term = core_.term();
  founding.last_index = core_.last_index();
  founding.last_term = core_.term_at(founding.last_index).value_or(0);
  std::set<raft::NodeId> voters = voters_of(core_.configuration());
  voters.merge(voters_of(core_.committed_configuration()));
  founding.voters = {voters.begin(), voters.end()};
  probe::tracepoint(FoundingTold{core_, founding});
  return founding;
}

void Replica::Impl::begin() {
  if (founders_.has_forgotten()) {
    env::spawn(env_, regain_vote());
  } else if (!core_.may_vote()) {
    env::spawn(env_, regain_vote_without_a_leader());
  }
  if (core_.configuration().voters == std::vector{options_.id}) {
    core_.campaign();  // alone, there is nobody to wait for
    drive();
  }
  env::spawn(env_, tick_loop());
}

// Replicas that were started together must not tick together, or they become candidates together
// and split the vote.
env::awaitable<void> Replica::Impl::tick_loop() {
  const auto tick = static_cast<std::uint64_t>(options_.tick.count());
  co_await env::sleep_for(env_, env::Duration(env_.random("replica.first_tick") % tick));
  for (;;) {
    co_await env::sleep_for(env_, options_.tick);
    core_.tick();
    reads_.tick(options_.election_ticks);
    if (core_.has_ready()) {
      wake();
    } else {
      tell_role();  // a leader that has lost its majority steps down without a Ready
    }
  }
}

env::WaiterPtr<Replica::Outcome> Replica::Impl::add(std::optional<raft::Core::Proposed> proposed) {
  if (!proposed) {
    auto waiter = std::make_shared<env::Waiter<Outcome>>(env_);
    waiter->finish({});
    return waiter;
  }
  wake();
  return proposals_.add(env_, *proposed);
}

env::awaitable<Replica::Outcome> Replica::Impl::propose(std::string payload) {
  if (payload.size() > kPayloadLimit_bytes) {
    throw std::length_error("a proposal of " + std::to_string(payload.size()) + " bytes");
  }
  return outcome_of(add(core_.propose(std::move(payload))));
}

env::awaitable<Replica::Outcome> Replica::Impl::change(raft::Configuration next) {
  return outcome_of(add(core_.change(next)));
}

env::awaitable<bool> Replica::Impl::wait_applied(std::uint64_t index, env::Duration timeout) {
  if (applied() >= index) {
    co_return true;
  }
  co_return co_await applied_waits_.wait(&env_, index, env_.now() + timeout);
}

env::awaitable<bool> Replica::Impl::wait_linearizable(env::Duration timeout) {
  const env::Instant deadline = env_.now() + timeout;
  while (env_.now() < deadline) {
    const auto waiter = reads_.add(env_);
    wake();
    // The question or its answer may be lost.
    const env::Instant ask_again = env_.now() + options_.election_ticks * options_.tick;
    const bool answered = co_await waiter->wait_until(std::min(deadline, ask_again), &env_);
    if (answered && !waiter->value()->failed) {
      co_return co_await wait_applied(waiter->value()->index, deadline - env_.now());
    }
    if (answered) {
      probe::hit<"replica.read_index_refused">();
      co_await env::sleep_for(env_, options_.tick);
    }
  }
  probe::hit<"replica.no_quorum_for_read_index">();
  co_return false;
}

bool Replica::Impl::transfer_leadership(raft::NodeId to) {
  wake();
  const bool begun = core_.transfer_leadership(to);
  handing_over_ = handing_over_ || begun;
  return begun;
}

Replica::Replica(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Replica::~Replica() = default;

std::shared_ptr<Replica> Replica::start(env::Env& env, StateMachine& machine,
                                        ReplicaOptions options) {
  auto impl = std::make_unique<Impl>(env, machine, std::move(options));
  impl->start();
  return std::shared_ptr<Replica>(new Replica(std::move(impl)));
}

env::awaitable<Replica::Outcome> Replica::propose(std::string payload) {
  return impl_->propose(std::move(payload));
}
env::awaitable<Replica::Outcome> Replica::change(raft::Configuration next) {
  return impl_->change(std::move(next));
}
env::awaitable<bool> Replica::wait_linearizable(env::Duration timeout) {
  return impl_->wait_linearizable(timeout);
}
env::awaitable<bool> Replica::wait_applied(std::uint64_t index, env::Duration timeout) {
  return impl_->wait_applied(index, timeout);
}
bool Replica::transfer_leadership(raft::NodeId to) { return impl_->transfer_leadership(to); }

std::shared_ptr<void> Replica::hold_log() { return impl_->hold_log(); }
std::vector<store::FilePart> Replica::log_files() const { return impl_->log().files(); }

bool Replica::leads() const { return core().leads_with_quorum(); }
raft::NodeId Replica::leader() const { return core().leader(); }
std::uint64_t Replica::applied() const { return impl_->applied(); }
const raft::Core& Replica::core() const { return impl_->core(); }

}  // namespace replica
