// A call is a command and its reply. Once a client subscribes, monitors or replicates, replies no
// longer match commands: its commands then await no answer, and the server's bytes are skipped.
// Source: "Redis serialization protocol specification".
#include <charconv>
#include <deque>
#include <utility>

#include "simnet/calls/decoder.h"
#include "simnet/calls/protocols/redis_commands.h"

namespace calls {
namespace {

// Reads one value of RESP at a time, element by element. Nested aggregates are flattened.
class RespReader {
 public:
  struct Whole {
    char type = 0;  // of the outermost value
    Row elements;
    std::uint64_t first_byte = 0;
    bool is_nil = false;  // itself, not its only element
  };

  // Takes one element. False: it is not complete.
  bool read(Stream& stream) {
    if (string_bytes_) {
      const std::optional<std::string_view> bytes = stream.take(*string_bytes_ + 2);
      if (!bytes) {
        return false;
      }
      add(kept_value(bytes->substr(0, *std::exchange(string_bytes_, {}))));
      return true;
    }
    const std::uint64_t first_byte = stream.position();
    const std::optional<std::string_view> line = stream.take_line();
    if (!line) {
      return false;
    }
    if (line->empty()) {
      throw Undecodable();
    }
    if (missing_ == 0) {
      whole_ = {line->front(), {}, first_byte, *line == "_" || *line == "*-1" || *line == "$-1"};
      missing_ = 1;
    }
    read_line(line->front(), line->substr(1));
    return true;
  }

  // Call it after read() has succeeded. Without a value: more elements are needed.
  std::optional<Whole> take() {
    return missing_ == 0 ? std::optional(std::move(whole_)) : std::nullopt;
  }

 private:
  static std::uint64_t count_in(std::string_view text) {
    std::uint32_t count = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), count);
    if (error != std::errc() || end != text.data() + text.size()) {
      throw Undecodable();
    }
    return count;
  }

  void add(Value element) {
    --missing_;
    if (whole_.elements.size() < kValuesLimit) {
      whole_.elements.push_back(std::move(element));
    }
  }

  void read_line(char type, std::string_view text) {
    const auto is_one_of = [type](std::string_view types) {
      return types.find(type) != types.npos;
    };
    if (type == '_' || (is_one_of("$*") && text == "-1")) {
      add(std::nullopt);
    } else if (is_one_of("+-:#,(")) {
      add(kept_value(text));
    } else if (is_one_of("$!=")) {
      string_bytes_ = count_in(text);
    } else if (is_one_of("*~>%") && missing_ <= UINT32_MAX) {
      missing_ = missing_ - 1 + (type == '%' ? 2 : 1) * count_in(text);
    } else {  // also attributes and streamed values, which Redis does not send
      throw Undecodable();
    }
  }

  Whole whole_;
  std::uint64_t missing_ = 0;                  // elements
  std::optional<std::uint64_t> string_bytes_;  // of the string whose length was read last
};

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
    if (!command_.read(requests_)) {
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
      listener_.on_request(std::move(request), command->first_byte);
    }
    return true;
  }

  void answer(RespReader::Whole reply) {
    const Effect effect = owed_.front();
    owed_.pop_front();
    Answer answer{.has_failed = reply.type == '-' || reply.type == '!'};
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
    listener_.on_answer(std::move(answer), reply.first_byte);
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
    if (!reply_.read(answers_)) {
      return false;
    }
    // '>' is pushed by the server, and answers nothing.
    if (auto reply = reply_.take(); reply && reply->type != '>' && !owed_.empty()) {
      answer(std::move(*reply));
    }
    return true;
  }

  RespReader command_;
  RespReader reply_;
  std::deque<Effect> owed_;  // one for each command that awaits its reply
  bool is_one_way_ = false;
  bool is_in_transaction_ = false;
};

}  // namespace

std::unique_ptr<Decoder> redis_decoder(Listener& listener) {
  return std::make_unique<RedisDecoder>(listener);
}

}  // namespace calls
