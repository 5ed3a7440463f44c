#include "traces/compose/repeater.h"

#include <charconv>
#include <utility>
#include <vector>

#include "simnet/calls/decoder.h"
#include "traces/compose/checks/deliveries.h"

namespace compose {
namespace {

constexpr std::size_t kLongestRequest_bytes = std::size_t{1} << 20;
constexpr std::string_view kBeforeVersion = "HTTP/1.";
constexpr std::size_t kStatusBegins = 9;  // in "HTTP/1.1 503"
constexpr std::size_t kStatusEnds = 12;

class RequestCollector final : public calls::Listener {
 public:
  void on_request(calls::Request request, std::uint64_t /*first_byte*/) override {
    requests.push_back(std::move(request));
  }
  void on_answer(calls::Answer /*answer*/, std::uint64_t /*first_byte*/) override {}
  void on_commit_error(std::string /*error*/) override {}
  void on_transaction_end(calls::TransactionEnd /*end*/) override {}

  std::vector<calls::Request> requests;
};

// Null: the bytes are anything but one complete HTTP request.
std::optional<calls::Request> only_request_in(std::string_view bytes) {
  RequestCollector collector;
  try {
    calls::http_decoder(collector)->feed(calls::Side::caller, bytes);
  } catch (const calls::Undecodable&) {
    return std::nullopt;
  }
  return collector.requests.size() == 1 ? std::optional(std::move(collector.requests.front()))
                                        : std::nullopt;
}

}  // namespace

guests::Tunnel::Output Repeater::from_guest(std::string_view bytes) {
  Output output =
      inner_ ? inner_->from_guest(bytes) : Output{.to_guest = {}, .to_peer = std::string(bytes)};
  if (!output.to_peer.empty() && std::exchange(is_answered_, false)) {
    request_.clear();
    repeats_ = waits_for_start_ = silences_ = 0;
  }
  if (request_.size() <= kLongestRequest_bytes) {
    request_ += output.to_peer;
  }
  return output;
}

std::string Repeater::from_peer(std::string_view bytes) {
  if (pause_) {
    return {};
  }
  answer_ += bytes;
  const bool may_be_http =
      kBeforeVersion.starts_with(std::string_view(answer_).substr(0, kBeforeVersion.size()));
  if (is_answered_ || !may_be_http) {
    return give_answer();
  }
  if (answer_.size() < kStatusEnds) {
    return {};
  }
  int status = 0;
  std::from_chars(&answer_[kStatusBegins], &answer_[kStatusEnds], status);
  if (asks_to_try_again(status)) {
    note_failure(status, Connection::open);
  }
  return pause_ ? "" : give_answer();
}

std::string Repeater::give_answer() {
  if (!std::exchange(is_answered_, true)) {
    policy_.on_answer();
  }
  const std::string bytes = std::exchange(answer_, {});
  return inner_ ? inner_->from_peer(bytes) : bytes;
}

std::string Repeater::peer_ends() {
  note_failure(0, Connection::ended);
  if (pause_) {
    return {};
  }
  const std::string rest = answer_.empty() ? "" : give_answer();
  return inner_ ? rest + inner_->peer_ends() : rest;
}

void Repeater::note_failure(int status, Connection connection) {
  if (pause_ || is_answered_ || has_guest_ended_ || request_.size() > kLongestRequest_bytes) {
    return;
  }
  const Failure failure{.request = only_request_in(request_),
                        .status = status,
                        .is_silence = connection == Connection::silent,
                        .repeats = repeats_,
                        .waits_for_start = waits_for_start_};
  if (failure.request || (connection == Connection::refused && request_.empty())) {
    pause_ = policy_.pause_after(failure);
  }
}

// It doubles, so that a request which is always slow gets its answer in the end.
simnet::Duration Repeater::patience() const {
  constexpr std::chrono::seconds kAtFirst{15};
  return kAtFirst * (1 << silences_);
}

std::optional<guests::RepeatingTunnel::Repeat> Repeater::repeat(Connection connection) {
  if (connection != Connection::open) {
    note_failure(0, connection);
  }
  const std::optional<Pause> pause = std::exchange(pause_, std::nullopt);
  if (!pause) {
    // The guest has seen this end, so the decision is final.
    has_guest_ended_ =
        has_guest_ended_ || connection == Connection::ended || connection == Connection::refused;
    return std::nullopt;
  }
  ++(pause->waits_for_start ? waits_for_start_ : repeats_);
  silences_ += connection == Connection::silent ? 1 : 0;
  answer_.clear();
  return Repeat{.pause = pause->length, .to_peer = request_};
}

}  // namespace compose
