#include "traces/lottery/witness/rpc_decoder.h"

#include "system/input/format.h"
#include "system/lottery/protocol/entry_codec.h"
#include "system/lottery/protocol/fleet.h"
#include "system/lottery/protocol/ledger_call.h"
#include "system/lottery/protocol/protocol.h"
#include "system/rpc/frame.h"

namespace witness {
namespace {

// A command may touch any table, so calls read or write the ledger as a whole.
constexpr const char* kLedger = "ledger";

calls::Request request_of(const lottery::LedgerQuery& query) {
  return {.operation = "read " + query.operation,
          .parameters = {{"id", calls::kept_value(query.id)},
                         {"user", calls::kept_value(query.user)},
                         {"level", calls::kept_value(query.level)}},
          .reads = {kLedger}};
}

calls::Request request_of(const lottery::MemberChange& change) {
  return {.operation = change.action + " member",
          .parameters = {{"member", std::to_string(change.member)}},
          .writes = {kLedger}};
}

// The operation names each type of command once. Each command is a parameter, in JSON.
calls::Request request_of(const lottery::Proposals& commands) {
  calls::Request request{.operation = {}, .writes = {kLedger}};
  std::set<std::string> types;
  for (const lottery::Command& command : commands) {
    const rpc::Json json = lottery::command_to_json(command);
    const std::string& type = *types.insert(json.value("type", "command")).first;
    const std::string text = json.dump(-1, ' ', false, rpc::Json::error_handler_t::replace);
    calls::keep(request.parameters, {type, calls::kept_value(text)});
  }
  request.operation = fmt::format("{}", fmt::join(types, ", "));
  return request;
}

// A row for each command: its status and body. It has failed if all of them were refused.
calls::Answer answer_of(const lottery::LedgerAnswers& answers) {
  constexpr std::int64_t kFirstRefusal = 400;
  calls::Answer answer{.has_failed = true};
  for (const lottery::LedgerAnswer& each : answers) {
    answer.has_failed = answer.has_failed && each.status >= kFirstRefusal;
    answer.status = answer.status.empty() ? std::to_string(each.status) : answer.status;
    calls::keep(answer, {std::to_string(each.status), calls::kept_value(each.body)});
  }
  return answer;
}

class RpcDecoder final : public calls::Decoder {
 public:
  RpcDecoder(calls::Listener& listener, bool is_ledger)
      : Decoder(calls::Protocol::rpc, listener), is_ledger_(is_ledger) {}

 private:
  using Payload = std::optional<calls::Fields>;

  // Calls `read` with the payload of the next frame and its position, if the frame is complete. The
  // payload has no value if it is too large to be kept.
  template <class Read>
  static bool read_frame(calls::Stream& stream, Read read) {
    constexpr std::size_t kLength_bytes = 4;
    if (stream.front().size() < kLength_bytes) {
      return false;
    }
    const std::uint64_t length = calls::Fields(stream.front()).little_endian(kLength_bytes);
    if (length > rpc::kFrameLimit_bytes) {
      throw calls::Undecodable();
    }
    const std::uint64_t first_byte = stream.position();
    const std::optional<std::string_view> frame = stream.take(kLength_bytes + length);
    try {
      if (frame) {
        const std::string_view payload = frame->substr(kLength_bytes);
        read(payload.size() == length ? Payload(payload) : std::nullopt, first_byte);
      }
    } catch (const rpc::CodecError&) {
      throw calls::Undecodable();
    }
    return frame.has_value();
  }

  bool read_request() override {
    return read_frame(requests_, [this](Payload payload, std::uint64_t first_byte) {
      calls::Request request{.operation = is_ledger_ ? "large request" : "report load"};
      if (is_ledger_ && payload) {
        payload->take(rpc::kTimeLeft_bytes);
        request = std::visit([](const auto& call) { return request_of(call); },
                             lottery::decode_call(payload->rest()));
      }
      listener_.on_request(std::move(request), first_byte);
    });
  }

  bool read_answer() override {
    return read_frame(answers_, [this](Payload payload, std::uint64_t first_byte) {
      calls::Answer answer;
      if (is_ledger_ && payload) {
        answer = answer_of(rpc::unpack<lottery::LedgerAnswers>(payload->rest()));
      }
      listener_.on_answer(std::move(answer), first_byte);
    });
  }

  bool is_ledger_;
};

}  // namespace

std::unique_ptr<calls::Decoder> rpc_decoder(std::uint16_t port, calls::Listener& listener) {
  if (port != lottery::kLedgerPort && port != lottery::kControlPort) {
    return nullptr;
  }
  return std::make_unique<RpcDecoder>(listener, port == lottery::kLedgerPort);
}

}  // namespace witness
