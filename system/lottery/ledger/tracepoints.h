// What the ledger and its clients show to monitors. An address only tells calls or clients apart.
#pragma once

#include "system/env/time.h"
#include "system/lottery/protocol/ledger_call.h"
#include "system/lottery/protocol/ledger_members.h"
#include "system/probe/tracepoint.h"

namespace raft {
class Core;
}

namespace lottery {

struct LedgerConfigured {  // with these LedgerOptions
  std::uint64_t keep_entries = 0;
  std::uint64_t compact_every = 0;
  env::Duration tick{};
  std::size_t append_bytes_max = 0;
  std::size_t appends_in_flight_max = 0;
  bool is_copy = false;
  bool has_bank = false;
};
struct LedgerDrained {
  bool is_durable = false;  // all that it has applied
};

struct CallBegan {
  const LedgerCall& call;
  env::Instant deadline;
  const raft::Core& core;
  const LedgerMembers& members;
};
struct CallEnded {
  const LedgerCall* call = nullptr;
  const LedgerAnswers& answers;
  const raft::Core& core;
  const LedgerMembers& members;
};
struct StateRead {
  const LedgerQuery& query;
  const Reply& reply;
  std::int64_t index = 0;
  std::int64_t now_us = 0;
};

struct CommandQueued {
  const Command& command;
  env::Instant deadline;
};
struct BatchTaken {
  std::size_t commands = 0;
  std::size_t bytes = 0;
  std::size_t left = 0;  // in the queue
};
struct BatchFinished {};

struct ClockForgotten {  // what the leader knew of it in an earlier term
  std::uint64_t term = 0;
};
struct ClockBelieved {  // without a comparison
  std::int64_t clock_us = 0;
  std::int64_t log_us = 0;
};
struct ComparisonBegan {
  const raft::Core& core;
  bool is_routine = false;
  std::int64_t clock_us = 0;  // without its correction
  std::int64_t log_us = 0;
};
struct ClockAsked {
  const raft::Core& core;
  std::uint64_t member = 0;
};
struct ClocksCompared {
  const raft::Core& core;
  bool is_routine = false;
  const std::vector<std::int64_t>& errors_us;  // by which its own is ahead of each, and of itself
  std::int64_t correction_us = 0;
};
struct ClockRound {  // after its comparison, if any
  const raft::Core& core;
  std::int64_t clock_us = 0;  // with its correction
  std::int64_t log_us = 0;
};
struct ClockPolled {  // before log time is set back
  std::uint64_t member = 0;
  std::int64_t clock_us = 0;  // 0: no answer
};
struct SetBackDecided {
  const raft::Core& core;
  bool sets_back = false;
};
struct EntryStamped {
  const raft::Core& core;
  std::int64_t clock_us = 0;
  std::int64_t log_us = 0;
  std::int64_t stamp_us = 0;
};

struct HandOverBegan {
  const raft::Core& core;
};
struct HandOverEnded {
  const raft::Core& core;
  env::Instant deadline;
};

struct ClientMade {
  const void* client = nullptr;
  const LedgerMembers& members;
  std::string_view near;
};
struct ClientFinished {  // with the commands of a call, after its last try
  const void* call = nullptr;
  env::Instant deadline;
};
struct ClientAsks {
  const void* client = nullptr;
  const std::string& host;
  const LedgerQuery* query = nullptr;   // null: it is for the leader
  const Proposals* commands = nullptr;  // null in a query or a change of members
  const void* call = nullptr;           // the same in all tries of these commands
};
struct ClientRead {  // one replica
  const LedgerQuery* query = nullptr;
  bool is_answered = false;
  bool is_refused = false;  // the connection
};
struct ClientReadEnded {
  const LedgerQuery* query = nullptr;
  std::size_t replicas = 0;
};
// About a call that was meant for the leader.
struct ClientHeard {
  const void* client = nullptr;
  const std::string& host;
  const Proposals* commands = nullptr;
  const LedgerAnswers* answers = nullptr;  // null: there is none
  const void* call = nullptr;
  bool may_have_acted = false;
};

}  // namespace lottery
