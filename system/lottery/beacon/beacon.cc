#include "system/lottery/beacon/beacon.h"

#include <charconv>
#include <utility>

#include "system/lottery/beacon/quicknet.h"
#include "system/lottery/protocol/events.h"
#include "system/lottery/protocol/messages.h"
#include "system/lottery/protocol/protocol.h"
#include "system/probe/probe.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

// What a relay answers, among other things.
struct SignedRound {
  std::int64_t round = 0;
  std::string signature;
};
BOOST_DESCRIBE_STRUCT(SignedRound, (), (round, signature))

}  // namespace

Beacon::Beacon(env::Env& env, const BeaconOptions& options) : env_(env), options_(options) {}

std::shared_ptr<Beacon> Beacon::start(env::Env& env, BeaconOptions options) {
  auto beacon = std::make_shared<Beacon>(env, options);
  beacon->server_ = rpc::serve_http(env, kHttpPort, [raw = beacon.get()](rpc::HttpRequest request) {
    return raw->handle(std::move(request));
  });
  return beacon;
}

env::awaitable<void> Beacon::drain(env::Instant deadline) { co_await server_->drain(deadline); }

const BeaconChain& Beacon::chain_of(std::int64_t round) {
  const std::int64_t beyond = round - options_.last_round;
  const std::int64_t number = beyond <= 0 ? 0 : (beyond - 1) / kRoundsPerChain + 1;
  const std::string secret = (number == 0 ? "" : std::to_string(number) + " ") + options_.secret;
  return chains_.try_emplace(number, secret, options_.last_round + number * kRoundsPerChain)
      .first->second;
}

env::awaitable<rpc::HttpResponse> Beacon::ask_relay(std::int64_t round, bool is_due) {
  constexpr env::Duration kRelayTimeout = std::chrono::milliseconds(2500);  // workers wait 3 s
  rpc::HttpClient relay(env_, options_.relay);
  rpc::HttpRequest request{"GET",
                           "/" + std::string(kQuicknetHash) + "/public/" + std::to_string(round)};
  const env::Result<rpc::HttpResponse> answer =
      co_await relay.request(std::move(request), kRelayTimeout);
  RelayFailed failed{
      round, answer ? "status " + std::to_string(answer->status) : answer.error().message()};
  try {
    if (answer && answer->status == 200) {
      const auto told = rpc::decode_known<SignedRound>(answer->body, "answer");
      if (told.round == round && quicknet_has_signed(round, told.signature)) {
        co_return rpc::json_response(200, rpc::encode(BeaconValue{round, told.signature}));
      }
      failed.why = "its answer is not drand's signature of this round";
    }
  } catch (const rpc::CodecError& error) {
    failed.why = error.what();
  }
  if (!is_due) {
    const ErrorView view{"not_published", failed.why};
    co_return rpc::json_response(404, rpc::encode(view));
  }
  env_.emit(failed);
  const ErrorView view{"no_value", failed.why};
  co_return rpc::json_response(503, rpc::encode(view));
}

env::awaitable<rpc::HttpResponse> Beacon::handle(rpc::HttpRequest request) {
  constexpr std::string_view kRounds = "/v1/rounds/";
  constexpr std::string_view kPublic = "/v1/quicknet/";
  std::int64_t round = -1;
  if (request.method == "GET" && request.target.starts_with(kPublic)) {
    std::from_chars(request.target.data() + kPublic.size(),
                    request.target.data() + request.target.size(), round);
    const std::int64_t since_us = env::to_unix_us(env_.wall_now()) - kQuicknetRoundZero_us;
    const bool is_early = request.target.ends_with("?early");  // the caller doubts our clock
    if (round >= 1 && (is_early || round <= since_us / kQuicknetPeriod_us)) {
      co_return co_await ask_relay(round, !is_early);
    }
    round = -1;
  }
  if (request.method == "GET" && request.target.starts_with(kRounds)) {
    std::from_chars(request.target.data() + kRounds.size(),
                    request.target.data() + request.target.size(), round);
  }
  constexpr std::string_view kFor = "?for=";
  std::int64_t later = round;
  if (const std::size_t at = request.target.find(kFor); at != std::string::npos) {
    std::from_chars(request.target.data() + at + kFor.size(),
                    request.target.data() + request.target.size(), later);
  }
  const std::int64_t now_us =
      env::to_unix_us(env_.wall_now()) - env_.setting("beacon.late_ms", 0) * 1000;
  if (round < 0 || round > now_us / options_.period_us || later < round ||
      later - round > kRoundsPerChain) {
    probe::hit_if<"beacon.asked_too_early">(round >= 0);
    const ErrorView view{"not_published", "This round has no value yet."};
    co_return rpc::json_response(404, rpc::encode(view));
  }
  const BeaconValue view{round, chain_of(later).value(round)};
  co_return rpc::json_response(200, rpc::encode(view));
}

}  // namespace lottery
