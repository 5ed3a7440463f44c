// A call to a replica of the ledger: one frame, packed (system/rpc/binary.h) behind its kind.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "system/lottery/protocol/messages.h"
#include "system/rpc/binary.h"

namespace lottery {

// `operation`: purchase, outcome, payout, balance, session, draw, result, tickets, wins_task, plan,
// lock, parked_jobs, due, outbox, topic, news, replica, states, figures, under_way, conduct,
// history, or for the views of payment_messages.h provider, confirmation, matters, money or
// unbooked. `news` is `outbox`, but
// waits a moment for the next notification when there is none after `after`. `outcome` is the
// ledger's reply to a request that is repeated with the key `id`; it waits a moment while the bank
// has not decided. `replica` gives the replica's own ReplicaView, `states` StateCounts, `clock`
// ClockView; they are for operators. `format` gives the FormatView of its program. `user`: the
// owner of the purchase, key, payout, balance or session. `level` and `watermark`: how fresh the
// answer must be (protocol.h).
struct LedgerQuery {
  std::string operation;
  std::string id;
  std::string user;
  std::string level;
  std::int64_t watermark = 0;
  std::int64_t after = 0;  // outbox, news, topic, tickets: the number after which to read
};
BOOST_DESCRIBE_STRUCT(LedgerQuery, (), (operation, id, user, level, watermark, after))

// An operator changes the members of the ledger's group. The leader answers with MembersView, also
// when the member is in that state already. Refusals: 409 `busy` while another change is under way,
// 409 `behind` when a learner that is to vote has not caught up yet. Ask again later in both cases.
struct MemberChange {
  std::string action;       // "remove"; "add", as a learner; "promote", a learner to a voter
  std::int64_t member = 0;  // LedgerMember::id
};
BOOST_DESCRIBE_STRUCT(MemberChange, (), (action, member))

// The members, by their ids.
struct MembersView {
  std::vector<std::int64_t> voters;
  std::vector<std::int64_t> learners;
};
BOOST_DESCRIBE_STRUCT(MembersView, (), (voters, learners))

// What a replica knows of itself and its group.
struct ReplicaView {
  std::string leader;  // host; empty: it hears of none
  std::int64_t term = 0;
  std::int64_t applied = 0;  // entries of the log
  std::vector<std::int64_t> voters;
  std::vector<std::int64_t> learners;
};
BOOST_DESCRIBE_STRUCT(ReplicaView, (), (leader, term, applied, voters, learners))

// What the replica's clock shows.
struct ClockView {
  std::int64_t now_us = 0;
};
BOOST_DESCRIBE_STRUCT(ClockView, (), (now_us))

// The latest format of entries that a replica can apply (entry_codec.h).
struct FormatView {
  std::int64_t format = 0;
};
BOOST_DESCRIBE_STRUCT(FormatView, (), (format))

// How many purchases are in a state.
struct StateCount {
  std::string state;
  std::int64_t purchases = 0;
};
BOOST_DESCRIBE_STRUCT(StateCount, (), (state, purchases))
using StateCounts = std::vector<StateCount>;

// What operators watch: the money in some accounts, in minor units, and the replica's disk.
struct FiguresView {
  static constexpr std::size_t kFirstMembers = 6;
  std::int64_t house = 0;
  std::int64_t at_bank = 0;  // SETTLED
  std::int64_t fees = 0;
  std::int64_t disputed = 0;
  std::int64_t free_bytes = -1;  // -1: unknown
  std::int64_t all_bytes = -1;
  bool lacks_verified_users = false;  // although only those may buy
};
BOOST_DESCRIBE_STRUCT(FiguresView, (),
                      (house, at_bank, fees, disputed, free_bytes, all_bytes, lacks_verified_users))

// `body`: the JSON for the client. `index`: the index of the log that the reply reflects.
struct LedgerAnswer {
  std::int64_t status = 0;
  std::string body;
  std::int64_t index = 0;
};
BOOST_DESCRIBE_STRUCT(LedgerAnswer, (), (status, body, index))

// The commands that a caller has at one moment. They travel together but are independent.
using Proposals = std::vector<Command>;
using LedgerCall = std::variant<Proposals, LedgerQuery, MemberChange>;
// One answer per command, in the same order; a single answer for any other or a malformed call.
using LedgerAnswers = std::vector<LedgerAnswer>;

template <class... Kinds>
bool is_one_of(const Command& command) {
  return (std::holds_alternative<Kinds>(command) || ...);
}

// Whether the command may wait a moment for company in the log, because nobody who buys or has won
// waits for its reply. Alone, such commands would make many entries.
bool can_wait(const Command& command);
// Whether `next` must not be committed without `first`, so that no batch may end between them. The
// ledger takes a row of the settlement file as a sign that it has all rows before it.
bool relies_on(const Command& next, const Command& first);

std::string encode_call(const Proposals& commands);
std::string encode_call(const LedgerQuery& query);
std::string encode_call(const MemberChange& change);
// Errors: rpc::CodecError.
LedgerCall decode_call(std::string_view bytes);

}  // namespace lottery
