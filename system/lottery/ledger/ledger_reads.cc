// The reads that a replica answers, each as fresh as its caller asks.
#include "system/lottery/ledger/ledger_reads.h"

#include <algorithm>
#include <utility>

#include "system/lottery/ledger/ledger_node.h"
#include "system/lottery/ledger/tracepoints.h"
#include "system/lottery/protocol/entry_codec.h"
#include "system/lottery/protocol/refusals.h"
#include "system/probe/probe.h"

namespace lottery {
namespace {

constexpr env::Duration kFreshness = std::chrono::seconds(1);  // how long a read waits to be fresh
// Less than a caller waits for an answer (ledger_client.cc), also when this clock is slow.
constexpr env::Duration kNewsWait = std::chrono::milliseconds(700);
// Leaders send a heartbeat every four ticks. A replica that has heard nothing for longer has been
// taken out of the group, or is cut off.
constexpr std::uint32_t kSilence_ticks = 7;

template <class View>
Reply if_found(const std::optional<View>& view) {
  return view ? Reply{200, rpc::encode(*view)} : refuse(Refusal::not_found);
}

// Whether the answer can wait a moment for what its caller does not know yet.
bool waits(const LedgerQuery& query) {
  return query.operation == "news" || query.operation == "outcome";
}

}  // namespace

bool LedgerNode::is_learner() const {
  return std::ranges::any_of(options_.members, [&](const LedgerMember& member) {
    return member.id == options_.id && member.learner;
  });
}

env::awaitable<bool> LedgerNode::is_fresh(std::string level, std::int64_t watermark) {
  if (level == kLinear) {
    co_return co_await replica_->wait_linearizable(kFreshness);
  }
  if (level == kSession) {
    const auto index = static_cast<std::uint64_t>(std::max<std::int64_t>(watermark, 0));
    const bool fresh = replica_->applied() >= index;
    probe::hit_if<"ledger.read_waited_for_its_watermark">(!fresh);
    if (!fresh && is_learner() && replica_->leader() == raft::kNobody) {
      co_return false;  // nobody sends it entries, perhaps because it is out of service
    }
    co_return co_await replica_->wait_applied(index, kFreshness);
  }
  co_return level == kStale;
}

env::awaitable<LedgerAnswer> LedgerNode::read(LedgerQuery query) {
  std::string level = query.level;
  const bool known = level == kLinear || level == kSession || level == kStale;
  if (known && !co_await is_fresh(level, query.watermark)) {
    probe::hit_if<"ledger.session_read_refused">(query.level == kSession);
    probe::hit_if<"ledger.linear_read_refused">(query.level == kLinear);
    co_return error_answer(503, "behind", "This replica cannot be as fresh as asked, now.");
  }
  Reply reply;
  try {
    // A worker that believed "nothing is due" here would rest as long as this replica is cut off.
    const bool is_blind = query.operation == "due" && until_silence() == env::Duration::zero();
    if (is_blind || (known && waits(query) && !co_await wait_for_news(query))) {
      probe::hit<"ledger.has_no_news">();
      co_return error_answer(503, "no_leader", "This replica hears nothing new, now.");
    }
    reply = known ? read_now(query) : refuse(Refusal::bad_request);
  } catch (const store::Error& error) {
    env_.fail_stop(error.what());
    co_return error_answer(503, "stopping", "");
  }
  co_return LedgerAnswer{reply.status, std::move(reply.body),
                         static_cast<std::int64_t>(machine_.applied_index())};
}

env::Duration LedgerNode::until_silence() const {
  const raft::NodeId leader = replica_->leader();
  if (leader == options_.id) {
    return kNewsWait;
  }
  const std::uint32_t silent =
      leader == raft::kNobody ? kSilence_ticks : replica_->core().silent_ticks();
  return options_.tick * (kSilence_ticks - std::min(silent, kSilence_ticks));
}

bool LedgerNode::has_news(const LedgerQuery& query) {
  return query.operation == "news" ? machine_.state().outbox(query.after, 1).last > query.after
                                   : !machine_.state().is_open(query.user, query.id);
}

env::awaitable<bool> LedgerNode::wait_for_news(const LedgerQuery& query) {
  const env::Instant until = env_.now() + kNewsWait;
  for (;;) {
    const env::Duration longest = until_silence();
    if (longest == env::Duration::zero()) {
      co_return false;
    }
    if (env_.now() >= until || has_news(query)) {
      co_return true;
    }
    const env::Duration left = std::min(longest, until - env_.now());
    if (query.operation == "news") {
      co_await replica_->wait_applied(replica_->applied() + 1, left);
    } else {
      RequestKey request{query.user, query.id};
      co_await machine_.outcomes().wait(&env_, std::move(request), env_.now() + left);
    }
  }
}

Reply LedgerNode::read_now(const LedgerQuery& query) {
  if (query.operation == "replica") {
    return {200, rpc::encode(own_view())};
  }
  if (query.operation == "clock") {
    return {200, rpc::encode(ClockView{env::to_unix_us(env_.wall_now())})};
  }
  if (query.operation == "format") {
    return {200, rpc::encode(FormatView{kLatestFormat})};
  }
  if (query.operation == "figures" && options_.measure_disk) {
    FiguresView figures = machine_.state().figures();
    options_.measure_disk(figures);
    return {200, rpc::encode(figures)};
  }
  const std::int64_t now_us =
      query.operation == "due" || query.operation == "provider" || query.operation == "matters"
          ? next_now_us()
          : 0;
  Reply reply = read_state(machine_.state(), query, now_us);
  probe::tracepoint(StateRead{query, reply, machine_.state().applied_index(), now_us});
  return reply;
}

Reply read_state(LedgerState& state, const LedgerQuery& query, std::int64_t now_us) {
  const std::string& operation = query.operation;
  const std::string& id = query.id;
  if (operation == "purchase") {
    const auto view = state.purchase(id);
    const bool own = view && view->user == query.user;
    return own ? Reply{200, rpc::encode(*view)} : refuse(Refusal::not_found);
  }
  if (operation == "outcome") {
    return state.reply_to(query.user, id).value_or(refuse(Refusal::not_found));
  }
  if (operation == "draw") {
    return if_found(state.draw(id));
  }
  if (operation == "result") {
    return if_found(state.draw_result(id));
  }
  if (operation == "tickets") {
    return {200, rpc::encode(state.tickets(id, query.after, kTicketRowsMax))};
  }
  if (operation == "wins_task") {
    return if_found(state.wins_task(id));
  }
  if (operation == "balance") {
    return {200, rpc::encode(state.balance(query.user))};
  }
  if (operation == "payout") {
    const auto view = state.payout(id);
    const bool own = view && view->user == query.user;
    return own ? Reply{200, rpc::encode(*view)} : refuse(Refusal::not_found);
  }
  if (operation == "log_time") {
    return {200, rpc::encode(ClockView{state.last_now_us()})};
  }
  if (operation == "states") {
    return {200, rpc::encode(state.purchase_counts())};
  }
  if (operation == "parked_jobs") {
    return {200, rpc::encode(state.parked_jobs())};
  }
  if (operation == "session") {
    const auto view = state.session(id);
    const bool own = view && view->user == query.user;
    return own ? Reply{200, rpc::encode(*view)} : refuse(Refusal::not_found);
  }
  if (operation == "plan") {
    return if_found(state.plan(id));
  }
  if (operation == "lock") {
    return if_found(state.lock(id));
  }
  if (operation == "outbox" || operation == "news") {
    return {200, rpc::encode(state.outbox(query.after, kOutboxRowsMax))};
  }
  if (operation == "topic") {
    return {200, rpc::encode(state.topic(id, query.after))};
  }
  if (operation == "history") {
    return if_found(state.history(query.user, query.after));
  }
  if (operation == "unbooked") {
    const auto rows = rpc::try_decode_known<MovementRows>(id);
    return rows ? Reply{200, rpc::encode(state.unbooked(*rows))} : refuse(Refusal::bad_request);
  }
  if (operation == "under_way") {
    return {200, rpc::encode(state.under_way_of(query.user))};
  }
  if (operation == "conduct") {
    return {200, rpc::encode(state.conduct(query.user))};
  }
  if (operation == "figures") {
    return {200, rpc::encode(state.figures())};
  }
  if (operation == "provider") {
    return {200, rpc::encode(state.provider(now_us))};
  }
  if (operation == "confirmation") {
    return if_found(state.confirmation(query.user, id));
  }
  if (operation == "matters") {
    return {200, rpc::encode(state.matters(now_us, query.after))};
  }
  if (operation == "money") {
    return if_found(state.money(id));
  }
  if (operation == "due") {
    const DueView due{state.bank_calls_due(now_us), state.holds_due(now_us),
                      state.draws_due(now_us),      state.jobs_due(now_us),
                      state.settled_sequence(),     state.first_not_after_us(),
                      state.next_step(now_us),      state.is_restored(),
                      state.restrained(now_us)};
    return {200, rpc::encode(due)};
  }
  return refuse(Refusal::bad_request);
}

}  // namespace lottery
