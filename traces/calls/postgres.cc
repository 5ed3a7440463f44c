// A call is the start-up, a simple query, an Execute, or a batch that only prepares statements.
// Values in binary format stay bytes. Source: PostgreSQL's manual, "Frontend/Backend Protocol".
#include <deque>
#include <utility>

#include "traces/calls/decoder.h"
#include "traces/calls/prepared.h"
#include "traces/calls/sql.h"

namespace calls {
namespace {

class PostgresDecoder final : public Decoder {
 public:
  explicit PostgresDecoder(Listener& listener) : Decoder(Protocol::postgres, listener) {}

 private:
  // What the server owes, in order.
  enum class Owed : std::uint8_t {
    encryption_reply,  // one byte
    answer_and_ready,  // the answer ends with ReadyForQuery
    answer,            // to an Execute
    ready,             // to a Sync
  };
  // A statement, or a portal: a statement with its values.
  struct Prepared {
    Request request;

    std::size_t size() const {
      return 2 * request.text.size() + kValueLimit_bytes * request.parameters.size();
    }
  };
  struct Message {
    char type;
    Fields body;
    std::uint64_t first_byte;
  };

  static std::optional<Message> take_message(Stream& stream, std::size_t type_bytes) {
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

  static Row take_values(Fields& body) {
    Row values;
    for (std::uint64_t left = body.big_endian(2);
         left > 0 && !body.rest().empty() && values.size() < kValuesLimit; --left) {
      const std::uint64_t length = body.big_endian(4);
      values.push_back(length == UINT32_MAX ? Value() : kept_value(body.take(length)));
    }
    return values;
  }

  void owe(Owed owed) {
    if (owed_.size() >= kPendingLimit) {
      throw Undecodable();
    }
    owed_.push_back(owed);
  }

  void ask(Request request, std::uint64_t first_byte, Owed owed) {
    owe(owed);
    listener_.on_request(std::move(request), batch_begin_.value_or(first_byte));
    batch_begin_.reset();
    only_prepared_.reset();
  }

  void start_up(Message message) {
    constexpr std::uint64_t kMajorVersion = 3;
    if (message.body.big_endian(2) != kMajorVersion) {
      owe(Owed::encryption_reply);
      return;
    }
    message.body.take(2);
    Request request{.operation = "connect", .text = "connect"};
    for (std::string_view name; !(name = message.body.until_zero()).empty();) {
      const std::string_view value = message.body.until_zero();
      if (name == "user" || name == "database") {
        keep(request.parameters, {std::string(name), kept_value(value)});
      }
    }
    has_started_ = true;
    ask(std::move(request), message.first_byte, Owed::answer_and_ready);
  }

  void parse(Fields body) {
    const std::string name = kept_value(body.until_zero());
    const Request request = analyse(body.until_zero(), Dialect::postgres).request;
    only_prepared_ = {.operation = "prepare " + request.operation,
                      .text = "prepare " + request.text};
    statements_.set(name, {request});
  }

  void bind(Fields body) {
    const std::string portal = kept_value(body.until_zero());
    const std::string name = kept_value(body.until_zero());
    const Prepared* const statement = statements_.find(name);
    // It is unknown if PREPARE has made it.
    Request request = statement != nullptr
                          ? statement->request
                          : Request{.operation = "EXECUTE " + name, .text = "EXECUTE " + name};
    body.take(2 * body.big_endian(2));  // the formats
    std::size_t number = 0;
    for (Value& value : take_values(body)) {
      keep(request.parameters, {"$" + std::to_string(++number), std::move(value)});
    }
    portals_.set(portal, {std::move(request)});
  }

  void execute(Message message) {
    const std::string name = kept_value(message.body.until_zero());
    const Prepared* const portal = portals_.find(name);
    ask(portal != nullptr ? portal->request
                          : Request{.operation = "FETCH " + name, .text = "FETCH " + name},
        message.first_byte, Owed::answer);
  }

  void sync(const Message& message) {
    if (only_prepared_) {
      ask(*only_prepared_, message.first_byte, Owed::answer_and_ready);
    } else {
      owe(Owed::ready);
      batch_begin_.reset();
    }
  }

  bool read_request() override {
    std::optional<Message> message = take_message(requests_, has_started_ ? 1 : 0);
    if (!message) {
      return false;
    }
    if (!has_started_) {
      start_up(*message);
      return true;
    }
    Fields& body = message->body;
    switch (message->type) {
      case 'Q':
        ask(analyse(body.until_zero(), Dialect::postgres).request, message->first_byte,
            Owed::answer_and_ready);
        break;
      case 'F':
        ask({.operation = "function call", .text = "function call"}, message->first_byte,
            Owed::answer_and_ready);
        break;
      case 'P':
        batch_begin_ = batch_begin_.value_or(message->first_byte);
        parse(body);
        break;
      case 'B':
        batch_begin_ = batch_begin_.value_or(message->first_byte);
        bind(body);
        break;
      case 'E':
        execute(*message);
        break;
      case 'S':
        sync(*message);
        break;
      case 'H':  // Flush
        batch_begin_.reset();
        only_prepared_.reset();
        break;
      case 'C': {
        auto& closed = body.take(1) == "S" ? statements_ : portals_;
        closed.erase(kept_value(body.until_zero()));
        break;
      }
      default:  // Describe, Terminate, passwords and the data of COPY
        break;
    }
    return true;
  }

  bool is_owed(Owed owed) const { return !owed_.empty() && owed_.front() == owed; }

  void give_answer() {
    owed_.pop_front();
    listener_.on_answer(std::exchange(answer_, {}), answer_begin_.value_or(0));
    answer_begin_.reset();
  }

  void complete(std::string_view tag) {
    answer_.status = kept_value(tag);
    // It is also the tag of a COMMIT after an error, and of ROLLBACK TO, which later tags follow.
    is_undone_ = tag == "ROLLBACK";
    if (is_owed(Owed::answer)) {
      give_answer();
    }
  }

  void fail(Message error) {
    bool is_fatal = false;
    answer_.has_failed = is_undone_ = true;
    for (std::string_view field; !(field = error.body.until_zero()).empty();) {
      is_fatal = is_fatal || field == "VFATAL" || field == "VPANIC";
      if (field.starts_with('M')) {
        answer_.status = kept_value(field.substr(1));
      }
    }
    if (is_owed(Owed::answer) || (is_fatal && is_owed(Owed::answer_and_ready))) {
      give_answer();
    }
  }

  void become_ready(Message ready) {
    while (is_owed(Owed::answer)) {  // after an error the server skips all messages up to the Sync
      answer_ = {.has_failed = true, .status = "skipped after an error"};
      answer_begin_ = ready.first_byte;
      give_answer();
    }
    if (is_owed(Owed::answer_and_ready)) {
      give_answer();
    } else if (is_owed(Owed::ready)) {
      owed_.pop_front();
    }
    answer_ = {};
    answer_begin_.reset();
    if (ready.body.take(1) == "I") {  // idle, which is outside a transaction
      listener_.on_transaction_end(std::exchange(is_undone_, false) ? TransactionEnd::rolled_back
                                                                    : TransactionEnd::committed);
    }
  }

  bool read_answer() override {
    if (is_owed(Owed::encryption_reply)) {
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
    constexpr std::string_view kPartsOfAnswers = "DCIsEZ";
    if (!owed_.empty() && kPartsOfAnswers.find(message->type) != std::string_view::npos) {
      answer_begin_ = answer_begin_.value_or(message->first_byte);
      read_part(*message);
    } else if (message->type == 'W') {  // replication: both sides copy from now on
      throw Undecodable();
    }
    return true;
  }

  void read_part(Message message) {
    switch (message.type) {
      case 'D':
        keep(answer_, take_values(message.body));
        break;
      case 'E':
        fail(message);
        break;
      case 'Z':
        become_ready(message);
        break;
      default:  // the command is complete, empty or suspended
        complete(message.body.until_zero());
    }
  }

  bool has_started_ = false;
  PreparedStatements<Prepared> statements_;
  PreparedStatements<Prepared> portals_;
  std::optional<std::uint64_t> batch_begin_;  // the first Parse or Bind for the next Execute
  std::optional<Request> only_prepared_;      // the call, if a Sync comes before any Execute
  std::deque<Owed> owed_;
  Answer answer_;
  std::optional<std::uint64_t> answer_begin_;
  bool is_undone_ = false;  // the latest statement has failed, or has rolled back
};

}  // namespace

std::unique_ptr<Decoder> postgres_decoder(Listener& listener) {
  return std::make_unique<PostgresDecoder>(listener);
}

}  // namespace calls
