// What a replica shows to monitors, beside the calls of its core.
#pragma once

#include "system/raft/tracepoints.h"
#include "system/replica/founders.h"
#include "system/replica/head.h"
#include "system/replica/replica.h"
#include "system/replica/snapshot_transfer.h"

namespace replica {

// The Ready loop has done all that the core asked for.
struct Settled {
  const raft::Core& core;
  const ReplicaOptions& options;
  const Head& head;
  raft::Index durable_index = 0;  // of the state machine
  bool is_held = false;           // for a backup
  const Checkpoint* checkpoint = nullptr;
};

struct RecoveryBegan {
  const std::optional<std::string>& head_copy;  // as it was found
  raft::Index applied = 0;
};
struct RecordBegan {  // of the log
  const Head& head;
};

struct LinkStep {
  enum class Kind : std::uint8_t {
    offered,
    connects,
    connected,
    unreachable,
    writes,
    written,
    broken
  };
  const std::string& peer;
  Kind kind;
  const raft::Message* message = nullptr;  // that is offered
  std::size_t count = 0;                   // of messages in the frame that it writes
};

struct TransferBegan {
  raft::NodeId to = raft::kNobody;
};
struct TransferEnded {
  raft::NodeId to = raft::kNobody;
  Sent sent;
};
struct CheckpointBegan {
  const raft::Core& core;
  const Checkpoint* replaced = nullptr;
};

struct ArrivalBegan {
  std::uint64_t hash = 0;
  std::uint64_t here_bytes = 0;
};
struct ChunkStored {
  std::uint64_t bytes = 0;
};
struct ArrivalCleared {};
struct ArrivalAnswered {};

struct FoundersOpened {
  raft::NodeId self = raft::kNobody;
  const std::set<raft::NodeId>& voters;
  bool has_peers = false;
  const Founders::Found& found;
  const std::optional<std::string>& stored;
  bool is_guarded = false;  // by ReplicaOptions::may_bootstrap
};
struct BootstrapJudged {  // by that guard
  bool is_allowed = false;
};
struct StandingKnown {  // at a start, and after each survey of a member that waits
  const Founding& own;
};

// A member without a trusted log asks all others how far they are.
struct SurveyBegan {
  const std::map<raft::NodeId, Founding>& known;  // from earlier rounds
};
struct SurveyAnswered {
  raft::NodeId by = raft::kNobody;
  const std::optional<Founding>& answer;
};
struct SurveyEnded {  // with enough answers
  const Founders::Promised& promised;
};
struct WitnessAnswered {
  std::optional<raft::Index> last;
};
struct FoundingTold {
  const raft::Core& core;
  const Founding& told;
};

}  // namespace replica
