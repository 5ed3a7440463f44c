// A call is the login, or a command that gets an answer. Sources: MySQL's and MariaDB's
// "Client/Server Protocol".
//
// Limits: it gives up at TLS, compression, cursors, LOAD DATA LOCAL and replication. The values of
// a statement are left out if one was sent in pieces, or if it is executed in bulk.
#include <deque>
#include <utility>

#include "simnet/calls/decoder.h"
#include "simnet/calls/protocols/mysql_protocol.h"
#include "simnet/calls/protocols/mysql_values.h"
#include "simnet/calls/protocols/prepared.h"
#include "simnet/calls/sql.h"

namespace calls::mysql {
namespace {

struct Packet {
  std::string_view body;
  std::uint64_t first_byte = 0;
  bool is_full = false;
  bool is_continuation = false;
};

struct Prepared {
  Statement statement;
  std::vector<Type> parameters = {};
  std::vector<Type> columns = {};  // MariaDB sends them only when they have changed
  bool has_long_data = false;

  std::size_t size() const { return 2 * statement.request.text.size() + kValueLimit_bytes; }
};

// An answer that the server owes.
struct Owed {
  enum class Kind : std::uint8_t { login, text_result, binary_result, statement };

  Kind kind;
  std::string statement = {};  // its name in PreparedStatements
  bool rolls_back = false;
};

class MySqlDecoder final : public Decoder {
 public:
  explicit MySqlDecoder(Listener& listener) : Decoder(Protocol::mysql, listener) {}

  std::optional<Unanswered> unanswered() const override {
    Unanswered all{.requests = {},
                   .is_in_transaction = is_in_transaction_,
                   .has_autocommit = has_autocommit_,
                   .capabilities = capabilities_};
    for (const Owed& owed : owed_) {
      if (owed.kind == Owed::Kind::login || owed.kind == Owed::Kind::statement) {
        return std::nullopt;
      }
      all.requests.push_back({.is_query = owed.kind == Owed::Kind::text_result});
    }
    return all;
  }

 private:
  // Which packet of the answer comes next.
  enum class Part : std::uint8_t { first, column, end_of_columns, row };

  static std::optional<Packet> take_packet(Stream& stream, bool& continues) {
    constexpr std::size_t kHeader_bytes = 4;
    if (stream.front().size() < kHeader_bytes) {
      return std::nullopt;
    }
    const std::uint64_t length = Fields(stream.front()).little_endian(3);
    const std::uint64_t first_byte = stream.position();
    const std::optional<std::string_view> bytes = stream.take(kHeader_bytes + length);
    if (!bytes) {
      return std::nullopt;
    }
    const bool is_full = length == kFullPacket_bytes;
    return Packet{bytes->substr(kHeader_bytes), first_byte, is_full,
                  std::exchange(continues, is_full)};
  }

  bool has(Capability capability) const { return (capabilities_ & capability) != 0; }

  void ask(Request request, Owed owed) {
    if (owed_.size() >= kPendingLimit) {
      throw Undecodable();
    }
    owed_.push_back(std::move(owed));
    listener_.on_request(std::move(request), request_begin_);
  }

  void ask(const std::string& command, Owed owed = {Owed::Kind::text_result}) {
    ask(Request{.operation = command, .text = command}, std::move(owed));
  }

  void read_greeting(Fields greeting) {
    greeting.take(1);
    greeting.until_zero();
    greeting.take(13);
    capabilities_ = greeting.little_endian(2);
    greeting.take(3);
    capabilities_ |= greeting.little_endian(2) << 16;
    greeting.take(7);
    capabilities_ |= has(kIsMySql) ? 0 : greeting.little_endian(4) << 32;
    has_greeted_ = true;
  }

  void log_in(Fields response) {
    std::uint64_t of_client = response.little_endian(4);
    response.take(24);
    of_client |= response.little_endian(4) << 32;
    capabilities_ &= of_client;
    if (has(kTls) || has(kCompression) || has(kZstd) || has(kOptionalMetadata)) {
      throw Undecodable();
    }
    has_logged_in_ = true;
    Request request{.operation = "connect",
                    .text = "connect",
                    .parameters = {{"user", kept_value(response.until_zero())}}};
    response.take(take_length(response));  // the proof of the password
    if (const std::string_view name = response.until_zero(); has(kWithDatabase) && !name.empty()) {
      request.parameters.push_back({"database", kept_value(name)});
    }
    ask(std::move(request), {Owed::Kind::login});
  }

  void query(Fields body) {
    if (has(kQueryAttributes)) {
      const std::uint64_t attributes = take_length(body);
      take_length(body);
      std::vector<Type> types;
      take_parameters(body, attributes, true, types);
    }
    Statement statement = analyse(body.rest(), Dialect::mysql);
    ask(std::move(statement.request),
        {.kind = Owed::Kind::text_result, .rolls_back = statement.rolls_back});
  }

  // The id comes with the answer, and MariaDB's clients may execute the latest statement before
  // that. So statements are named by their order.
  void prepare(std::string_view sql) {
    const std::string name = std::to_string(++prepared_count_);
    Statement statement = analyse(sql, Dialect::mysql);
    ask({.operation = "prepare " + statement.request.operation,
         .text = "prepare " + statement.request.text},
        {Owed::Kind::statement, name});
    statements_.set(name, {std::move(statement)});
  }

  std::string name_of(std::uint64_t id) const {
    if (id == UINT32_MAX) {
      return std::to_string(prepared_count_);
    }
    const auto found = names_.find(id);
    return found == names_.end() ? "" : found->second;
  }

  Row take_values(Fields body, Prepared& prepared) const {
    constexpr std::uint64_t kCountIsSent = 8;
    const std::uint64_t flags = body.little_endian(1);
    body.take(4);
    std::uint64_t count = prepared.statement.placeholders;
    if (has(kQueryAttributes) && (count > 0 || (flags & kCountIsSent) != 0)) {
      count = take_length(body);
    }
    Row values = take_parameters(body, count, has(kQueryAttributes), prepared.parameters);
    values.resize(std::min(values.size(), prepared.statement.placeholders));
    return std::exchange(prepared.has_long_data, false) ? Row() : values;
  }

  void execute(Fields body, bool is_bulk) {
    const std::string name = name_of(body.little_endian(4));
    Prepared* const prepared = statements_.find(name);
    if (prepared == nullptr) {
      ask("execute", {Owed::Kind::binary_result});
      return;
    }
    Request request = prepared->statement.request;
    std::size_t number = 0;
    for (Value& value : is_bulk ? Row() : take_values(body, *prepared)) {
      keep(request.parameters, {"$" + std::to_string(++number), std::move(value)});
    }
    ask(std::move(request), {Owed::Kind::binary_result, name, prepared->statement.rolls_back});
  }

  void read_command(Fields body) {
    switch (const std::uint64_t command = body.little_endian(1)) {
      case kQuery:
        return query(body);
      case kPrepare:
        return prepare(body.rest());
      case kExecute:
      case kExecuteInBulk:
        return execute(body, command == kExecuteInBulk);
      case kLongData:
        if (Prepared* const prepared = statements_.find(name_of(body.little_endian(4)))) {
          prepared->has_long_data = true;
        }
        return;
      case kClose: {
        const std::uint64_t id = body.little_endian(4);
        statements_.erase(name_of(id));
        names_.erase(id);
        return;
      }
      case kQuit:
        return;
      case kUseDatabase:
        return ask("use " + kept_value(body.rest()));
      case kPing:
        return ask("ping");
      case kResetStatement:
        return ask("reset statement");
      case kSetOption:
        return ask("set option");
      case kResetConnection:
        return ask("reset connection", {.kind = Owed::Kind::text_result, .rolls_back = true});
      case kChangeUser:
        return ask("change user", {.kind = Owed::Kind::login, .rolls_back = true});
      default:
        throw Undecodable();
    }
  }

  bool read_request() override {
    const std::optional<Packet> packet = take_packet(requests_, request_continues_);
    if (!packet || packet->is_continuation) {
      return packet.has_value();
    }
    request_begin_ = packet->first_byte;
    if (!has_logged_in_) {
      log_in(Fields(packet->body));
    } else if (owed_.empty() || owed_.back().kind != Owed::Kind::login) {  // else it authenticates
      read_command(Fields(packet->body));
    }
    return true;
  }

  void give_answer() {
    const bool is_undone = owed_.front().rolls_back || answer_.has_failed;
    owed_.pop_front();
    part_ = Part::first;
    listener_.on_answer(std::exchange(answer_, {}), answer_begin_.value_or(0));
    answer_begin_.reset();
    if (!is_in_transaction_) {
      listener_.on_transaction_end(is_undone ? TransactionEnd::rolled_back
                                             : TransactionEnd::committed);
    }
  }

  // An error has no status. Only a deadlock ends the transaction.
  void read_error(Fields error) {
    constexpr std::uint64_t kDeadlock = 1213;
    error.take(1);
    const std::uint64_t code = error.little_endian(2);
    if (code == kProgressReport) {
      return;
    }
    error.take(error.rest().starts_with('#') ? 6 : 0);  // the SQLSTATE
    answer_.has_failed = true;
    answer_.status = kept_value(error.rest());
    is_in_transaction_ = is_in_transaction_ && code != kDeadlock;
    give_answer();
  }

  // Of an OK or EOF packet.
  std::uint64_t status_in(Fields packet, std::uint64_t& changed_rows) const {
    if (packet.take(1).front() == kEof && !has(kNoEofPackets)) {
      packet.take(2);
    } else {
      changed_rows = take_length(packet);
      take_length(packet);
    }
    return packet.little_endian(2);
  }

  void end_result(Fields packet) {
    std::uint64_t changed_rows = 0;
    const std::uint64_t status = status_in(packet, changed_rows);
    if ((status & kCursorExists) != 0) {
      throw Undecodable();
    }
    if (part_ == Part::first) {
      answer_.status = changed_rows == 0 ? "OK" : "OK " + std::to_string(changed_rows);
      answer_.changed_rows = answer_.changed_rows.value_or(0) + changed_rows;
    }
    part_ = Part::first;
    is_in_transaction_ = (status & kInTransaction) != 0;
    has_autocommit_ = (status & kAutocommit) != 0;
    if ((status & kMoreResults) == 0) {
      give_answer();
    }
  }

  // The definitions of its parameters and columns follow.
  void begin_statement(Fields ok) {
    ok.take(1);
    if (names_.size() >= kPendingLimit) {
      throw Undecodable();
    }
    names_[ok.little_endian(4)] = owed_.front().statement;
    column_count_ = ok.little_endian(2);
    const std::uint64_t parameters = ok.little_endian(2);
    packets_to_skip_ = parameters + (parameters > 0 && !has(kNoEofPackets) ? 1 : 0);
    answer_.status = "OK";
    columns_.clear();
    part_ = Part::column;
    if (packets_to_skip_ + column_count_ == 0) {
      give_answer();
    }
  }

  void begin_rows(Fields packet) {
    column_count_ = take_length(packet);
    if (column_count_ > UINT16_MAX) {
      throw Undecodable();
    }
    columns_.clear();
    part_ = Part::column;
    if (has(kCachedMetadata) && packet.little_endian(1) == 0) {
      if (const Prepared* const prepared = statements_.find(owed_.front().statement)) {
        columns_ = prepared->columns;
      }
      part_ = has(kNoEofPackets) ? Part::row : Part::end_of_columns;
    }
  }

  void read_first(std::string_view body) {
    const Owed::Kind kind = owed_.front().kind;
    if (kind == Owed::Kind::login && !body.starts_with(kOk)) {
      answer_begin_.reset();  // a step of the authentication
    } else if (kind == Owed::Kind::statement) {
      begin_statement(Fields(body));
    } else if (body.starts_with(kOk) || body.starts_with(kEof)) {
      end_result(Fields(body));
    } else if (body.starts_with(kLocalFile)) {
      throw Undecodable();
    } else {
      begin_rows(Fields(body));
    }
  }

  void read_column(std::string_view definition) {
    if (packets_to_skip_ > 0) {
      --packets_to_skip_;
    } else {
      columns_.push_back(type_of_column(definition));
    }
    if (packets_to_skip_ > 0 || columns_.size() < column_count_) {
      return;
    }
    if (Prepared* const prepared = statements_.find(owed_.front().statement)) {
      prepared->columns.assign(
          columns_.begin(),
          columns_.begin() + std::min<std::ptrdiff_t>(std::ssize(columns_), kColumnsLimit));
    }
    part_ = Part::end_of_columns;
    if (has(kNoEofPackets) || column_count_ == 0) {
      end_columns();
    }
  }

  void end_columns() {
    part_ = Part::row;
    if (owed_.front().kind == Owed::Kind::statement) {
      give_answer();
    }
  }

  void read_row(const Packet& packet) {
    if (packet.body.starts_with(kEof) && !packet.is_full) {
      end_result(Fields(packet.body));
    } else if (owed_.front().kind == Owed::Kind::binary_result) {
      keep(answer_, binary_row(Fields(packet.body), columns_));
    } else {
      keep(answer_, text_row(Fields(packet.body)));
    }
  }

  bool read_answer() override {
    const std::optional<Packet> packet = take_packet(answers_, answer_continues_);
    if (!packet || packet->is_continuation) {
      return packet.has_value();
    }
    if (!has_greeted_) {
      read_greeting(Fields(packet->body));
      return true;
    }
    if (owed_.empty()) {  // such as the error before a shutdown
      return true;
    }
    answer_begin_ = answer_begin_.value_or(packet->first_byte);
    if (packet->body.starts_with(kError)) {
      read_error(Fields(packet->body));
    } else if (part_ == Part::first) {
      read_first(packet->body);
    } else if (part_ == Part::column) {
      read_column(packet->body);
    } else if (part_ == Part::end_of_columns) {
      end_columns();
    } else {
      read_row(*packet);
    }
    return true;
  }

  static constexpr std::ptrdiff_t kColumnsLimit = 4096;  // of a table

  std::uint64_t capabilities_ = 0;  // of the server, and after the login those of both sides
  bool has_greeted_ = false;
  bool has_logged_in_ = false;
  bool request_continues_ = false;
  bool answer_continues_ = false;
  bool is_in_transaction_ = false;
  bool has_autocommit_ = true;
  std::uint64_t request_begin_ = 0;
  PreparedStatements<Prepared> statements_;
  std::map<std::uint64_t, std::string> names_;  // by the server's id
  std::uint64_t prepared_count_ = 0;
  std::deque<Owed> owed_;

  // Of the oldest answer that is owed.
  Part part_ = Part::first;
  Answer answer_;
  std::optional<std::uint64_t> answer_begin_;
  std::uint64_t column_count_ = 0;
  std::uint64_t packets_to_skip_ = 0;
  std::vector<Type> columns_;
};

}  // namespace
}  // namespace calls::mysql

std::unique_ptr<calls::Decoder> calls::mysql_decoder(Listener& listener) {
  return std::make_unique<mysql::MySqlDecoder>(listener);
}
