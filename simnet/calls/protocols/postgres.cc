// A call is the start-up, a simple query, an Execute, or a batch that only prepares a statement.
// Source: PostgreSQL's manual, "Frontend/Backend Protocol".
#include <charconv>
#include <deque>
#include <utility>

#include "simnet/calls/decoder.h"
#include "simnet/calls/protocols/postgres_values.h"
#include "simnet/calls/protocols/prepared.h"
#include "simnet/calls/sql.h"

namespace calls::postgres {
namespace {

struct Message {
  char type;
  Fields body;
  std::uint64_t first_byte;
};

// What the client or the server has said about a statement. A description may come after the
// statement's name has been used again, so this is shared.
struct Description {
  Types parameters;
  Types columns;
};

// A statement, or a portal: a statement with its values.
struct Prepared {
  Request request;
  std::shared_ptr<Description> description = std::make_shared<Description>();
  Formats result_formats = {};

  std::size_t size() const {
    return 2 * request.text.size() + kValueLimit_bytes * (1 + request.parameters.size());
  }
};

// Something that the server has yet to send.
struct Owed {
  enum class Kind : std::uint8_t {
    encryption_reply,  // one byte
    answer_and_ready,  // an answer that ends with ReadyForQuery
    answer,            // to an Execute
    parsed,            // the answer to a Parse that only a Flush follows
    description,       // to a Describe
    ready,             // to a Sync
  };

  Kind kind;
  std::shared_ptr<Description> description = std::make_shared<Description>();
  Formats result_formats = {};
};

// The first message of a client has no type, so `type_bytes` is 0 or 1.
std::optional<Message> take_message(Stream& stream, std::size_t type_bytes) {
  const std::size_t header_bytes = type_bytes + 4;
  if (stream.front().size() < header_bytes) {
    return std::nullopt;
  }
  const std::uint64_t length = Fields(stream.front().substr(type_bytes)).big_endian(4);
  if (length < 4 || length > INT32_MAX) {
    throw Undecodable();
  }
  const std::uint64_t first_byte = stream.position();
  const std::optional<std::string_view> bytes = stream.take(type_bytes + length);
  if (!bytes) {
    return std::nullopt;
  }
  return Message{bytes->front(), Fields(bytes->substr(header_bytes)), first_byte};
}

// The tag of a completed command, such as "INSERT 0 1", ends with that number.
std::optional<std::uint64_t> changed_rows_in(std::string_view tag) {
  const std::string_view verb = tag.substr(0, tag.find(' '));
  const std::string_view last = tag.substr(tag.rfind(' ') + 1);
  std::uint64_t count = 0;
  const bool writes = verb == "INSERT" || verb == "UPDATE" || verb == "DELETE" || verb == "MERGE";
  return writes && std::from_chars(last.data(), last.data() + last.size(), count).ec == std::errc()
             ? std::optional(count)
             : std::nullopt;
}

Request named(const std::string& operation) { return {.operation = operation, .text = operation}; }

class PostgresDecoder final : public Decoder {
 public:
  explicit PostgresDecoder(Listener& listener) : Decoder(Protocol::postgres, listener) {}

  // A server closes the connection after a fatal error, and pg_isready does when it is asked for a
  // password.
  void end() override {
    if (!is_owed(Kind::answer_and_ready)) {
      return;
    }
    if (answer_.has_failed) {
      give_answer();
    } else if (password_asked_at_) {
      answer_.status = "needs a password";
      answer_begin_ = password_asked_at_;
      give_answer();
    }
  }

  std::optional<Unanswered> unanswered() const override {
    Unanswered all{.requests = {}, .is_in_transaction = is_in_transaction_};
    const auto is_in_batch = [&all] {
      return !all.requests.empty() && !all.requests.back().ends_batch;
    };
    for (const Owed& owed : owed_) {
      if (owed.kind == Kind::answer) {
        all.requests.push_back({.is_query = false, .ends_batch = false});
      } else if (owed.kind == Kind::answer_and_ready && !is_in_batch()) {
        all.requests.emplace_back();
      } else if (owed.kind == Kind::ready && is_in_batch()) {
        all.requests.back().ends_batch = true;
      } else if (owed.kind != Kind::description) {
        return std::nullopt;
      }
    }
    return is_in_batch() ? std::nullopt : std::optional(all);
  }

 private:
  using Kind = Owed::Kind;

  void owe(Owed owed) {
    if (owed_.size() >= kPendingLimit) {
      throw Undecodable();
    }
    owed_.push_back(std::move(owed));
  }

  void ask(Request request, const Message& last, Owed owed) {
    owe(std::move(owed));
    listener_.on_request(std::move(request), batch_begin_.value_or(last.first_byte));
    batch_begin_.reset();
    only_prepared_.reset();
  }

  void start_up(Message message) {
    constexpr std::uint64_t kMajorVersion = 3;
    if (message.body.big_endian(2) != kMajorVersion) {
      owe({Kind::encryption_reply});
      return;
    }
    message.body.take(2);
    Request request = named("connect");
    for (std::string_view name; !(name = message.body.until_zero()).empty();) {
      const std::string_view value = message.body.until_zero();
      if (name == "user" || name == "database" || name == "options" || name == "search_path") {
        keep(request.parameters, {std::string(name), kept_value(value)});
      }
    }
    has_started_ = true;
    ask(std::move(request), message, {Kind::answer_and_ready});
  }

  void parse(Fields body) {
    const std::string name = kept_value(body.until_zero());
    Prepared statement{analyse(body.until_zero(), Dialect::postgres).request};
    statement.description->parameters = take_parameter_types(body);
    only_prepared_ = {.operation = "prepare " + statement.request.operation,
                      .text = "prepare " + statement.request.text};
    statements_.set(name, std::move(statement));
  }

  // One that PREPARE or DECLARE has made is not known, and is named by the `verb` that would use
  // it.
  static Prepared look_up(PreparedStatements<Prepared>& all, Fields& body, const char* verb) {
    const std::string name = kept_value(body.until_zero());
    const Prepared* const known = all.find(name);
    return known != nullptr ? *known : Prepared{named(verb + name)};
  }

  void bind(Fields body) {
    const std::string name = kept_value(body.until_zero());
    Prepared portal = look_up(statements_, body, "EXECUTE ");
    const Formats formats = take_formats(body);
    std::size_t number = 0;
    for (Value& value : take_values(body, formats, portal.description->parameters)) {
      keep(portal.request.parameters, {"$" + std::to_string(++number), std::move(value)});
    }
    portal.result_formats = take_formats(body);
    portals_.set(name, std::move(portal));
  }

  PreparedStatements<Prepared>& take_kind(Fields& body) {
    return body.take(1) == "S" ? statements_ : portals_;
  }

  void end_batch(const Message& sync_or_flush) {
    const bool is_sync = sync_or_flush.type == 'S';
    if (only_prepared_) {
      ask(*only_prepared_, sync_or_flush, {is_sync ? Kind::answer_and_ready : Kind::parsed});
    } else if (is_sync) {
      owe({Kind::ready});
    }
    batch_begin_.reset();
  }

  void read_command(Message message) {
    Fields& body = message.body;
    if (message.type == 'P' || message.type == 'B') {
      batch_begin_ = batch_begin_.value_or(message.first_byte);
    }
    switch (message.type) {
      case 'Q':
        return ask(analyse(body.until_zero(), Dialect::postgres).request, message,
                   {Kind::answer_and_ready});
      case 'F':
        return ask(named("function call"), message, {Kind::answer_and_ready});
      case 'P':
        return parse(body);
      case 'B':
        return bind(body);
      case 'D':
        return owe({Kind::description, look_up(take_kind(body), body, "").description});
      case 'E': {
        Prepared portal = look_up(portals_, body, "FETCH ");
        return ask(std::move(portal.request), message,
                   {Kind::answer, portal.description, portal.result_formats});
      }
      case 'S':
      case 'H':
        return end_batch(message);
      case 'C': {
        PreparedStatements<Prepared>& closed = take_kind(body);
        return closed.erase(kept_value(body.until_zero()));
      }
      case 'c':
      case 'f':  // the data of COPY ends; until then the server has ignored each Sync
        while (!owed_.empty() && owed_.back().kind == Kind::ready) {
          owed_.pop_back();
        }
        return;
      case 'p':
        return password_asked_at_.reset();
      default:
        return;
    }
  }

  bool read_request() override {
    const std::optional<Message> message = take_message(requests_, has_started_ ? 1 : 0);
    if (message && has_started_) {
      read_command(*message);
    } else if (message) {
      start_up(*message);
    }
    return message.has_value();
  }

  bool is_owed(Kind kind) const { return !owed_.empty() && owed_.front().kind == kind; }

  void give_answer() {
    owed_.pop_front();
    listener_.on_answer(std::exchange(answer_, {}), answer_begin_.value_or(0));
    answer_begin_.reset();
  }

  void skip_descriptions() {
    while (is_owed(Kind::description)) {
      owed_.pop_front();
    }
  }

  void describe(Message message) {
    if (is_owed(Kind::description) && message.type == 't') {
      owed_.front().description->parameters = take_parameter_types(message.body);
      return;
    }
    if (is_owed(Kind::description) && message.type != '1') {
      owed_.front().description->columns = take_column_types(message.body);
      owed_.pop_front();
    }
    if (is_owed(Kind::parsed)) {
      answer_begin_ = message.first_byte;
      give_answer();
    }
  }

  void complete(std::string_view tag) {
    answer_.status = kept_value(tag);
    if (const std::optional<std::uint64_t> count = changed_rows_in(tag)) {
      answer_.changed_rows = answer_.changed_rows.value_or(0) + *count;
    }
    // It is also the tag of a COMMIT after an error, and of ROLLBACK TO, which later tags follow.
    is_undone_ = tag == "ROLLBACK";
    if (is_owed(Kind::answer)) {
      give_answer();
    }
  }

  void fail(Fields error) {
    answer_.has_failed = is_undone_ = true;
    for (std::string_view field; !(field = error.until_zero()).empty();) {
      if (field.starts_with('M')) {
        answer_.status = kept_value(field.substr(1));
      }
    }
    skip_descriptions();
    if (is_owed(Kind::answer) || is_owed(Kind::parsed)) {
      give_answer();
    } else if (is_owed(Kind::ready)) {  // a Sync commits, if no transaction was begun
      listener_.on_commit_error(answer_.status);
    }
  }

  void become_ready(Message ready) {
    // After an error the server skips all messages up to the Sync.
    for (skip_descriptions(); is_owed(Kind::answer) || is_owed(Kind::parsed); skip_descriptions()) {
      answer_ = {.has_failed = true, .status = "skipped after an error"};
      answer_begin_ = ready.first_byte;
      give_answer();
    }
    if (is_owed(Kind::answer_and_ready)) {
      give_answer();
    } else if (is_owed(Kind::ready)) {
      owed_.pop_front();
    }
    answer_ = {};
    answer_begin_.reset();
    password_asked_at_.reset();
    is_in_transaction_ = ready.body.take(1) != "I";  // for "idle"
    if (!is_in_transaction_) {
      listener_.on_transaction_end(std::exchange(is_undone_, false) ? TransactionEnd::rolled_back
                                                                    : TransactionEnd::committed);
    }
  }

  // REQUIRES: something is owed.
  void read_part_of_answer(Message message) {
    answer_begin_ = answer_begin_.value_or(message.first_byte);
    switch (message.type) {
      case 'D':
        return keep(answer_, take_values(message.body, owed_.front().result_formats,
                                         owed_.front().description->columns));
      case 'E':
        return fail(message.body);
      case 'Z':
        return become_ready(message);
      default:  // the command is complete, empty or suspended
        return complete(message.body.until_zero());
    }
  }

  bool read_answer() override {
    if (is_owed(Kind::encryption_reply)) {
      if (answers_.take(1) != "N") {
        throw Undecodable();
      }
      owed_.pop_front();
      return true;
    }
    std::optional<Message> message = take_message(answers_, 1);
    if (!message) {
      return false;
    }
    const auto is_one_of = [&](std::string_view types) {
      return types.find(message->type) != std::string_view::npos;
    };
    if (is_one_of("DCIsEZ") && !owed_.empty()) {
      read_part_of_answer(*message);
    } else if (is_one_of("1tTn")) {
      describe(*message);
    } else if (message->type == 'R' && message->body.big_endian(4) != 0) {
      password_asked_at_ = message->first_byte;
    } else if (message->type == 'W') {  // replication: both sides copy from now on
      throw Undecodable();
    }
    return true;
  }

  bool has_started_ = false;
  bool is_in_transaction_ = false;
  PreparedStatements<Prepared> statements_;
  PreparedStatements<Prepared> portals_;
  std::optional<std::uint64_t> batch_begin_;  // the first Parse or Bind for the next Execute
  std::optional<Request> only_prepared_;      // the call, if the batch ends without an Execute
  std::deque<Owed> owed_;
  Answer answer_;
  std::optional<std::uint64_t> answer_begin_;
  std::optional<std::uint64_t> password_asked_at_;  // while the client has not given it
  bool is_undone_ = false;  // the latest statement has failed, or has rolled back
};

}  // namespace
}  // namespace calls::postgres

std::unique_ptr<calls::Decoder> calls::postgres_decoder(Listener& listener) {
  return std::make_unique<postgres::PostgresDecoder>(listener);
}
