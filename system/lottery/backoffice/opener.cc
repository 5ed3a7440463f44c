#include "system/lottery/backoffice/opener.h"

#include <algorithm>
#include <utility>

#include "system/lottery/payments/live_key.h"
#include "system/lottery/protocol/protocol.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr env::Duration kAgain = std::chrono::milliseconds(200);
constexpr env::Duration kLookAgain = std::chrono::seconds(5);
// Well within the six seconds from the end of a sale to its round of the public beacon.
constexpr env::Duration kAskBeaconAgain = std::chrono::seconds(2);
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
    const env::Duration longest = options_.calendar.uses_quicknet ? kAskBeaconAgain : kLookAgain;
    const env::Duration pause = std::clamp<env::Duration>(left, env::Duration::zero(), longest);
    co_await env::sleep_for(env_, on_sale ? pause : kAgain);
  }
}

env::awaitable<bool> Opener::keep_on_sale(std::int64_t first) {
  if (!has_live_key_) {
    const bool is_known = co_await learn_of_key();
    if (!is_known) {
      co_return false;
    }
  }
  for (std::int64_t number = first, on_sale = 0; on_sale < kOnSale; ++number) {
    std::string id = draw_id(options_.calendar, number);
    Freshness freshness{std::string(kLinear), 0};
    const env::Result<LedgerReply> found =
        co_await ledger_.draw(std::move(id), std::move(freshness));
    if (!found) {
      co_return false;
    }
    if (found->status == 200 && rpc::decode_known<DrawView>(found->body).state != "OPEN") {
      continue;
    }
    bool is_over = false;
    if (on_sale == 0 && options_.calendar.uses_quicknet) {
      is_over = co_await is_over_by_the_beacon(number);
    }
    if (is_over && found->status != 200) {
      co_return true;  // our clocks are far behind, so nothing is sold until they are set right
    }
    if (!is_over && has_live_key_ && found->status == 200) {
      is_over = co_await has_own_beacon(number);
    }
    if (is_over) {
      Command closing = CloseDraw{draw_id(options_.calendar, number)};
      co_await ledger_.propose(std::move(closing));
    } else if (found->status == 200) {
      ++on_sale;
    } else if (co_await open(number)) {
      ++on_sale;
    } else {
      co_return false;
    }
  }
  co_return true;
}

// A round that the public beacon has signed shows the time, whatever our clocks say.
env::awaitable<bool> Opener::is_over_by_the_beacon(std::int64_t number) {
  const OpenDraw draw = opening_of(options_.calendar, number, options_.seed_secret, 0, "");
  rpc::HttpRequest request{
      "GET", "/v1/quicknet/" + std::to_string(draw.beacon.round - kRoundsAhead) + "?early"};
  std::string key;
  const traffic::HttpCaller::Outcome told =
      co_await beacon_.call(std::move(key), std::move(request), env_.now() + kBeaconTimeout, true);
  co_return told.response.has_value() && told.response->status == 200;
}

// Such a draw may have been opened before the lottery got its live key.
env::awaitable<bool> Opener::has_own_beacon(std::int64_t number) {
  std::string id = draw_id(options_.calendar, number);
  Freshness linear{std::string(kLinear), 0};
  const env::Result<LedgerReply> record = co_await ledger_.result(std::move(id), std::move(linear));
  co_return record.has_value() && record->status == 200 &&
      rpc::decode_known<DrawResultView>(record->body).chain.empty();
}

env::awaitable<bool> Opener::learn_of_key() {
  Freshness linear{std::string(kLinear), 0};
  const std::string owner(kLedgerItself);
  const std::string id(kKeyNote);
  const env::Result<LedgerReply> note = co_await ledger_.session(owner, id, std::move(linear));
  has_live_key_ =
      note && note->status == 200 && rpc::decode_known<SessionView>(note->body).data == kLiveKey;
  co_return note.has_value();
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
  if (opening.beacon.chain.empty()) {
    if (has_live_key_) {
      env_.fail_stop(kNeedsPublicBeacon);
      co_return false;
    }
    const bool is_known = co_await learn_known_value(&opening.beacon);
    if (!is_known) {
      co_return false;
    }
  }
  Command command = std::move(opening);
  const env::Result<LedgerReply> reply = co_await ledger_.propose(std::move(command));
  co_return reply && (reply->status == 201 || reply->status == 409);
}

}  // namespace lottery
