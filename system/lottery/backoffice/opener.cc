#include "system/lottery/backoffice/opener.h"

#include <algorithm>
#include <utility>

#include "system/lottery/protocol/protocol.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr env::Duration kAgain = std::chrono::milliseconds(200);
constexpr env::Duration kLookAgain = std::chrono::seconds(5);
constexpr env::Duration kBeaconTimeout = std::chrono::seconds(2);
constexpr std::int64_t kOnSale = 2;  // draws at a time
constexpr std::int64_t kRoundsBackMax = 512;

}  // namespace

Opener::Opener(env::Env& env, OpenerOptions options)
    : env_(env),
      options_(std::move(options)),
      ledger_(env, options_.ledger),
      beacon_(env, {{options_.beacon}}),
      work_(env) {}

std::shared_ptr<Opener> Opener::start(env::Env& env, OpenerOptions options) {
  auto opener = std::make_shared<Opener>(env, std::move(options));
  opener->work_.spawn(opener->run());
  return opener;
}

env::awaitable<void> Opener::drain(env::Instant deadline) {
  work_.cancel();
  co_await work_.join(deadline);
}

env::awaitable<void> Opener::run() {
  for (;;) {
    const std::int64_t first = next_draw(options_.calendar, env::to_unix_us(env_.wall_now()));
    const bool on_sale = co_await keep_on_sale(first);
    const std::chrono::microseconds left(first * options_.calendar.every_us -
                                         env::to_unix_us(env_.wall_now()));
    const env::Duration pause = std::clamp<env::Duration>(left, env::Duration::zero(), kLookAgain);
    co_await env::sleep_for(env_, on_sale ? pause : kAgain);
  }
}

env::awaitable<bool> Opener::keep_on_sale(std::int64_t first) {
  for (std::int64_t number = first, on_sale = 0; on_sale < kOnSale; ++number) {
    std::string id = draw_id(options_.calendar, number);
    Freshness freshness{std::string(kLinear), 0};
    const env::Result<LedgerReply> found =
        co_await ledger_.draw(std::move(id), std::move(freshness));
    if (!found) {
      co_return false;
    }
    if (found->status == 200) {
      on_sale += rpc::decode_known<DrawView>(found->body).state == "OPEN" ? 1 : 0;
    } else if (co_await open(number)) {
      ++on_sale;
    } else {
      co_return false;
    }
  }
  co_return true;
}

env::awaitable<bool> Opener::learn_known_value(BeaconRound* beacon) {
  rpc::HttpRequest request{"GET", "/v1/rounds/" + std::to_string(beacon->known_round) +
                                      "?for=" + std::to_string(beacon->round)};
  std::string key;
  const traffic::HttpCaller::Outcome known =
      co_await beacon_.call(std::move(key), std::move(request), env_.now() + kBeaconTimeout, true);
  if (known.response && known.response->status == 404) {
    rounds_back_ = std::min(2 * rounds_back_, kRoundsBackMax);
  }
  if (!known.response || known.response->status != 200) {
    co_return false;
  }
  beacon->known_value = rpc::decode_known<BeaconValue>(known.response->body).value;
  co_return true;
}

env::awaitable<bool> Opener::open(std::int64_t number) {
  const std::int64_t now_us = env::to_unix_us(env_.wall_now());
  const std::int64_t round = now_us / options_.calendar.beacon_period_us - rounds_back_;
  OpenDraw opening = opening_of(options_.calendar, number, options_.seed_secret, round, "");
  const env::Result<ClockView> log = co_await ledger_.log_time();
  if (log && log->now_us >= opening.closes_at_us) {
    co_return false;  // it would be closed at once, and could not be sold when the time is right
  }
  if (opening.beacon.chain.empty() && !co_await learn_known_value(&opening.beacon)) {
    co_return false;
  }
  Command command = std::move(opening);
  const env::Result<LedgerReply> reply = co_await ledger_.propose(std::move(command));
  co_return reply && (reply->status == 201 || reply->status == 409);
}

}  // namespace lottery
