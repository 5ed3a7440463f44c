// A call is a command and its reply. Once a client subscribes, monitors or replicates, replies no
// longer match commands: its commands then await no answer, and the server's bytes are skipped.
// Source: "Redis serialization protocol specification".
#include <deque>
#include <utility>

#include "simnet/calls/decoder.h"
#include "simnet/calls/protocols/redis_commands.h"
#include "simnet/calls/protocols/resp.h"

namespace calls {
namespace {

// Takes one element. False: it is not complete. `first_byte` becomes that of the outermost value.
bool read_element(Stream& stream, RespReader& reader, std::uint64_t& first_byte) {
  const std::uint64_t position = stream.position();
  const std::optional<std::uint64_t> bytes = reader.string_bytes();
  const std::optional<std::string_view> next = bytes ? stream.take(*bytes) : stream.take_line();
  if (!next) {
    return false;
  }
  first_byte = reader.is_between_values() ? position : first_byte;
  reader.add(*next);
  return true;
}

class RedisDecoder final : public Decoder {
 public:
  explicit RedisDecoder(Listener& listener) : Decoder(Protocol::redis, listener) {}

 private:
  enum class Effect : std::uint8_t { none, begins, commits, discards };

  static bool ends_replies(const std::string& operation) {
    return operation.ends_with("SUBSCRIBE") || operation == "MONITOR" || operation == "SYNC" ||
           operation == "PSYNC" || operation == "CLIENT REPLY" || operation == "SHUTDOWN";
  }

  static Effect effect_of(const std::string& operation) {
    if (operation == "MULTI") {
      return Effect::begins;
    }
    if (operation == "EXEC") {
      return Effect::commits;
    }
    return operation == "DISCARD" || operation == "RESET" ? Effect::discards : Effect::none;
  }

  bool read_request() override {
    if (!read_element(requests_, command_, command_begin_)) {
      return false;
    }
    if (const std::optional<RespReader::Whole> command = command_.take()) {
      if (command->type != '*' || owed_.size() >= kPendingLimit) {
        throw Undecodable();
      }
      Request request = redis_request(command->elements);
      is_one_way_ = is_one_way_ || ends_replies(request.operation);
      request.awaits_answer = !is_one_way_ && !command->elements.empty();
      if (request.awaits_answer) {
        owed_.push_back(effect_of(request.operation));
      }
      listener_.on_request(std::move(request), command_begin_);
    }
    return true;
  }

  void answer(RespReader::Whole reply) {
    const Effect effect = owed_.front();
    owed_.pop_front();
    Answer answer{.has_failed = reply.is_error()};
    if (answer.has_failed || reply.type == '+') {
      answer.status = reply.elements.front().value_or("");
    } else {
      keep(answer, std::move(reply.elements));
    }
    // EXEC answers nil if a watched key has changed.
    const bool is_undone = answer.has_failed || effect == Effect::discards ||
                           (effect == Effect::commits && reply.is_nil);
    if (effect != Effect::none) {
      is_in_transaction_ = effect == Effect::begins && (is_in_transaction_ || !answer.has_failed);
    }
    listener_.on_answer(std::move(answer), reply_begin_);
    if (!is_in_transaction_) {
      listener_.on_transaction_end(is_undone ? TransactionEnd::rolled_back
                                             : TransactionEnd::committed);
    }
  }

  bool read_answer() override {
    if (is_one_way_ && owed_.empty()) {
      answers_.take(answers_.front().size());
      return true;
    }
    if (!read_element(answers_, reply_, reply_begin_)) {
      return false;
    }
    // '>' is pushed by the server, and answers nothing.
    if (auto reply = reply_.take(); reply && reply->type != '>' && !owed_.empty()) {
      answer(std::move(*reply));
    }
    return true;
  }

  RespReader command_{RespReader::Keep::some};
  RespReader reply_{RespReader::Keep::some};
  std::uint64_t command_begin_ = 0;
  std::uint64_t reply_begin_ = 0;
  std::deque<Effect> owed_;  // one for each command that awaits its reply
  bool is_one_way_ = false;
  bool is_in_transaction_ = false;
};

}  // namespace

std::unique_ptr<Decoder> redis_decoder(Listener& listener) {
  return std::make_unique<RedisDecoder>(listener);
}

}  // namespace calls
