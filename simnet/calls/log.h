// Finds the calls of a run in the messages of its connections. It recognises each connection's
// protocol by the first bytes. From where a decoder gives up, the protocol is unknown.
#pragma once

#include <functional>
#include <map>
#include <memory>

#include "simnet/calls/decoder.h"

namespace calls {

// Bytes that one side has sent at once.
struct Message {
  std::size_t number = 0;  // for Transfer; it grows from message to message
  std::int64_t sent_us = 0;
  Side side = Side::caller;
  std::string_view bytes;
};

struct Endpoints {
  std::uint64_t connection = 0;
  std::uint32_t caller = 0;
  std::uint32_t callee = 0;
  std::uint16_t port = 0;  // of the callee
};

// What has become of a message at the end of the run.
struct Delivery {
  std::size_t number = 0;  // in place of Message::number
  std::int64_t arrived_us = kNever;
};

class Log {
 public:
  // Returns a decoder for a system's own protocol on this port, or null.
  using OwnProtocols = std::function<std::unique_ptr<Decoder>(std::uint16_t port, Listener&)>;

  explicit Log(OwnProtocols own_protocols = {});
  ~Log();

  // REQUIRES: each byte of a connection is added once, in the order in which it was sent.
  void add(const Endpoints& endpoints, const Message& message);
  // One side has closed it. That completes an answer of HTTP that has neither a length nor chunks.
  void close(std::uint64_t connection);
  // As Decoder::unanswered().
  std::optional<Unanswered> unanswered(std::uint64_t connection) const;
  // In the order in which their requests were complete. No time of arrival is set yet.
  std::vector<Call>& calls_so_far() { return calls_; }
  // The calls in the order in which they were sent. Call it once.
  std::vector<Call> finish(const std::function<Delivery(std::size_t message)>& delivery_of);

 private:
  class Connection;

  OwnProtocols own_protocols_;
  std::map<std::uint64_t, std::unique_ptr<Connection>> connections_;
  std::vector<Call> calls_;
  std::uint64_t transactions_ = 0;
};

}  // namespace calls
