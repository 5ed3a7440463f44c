// A proxy that hands the statements of a client to a server of SQL one at a time, and each commit
// by itself. The client gets the answers that it would have got without it, but all at the end of
// their batch. It does no I/O.
//
// A real server can be slow at each of these points, so the proxy adds no behaviour.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "simnet/calls/decoder.h"

namespace calls {

// What the server is given at once. The last piece of each batch is a commit.
struct Piece {
  enum class Kind : std::uint8_t {
    request,    // the next Execute of PostgreSQL or command of MySQL, as the client has sent it
    statement,  // `sql`, in place of a query of the client
    commit,     // of what the client has not put between BEGIN and COMMIT, if there is any
  };

  Kind kind = Kind::request;
  std::string sql = {};
  bool delays_commit = false;  // until the next commit piece
  bool is_begin = false;       // the client's own BEGIN
  bool is_last = false;        // of the statements of its query; for a commit: of its batch
};

class Splitter {
 public:
  Splitter() = default;
  Splitter(const Splitter&) = delete;
  Splitter& operator=(const Splitter&) = delete;
  virtual ~Splitter() = default;

  void from_client(std::string_view bytes);
  void from_server(std::string_view bytes);
  std::string take_for_server() { return std::exchange(for_server_, {}); }
  std::string take_for_client() { return std::exchange(for_client_, {}); }

  // REQUIRES: !is_busy().
  void begin(Piece piece);
  // The latest piece waits for bytes of the client or of the server.
  bool is_busy() const { return piece_.has_value(); }
  // Of the latest piece, without rows.
  const Answer& answer() const { return answer_; }
  // After an error, the further statements of the batch do nothing.
  bool is_skipping() const { return is_skipping_; }
  // The server has refused a statement only because its commit was delayed.
  bool has_changed_behaviour() const { return has_changed_behaviour_; }
  // After the last piece: passes on whatever else has come.
  void end();

 protected:
  // Bytes for the server. The next ones are sent when these are answered.
  struct Exchange {
    std::string bytes;
    bool is_own = false;  // the client sees its answer only if that is an error
  };

  // Adds the exchanges of the piece. False: more bytes of the client are needed.
  virtual bool plan(const Piece& piece) = 0;
  // Moves whole messages from `answers_` to `withheld_`. Returns whether the answer is complete.
  virtual bool read_answer(const Piece& piece, const Exchange& exchange) = 0;
  virtual void end_batch() {}

  void fail(std::string message);

  std::string requests_;
  std::string answers_;
  std::string withheld_;  // from the client, until the end of the batch
  std::string for_server_;
  std::deque<Exchange> exchanges_;
  Answer answer_;
  bool has_changed_behaviour_ = false;

 private:
  void advance();

  std::optional<Piece> piece_;
  std::string for_client_;
  bool is_planned_ = false;
  bool is_sent_ = false;  // the first exchange
  bool is_skipping_ = false;
};

// `state`: of the connection, before the first piece.
std::unique_ptr<Splitter> postgres_splitter(const Unanswered& state);
std::unique_ptr<Splitter> mysql_splitter(const Unanswered& state);

}  // namespace calls
