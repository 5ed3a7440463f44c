// A Story is what happened in one run, as plain data. `drawproof view` and `drawproof export` are
// made from it. Times are virtual microseconds since the start of the universe. Texts may contain
// anything, because they come from the run and from the trace's author: code that prints them must
// escape them.
//
// wire.h has the limits of its messages, and slice.h those of the steps to a violation.
//
// Decisions:
// - All formats are made from one model, so that they cannot contradict each other.
// - Messages come from the network, not from events of the services. A service would have to report
//   what it sends and could be wrong, and only the network knows which packets were lost.
// - Steps are selected by names, not only by Lamport's happened-before relation. Heartbeats link
//   all hosts, so by that relation almost everything happened before everything else.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "traces/story/narration.h"
#include "properties/engine/observed/race.h"

namespace calls {
struct Call;
}
namespace run_diff {
struct Timeline;
}
namespace traces {
class Redactor;
}

namespace story {

using Time_us = std::int64_t;
using HostIndex = std::uint32_t;  // into Story::hosts
inline constexpr Time_us kNever = -1;
// How many events the digest had counted when something happened. It orders things of one time.
using Place = std::uint64_t;
inline constexpr Place kNoPlace = UINT64_MAX;

struct Host {
  std::string name;
  std::string role;  // "user", or what kind of server it is
  std::string region;
  bool is_final_check = false;  // a user that starts when the others have ended
};

// A service reported that something had happened.
struct Event {
  Time_us at_us = 0;
  HostIndex host = 0;
  std::string name;    // such as "raft.elected"
  std::string fields;  // a JSON object
  Place place = kNoPlace;
  std::optional<std::string> printed = {};  // the line, if the event is that a guest has printed it
};

inline constexpr std::size_t kNobody = SIZE_MAX;

// What happened to a message. Unless it `arrived`, it never reached its receiver completely.
enum class Fate : std::uint8_t {
  arrived,
  lost,     // packet loss, and no retransmission got through
  cut,      // a partition stopped a packet, and no retransmission got through
  dark,     // the receiver had no power
  refused,  // the receiver reset the connection
  open,     // still under way when its connection or the run ended
};
inline constexpr std::string_view kFates[] = {"arrived", "lost", "cut", "dark", "refused", "open"};

// What a message between replicas says about the log of Raft.
struct LogPart {
  std::int64_t term = 0;
  std::int64_t first_entry = 0;  // that it appends; 0: none
  std::int64_t last_entry = 0;
};

struct Message {
  HostIndex from = 0;
  HostIndex to = 0;
  Time_us sent_us = 0;
  Time_us arrived_us = kNever;
  Fate fate = Fate::open;
  std::int64_t resent = 0;        // how often its packets were retransmitted
  std::string kind;               // append, heartbeat, vote, request, reply, ...; see dissect.cc
  std::string label;              // short, for people: "append 12..14, commit 11 (term 3)"
  std::string detail;             // ids and bodies
  std::size_t answers = kNobody;  // index in Story::messages of the request that this answers
  std::uint64_t stream = 0;       // equal for the messages of one direction of one connection
  std::optional<LogPart> log = {};
};

// Something that lasts. If `until_us` equals `from_us`, it happened at one moment.
struct Span {
  Time_us from_us = 0;
  Time_us until_us = 0;
  std::string family;            // fault, down, disk, leader, or what has a state
  std::string kind;              // for instance, by family: partition; no process; term 3; HELD
  std::vector<HostIndex> hosts;  // the hosts that it concerns
  std::string detail;            // a JSON object, or text
  Place place = kNoPlace;        // of its beginning
  std::size_t number = 0;        // of a fault in the plan, from 1; 0: not known
};

// A fault without which the run does not have its failure, as another run has shown.
struct Cause {
  Span fault;           // as it was planned
  std::string without;  // what that run did: "holds", or "fails differently (S9 first)"
};

// The next four are released, and so are their lines in exports. For
// anything else there is Narration::tables.

// The new state of an account in the ledger.
struct AccountChange {
  Time_us at_us = 0;
  std::int64_t entry = 0;  // index of the log entry that changed it
  std::string account;
  std::string unit;           // "tickets" or "money"
  std::int64_t posted = 0;    // credits minus debits
  std::int64_t incoming = 0;  // pending credits
  std::int64_t outgoing = 0;  // pending debits
};

// The new state of a purchase in the ledger.
struct PurchaseChange {
  Time_us at_us = 0;
  std::int64_t entry = 0;
  std::string purchase;
  std::string user;
  std::string draw;
  std::string state;
  std::int64_t count = 0;
  std::int64_t price = 0;
  std::int64_t attempt = 0;
};

// How far a draw has come.
struct DrawChange {
  Time_us at_us = 0;
  std::int64_t entry = 0;
  std::string draw;
  std::string state;
  std::int64_t tickets = 0;  // sold
  std::string numbers;       // empty until they are published
  std::int64_t prizes = 0;   // found
  std::int64_t paid = 0;     // of them
};

// A row of the journal that the bank keeps.
struct BankRow {
  Time_us at_us = 0;
  std::int64_t sequence = 0;
  std::string kind;  // "charge", "refund" or "payout"
  std::string key;
  std::string purchase;
  std::int64_t amount = 0;
};

// An event, message or span that led to a violation.
struct Step {
  enum class Of : std::uint8_t { event, message, span };
  Of of = Of::event;
  std::size_t index = 0;  // in Story::events, Story::messages or Story::spans
};

// The numbers in the message of a violation that stand for a part of a replicated log or of a bank.
struct Mentions {
  std::set<std::int64_t> nodes = {};  // ids in Raft
  std::set<std::int64_t> terms = {};
  std::set<std::int64_t> entries = {};
  std::set<std::int64_t> bank_rows = {};  // BankRow::sequence
};

struct Violation {
  Time_us at_us = 0;
  std::string property;
  std::string statement;
  std::string what;
  std::uint64_t times = 1;  // how often it was found with the same text
  Time_us last_us = 0;      // when it was found the last time
  bool at_end = false;      // found by the checks at the end of the run
  // The ids in its text, and ids that belong to them. Who reports the violation may name others.
  std::vector<std::string> named;
  std::vector<HostIndex> hosts;  // the hosts in its text
  std::vector<Step> steps;       // what led to it, in the order of time
  std::string label = {};        // of the property, for people; empty: `property`
  Mentions mentions = {};
};

struct Recipe {
  std::string scenario;
  std::string about;
  std::uint64_t seed = 0;
  std::string version;  // of this program
  std::string commit;
  std::string trace_commit;  // of the program that wrote the trace
  std::string digest;
  std::string outcome;
  std::string note;
  std::string reproduce;  // the command line that runs it again
  std::size_t faults = 0;
  bool is_branch = false;  // of `seed`, which alone gives another run (fuzz/search/branch.h)
  std::string recorded_failure = {};  // in words, if the trace has one
  std::string gap = {};               // why a run without a failure is no pass, in words
};

// Something that was counted over time, such as the tickets that users wanted.
struct Curve {
  std::string name;
  std::vector<std::int64_t> values;  // one for each Story::slice_s
};

// What becomes of the run when it goes on from this moment with other random choices.
struct Future {
  Time_us at_us = 0;
  unsigned failed = 0;  // with the same failure
  unsigned tried = 0;
};

struct Story {
  Recipe recipe;
  Time_us end_us = 0;
  std::vector<Host> hosts;
  std::vector<Event> events;      // in the order of time
  std::vector<Message> messages;  // in the order in which they were sent
  std::vector<Span> spans;        // in the order of `from_us`
  std::vector<AccountChange> accounts;
  std::vector<PurchaseChange> purchases;
  std::vector<DrawChange> draws;
  std::vector<BankRow> bank;
  std::vector<Violation> violations;  // in the order of time
  std::vector<Curve> curves;
  std::int64_t slice_s = 1;     // virtual seconds
  std::vector<Future> futures;  // in the order of time; empty: nobody asked
  Narration narration = {};
  // One for each fault of the run, in their order. Null: it is not known which are needed.
  std::optional<std::vector<Cause>> causes = {};
  // The requests and answers in `messages` (simnet/calls, which is not installed). May be null.
  std::shared_ptr<const std::vector<::calls::Call>> calls = {};
  // Of a run that has no faults, but delays that have put calls into a certain order.
  Race race = {};
  std::shared_ptr<const traces::Redactor> redactor = {};  // of the secrets in `calls`; may be null
  // What sets the run apart from its nearest passing one. Null: nobody has asked.
  std::shared_ptr<const run_diff::Timeline> timeline = {};
};

}  // namespace story
