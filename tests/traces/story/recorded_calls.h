// Makes a story of conversations, as a trial does of its packets.
#pragma once

#include "simnet/payload.h"
#include "tests/simnet/calls/conversation.h"
#include "traces/story/call_messages.h"
#include "traces/story/recorder.h"

namespace calls_test {

class RecordedCalls {
 public:
  explicit RecordedCalls(traces::Redactor redactor = {}) : redactor_(std::move(redactor)) {
    recorder_.record_calls(log_, [this](story::Story& story) { describe_calls(story, redactor_); });
  }

  void add_host(story::Host host) { recorder_.add_host(std::move(host)); }

  // Each turn is one packet, which arrives before the next one is sent.
  void send(const calls::Endpoints& endpoints, const Conversation& conversation) {
    if (!sequences_.contains(2 * endpoints.connection)) {
      deliver(endpoints, simnet::Packet::Type::syn, ask(""));
    }
    for (const Turn& turn : conversation) {
      deliver(endpoints, simnet::Packet::Type::data, turn);
    }
  }

  story::Story finish(story::Recipe recipe) { return recorder_.finish(std::move(recipe), tick()); }

 private:
  simnet::Time tick() { return now_ += std::chrono::microseconds(10); }

  void deliver(const calls::Endpoints& endpoints, simnet::Packet::Type type, const Turn& turn) {
    const bool asks = turn.side == Side::caller;
    simnet::Packet packet;
    packet.type = type;
    packet.source = 2 * endpoints.connection + (asks ? 0 : 1);
    packet.destination = packet.source ^ 1;
    packet.sequence = sequences_[packet.source]++;
    packet.bytes = simnet::Payload::copy_of(turn.bytes);
    const std::uint32_t from = 1 + (asks ? endpoints.caller : endpoints.callee);
    const std::uint32_t to = 1 + (asks ? endpoints.callee : endpoints.caller);
    recorder_.tap().on_sent(tick(), from, to, packet);
    recorder_.tap().on_arrival(tick(), from, to, packet, simnet::Fate::arrived);
  }

  traces::Redactor redactor_;
  calls::Log log_;
  story::Recorder recorder_{[this](std::string_view bytes, std::uint16_t, bool) {
    return story::as_text(bytes, redactor_);
  }};
  std::map<std::uint64_t, std::uint64_t> sequences_;  // by the end that sends
  simnet::Time now_;
};

}  // namespace calls_test
