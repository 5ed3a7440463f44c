#include "system/lottery/ledger/ledger_client.h"

#include <algorithm>
#include <boost/asio/error.hpp>
#include <utility>

#include "system/env/async.h"
#include "system/lottery/ledger/tracepoints.h"
#include "system/lottery/protocol/ledger_call.h"
#include "system/probe/probe.h"

namespace lottery {
namespace {

constexpr env::Duration kCallTimeout = std::chrono::seconds(2);  // of one call with all its tries
constexpr env::Duration kReadTimeout = std::chrono::milliseconds(1200);  // of one replica
constexpr env::Duration kElectionPause = std::chrono::milliseconds(100);
constexpr std::size_t kReaders = 2;  // replicas that one read asks, at most
constexpr int kNot_leader = 421;

// A status of 500 or more reports a problem of the server and does not tell what became of the
// command.
env::Result<LedgerReply> reply_in(LedgerAnswer answer) {
  if (answer.status < 200 || answer.status >= 500) {
    return ledger_error_in(answer.body);
  }
  return LedgerReply{{static_cast<int>(answer.status), std::move(answer.body)}, answer.index};
}

// Reads go to learners as long as one of them answers, because learners have no other work. They go
// last to replicas that may not be members yet, which know nothing.
std::vector<traffic::Target> targets_of(const LedgerMembers& members, std::string_view near) {
  std::vector<traffic::Target> targets;
  for (const bool learner : {false, true}) {
    for (const LedgerMember& member : members) {
      if (member.learner == learner) {
        const bool far = !near.empty() && member.region != near;
        const int tier = member.joins_later ? 4 : learner ? 0 : 2;
        targets.push_back({{member.host, kLedgerPort}, tier + (far ? 1 : 0)});
      }
    }
  }
  return targets;
}

}  // namespace

LedgerClient::LedgerClient(env::Env& env, const LedgerMembers& members, std::string_view near)
    : env_(env),
      voters_(static_cast<std::size_t>(std::ranges::count(members, false, &LedgerMember::learner))),
      nodes_(env, targets_of(members, near)) {
  probe::tracepoint(ClientMade{this, members, near});
}

env::awaitable<LedgerClient::Called> LedgerClient::call(std::size_t node, std::string request,
                                                        std::size_t count, env::Instant deadline,
                                                        Where where) {
  traffic::FrameCaller::Outcome outcome =
      co_await nodes_.ask(node, std::move(request), deadline, 1, {}, where);
  if (!outcome.response) {
    co_return Called{outcome.response.error(), outcome.may_have_acted};
  }
  auto answers = rpc::try_unpack<LedgerAnswers>(*outcome.response).value_or(LedgerAnswers());
  if (answers.size() != count) {
    co_return Called{env::error_code(env::asio::error::try_again), true};
  }
  co_return Called{std::move(answers)};
}

// A replica that does not lead names the leader, if it knows it. That may be a learner that votes
// while a voter is away for maintenance.
void LedgerClient::follow(const std::string& refusal) {
  const std::string leader = rpc::try_decode_known<ErrorView>(refusal).value_or(ErrorView()).detail;
  for (std::size_t i = 0; i < nodes_.endpoints().size(); ++i) {
    if (nodes_.endpoints()[i].host == leader && i != leader_) {
      leader_ = i;
      return;
    }
  }
  leader_ = (leader_ + 1) % voters_;
}

void LedgerClient::leave(std::size_t node) {
  leader_ = node == leader_ ? (leader_ + 1) % voters_ : leader_;
}

env::awaitable<env::Result<LedgerReply>> LedgerClient::propose(Command command,
                                                               env::Instant deadline, Where where) {
  const auto proposed = std::make_shared<Proposed>(env_, std::move(command),
                                                   std::min(deadline, env_.now() + kCallTimeout));
  send({proposed});
  co_await proposed->reply.wait(where);
  co_return *proposed->reply.value();
}

env::awaitable<std::vector<env::Result<LedgerReply>>> LedgerClient::propose(Proposals commands,
                                                                            env::Instant deadline) {
  const env::Instant until = std::min(deadline, env_.now() + kCallTimeout);
  Group group;
  for (Command& command : commands) {
    group.push_back(std::make_shared<Proposed>(env_, std::move(command), until));
  }
  send(group);
  std::vector<env::Result<LedgerReply>> replies;
  for (const auto& proposed : group) {
    co_await proposed->reply.wait();
    replies.push_back(*proposed->reply.value());
  }
  co_return replies;
}

// EndPayments raises the format of the log, so it is sent only when there is something to end.
env::awaitable<env::Result<LedgerReply>> LedgerClient::restrain(Command command,
                                                                std::string customer,
                                                                env::Instant deadline) {
  const env::Result<LedgerReply> reply = co_await propose(std::move(command), deadline);
  if (!reply || reply->status != 200) {
    co_return reply;
  }
  Freshness afterwards{std::string(kSession), reply->index};
  const env::Result<LedgerReply> open = co_await under_way(customer, std::move(afterwards));
  if (!open || open->status != 200 || open->body.find("CHARGING") != std::string::npos) {
    Command ending = EndPayments{std::move(customer)};
    co_await propose(std::move(ending), deadline);
  }
  co_return reply;
}

void LedgerClient::send(const Group& group) {
  const bool waits =
      std::ranges::all_of(group, [](const auto& each) { return can_wait(each->command); });
  Lane& lane = waits ? patient_ : urgent_;
  lane.queue.insert(lane.queue.end(), group.begin(), group.end());
  if (lane.carriers < kCarriers) {
    ++lane.carriers;
    env::spawn(env_, carry(lane));
  }
}

LedgerClient::Group LedgerClient::take_group(Lane& lane) {
  Group group;
  while (!lane.queue.empty() && (group.size() < kTogether ||
                                 relies_on(lane.queue.front()->command, group.back()->command))) {
    const std::shared_ptr<Proposed> next = std::move(lane.queue.front());
    lane.queue.pop_front();
    if (next->deadline <= env_.now()) {
      next->reply.finish(env::error_code(env::asio::error::timed_out));  // never sent
    } else {
      group.push_back(next);
    }
  }
  return group;
}

env::awaitable<void> LedgerClient::carry(Lane& lane) {
  while (!lane.queue.empty()) {
    Group group = take_group(lane);
    if (!group.empty()) {
      co_await propose_together(std::move(group));
    }
  }
  --lane.carriers;
}

// Commands are sent to another node at once only when they were refused, or have not reached the
// first one, because then nothing was appended.
env::awaitable<void> LedgerClient::propose_together(Group group) {
  // One whose caller gives up earlier does not cut the others off.
  const env::Instant deadline = (*std::ranges::max_element(group, {}, [](const auto& each) {
                                  return each->deadline;
                                }))->deadline;
  env::error_code failure = env::asio::error::timed_out;
  for (std::size_t refused = 1; !group.empty() && env_.now() < deadline; ++refused) {
    const std::size_t asked = leader_;
    Proposals commands;
    for (const auto& proposed : group) {
      commands.push_back(proposed->command);
    }
    std::string request = encode_call(commands);
    const std::string& host = nodes_.endpoints()[asked].host;
    probe::tracepoint(ClientAsks{this, host, nullptr, &commands, &group});
    Called called =
        co_await call(asked, std::move(request), group.size(), deadline, Where::current());
    probe::tracepoint(ClientHeard{this, host, &commands,
                                  called.answers ? &*called.answers : nullptr, &group,
                                  called.may_have_acted});
    if (called.answers) {
      group = deliver(std::move(group), std::move(*called.answers), asked);
    } else {
      leave(asked);
      failure = called.answers.error();
      if (called.may_have_acted) {
        probe::hit<"caller.outcome_unknown">();
        break;
      }
      probe::hit<"caller.leader_not_reached">();
    }
    if (!group.empty() && refused % voters_ == 0) {
      probe::hit<"caller.found_no_leader">();
      co_await env::sleep_for(env_, kElectionPause);
    }
  }
  probe::tracepoint(ClientFinished{&group, deadline});
  for (const auto& proposed : group) {
    proposed->reply.finish(failure);
  }
}

LedgerClient::Group LedgerClient::deliver(Group group, LedgerAnswers answers, std::size_t asked) {
  Group refused;
  for (std::size_t i = 0; i < group.size(); ++i) {
    if (answers[i].status == kNot_leader) {
      probe::hit_if<"caller.some_of_a_group_refused">(i > 0 && refused.empty());
      if (refused.empty() && asked == leader_) {
        follow(answers[i].body);
      }
      refused.push_back(group[i]);
      continue;
    }
    env::Result<LedgerReply> reply = reply_in(std::move(answers[i]));
    if (!reply) {
      leave(asked);
    }
    group[i]->reply.finish(std::move(reply));
  }
  return refused;
}

env::awaitable<env::Result<LedgerReply>> LedgerClient::read(std::string name, std::string user,
                                                            std::string id, Freshness freshness,
                                                            std::int64_t after, Where where) {
  LedgerQuery query{std::move(name),     std::move(id), std::move(user), std::move(freshness.level),
                    freshness.watermark, after};
  const std::string text = encode_call(query);
  env::Result<LedgerReply> reply = env::error_code(env::asio::error::timed_out);
  std::size_t asked = 0;
  for (const std::size_t node : nodes_.endpoints().order(env_.host_name())) {
    std::string copy = text;
    probe::tracepoint(ClientAsks{this, nodes_.endpoints()[node].host, &query});
    const Called called = co_await call(node, std::move(copy), 1, env_.now() + kReadTimeout, where);
    const env::Result<LedgerAnswers>& answers = called.answers;
    reply = answers ? reply_in(answers->front()) : answers.error();
    // One that does not run costs no time, so another one is asked in its place.
    const bool is_refused = !reply && reply.error() == env::asio::error::connection_refused;
    probe::tracepoint(ClientRead{&query, reply.has_value(), is_refused});
    asked += is_refused ? 0 : 1;
    if (reply || asked == kReaders) {
      break;
    }
    nodes_.rest(node);  // it lags, or cannot reach a leader
    probe::hit<"caller.read_of_another_replica">();
  }
  probe::tracepoint(ClientReadEnded{&query, nodes_.endpoints().size()});
  co_return reply;
}

env::awaitable<env::Result<LedgerReply>> LedgerClient::change_member(MemberChange change,
                                                                     Where where) {
  const env::Instant deadline = env_.now() + kCallTimeout;
  const std::string text = encode_call(change);
  while (env_.now() < deadline) {
    const std::size_t asked = leader_;
    std::string copy = text;
    const std::string& host = nodes_.endpoints()[asked].host;
    probe::tracepoint(ClientAsks{this, host});
    const Called called = co_await call(asked, std::move(copy), 1, deadline, where);
    const env::Result<LedgerAnswers>& answers = called.answers;
    probe::tracepoint(ClientHeard{this, host, nullptr, answers ? &*answers : nullptr});
    if (!answers) {
      leave(asked);
      co_return answers.error();
    }
    if (answers->front().status != kNot_leader) {
      co_return reply_in(answers->front());
    }
    follow(answers->front().body);
    co_await env::sleep_for(env_, kElectionPause);
  }
  co_return env::error_code(env::asio::error::timed_out);
}

}  // namespace lottery
