// Calls to the ledger's replicas, for all other services: commands go to the one that leads, reads
// to one that is fresh enough.
#pragma once

#include <deque>
#include <memory>
#include <source_location>
#include <string>
#include <vector>

#include "system/env/waiter.h"
#include "system/lottery/ledger/ledger_errors.h"
#include "system/lottery/protocol/ledger_call.h"
#include "system/lottery/protocol/ledger_members.h"
#include "system/lottery/protocol/messages.h"
#include "system/lottery/protocol/protocol.h"
#include "system/probe/threshold.h"
#include "system/rpc/codec.h"
#include "system/traffic/callers.h"

namespace lottery {

struct LedgerReply : Reply {
  std::int64_t index = 0;  // the index of the log that the reply reflects
};

// What a reader asks for; see protocol.h.
struct Freshness {
  std::string level;
  std::int64_t watermark = 0;  // session only
};

// `where` is the line of the caller, which Env::waits() shows while it waits for the answer.
class LedgerClient {
 public:
  using Where = std::source_location;

  // Reads go to learners first, and among them to those in the region `near`, if it is given.
  LedgerClient(env::Env& env, const LedgerMembers& members, std::string_view near = {});

  // Commands that wait at the same time travel together. `deadline`: when the caller gives up, at
  // most kCallTimeout from now. Errors: no leader was reached, or it did not answer in time;
  // whether the ledger acted is unknown. Also those of ledger_errors.h. Refusals of the ledger are
  // replies, not errors.
  env::awaitable<env::Result<LedgerReply>> propose(Command command,
                                                   env::Instant deadline = env::Instant::max(),
                                                   Where where = Where::current());
  // Sends several commands at once, which mostly end up in one entry. Returns one reply for each,
  // in the same order.
  env::awaitable<std::vector<env::Result<LedgerReply>>> propose(
      Proposals commands, env::Instant deadline = env::Instant::max());
  // Proposes a break or a block, which ends the payments that `customer` has under way.
  env::awaitable<env::Result<LedgerReply>> restrain(Command command, std::string customer,
                                                    env::Instant deadline = env::Instant::max());
  // Errors: no replica that is as fresh as asked answered in time.
  env::awaitable<env::Result<LedgerReply>> purchase(std::string user, std::string id,
                                                    Freshness freshness,
                                                    Where where = Where::current());
  // What the ledger replies when `user` repeats the request that he sent with `key`, but without an
  // entry of the log. While the bank has not decided, it waits most of a second before it says 202.
  env::awaitable<env::Result<LedgerReply>> outcome(std::string user, std::string key,
                                                   Freshness freshness,
                                                   Where where = Where::current());
  env::awaitable<env::Result<LedgerReply>> draw(std::string id, Freshness freshness,
                                                Where where = Where::current());
  env::awaitable<env::Result<LedgerReply>> result(std::string draw, Freshness freshness,
                                                  Where where = Where::current());
  env::awaitable<env::Result<LedgerReply>> balance(std::string user, Freshness freshness,
                                                   Where where = Where::current());
  env::awaitable<env::Result<LedgerReply>> payout(std::string user, std::string id,
                                                  Freshness freshness,
                                                  Where where = Where::current());
  env::awaitable<env::Result<LedgerReply>> session(std::string user, std::string id,
                                                   Freshness freshness,
                                                   Where where = Where::current());
  env::awaitable<env::Result<LedgerReply>> plan(std::string resource, Freshness freshness,
                                                Where where = Where::current());
  // PurchaseViews and ConductView.
  env::awaitable<env::Result<LedgerReply>> under_way(std::string user, Freshness freshness,
                                                     Where where = Where::current());
  env::awaitable<env::Result<LedgerReply>> conduct(std::string user, Freshness freshness,
                                                   Where where = Where::current());
  // The views of payment_messages.h. The last two are linear.
  env::awaitable<env::Result<LedgerReply>> confirmation(std::string user, std::string purchase,
                                                        Freshness freshness,
                                                        Where where = Where::current());
  env::awaitable<env::Result<ProviderView>> provider(Where where = Where::current());
  env::awaitable<env::Result<LedgerReply>> matters(std::int64_t skip,
                                                   Where where = Where::current());
  env::awaitable<env::Result<LedgerReply>> money(std::string reference,
                                                 Where where = Where::current());
  // Those of the rows that some replica has not booked.
  env::awaitable<env::Result<MovementRows>> unbooked(const MovementRows& listed,
                                                     Where where = Where::current());
  // The tickets with numbers above `after`, at most kTicketRowsMax, from a replica that has reached
  // `index`.
  env::awaitable<env::Result<TicketRows>> tickets(std::string draw, std::int64_t after,
                                                  std::int64_t index,
                                                  Where where = Where::current());
  env::awaitable<env::Result<WinsTask>> wins_task(std::string draw, std::int64_t index,
                                                  Where where = Where::current());
  // The next four ask any replica, whose answer may be out of date; due() only one that hears from
  // a leader.
  env::awaitable<env::Result<LedgerReply>> lock(std::string resource,
                                                Where where = Where::current());
  env::awaitable<env::Result<DueView>> due(Where where = Where::current());
  env::awaitable<env::Result<ClockView>> log_time(Where where = Where::current());
  env::awaitable<env::Result<JobViews>> parked_jobs(Where where = Where::current());
  // Like due(), but linear.
  env::awaitable<env::Result<DueView>> latest_due(Where where = Where::current());
  // The notifications after `sequence`, at most kOutboxRowsMax. The read is linear, because its
  // callers ask rarely and would lose a whole round at a replica that is behind.
  env::awaitable<env::Result<OutboxRows>> outbox(std::int64_t sequence,
                                                 Where where = Where::current());
  // The same as a stale read, which waits up to a second for the next one when there is none, and
  // asks no replica that hears of no leader, because it would have no news for ever. A negative
  // `sequence` only finds out which is the last. `index`: how far the replica was that answered.
  struct News {
    OutboxRows told;
    std::int64_t index = 0;
  };
  env::awaitable<env::Result<News>> news(std::int64_t sequence, Where where = Where::current());
  // The notifications of one topic after `place` (Outbox::of_topic), from a replica that has
  // reached `index`; -1: a linear read.
  env::awaitable<env::Result<News>> topic(std::string topic, std::int64_t place, std::int64_t index,
                                          Where where = Where::current());
  // The HistoryView that ends with the row `sequence`; 0: with the newest.
  env::awaitable<env::Result<LedgerReply>> history(std::string user, Freshness freshness,
                                                   std::int64_t sequence = 0);
  // Errors: as for propose. A change that has taken effect may be repeated and then does nothing.
  env::awaitable<env::Result<LedgerReply>> change_member(MemberChange change,
                                                         Where where = Where::current());

 private:
  // Calls of a lane under way at once.
  static inline const probe::Threshold<std::size_t> kCarriers{"ledger.calls_per_client", 8, {1, 3}};
  // Commands in one of them.
  static inline const probe::Threshold<std::size_t> kTogether{
      "ledger.commands_per_call", 128, {2, 4}};

  struct Proposed {
    Proposed(env::Env& env, Command wanted, env::Instant until)
        : command(std::move(wanted)), deadline(until), reply(env) {}
    const Command command;
    const env::Instant deadline;
    env::Waiter<env::Result<LedgerReply>> reply;
  };
  using Group = std::vector<std::shared_ptr<Proposed>>;
  struct Lane {
    std::deque<std::shared_ptr<Proposed>> queue;
    std::size_t carriers = 0;
  };

  struct Called {
    env::Result<LedgerAnswers> answers;
    bool may_have_acted = false;  // with an error: the node may have got the request
  };
  // Calls one node. Errors: also when it does not return `count` answers.
  env::awaitable<Called> call(std::size_t node, std::string request, std::size_t count,
                              env::Instant deadline, Where where);
  void send(const Group& group);
  env::awaitable<void> carry(Lane& lane);
  env::awaitable<void> propose_together(Group group);
  Group take_group(Lane& lane);
  // Finishes the commands that were answered. Returns those that the node refused because it does
  // not lead.
  Group deliver(Group group, LedgerAnswers answers, std::size_t asked);
  // Takes the next voter for the leader, unless another one is known by now.
  void leave(std::size_t node);
  env::awaitable<env::Result<LedgerReply>> read(std::string name, std::string user, std::string id,
                                                Freshness freshness, std::int64_t after,
                                                Where where);
  // Reads a view from a replica that has reached `index`; 0: from any; -1: a linear read.
  template <class View>
  env::awaitable<env::Result<View>> look(std::string name, std::string id, std::int64_t after,
                                         std::int64_t index, Where where);
  static env::Result<News> news_in(const env::Result<LedgerReply>& reply);
  void follow(const std::string& refusal);

  env::Env& env_;
  std::size_t voters_ = 0;
  traffic::FrameCaller nodes_;  // voters first, then learners
  std::size_t leader_ = 0;      // the node believed to lead
  Lane urgent_;
  Lane patient_;  // can_wait(): their calls stay open for long, and would hold up the urgent ones
};

}  // namespace lottery
