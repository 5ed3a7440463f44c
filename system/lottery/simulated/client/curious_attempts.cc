// What a curious user tries. Each refusal that he should get is a probe, so that a quota can ask
// for it.
#include <array>
#include <utility>

#include "system/lottery/page/assets.h"
#include "system/lottery/protocol/curious_events.h"
#include "system/lottery/protocol/protocol.h"
#include "system/lottery/protocol/routes.h"
#include "system/lottery/simulated/client/curious.h"
#include "system/probe/probe.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

// A number with a signature of the right form, or with none.
std::string forged(std::int64_t number, bool has_signature) {
  return std::to_string(number) + "." + std::string(has_signature ? 32 : 0, '0');
}

}  // namespace

env::awaitable<void> Curious::try_purchase() {
  const Overheard heard = *options_.overheard;
  if (heard.purchase.empty()) {
    co_return;
  }
  const std::string path = "/v1/purchases/" + heard.purchase;
  const std::size_t way = one_of(5);
  Attempt attempt{attempt::kOthers, {}};
  if (way == 0) {
    attempt.request = request_for("GET", path + (one_of(2) == 0 ? "" : "?level=linear"));
  } else if (way == 1) {
    attempt.request = request_for("POST", path + "/pay", request_body(Pay{.card = "tok_visa"}));
  } else {
    attempt.request = request_for("POST", path + (way == 2 ? "/spend" : "/cancel"));
  }
  if (way == 4) {
    attempt.request.headers.insert_or_assign(std::string(kKeyHeader), heard.key);
  }
  const rpc::HttpResponse answer = co_await dare(std::move(attempt));
  if (answer.status == 404) {
    probe::hit_if<"curious.may_not_read_a_purchase">(way == 0);
    probe::hit_if<"curious.may_not_pay">(way == 1);
    probe::hit_if<"curious.may_not_spend">(way == 2);
    probe::hit_if<"curious.may_not_cancel">(way == 3);
    probe::hit_if<"curious.gets_nothing_for_a_key">(way == 4);
  }
}

env::awaitable<void> Curious::try_payout() {
  if (options_.overheard->payout.empty()) {
    co_return;
  }
  Attempt attempt{attempt::kOthers,
                  request_for("GET", "/v1/payouts/" + options_.overheard->payout)};
  const rpc::HttpResponse answer = co_await dare(std::move(attempt));
  probe::hit_if<"curious.may_not_read_a_payout">(answer.status == 404);
}

// He writes the next version, or one that conflicts: the answer to that has the stored cart.
env::awaitable<void> Curious::try_cart() {
  const Overheard heard = *options_.overheard;
  if (heard.cart.empty() || heard.cart_read.empty()) {
    co_return;
  }
  const bool reads = one_of(3) != 0;
  const SessionRequest next{heard.cart_version + static_cast<std::int64_t>(one_of(2)), "mine"};
  Attempt attempt{attempt::kOthers, reads ? request_for("GET", heard.cart_read)
                                          : request_for("PUT", heard.cart, rpc::encode(next))};
  const rpc::HttpResponse answer = co_await dare(std::move(attempt));
  probe::hit_if<"curious.may_not_read_a_cart">(reads && answer.status == 404);
  probe::hit_if<"curious.may_not_write_a_cart">(!reads && answer.status == 404);
}

env::awaitable<void> Curious::try_back_door() {
  static constexpr std::array kSpellings{"/v1/holds/", "/v1/holds?now", "/v1//holds"};
  const bool is_bank = one_of(2) == 0;
  const std::string purchase = options_.overheard->purchase;
  const BankEvent news{"charge", "guessed", purchase, "captured"};
  Attempt attempt{attempt::kBackDoor,
                  is_bank ? request_for("POST", "/v1/bank-events", rpc::encode(news))
                          : hold_of_nothing(kSpellings.at(one_of(kSpellings.size())))};
  const rpc::HttpResponse answer = co_await dare(std::move(attempt));
  probe::hit_if<"curious.is_not_the_bank">(is_bank && answer.status == 404);
  probe::hit_if<"curious.finds_no_way_round_the_queue">(!is_bank && answer.status == 404);
}

env::awaitable<void> Curious::try_watermark() {
  Attempt attempt{attempt::kWatermark, request_for("GET", "/v1/draws/" + options_.draws.front())};
  attempt.request.headers.emplace(kWatermarkHeader, forged(1, one_of(2) == 0));
  const rpc::HttpResponse answer = co_await dare(std::move(attempt));
  probe::hit_if<"curious.watermark_refused">(answer.status == 400);
}

env::awaitable<void> Curious::try_pass() {
  if (!options_.has_waiting_room) {
    co_return;
  }
  Attempt attempt{attempt::kPass, hold_of_nothing(std::string(kHoldsPath)), kPassHeader};
  attempt.request.headers.emplace(kPassHeader, forged(INT64_MAX, one_of(2) == 0));
  const rpc::HttpResponse answer = co_await dare(std::move(attempt));
  probe::hit_if<"curious.pass_refused">(answer.status == 429);
}

// He gets a place at one edge. Then he takes it to the next, or he goes there under another name,
// with that place or with one from the beginning of time.
env::awaitable<void> Curious::try_places() {
  if (!options_.has_waiting_room) {
    co_return;
  }
  const std::size_t edge = one_of(options_.edges.size());
  Attempt first{attempt::kQueue, hold_of_nothing(std::string(kHoldsPath)), kPlaceHeader,
                options_.edges.at(edge)};
  Attempt second = first;
  const rpc::HttpResponse queued = co_await dare(std::move(first));
  const auto place = queued.headers.find(kPlaceHeader);
  if (place == queued.headers.end()) {
    co_return;
  }
  const std::size_t way = one_of(3);
  second.kind = way == 0 ? attempt::kOtherEdge : attempt::kPlace;
  second.at = options_.edges.at((edge + 1) % options_.edges.size());
  if (way == 1) {  // where the clock stands still, a new place cannot be told from the borrowed one
    Attempt control{attempt::kQueue, hold_of_nothing(std::string(kHoldsPath)), kPlaceHeader,
                    second.at};
    const rpc::HttpResponse other = co_await dare(std::move(control));
    const auto later = other.headers.find(kPlaceHeader);
    if (later == other.headers.end() || arrival_in(later->second) == arrival_in(place->second)) {
      co_return;
    }
  }
  if (way != 0) {
    second.request = hold_of_nothing(std::string(kHoldsPath));
  }
  second.request.headers.emplace(kPlaceHeader, way == 2 ? forged(1, true) : place->second);
  const rpc::HttpResponse answer = co_await dare(std::move(second));
  if (answer.status == 429) {
    probe::hit_if<"curious.waits_at_another_edge">(way == 0);
    probe::hit_if<"curious.borrowed_place_refused">(way == 1);
    probe::hit_if<"curious.forged_place_refused">(way == 2);
  }
}

env::awaitable<void> Curious::try_tag() {
  Attempt attempt{attempt::kTag, request_for("GET", page_model_path())};
  attempt.request.headers.emplace("if-none-match", "\"/assets/page_model-of-last-year.js\"");
  const rpc::HttpResponse answer = co_await dare(std::move(attempt));
  probe::hit_if<"curious.tag_is_of_another_file">(answer.status == 200);
}

// He asks for the next round, or for the present one as a step towards it.
env::awaitable<void> Curious::try_round() {
  const std::int64_t now = env::to_unix_us(env_.wall_now()) / options_.beacon_period_us;
  const bool is_blunt = one_of(2) == 0;
  const std::string next = std::to_string(now + 1);
  const std::string round = is_blunt ? next : std::to_string(now) + "?for=" + next;
  Attempt attempt{attempt::kRound, request_for("GET", "/v1/rounds/" + round), {}, options_.beacon};
  const rpc::HttpResponse answer = co_await dare(std::move(attempt));
  probe::hit_if<"curious.round_is_not_due">(is_blunt && answer.status == 404);
}

}  // namespace lottery
