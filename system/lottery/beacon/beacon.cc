#include "system/lottery/beacon/beacon.h"

#include <charconv>
#include <utility>

#include "system/lottery/protocol/messages.h"
#include "system/lottery/protocol/protocol.h"
#include "system/probe/probe.h"
#include "system/rpc/codec.h"

namespace lottery {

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

env::awaitable<rpc::HttpResponse> Beacon::handle(rpc::HttpRequest request) {
  constexpr std::string_view kRounds = "/v1/rounds/";
  std::int64_t round = -1;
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
