// Combines packets to messages: who sent each one to whom, and when it had arrived completely, or
// why it never did. A message has the bytes that were sent. Damage on the way changes the fate of
// its packet, not the message.
//
// Limits: datagrams are ignored. A connection attempt is shown only if its first packet did not get
// through. A segment at which a fault reset the connection counts
// as arrived. A message counts as arrived when it reaches the machine, even if the process never
// reads it.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "simnet/tap.h"
#include "traces/story/story.h"

namespace calls {
class Log;
}

namespace story {

// A message that was found in the bytes of a connection.
struct Dissected {
  std::size_t size = 0;  // how many bytes of the stream it takes
  std::string kind;
  std::string label;
  std::string detail;
  // Whether it is a request or a reply: the replies of a connection come in the order of its
  // requests.
  bool asks = true;
  std::optional<LogPart> log = {};
};

// Returns the first message in `bytes`, as the dissectors of a packet sniffer do. `request`: the
// bytes come from the side that connected to `port`, not from the side that accepted. Null: the
// message is not complete.
using Dissect = std::function<std::optional<Dissected>(std::string_view bytes, std::uint16_t port,
                                                       bool request)>;

class Wire : public simnet::Tap {
 public:
  explicit Wire(Dissect dissect) : dissect_(std::move(dissect)) {}

  void on_sent(simnet::Time at, std::uint32_t from, std::uint32_t to,
               const simnet::Packet& packet) override;
  void on_arrival(simnet::Time at, std::uint32_t from, std::uint32_t to,
                  const simnet::Packet& packet, simnet::Fate fate) override;
  void on_process(simnet::Time at, std::uint32_t host, bool runs) override;

  // Also adds each message to this log. REQUIRES: nothing has been sent, and `log` outlives the run.
  void feed(calls::Log& log) { log_ = &log; }

  // In the order in which they were sent.
  std::vector<Message> take_messages();
  // Sets Story::messages, and Story::calls if there is a log.
  void take_into(Story& story);
  // The start or the end of a host's process.
  struct Process {
    Time_us at_us = 0;
    std::uint32_t host = 0;  // counted from 1
    bool runs = false;       // true: it started, false: it ended
  };
  const std::vector<Process>& processes() const { return processes_; }

 private:
  struct Segment {
    std::uint64_t sequence = 0;
    std::size_t bytes = 0;
    Time_us sent_us = 0;
  };
  struct Pending {
    std::size_t message = 0;
    std::uint64_t first = 0;  // sequence numbers of its first and last segment
    std::uint64_t last = 0;
  };
  // One direction of a connection.
  struct Stream {
    Time_us begun_us = 0;  // when the connection attempt began, if this side connects
    simnet::EndId connection = 0;  // the end that connects
    std::uint16_t port = 0;
    bool request = false;
    std::uint64_t next_sent = 0;
    std::uint64_t next_arrived = 0;
    std::set<std::uint64_t> early;    // segments that arrived before an earlier one
    std::string bytes;                // sent, but not yet a complete message
    std::deque<Segment> segments;     // the segments of `bytes`
    std::deque<Pending> pending;      // messages that have not arrived
    std::deque<std::size_t> waiting;  // requests without a reply, on the side that replies
  };

  void on_connect(Time_us at, const simnet::Packet& syn);
  void on_data(Time_us at, std::uint32_t from, std::uint32_t to, const simnet::Packet& packet);
  void cut_messages(Stream& stream, std::uint32_t from, std::uint32_t to, simnet::EndId peer);
  // Removes the bytes of a message from the stream. Returns the sequence number of its last
  // segment.
  static std::uint64_t take(Stream& stream, std::size_t bytes);
  void add_to_log(const Stream& stream, const Message& message, std::size_t bytes);
  // `place`: gets the index that each message has in the result.
  std::vector<Message> take_sorted(std::vector<std::size_t>& place);
  void link(Message& message, Stream& stream, simnet::EndId peer);
  void got_through(Stream& stream, std::uint64_t sequence, Time_us at);
  void connect_failed(const Stream& stream, std::uint32_t from, std::uint32_t to,
                      const simnet::Packet& syn, Fate fate);

  const Dissect dissect_;
  calls::Log* log_ = nullptr;
  std::map<simnet::EndId, Stream> streams_;  // by the end that sends
  // Messages for failed connection attempts, by the end that connects.
  std::map<simnet::EndId, std::size_t> connects_;
  std::vector<Message> messages_;
  std::vector<Process> processes_;
};

}  // namespace story
