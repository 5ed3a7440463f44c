// Finds the calls between the hosts of a world while it runs, before their bytes leave the sender.
// It changes nothing in the run.
//
// Limit: it sees no arrivals, so for Call::parent each message counts as arrived when it is sent.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <set>
#include <string>

#include "simnet/calls/log.h"
#include "simnet/calls/parents.h"
#include "simnet/calls/sqlite_locks.h"
#include "simnet/world.h"

namespace calls {

class Live {
 public:
  static constexpr std::size_t kRequestLimit_bytes = std::size_t{1} << 20;

  struct Passing {
    std::size_t index = 0;   // in calls()
    bool is_answer = false;  // its first bytes; else the last bytes of the request
    simnet::EndId caller_end = 0;
    simnet::EndId callee_end = 0;
    std::uint16_t port = 0;
    // Of a request of HTTP, as it was sent. Empty if it is too long, or shares a segment with
    // another.
    std::string_view request;
    std::uint64_t answer_sequence =
        0;  // of the callee's next segment, or of the one that is leaving
    std::shared_ptr<guests::LockAttempt> lock = {};  // for Protocol::sqlite, in place of the ends
  };
  using Observer = std::function<void(const Passing&)>;

  struct Options {
    Log::OwnProtocols own_protocols;
    std::set<std::uint16_t> ports;  // of the callees whose calls it finds; empty: all
  };

  // Sees the connections that are made from now on. REQUIRES: this lives as long as the world runs.
  Live(simnet::World& world, Observer observer, Options options = {});
  Live(const Live&) = delete;
  Live& operator=(const Live&) = delete;
  ~Live() = default;

  // For guests::Program::before_lock. The locks of SQLite become calls, and the process that takes
  // them counts as their connection.
  void add_lock(const simnet::Host& host, const std::shared_ptr<guests::LockAttempt>& attempt);
  // Whether a single process uses SQLite on this host. Its locks are not among the calls.
  bool has_unseen_locks(simnet::HostId host) const;

  // From now on, an answer that ends with its connection is complete when a side closes that. It is
  // not the default, because it corrects Call::parent, by which stored aims name their calls.
  void complete_answers_at_close() { completes_at_close_ = true; }

  // It sees nothing more.
  void stop() { is_stopped_ = true; }
  const std::vector<Call>& calls() const { return calls_; }
  // As Decoder::unanswered(), for Call::connection.
  std::optional<Unanswered> unanswered(std::uint64_t connection) const {
    return log_.unanswered(connection);
  }
  // When the caller closed the connection on which this was its last call. kNever: it has not.
  std::int64_t closed_us(std::size_t index) const;
  // When the host opened the latest of its connections that have had no call yet. kNever: all have.
  std::int64_t connecting_since_us(simnet::HostId caller) const;

 private:
  struct Connection {
    Endpoints endpoints;
    simnet::EndId callee_end = 0;
    std::uint64_t next_of_caller = 0;  // sequence numbers; lower ones are sent again
    std::uint64_t next_of_callee = 1;  // its first segment accepts the connection
    std::string request = {};          // what the caller has sent since its last whole request
    std::string whole_request = {};    // that one, if it can be repeated
    std::deque<std::size_t> unanswered = {};
    bool has_answer_begun = false;  // of the first of those
    std::size_t latest = kNone;
  };

  void on_packet(const simnet::Link& link, const simnet::Packet& packet);
  void on_request_bytes(Connection& connection, std::string_view bytes);
  void on_answer_bytes(Connection& connection, std::string_view bytes);
  void on_close(Connection& connection);
  void take_new_calls(Connection& connection, std::size_t first);
  void tell(const Connection& connection, std::size_t index, bool is_answer) const;
  std::int64_t now_us() const;

  simnet::World& world_;
  Observer observer_;
  const std::set<std::uint16_t> ports_;
  Log log_;
  std::vector<Call>& calls_ = log_.calls_so_far();
  Parents parents_{calls_};
  std::map<simnet::EndId, Connection> connections_;  // by the caller's end
  std::map<std::size_t, std::int64_t> closed_us_;
  std::map<simnet::HostId, std::map<simnet::EndId, std::int64_t>> connecting_us_;  // by caller
  std::map<simnet::HostId, SqliteLocks> sqlite_;
  std::size_t messages_ = 0;
  bool completes_at_close_ = false;
  bool is_stopped_ = false;
};

}  // namespace calls
