// Autocommit is turned off for a statement whose commit is delayed. BEGIN would release the locks
// of LOCK TABLES. The flags and sequence numbers of the answers are set as the server would have.
#include <algorithm>

#include "simnet/calls/protocols/mysql_protocol.h"
#include "simnet/calls/protocols/mysql_values.h"
#include "simnet/calls/splitting/splitter.h"

namespace calls::mysql {
namespace {

// A payload, which takes several packets if it is very long.
struct Payload {
  std::string body;
  std::uint8_t next_sequence = 0;
};

std::optional<Payload> take_payload(std::string& bytes) {
  constexpr std::size_t kHeader_bytes = 4;
  Payload payload;
  Fields packets(bytes);
  for (std::uint64_t length = kFullPacket_bytes; length == kFullPacket_bytes;) {
    if (packets.rest().size() < kHeader_bytes) {
      return std::nullopt;
    }
    length = packets.little_endian(3);
    payload.next_sequence = static_cast<std::uint8_t>(packets.little_endian(1) + 1);
    if (packets.rest().size() < length) {
      return std::nullopt;
    }
    payload.body += packets.take(length);
  }
  bytes.erase(0, bytes.size() - packets.rest().size());
  return payload;
}

std::string packets_of(std::string_view body, std::uint8_t& sequence) {
  std::string packets;
  for (std::size_t length = kFullPacket_bytes; length == kFullPacket_bytes;) {
    length = std::min<std::size_t>(body.size(), kFullPacket_bytes);
    packets += {static_cast<char>(length), static_cast<char>(length >> 8U),
                static_cast<char>(length >> 16U), static_cast<char>(sequence++)};
    packets += body.substr(0, length);
    body.remove_prefix(length);
  }
  return packets;
}

std::string command_of(std::string_view body) {
  std::uint8_t sequence = 0;
  return packets_of(body, sequence);
}

class MySqlSplitter final : public Splitter {
 public:
  explicit MySqlSplitter(Unanswered state) : state_(std::move(state)) {}

 private:
  // Which packet of a result comes next.
  enum class Part : std::uint8_t { first, column, end_of_columns, row };

  bool has(Capability capability) const { return (state_.capabilities & capability) != 0; }

  std::string query_of(const std::string& sql) const {
    const std::string no_attributes(has(kQueryAttributes) ? std::string("\0\x01", 2) : "");
    return command_of(static_cast<char>(kQuery) + no_attributes + sql);
  }

  // Passes on the commands that get no answer, up to the next one that does.
  bool take_command() {
    while (!command_) {
      std::optional<Payload> next = take_payload(requests_);
      if (!next) {
        return false;
      }
      if (const std::uint64_t type = Fields(next->body).little_endian(1);
          type == kLongData || type == kClose) {
        for_server_ += command_of(next->body);
      } else {
        command_ = std::move(next->body);
        sequence_ = next->next_sequence;
      }
    }
    return true;
  }

  bool plan(const Piece& piece) override {
    if (piece.kind == Piece::Kind::commit) {
      if (is_wrapped_) {
        exchanges_.push_back({.bytes = query_of("COMMIT AND NO CHAIN NO RELEASE"), .is_own = true});
        exchanges_.push_back({.bytes = query_of("SET autocommit = 1"), .is_own = true});
      }
      is_wrapped_ = false;
      return true;
    }
    if (!take_command() || is_skipping()) {
      return is_skipping();
    }
    is_wrapped_ = piece.delays_commit && state_.has_autocommit && !state_.is_in_transaction;
    if (is_wrapped_) {
      exchanges_.push_back({.bytes = query_of("SET autocommit = 0"), .is_own = true});
    }
    exchanges_.push_back({.bytes = piece.kind == Piece::Kind::statement
                                       ? query_of(piece.sql)
                                       : command_of(command_.value_or(""))});
    before_statement_ = {withheld_.size(), sequence_};
    return true;
  }

  // `body`: an OK or EOF packet. Returns whether the server has more results.
  bool correct_status(const Piece& piece, std::string& body) {
    Fields fields(body);
    if (fields.take(1).starts_with(kEof) && !has(kNoEofPackets)) {
      fields.take(2);
    } else {
      const std::uint64_t changed_rows = take_length(fields);
      take_length(fields);
      answer_.status = changed_rows == 0 ? "OK" : "OK " + std::to_string(changed_rows);
    }
    if (fields.rest().empty()) {
      return false;
    }
    char& low_byte = body[body.size() - fields.rest().size()];
    const auto status = static_cast<std::uint8_t>(low_byte);
    const unsigned corrected =
        is_wrapped_ ? (status & ~unsigned{kInTransaction}) | kAutocommit : status;
    state_.is_in_transaction = (corrected & kInTransaction) != 0;
    state_.has_autocommit = (corrected & kAutocommit) != 0;
    low_byte = static_cast<char>(piece.is_last ? corrected : corrected | kMoreResults);
    return (status & kMoreResults) != 0;
  }

  // Returns whether it ends the answer.
  bool read_result(const Piece& piece, std::string& body) {
    const bool is_eof = body.starts_with(kEof) && body.size() < kFullPacket_bytes;
    const Part after_columns = has(kNoEofPackets) ? Part::row : Part::end_of_columns;
    if ((part_ == Part::first && (body.starts_with(kOk) || is_eof)) ||
        (part_ == Part::row && is_eof)) {
      const bool has_more = correct_status(piece, body);
      part_ = Part::first;
      return !has_more;
    }
    if (part_ == Part::first) {
      Fields fields(body);
      columns_left_ = take_length(fields);
      part_ = has(kCachedMetadata) && fields.little_endian(1) == 0 ? after_columns : Part::column;
    } else if (part_ == Part::column && --columns_left_ == 0) {
      part_ = after_columns;
    } else if (part_ == Part::end_of_columns) {
      correct_status(piece, body);
      part_ = Part::row;
    }
    return false;
  }

  // Returns whether it is an error, which ends the answer.
  bool read_error(const std::string& body, const Exchange& exchange) {
    constexpr std::size_t kSqlState_bytes = 6;
    Fields error(body);
    if (!error.take(1).starts_with(kError) || error.little_endian(2) == kProgressReport) {
      return false;
    }
    if (exchange.is_own) {  // a statement is confirmed only after its commit
      withheld_.resize(before_statement_.first);
      sequence_ = before_statement_.second;
    }
    error.take(error.rest().starts_with('#') ? kSqlState_bytes : 0);
    fail(std::string(error.rest()));
    part_ = Part::first;
    return true;
  }

  bool read_answer(const Piece& piece, const Exchange& exchange) override {
    while (std::optional<Payload> next = take_payload(answers_)) {
      const bool is_error = read_error(next->body, exchange);
      if (exchange.is_own && !is_error) {
        return true;
      }
      const bool is_end =
          is_error || (!next->body.starts_with(kError) && read_result(piece, next->body));
      withheld_ += packets_of(next->body, sequence_);
      if (is_end) {
        return true;
      }
    }
    return false;
  }

  void end_batch() override { command_.reset(); }

  Unanswered state_;                    // as the client has set it
  std::optional<std::string> command_;  // of the client, whose pieces are under way
  std::uint8_t sequence_ = 0;           // of the next packet for the client
  bool is_wrapped_ = false;             // autocommit is turned off for the latest statement
  std::pair<std::size_t, std::uint8_t> before_statement_;  // the size of `withheld_`; `sequence_`
  Part part_ = Part::first;
  std::uint64_t columns_left_ = 0;
};

}  // namespace
}  // namespace calls::mysql

std::unique_ptr<calls::Splitter> calls::mysql_splitter(const Unanswered& state) {
  return std::make_unique<mysql::MySqlSplitter>(state);
}
