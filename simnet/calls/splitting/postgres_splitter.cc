// The server commits an Execute at the next Sync, so that is only delayed. The statements of a
// simple query are sent as queries of their own, between a BEGIN and a COMMIT that stand for their
// implicit transaction. Source: PostgreSQL's manual, "Multiple Statements in a Simple Query" and
// "Pipelining".
#include "simnet/calls/splitting/splitter.h"

namespace calls::postgres {
namespace {

constexpr std::size_t kHeader_bytes = 5;

std::string message_of(char type, std::string_view body) {
  std::string message{type};
  for (int shift = 24; shift >= 0; shift -= 8) {
    message += static_cast<char>((body.size() + 4) >> static_cast<unsigned>(shift));
  }
  return message.append(body);
}

std::string query_of(const std::string& sql) { return message_of('Q', sql + '\0'); }

// 0: the first message is not complete.
std::size_t size_of_message(std::string_view bytes) {
  if (bytes.size() < kHeader_bytes) {
    return 0;
  }
  const std::uint64_t size = 1 + Fields(bytes.substr(1)).big_endian(4);
  return size <= bytes.size() ? size : 0;
}

std::string_view field_of(std::string_view error, char code) {
  Fields fields(error.substr(kHeader_bytes));
  std::string_view field = fields.until_zero();
  while (!field.empty() && !field.starts_with(code)) {
    field = fields.until_zero();
  }
  return field.substr(field.empty() ? 0 : 1);
}

class PostgresSplitter final : public Splitter {
 public:
  explicit PostgresSplitter(const Unanswered& state)
      : status_(state.is_in_transaction ? 'T' : 'I') {}

 private:
  using Kind = Piece::Kind;

  // Passes on the client's messages before the next one of this type, and returns that.
  std::optional<std::string> take_request(char type) {
    while (const std::size_t size = size_of_message(requests_)) {
      std::string message = requests_.substr(0, size);
      requests_.erase(0, size);
      if (message.starts_with(type)) {
        return message;
      }
      for_server_ += message;
    }
    return std::nullopt;
  }

  // After an error, the server answers nothing up to the Sync.
  bool plan_execute() {
    const std::optional<std::string> execute = take_request('E');
    if (execute && is_skipping()) {
      for_server_ += *execute;
    } else if (execute) {
      exchanges_.push_back({.bytes = *execute + message_of('H', "")});
    }
    return execute.has_value();
  }

  bool plan_statement(const Piece& piece) {
    is_in_query_ = is_in_query_ || take_request('Q');
    if (is_in_query_ && !is_skipping()) {
      if (status_ == 'I' && piece.delays_commit) {
        exchanges_.push_back({.bytes = query_of("BEGIN"), .is_own = true});
        is_wrapped_ = true;
      }
      exchanges_.push_back({.bytes = query_of(piece.sql)});
    }
    return is_in_query_;
  }

  // After an error, a COMMIT rolls back.
  bool plan_commit() {
    if (is_in_query_) {
      if (is_wrapped_) {
        exchanges_.push_back({.bytes = query_of("COMMIT"), .is_own = true});
      }
      return true;
    }
    const std::optional<std::string> sync = take_request('S');
    if (sync) {
      exchanges_.push_back({.bytes = *sync});
    }
    return sync.has_value();
  }

  bool plan(const Piece& piece) override {
    return piece.kind == Kind::request     ? plan_execute()
           : piece.kind == Kind::statement ? plan_statement(piece)
                                           : plan_commit();
  }

  void read_error(const std::string& error, const Exchange& exchange) {
    // These are invalid_transaction_termination, active_sql_transaction and
    // idle_in_transaction_session_timeout.
    const std::string_view code = field_of(error, 'C');
    has_changed_behaviour_ |=
        is_wrapped_ && (code == "2D000" || code == "25001" || code == "25P03");
    // A syntax error would have kept the earlier statements of the query from running.
    has_changed_behaviour_ |= code == "42601" && is_in_query_ && latest_tag_.second > 0;
    if (exchange.is_own) {  // the last statement is confirmed only after its commit
      withheld_.erase(latest_tag_.first, latest_tag_.second);
    }
    withheld_ += error;
    fail(std::string(field_of(error, 'M')));
  }

  void become_ready(const Piece& piece, char status) {
    status_ = status;
    // The client's BEGIN takes over the statements before it.
    is_wrapped_ = is_wrapped_ && status != 'I' && (!piece.is_begin || answer_.has_failed);
  }

  bool read_answer(const Piece& piece, const Exchange& exchange) override {
    while (const std::size_t size = size_of_message(answers_)) {
      const std::string message = answers_.substr(0, size);
      answers_.erase(0, size);
      const char type = message.front();
      if (type == 'Z') {
        become_ready(piece, message.back());
        return true;
      }
      if (type == 'C' && !exchange.is_own) {
        answer_.status = Fields(std::string_view(message).substr(kHeader_bytes)).until_zero();
        latest_tag_ = {withheld_.size(), size};
      }
      const bool warns_of_own_begin = type == 'N' && piece.is_begin && is_wrapped_;
      if (type == 'E') {
        read_error(message, exchange);
      } else if (!warns_of_own_begin && (type != 'C' || !exchange.is_own)) {
        withheld_ += message;
      }
      // The command is complete, empty, suspended or refused.
      if (piece.kind == Kind::request && std::string_view("CIsE").find(type) != std::string::npos) {
        return true;
      }
    }
    return false;
  }

  void end_batch() override {
    withheld_ += message_of('Z', std::string{status_});
    is_in_query_ = false;
    latest_tag_ = {};
  }

  char status_;  // as in ReadyForQuery
  bool is_in_query_ = false;
  bool is_wrapped_ = false;                         // the open transaction is not the client's
  std::pair<std::size_t, std::size_t> latest_tag_;  // its place and size in `withheld_`
};

}  // namespace
}  // namespace calls::postgres

std::unique_ptr<calls::Splitter> calls::postgres_splitter(const Unanswered& state) {
  return std::make_unique<postgres::PostgresSplitter>(state);
}
