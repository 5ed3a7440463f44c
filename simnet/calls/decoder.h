// A decoder reads both directions of one connection, and reports the requests and answers in them.
// How the bytes are cut into pieces does not change what it reports.
#pragma once

#include <memory>

#include "simnet/calls/bytes.h"

namespace calls {

enum class Side : std::uint8_t { caller, callee };  // the caller is the side that has connected
enum class TransactionEnd : std::uint8_t { committed, rolled_back };

// A decoder gives up on a connection with more unanswered requests, or more prepared statements.
inline constexpr std::size_t kPendingLimit = 65'536;

// The statements that a client of SQL has sent on one connection, and that have no answer yet.
struct Unanswered {
  struct Request {
    bool is_query = true;  // its text is sent; false: it executes a prepared statement
    // Only Execute messages of PostgreSQL share a batch, which a Sync ends. Outside of BEGIN and
    // COMMIT, a batch of PostgreSQL is a transaction.
    bool ends_batch = true;
  };

  std::vector<Request> requests;
  bool is_in_transaction = false;  // before the first
  bool has_autocommit = true;
  std::uint64_t capabilities = 0;  // of MySQL
};

// `first_byte`: its position in the stream of its side.
class Listener {
 public:
  virtual ~Listener() = default;
  virtual void on_request(Request request, std::uint64_t first_byte) = 0;
  // It answers the oldest request that awaits an answer.
  virtual void on_answer(Answer answer, std::uint64_t first_byte) = 0;
  // The commit has failed after the latest call was answered. The error replaces that answer.
  virtual void on_commit_error(std::string error) = 0;
  // Concerns the calls that were answered since the previous end.
  virtual void on_transaction_end(TransactionEnd end) = 0;
};

class Decoder {
 public:
  // `listener` must outlive it.
  Decoder(Protocol protocol, Listener& listener) : listener_(listener), protocol_(protocol) {}
  virtual ~Decoder() = default;

  Protocol protocol() const { return protocol_; }

  // Errors: Undecodable; the decoder must not be used afterwards.
  void feed(Side side, std::string_view bytes) {
    Stream& stream = side == Side::caller ? requests_ : answers_;
    stream.append(bytes);
    while (!stream.front().empty() && (side == Side::caller ? read_request() : read_answer())) {
    }
  }
  // One side has closed the connection, which may complete an answer.
  virtual void close() {}
  // No more bytes come from either side.
  virtual void end() {}
  // Null: the protocol has no statements, or something else is under way too.
  virtual std::optional<Unanswered> unanswered() const { return std::nullopt; }

 protected:
  // Each takes the next part of its stream, or returns false if that part is not complete.
  // REQUIRES: the stream is not empty.
  virtual bool read_request() = 0;
  virtual bool read_answer() = 0;

  Listener& listener_;
  Stream requests_;
  Stream answers_;

 private:
  Protocol protocol_;
};

// HTTP/1.0 and 1.1 (RFC 9112), up to an upgrade or a tunnel.
std::unique_ptr<Decoder> http_decoder(Listener& listener);
// Version 3 of PostgreSQL's frontend/backend protocol, with simple and extended queries.
std::unique_ptr<Decoder> postgres_decoder(Listener& listener);
// The client/server protocol of MySQL and MariaDB, with text and prepared statements.
std::unique_ptr<Decoder> mysql_decoder(Listener& listener);
// RESP2 and RESP3, without inline commands.
std::unique_ptr<Decoder> redis_decoder(Listener& listener);

// The protocol of a connection on which `side` has begun with these bytes. Without a value: more
// bytes are needed, which is never the case from eight on.
std::optional<Protocol> recognise(Side side, std::string_view first_bytes);
// Null for a protocol without a decoder above.
std::unique_ptr<Decoder> decoder_for(Protocol protocol, Listener& listener);

}  // namespace calls
