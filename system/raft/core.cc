#include "system/raft/core.h"

#include <algorithm>
#include <stdexcept>
#include <type_traits>
#include <utility>

#include "system/probe/probe.h"
#include "system/raft/impl.h"
#include "system/raft/tracepoints.h"

namespace raft {
namespace {

Options checked(Options options) {
  if (options.id == kNobody || options.heartbeat_ticks == 0 ||
      options.election_ticks <= options.heartbeat_ticks || options.inflight_max == 0 ||
      !options.random) {
    throw std::invalid_argument("raft: impossible options");
  }
  return options;
}

template <class Act>
auto monitored(const Core& core, const Call& call, Act act) {
  probe::tracepoint(Called{core, call});
  if constexpr (std::is_void_v<decltype(act())>) {
    act();
    probe::tracepoint(Returned{core});
  } else {
    const auto result = act();
    probe::tracepoint(Returned{core});
    return result;
  }
}

}  // namespace

Core::Impl::Impl(Options options, Restored restored)
    : options_(checked(std::move(options))),
      log_(std::move(restored.snapshot), restored.log),
      hard_(restored.hard_state),
      handed_hard_(restored.hard_state),
      distrusted_up_to_(restored.distrusted_up_to),
      commit_(std::min(restored.applied, log_.last_index())),
      handed_(restored.applied),
      applied_(restored.applied),
      forwarded_reads_(options_.random()) {
  if (restored.applied < log_.snapshot().index || hard_.term < log_.last_term()) {
    throw std::invalid_argument("raft: the restored parts contradict each other");
  }
  if (restored.applied > log_.last_index()) {
    // Applied entries were committed, so the log has lost some.
    probe::hit<"raft.log_shorter_than_the_state">();
    distrusted_up_to_ = std::max(distrusted_up_to_, restored.applied);
  }
  if (lost_its_vote()) {
    compared_ = commit_;
  }
  restart_election_clock();
}

Core::Core(Options options, Restored restored) {
  const Index distrusted_up_to = restored.distrusted_up_to;
  impl_ = std::make_unique<Impl>(std::move(options), std::move(restored));
  probe::tracepoint(Started{*this, impl_->options(), distrusted_up_to});
}
Core::~Core() = default;
Core::Core(Core&&) noexcept = default;
Core& Core::operator=(Core&&) noexcept = default;

void Core::tick() {
  monitored(*this, {Verb::tick}, [&] { impl_->tick(); });
}
void Core::step(Message message) {
  monitored(*this, {Verb::step, 0, &message}, [&] { impl_->step(std::move(message)); });
}
std::optional<Core::Proposed> Core::propose(std::string data) {
  return monitored(*this, {Verb::propose},
                   [&] { return impl_->propose(EntryKind::command, std::move(data)); });
}
std::optional<Core::Proposed> Core::change(const Configuration& next) {
  return monitored(*this, {Verb::change}, [&] { return impl_->change(next); });
}
void Core::read_index(std::uint64_t id) {
  monitored(*this, {Verb::read_index, id}, [&] { impl_->read_index(id); });
}
bool Core::transfer_leadership(NodeId to) {
  return monitored(*this, {Verb::transfer_leadership, to},
                   [&] { return impl_->transfer_leadership(to); });
}
void Core::campaign() {
  monitored(*this, {Verb::campaign}, [&] { impl_->campaign(); });
}
void Core::report_snapshot(NodeId to, bool arrived) {
  const Call call{.verb = Verb::report_snapshot, .number = to, .has_arrived = arrived};
  monitored(*this, call, [&] { impl_->report_snapshot(to, arrived); });
}
void Core::regain_vote(Term term, LogEnd end) {
  const Call call{.verb = Verb::regain_vote, .number = term, .end = end};
  monitored(*this, call, [&] { impl_->regain_vote(term, end); });
}
void Core::compact(Index index) {
  monitored(*this, {Verb::compact, index}, [&] { impl_->compact(index); });
}

bool Core::has_ready() const { return impl_->has_ready(); }
Ready Core::ready() {
  probe::tracepoint(Called{*this, {Verb::ready}});
  Ready ready = impl_->ready();
  probe::tracepoint(Returned{*this, &ready});
  return ready;
}
void Core::advance() {
  monitored(*this, {Verb::advance}, [&] { impl_->advance(); });
}

NodeId Core::id() const { return impl_->options().id; }
Role Core::role() const { return impl_->role(); }
Term Core::term() const { return impl_->hard_state().term; }
NodeId Core::vote() const { return impl_->hard_state().vote; }
NodeId Core::leader() const { return impl_->leader(); }
Index Core::commit() const { return impl_->commit(); }
Index Core::applied() const { return impl_->applied(); }
Index Core::first_index() const { return impl_->log().first_index(); }
Index Core::last_index() const { return impl_->log().last_index(); }
std::optional<Term> Core::term_at(Index index) const { return impl_->log().term_at(index); }
const Configuration& Core::configuration() const { return impl_->log().configuration(); }
bool Core::configuration_committed() const {
  return impl_->log().configuration_index() <= impl_->commit();
}
const Configuration& Core::committed_configuration() const {
  return impl_->log().configuration_at(impl_->commit());
}
const SnapshotMark& Core::snapshot() const { return impl_->log().snapshot(); }
SnapshotMark Core::mark_at_applied() const { return impl_->mark_at_applied(); }
bool Core::leads_with_quorum() const { return impl_->leads_with_quorum(); }
bool Core::may_vote() const { return impl_->may_vote(); }
std::uint32_t Core::silent_ticks() const { return impl_->silent_ticks(); }
std::map<NodeId, Progress> Core::progress() const { return impl_->progress(); }

}  // namespace raft
