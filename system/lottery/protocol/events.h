// The events that the lottery emits. The properties of the simulation judge by them. An event
// states what has happened; it never instructs anybody.
#pragma once

#include <string>
#include <vector>

#include "system/bank/events.h"
#include "system/lottery/protocol/messages.h"
#include "system/rpc/event.h"

namespace store {
class Database;
}

namespace lottery {

// A replica learned that the entry is committed, and is about to apply it. `payload`
// decodes with decode_entry(); it is empty for entries of Raft's own.
struct EntryCommitted {
  static constexpr std::string_view kEventName = "ledger.committed";
  std::int64_t index = 0;
  std::string payload;
  std::int64_t node = 0;
};
BOOST_DESCRIBE_STRUCT(EntryCommitted, (), (index, payload, node))

// The reply to one command.
struct CommandReply {
  std::int64_t status = 0;
  std::string body;
};
BOOST_DESCRIBE_STRUCT(CommandReply, (), (status, body))

// The entry's effects are in the books of this replica, and durable with their next commit. `books`
// is the replica's own open connection, which observers may read during this call. It is not
// encoded.
struct EntryApplied {
  static constexpr std::string_view kEventName = "ledger.applied";
  std::int64_t index = 0;
  std::vector<CommandReply> replies;
  store::Database* books = nullptr;
  std::int64_t node = 0;
};
BOOST_DESCRIBE_STRUCT(EntryApplied, (), (index, replies, node))

// A replica opened its books after a start. What was committed after `applied_index` is
// applied again once the replica learns of it, with its events.
struct LedgerRecovered {
  static constexpr std::string_view kEventName = "ledger.recovered";
  std::int64_t applied_index = 0;
  store::Database* books = nullptr;
  std::int64_t node = 0;
};
BOOST_DESCRIBE_STRUCT(LedgerRecovered, (), (applied_index, node))

// A snapshot of another replica replaced the books.
struct LedgerRestored {
  static constexpr std::string_view kEventName = "ledger.restored";
  std::int64_t applied_index = 0;
  store::Database* books = nullptr;
  std::int64_t node = 0;
};
BOOST_DESCRIBE_STRUCT(LedgerRestored, (), (applied_index, node))

using bank::BankDeclined;
using bank::BankMoved;

// A worker is about to send a bank call.
struct BankCallSent {
  static constexpr std::string_view kEventName = "worker.bank_call";
  std::string kind;
  std::string key;
  std::string purchase;
  std::string worker;
};
BOOST_DESCRIBE_STRUCT(BankCallSent, (), (kind, key, purchase, worker))

// The auditor wrote this notification of the ledger to his own journal. After a restart he emits
// the last one again, because the crash may have prevented its event.
struct NotificationKept {
  static constexpr std::string_view kEventName = "auditor.kept";
  std::int64_t sequence = 0;
  std::string topic;
  std::string kind;
  std::string payload;
};
BOOST_DESCRIBE_STRUCT(NotificationKept, (), (sequence, topic, kind, payload))

// The user's browser starts, for the first time or again. It remembers only what is in its local
// storage.
struct ClientStarted {
  static constexpr std::string_view kEventName = "client.started";
  std::string user;
};
BOOST_DESCRIBE_STRUCT(ClientStarted, (), (user))

// A user wants to buy tickets once, however many requests that takes. Emitted before the first
// request of the intent. `key` is the idempotency key of its Hold; an intent has exactly one unless
// the client is broken. A restarted client emits the event again with the same values.
struct UserIntent {
  static constexpr std::string_view kEventName = "client.intent";
  std::string user;
  std::string intent;
  std::string key;
  std::int64_t count = 0;
  std::int64_t seen_version = 0;  // of the draw on his screen; 0: he saw none
};
BOOST_DESCRIBE_STRUCT(UserIntent, (), (user, intent, key, count, seen_version))

// A user wants `amount` to be paid out once. Emitted before the first request, and again after a
// restart.
struct WithdrawalAsked {
  static constexpr std::string_view kEventName = "client.withdrawal";
  std::string user;
  std::string key;
  std::int64_t amount = 0;
};
BOOST_DESCRIBE_STRUCT(WithdrawalAsked, (), (user, key, amount))

// A client received a reply. `operation` is hold, pay, spend, cancel or withdraw, `index` the index
// of the log that the reply reflects.
struct ClientReplied {
  static constexpr std::string_view kEventName = "client.replied";
  std::string user;
  std::string operation;
  std::string key;
  std::int64_t status = 0;
  std::string body;
  std::int64_t index = 0;
};
BOOST_DESCRIBE_STRUCT(ClientReplied, (), (user, operation, key, status, body, index))

// A client begins to read `target` (/v1/draws/.., /v1/purchases/..) at `level`; the answer must not
// be older than `watermark`. `look` counts the reads since the client's process started.
struct ClientLooked {
  static constexpr std::string_view kEventName = "client.looked";
  std::string user;
  std::int64_t look = 0;
  std::string target;
  std::string level;
  std::int64_t watermark = 0;
};
BOOST_DESCRIBE_STRUCT(ClientLooked, (), (user, look, target, level, watermark))

// The answer to that read, which reflects the ledger at `index`.
struct ClientSaw {
  static constexpr std::string_view kEventName = "client.saw";
  std::string user;
  std::int64_t look = 0;
  std::int64_t status = 0;
  std::string body;
  std::int64_t index = 0;
};
BOOST_DESCRIBE_STRUCT(ClientSaw, (), (user, look, status, body, index))

// The ledger stored this version of the user's session; `body` is the SessionView that the client
// received.
struct CartStored {
  static constexpr std::string_view kEventName = "client.cart_stored";
  std::string user;
  std::string target;  // /v1/sessions/..
  std::int64_t version = 0;
  std::string body;
};
BOOST_DESCRIBE_STRUCT(CartStored, (), (user, target, version, body))

// The client sends a request again: `why` is "double_press" soon after the first, "retry" when its
// outcome is unknown.
struct UserRepeated {
  static constexpr std::string_view kEventName = "client.repeated";
  std::string user;
  std::string key;
  std::string why;
  std::int64_t paused_ms = 0;  // before a retry, as the page has decided; is not encoded
};
BOOST_DESCRIBE_STRUCT(UserRepeated, (), (user, key, why))

// The planner that holds the lock has counted who is here and decided how many app servers should
// run. `complete` 0: some edge did not answer.
struct FleetPlanned {
  static constexpr std::string_view kEventName = "controller.planned";
  std::string planner;
  std::int64_t users = 0;                // that were here within the last 30 s
  std::int64_t before = 0;               // servers, by the plan before
  std::int64_t servers = 0;              // with those that always run
  std::int64_t floor = 0;                // those that always run
  std::int64_t requests_per_server = 0;  // per second, that one is planned for; 0: no scaling
  std::int64_t complete = 0;
  std::int64_t connected = 0;  // phones with a WebSocket
  // The reasons for the decision. They are not encoded.
  std::int64_t measured = 0;  // requests per second
  std::int64_t expected = 0;  // the same, until a server that is ordered now would be ready
  std::int64_t most = 0;      // servers, with all spares
};
BOOST_DESCRIBE_STRUCT(FleetPlanned, (),
                      (planner, users, before, servers, floor, requests_per_server, complete,
                       connected))

// The provider has accepted a request, and starts and stops machines accordingly.
struct FleetApplied {
  static constexpr std::string_view kEventName = "provider.applied";
  std::int64_t generation = 0;
  std::vector<std::string> servers;
};
BOOST_DESCRIBE_STRUCT(FleetApplied, (), (generation, servers))

// The edge was told which spares its users may be sent to.
struct SparesKnown {
  static constexpr std::string_view kEventName = "edge.spares";
  std::string edge;
  std::int64_t generation = 0;
  std::vector<std::string> servers;
};
BOOST_DESCRIBE_STRUCT(SparesKnown, (), (edge, generation, servers))

// An app server has answered a request to change something, and the edge passes the answer on. The
// ledger's log has the same idempotency key, so a purchase can be followed through all services.
struct RequestServed {
  static constexpr std::string_view kEventName = "edge.served";
  std::string edge;
  std::string user;
  std::string key;
  std::string target;
  std::int64_t status = 0;
};
BOOST_DESCRIBE_STRUCT(RequestServed, (), (edge, user, key, target, status))

// The waiting room of this edge let the user into the sale; `limit`: how many all edges together
// may let in within ten seconds.
struct UserAdmitted {
  static constexpr std::string_view kEventName = "edge.admitted";
  std::string edge;
  std::string user;
  std::int64_t limit = 0;
};
BOOST_DESCRIBE_STRUCT(UserAdmitted, (), (edge, user, limit))

// The user has to wait, behind `ahead` others at this edge. `with_pass`: he brought one, good or
// not.
struct UserQueued {
  static constexpr std::string_view kEventName = "edge.queued";
  std::string edge;
  std::string user;
  std::int64_t ahead = 0;
  std::int64_t with_pass = 0;
};
BOOST_DESCRIBE_STRUCT(UserQueued, (), (edge, user, ahead, with_pass))

// The user has had enough of waiting.
struct UserLeftQueue {
  static constexpr std::string_view kEventName = "client.left_queue";
  std::string user;
};
BOOST_DESCRIBE_STRUCT(UserLeftQueue, (), (user))

// An app server takes requests from now on.
struct AppStarted {
  static constexpr std::string_view kEventName = "app.started";
  std::string server;
};
BOOST_DESCRIBE_STRUCT(AppStarted, (), (server))

// A server that was asked to end has ended. `cut_off`: requests that it had accepted and did not
// answer; `left_ms`: how much of the time for answering them was left.
struct ServerEnded {
  static constexpr std::string_view kEventName = "server.ended";
  std::string server;
  std::int64_t cut_off = 0;
  std::int64_t left_ms = 0;
};
BOOST_DESCRIBE_STRUCT(ServerEnded, (), (server, cut_off, left_ms))

// The user has finished, and none of his requests is in flight.
struct UserDone {
  static constexpr std::string_view kEventName = "client.done";
  std::string user;
};
BOOST_DESCRIBE_STRUCT(UserDone, (), (user))

using rpc::describe_event;
using rpc::encode_event;
// These show the entry's commands and replies as JSON.
std::string describe_event(const EntryCommitted& event);
std::string describe_event(const EntryApplied& event);

// The relay of a public beacon has not given the value of a round that is due.
struct RelayFailed {
  static constexpr std::string_view kEventName = "beacon.relay_failed";
  std::int64_t round = 0;
  std::string why;
};
BOOST_DESCRIBE_STRUCT(RelayFailed, (), (round, why))

}  // namespace lottery
