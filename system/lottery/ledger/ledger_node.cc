#include "system/lottery/ledger/ledger_node.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "system/lottery/ledger/bank_witness.h"
#include "system/lottery/ledger/tracepoints.h"
#include "system/lottery/protocol/entry_codec.h"
#include "system/lottery/protocol/reasons.h"
#include "system/lottery/protocol/refusals.h"
#include "system/probe/probe.h"
#include "system/rpc/frame.h"

namespace lottery {
namespace {

constexpr env::Duration kElectionWait = std::chrono::milliseconds(150);
constexpr env::Duration kOpeningRound = std::chrono::milliseconds(100);
constexpr env::Duration kHandOver = std::chrono::seconds(1);  // for one voter to take over

std::size_t packed_bytes(const Command& command) {
  rpc::Writer writer;
  write_command(writer, command, format_of({&command, 1}));
  return writer.size();
}

replica::ReplicaOptions replica_options(const LedgerOptions& options) {
  replica::ReplicaOptions result;
  result.id = options.id;
  for (const LedgerMember& member : options.members) {
    result.members.push_back(
        {member.id, {member.host, kReplicaPort}, member.learner, member.joins_later});
  }
  result.keep_entries = options.keep_entries;
  result.compact_every = options.compact_every;
  result.keep_history = true;
  result.is_copy = options.is_copy;
  result.tick = options.tick;
  result.append_bytes_max = options.append_bytes_max;
  result.appends_in_flight_max = options.appends_in_flight_max;
  return result;
}

}  // namespace

LedgerAnswer LedgerNode::error_answer(int status, std::string_view word, std::string_view detail) {
  const ErrorView view{std::string(word), std::string(detail)};
  return {status, rpc::encode(view), 0};
}

LedgerNode::LedgerNode(env::Env& env, LedgerOptions options)
    : env_(env),
      options_(std::move(options)),
      machine_(env, static_cast<std::int64_t>(options_.id), options_.checkpoint_pages,
               options_.kept_in_books_us),
      changed_(env) {}

std::shared_ptr<LedgerNode> LedgerNode::start(env::Env& env, LedgerOptions options) {
  try {
    auto node = std::make_shared<LedgerNode>(env, std::move(options));
    node->serve();
    return node;
  } catch (const store::Error& error) {
    env.fail_stop(error.what());
    return nullptr;
  }
}

void LedgerNode::serve() {
  probe::tracepoint(LedgerConfigured{options_.keep_entries, options_.compact_every, options_.tick,
                                     options_.append_bytes_max, options_.appends_in_flight_max,
                                     options_.is_copy, options_.bank.has_value()});
  replica::ReplicaOptions options = replica_options(options_);
  if (options_.bank) {
    options.witness = [this, bank = std::shared_ptr<BankWitness>()]() mutable {
      if (!bank) {
        bank = std::make_shared<BankWitness>(env_, *options_.bank,
                                             machine_.state().settled_sequence());
      }
      return bank->last_entry();
    };
  }
  if (!options_.record_keepers.empty()) {
    const auto guard = std::make_shared<BootstrapGuard>(env_, options_.record_keepers,
                                                        options_.tolerates_another_lottery);
    options.may_bootstrap = [guard] { return guard->allows(); };
  }
  replica_ = replica::Replica::start(env_, machine_, std::move(options));
  env::spawn(env_, commit_loop());
  env::spawn(env_, open_draws());
  env::spawn(env_, watch_clock());
  server_ = rpc::serve_frames(
      env_, kLedgerPort, [this](std::string request, env::Instant deadline, std::string caller) {
        return handle(std::move(request), deadline, std::move(caller));
      });
}

env::awaitable<void> LedgerNode::drain(env::Instant deadline) {
  co_await hand_over(deadline);
  co_await server_->drain(deadline);
  try {
    machine_.make_durable();  // so that the next start has nothing to apply again
    probe::tracepoint(LedgerDrained{machine_.durable_index() == machine_.applied_index()});
  } catch (const store::Error& error) {
    env_.fail_stop(error.what());
  }
}

store::BackupSource LedgerNode::backup_source() {
  return {&machine_.books(),
          [this] { return replica_->wait_linearizable(std::chrono::seconds(3)); },
          [this] { machine_.make_durable(); },
          [this] {
            std::vector<store::FilePart> files = machine_.unchanging_parts();
            std::ranges::move(replica_->log_files(), std::back_inserter(files));
            return files;
          },
          [this] { return replica_->hold_log(); }};
}

// Offers leadership to one voter after another until one takes over, because an election would take
// a second or more. Voters that have not answered lately come last, because nothing can be
// committed while one is being waited for.
env::awaitable<void> LedgerNode::hand_over(env::Instant deadline) {
  probe::tracepoint(HandOverBegan{replica_->core()});
  for (const raft::NodeId voter : successors()) {
    if (!replica_->leads()) {
      continue;
    }
    const env::Instant until = std::min(deadline, env_.now() + kHandOver);
    replica_->transfer_leadership(voter);
    while (replica_->leads() && env_.now() < until) {
      co_await env::sleep_for(env_, options_.tick / 4);
    }
    probe::hit_if<"ledger.handed_leadership_over">(!replica_->leads());
  }
  probe::tracepoint(HandOverEnded{replica_->core(), deadline});
}

// LedgerState::apply() keeps log time growing, also across a change of leader.
std::int64_t LedgerNode::next_now_us() {
  const std::int64_t log_us = machine_.state().last_now_us();
  probe::hit_if<"ledger.clock_behind_the_log">(clock_us() < log_us);
  return std::max(clock_us(), log_us + 1);
}

LedgerNode::Batch LedgerNode::take_batch() {
  Batch batch;
  std::size_t bytes = 0;
  const env::Instant now = env_.now();
  const auto fits = [&](const Pending& next) {
    if (!batch.empty() &&
        relies_on(next.command, batch.back().command)) {  // up to the log's limits
      return std::ssize(batch) < kMaxCommandsPerEntry &&
             bytes + next.bytes <= kBatchMax_bytes * 3 / 2;
    }
    return batch.size() < kBatchMax && bytes + next.bytes <= kBatchMax_bytes;
  };
  while (!queue_.empty() && fits(queue_.front())) {
    Pending next = std::move(queue_.front());
    queue_.pop_front();
    if (next.deadline < now) {
      probe::hit<"ledger.caller_had_given_up">();
      next.call->answer(next.position, error_answer(503, "too_late", "Nobody waits for this."));
      continue;
    }
    bytes += next.bytes;
    batch.push_back(std::move(next));
  }
  probe::hit_if<"ledger.batch_filled_to_the_limit">(!queue_.empty());
  due_ = queue_.empty() ? env::Instant::max() : now;
  probe::tracepoint(BatchTaken{batch.size(), bytes, queue_.size()});
  return batch;
}

std::string LedgerNode::stamp(Batch& batch, bool sets_time_back) {
  Entry entry;
  entry.now_us = sets_time_back ? -clock_us() : next_now_us();
  entry.commands.reserve(batch.size());
  for (Pending& pending : batch) {
    entry.commands.push_back(std::move(pending.command));
  }
  probe::tracepoint(EntryStamped{replica_->core(), env::to_unix_us(env_.wall_now()),
                                 machine_.state().last_now_us(), entry.now_us});
  return encode_entry(entry);
}

bool LedgerNode::is_due() const {
  if (sets_time_back_) {  // an entry with a later time must neither overtake it nor follow too soon
    return batches_in_flight_ == 0 && env_.now() >= due_;
  }
  const bool full = queue_.size() >= kBatchMax;
  return (full && batches_in_flight_ < kFullBatchesInFlight) ||
         (env_.now() >= due_ && batches_in_flight_ < kBatchesInFlight);
}

env::awaitable<void> LedgerNode::commit_loop() {
  for (;;) {
    probe::hit_if<"ledger.too_many_batches_in_flight">(!queue_.empty() && !is_due());
    while (!is_due()) {
      co_await changed_.wait_until(due_ > env_.now() ? due_ : env::Instant::max());
    }
    while (replica_->core().role() == raft::Role::leader && clock_is_in_doubt()) {
      co_await compare_clocks();
      co_await env::sleep_for(env_, clock_is_in_doubt() ? kClockPause : env::Duration());
    }
    Batch batch = take_batch();
    if (!batch.empty()) {
      ++batches_in_flight_;
      env::spawn(env_, carry(std::move(batch)));
    }
    // Let the requests that arrived meanwhile join the next entry.
    co_await env::sleep_for(env_, env::Duration::zero());
  }
}

env::awaitable<void> LedgerNode::carry(Batch batch) {
  const bool sets_time_back = sets_time_back_ && batches_in_flight_ == 1 && is_behind_the_log();
  std::string payload = stamp(batch, sets_time_back);
  const replica::Replica::Outcome outcome = co_await replica_->propose(std::move(payload));
  finish(batch, outcome);
  probe::tracepoint(BatchFinished{});
  sets_time_back_ = sets_time_back_ && !sets_time_back;
  --batches_in_flight_;
  changed_.notify_all();
}

void LedgerNode::finish(const Batch& batch, const replica::Replica::Outcome& outcome) {
  probe::hit_if<"ledger.outcome_lost_with_leadership">(outcome.result ==
                                                       replica::ProposeResult::unknown);
  std::vector<Reply> replies;
  if (outcome.result == replica::ProposeResult::committed) {
    replies = machine_.take_replies(outcome.index);
  }
  for (std::size_t i = 0; i < batch.size(); ++i) {
    LedgerAnswer answer;
    switch (outcome.result) {
      case replica::ProposeResult::committed:
        answer = {replies.at(i).status, std::move(replies[i].body),
                  static_cast<std::int64_t>(outcome.index)};
        break;
      case replica::ProposeResult::not_leader:
        answer = not_leader();
        break;
      case replica::ProposeResult::unknown:
        answer = error_answer(503, "unknown", "Repeat the command with the same key.");
        break;
    }
    batch[i].call->answer(batch[i].position, std::move(answer));
  }
}

void LedgerNode::Call::answer(std::size_t position, LedgerAnswer answer) {
  answers[position] = std::move(answer);
  if (--open == 0) {
    done.finish(true);
  }
}

// The detail names the host that leads, as far as known.
LedgerAnswer LedgerNode::not_leader() const {
  const auto leader = std::ranges::find(options_.members, replica_->leader(), &LedgerMember::id);
  return error_answer(421, "not_leader",
                      leader == options_.members.end() ? std::string() : leader->host);
}

// Commands that arrive during an election wait a moment for its end, because their callers could do
// nothing but ask again. A new leader commits an entry at once, so the next applied entry shows
// that the election is over. Before that entry is committed, the new leader itself cannot lead yet.
env::awaitable<void> LedgerNode::wait_for_leader(env::Instant deadline) {
  const raft::NodeId leader = replica_->leader();
  const env::Instant until = std::min(deadline, env_.now() + kElectionWait);
  if (!replica_->leads() && (leader == raft::kNobody || leader == options_.id) &&
      until > env_.now()) {
    const std::uint64_t next = replica_->applied() + 1;
    const bool elected = co_await replica_->wait_applied(next, until - env_.now());
    probe::hit_if<"ledger.waited_for_a_leader">(elected);
  }
}

std::optional<LedgerAnswer> LedgerNode::refuse_at_once(const Command& command, std::size_t bytes) {
  if (bytes > kCommandMax_bytes) {
    probe::hit<"ledger.command_too_large">();
    Reply reply = refuse(Refusal::bad_request);
    return LedgerAnswer{reply.status, std::move(reply.body), 0};
  }
  try {
    if (!headroom_.allows(command, machine_.books())) {
      return error_answer(503, kBooksFull, "The total of an account might overflow.");
    }
  } catch (const store::Error& error) {
    env_.fail_stop(error.what());
    return error_answer(503, "stopping", "");
  }
  const auto* hold = std::get_if<Hold>(&command);
  if (hold == nullptr) {
    return std::nullopt;
  }
  const auto asking = asking_.find(hold->user);
  const bool asks = asking != asking_.end();
  const std::int64_t under_way = machine_.state().under_way(hold->user) +
                                 (asks ? static_cast<std::int64_t>(asking->second.size()) : 0);
  bool repeated = asks && asking->second.contains(hold->key);
  try {
    repeated = repeated || machine_.state().reply_to(hold->user, hold->key).has_value();
  } catch (const store::Error& error) {
    env_.fail_stop(error.what());
    return error_answer(503, "stopping", "");
  }
  if (under_way >= kUnderWayMax && !repeated) {
    probe::hit<"ledger.user_has_too_much_under_way">();
    return error_answer(429, "too_many",
                        "You have " + std::to_string(kUnderWayMax) +
                            " purchases under way. Please pay one first, or give it back.");
  }
  return std::nullopt;
}

std::shared_ptr<void> LedgerNode::take_place(const Command& command) {
  const auto* hold = std::get_if<Hold>(&command);
  if (hold == nullptr) {
    return headroom_.reserve(command);
  }
  ++asking_[hold->user][hold->key];
  return {this, [this, user = hold->user, key = hold->key](void*) {
            auto& keys = asking_[user];
            if (--keys[key] == 0) {
              keys.erase(key);
            }
            if (keys.empty()) {
              asking_.erase(user);
            }
          }};
}

env::Duration LedgerNode::company_wait(const Command& command, env::Instant deadline) {
  const env::Instant now = env_.now();
  if (now >= window_end_) {
    busy_ = in_window_ >= kBusy && now < window_end_ + kBusyWindow;
    in_window_ = 0;
    window_end_ = now + kBusyWindow;
  }
  ++in_window_;
  if (can_wait(command) && now + 2 * kCompanyWait < deadline) {
    return kCompanyWait;
  }
  probe::hit_if<"ledger.commands_wait_for_company">(busy_);
  return busy_ ? kBusyWait : env::Duration();
}

env::awaitable<LedgerAnswers> LedgerNode::propose(Proposals commands, env::Instant deadline) {
  co_await wait_for_leader(deadline);
  if (!replica_->leads()) {
    probe::hit<"ledger.asked_while_not_leading">();
    co_return LedgerAnswers(commands.size(), not_leader());
  }
  if (const std::uint8_t format = format_of(commands);
      format != kFirstFormat && !co_await agree_on(format, deadline)) {
    co_return LedgerAnswers(
        commands.size(),
        error_answer(503, kNotUpgraded, "Not all ledgers have said yet that they know this."));
  }
  auto call = std::make_shared<Call>(env_, commands.size());
  for (std::size_t i = 0; i < commands.size(); ++i) {
    const std::size_t bytes = packed_bytes(commands[i]);
    if (std::optional<LedgerAnswer> refusal = refuse_at_once(commands[i], bytes)) {
      call->answer(i, std::move(*refusal));
      continue;
    }
    probe::tracepoint(CommandQueued{commands[i], deadline});
    due_ = std::min(due_, env_.now() + company_wait(commands[i], deadline));
    queue_.push_back({call, i, take_place(commands[i]), std::move(commands[i]), bytes, deadline});
  }
  if (!commands.empty()) {
    changed_.notify_all();
    co_await call->done.wait();
  }
  co_return std::move(call->answers);
}

// A new leader may open a draw again: the ledger refuses one that exists with 409.
env::awaitable<void> LedgerNode::open_draws() {
  try {
    for (const OpenDraw& draw : options_.initial_draws) {
      while (!machine_.state().draw(draw.draw)) {
        if (replica_->leads()) {
          Proposals commands(1, draw);
          co_await propose(std::move(commands), env::Instant::max());
        }
        co_await env::sleep_for(env_, kOpeningRound);
      }
    }
  } catch (const store::Error& error) {
    env_.fail_stop(error.what());
  }
}

env::awaitable<std::string> LedgerNode::handle(std::string request, env::Instant deadline,
                                               std::string caller) {
  std::optional<LedgerCall> decoded = rpc::try_read(decode_call, request);
  const bool understood = decoded.has_value();
  LedgerCall call = std::move(decoded).value_or(LedgerCall());
  probe::tracepoint(CallBegan{call, deadline, replica_->core(), options_.members});
  LedgerAnswers answers;
  if (!understood) {
    Reply reply = refuse(Refusal::bad_request);
    answers.push_back({reply.status, std::move(reply.body), 0});
  } else if (options_.permits && !options_.permits(caller, call)) {
    const auto* asked = std::get_if<Proposals>(&call);
    answers.assign(asked != nullptr ? asked->size() : 1,
                   error_answer(403, "forbidden", "The role of " + caller + " may not ask this."));
  } else if (auto* commands = std::get_if<Proposals>(&call)) {
    answers = co_await propose(std::move(*commands), deadline);
  } else if (auto* wanted = std::get_if<MemberChange>(&call)) {
    LedgerAnswer answer = co_await change(std::move(*wanted), deadline);
    answers.push_back(std::move(answer));
  } else {
    LedgerAnswer answer = co_await read(std::move(std::get<LedgerQuery>(call)));
    answers.push_back(std::move(answer));
  }
  probe::tracepoint(CallEnded{&call, answers, replica_->core(), options_.members});
  co_return rpc::pack(answers);
}

}  // namespace lottery
