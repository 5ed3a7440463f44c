#include "system/lottery/simulated/client/client.h"

#include <xxhash.h>

#include <algorithm>
#include <map>
#include <utility>

#include "system/lottery/protocol/duty_events.h"
#include "system/lottery/protocol/page_events.h"
#include "system/lottery/protocol/protocol.h"
#include "system/lottery/protocol/routes.h"
#include "system/lottery/protocol/watermark.h"
#include "system/probe/probe.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr env::Duration kRequestTimeout = std::chrono::seconds(6);
constexpr env::Duration kBackOffFirst = std::chrono::milliseconds(200);
constexpr env::Duration kBackOffMax = std::chrono::seconds(5);
constexpr std::uint64_t kLinearPercent = 30;  // of the looks
// All requests of a browser read, name a version, or have an idempotency key.
constexpr bool kRepeatable = true;
constexpr env::Duration kDrawIsOld = std::chrono::seconds(10);

}  // namespace

Client::Client(env::Env& env, ClientOptions options)
    : env_(env),
      options_(std::move(options)),
      page_(PageScript::shared().open({})),
      storage_(env.database_file("local.json")),
      edges_(env, options_.edges, traffic::Spread::by_distance),
      changed_(env) {
  load();
}

Client::~Client() { PageScript::shared().close(page_); }

// The properties hear of a wish once its key is stored, and before anything is sent.
void Client::keep(const std::string& key) {
  progress_.key = key;
  save();
  if (progress_.stage == "hold") {
    const UserIntent announced{options_.user,
                               options_.user + "/" + std::to_string(progress_.intent), key,
                               progress_.count, progress_.seen_version};
    env_.emit(announced);
  } else if (progress_.stage == "withdraw" || progress_.stage == "pay_out") {
    const WithdrawalAsked asked{options_.user, key, progress_.amount};
    env_.emit(asked);
  }
}

std::string Client::key_for(std::string_view operation) {
  return progress_.key.empty() ? new_key(operation) : progress_.key;
}

std::shared_ptr<Client> Client::start(env::Env& env, ClientOptions options) {
  try {
    auto client = std::make_shared<Client>(env, std::move(options));
    env::spawn(env, client->live());
    return client;
  } catch (const store::Error& error) {
    env.fail_stop(error.what());
    return nullptr;
  }
}

env::awaitable<void> Client::live() {
  ClientStarted started{options_.user};
  env_.emit(started);
  for (;;) {
    try {
      while (has_work()) {
        co_await step();
      }
    } catch (const store::Error& error) {
      env_.fail_stop(error.what());
      co_return;
    }
    while (aside_ > 0 && !has_work()) {
      co_await changed_.wait();
    }
    if (!has_work()) {
      UserDone done{options_.user};
      env_.emit(done);
    }
    if (!options_.awaits_more) {
      co_return;
    }
    while (!has_work()) {
      co_await changed_.wait();
    }
  }
}

bool Client::has_work() const {
  const bool has_finished_all =
      progress_.stage == "rest" && progress_.begun == std::ssize(intents_);
  return progress_.stage != "done" && !(options_.awaits_more && has_finished_all);
}

void Client::add(Intent intent) {
  intents_.push_back(std::move(intent));
  changed_.notify_all();
}

env::awaitable<void> Client::step() {
  static const std::map<std::string, env::awaitable<void> (Client::*)()> stages{
      {"rest", &Client::begin_intent}, {"hold", &Client::hold},       {"choose", &Client::choose},
      {"spend", &Client::spend},       {"pay", &Client::pay},         {"cancel", &Client::cancel},
      {"find_out", &Client::find_out}, {"collect", &Client::collect}, {"post", &Client::post}};
  const auto stage = stages.find(progress_.stage);
  return stage == stages.end() ? withdraw() : (this->*stage->second)();
}

env::awaitable<void> Client::begin_intent() {
  if (progress_.begun >= static_cast<std::int64_t>(intents_.size())) {
    progress_.stage = options_.collects && progress_.tickets_of > 0 ? "collect" : "done";
    save();
    co_return;
  }
  const Intent& next = intents_[static_cast<std::size_t>(progress_.begun)];
  progress_.intent = next.number;
  const env::Instant earliest(
      std::max<env::Duration>(progress_.begun == 0 ? options_.arrives_after : env::Duration(),
                              std::chrono::milliseconds(next.at_ms)));
  if (earliest > env_.now()) {
    co_await env::sleep_for(env_, earliest - env_.now());
  }
  co_await env::sleep_for(env_, std::chrono::milliseconds(next.think_ms));
  if (next.withdraws) {
    begin_payout(next);
    co_return;
  }
  if (next.posts && !names_a_purchase(next.posts->path)) {
    begin_post();
    co_return;
  }
  co_await visit_shop(next.draw);
  const DrawView& seen = shop_.draw;
  Progress fresh;
  fresh.stage = "hold";
  fresh.begun = progress_.begun + 1;
  fresh.intent = next.number;
  fresh.draw = shop_.number;
  fresh.count = next.tickets;
  fresh.seen_available = seen.available;
  fresh.seen_version = seen.version;
  fresh.watermark = progress_.watermark;
  fresh.cart_version = progress_.cart_version;
  fresh.tickets_of = progress_.tickets_of;
  fresh.place = progress_.place;
  fresh.pass = progress_.pass;
  progress_ = fresh;
  hold_may_have_arrived_ = false;
  save();
}

const std::string& Client::draw_id(std::int64_t draw) const {
  return options_.draws.at(static_cast<std::size_t>(draw - 1));
}

const Intent& Client::intent() const {
  return intents_.at(static_cast<std::size_t>(progress_.begun - 1));
}

const Try& Client::current_try() const {
  return intent().tries.at(static_cast<std::size_t>(progress_.tried - 1));
}

env::awaitable<void> Client::hold() {
  const std::string key = key_for("hold");
  const std::string& draw = draw_id(progress_.draw);
  const std::string& sku = intent().choice.empty() ? options_.sku : intent().choice;
  rpc::HttpRequest request =
      make_request("POST", std::string(kHoldsPath),
                   request_body(Hold{.draw = draw,
                                     .sku = sku,
                                     .count = progress_.count,
                                     .seen_available = progress_.seen_available,
                                     .seen_version = progress_.seen_version}));
  rpc::HttpRequest twin = request;
  if (intent().other_cart) {
    // The same key, but another request.
    twin.body = request_body(Hold{.draw = draw, .sku = "no-such-sku", .count = progress_.count});
  }
  if (progress_.place.empty()) {
    hold_may_have_arrived_ |= intent().press_again_ms.has_value();  // the second press may get in
    press_twice(intent().press_again_ms, "hold", key, std::move(twin));
  }
  rpc::HttpRequest borrowed = request;
  PageWish wish{"hold", key};
  const rpc::HttpResponse reply = co_await insist(std::move(wish), std::move(request));
  if (reply.headers.contains(kPlaceHeader) && !left_line_) {
    // He still waits. Now and then the page shows the draw as it is, and he will ask for what he
    // sees.
    if (env_.now() - draw_seen_at_ > kDrawIsOld) {
      const Shop seen = co_await find_draw(progress_.draw);
      progress_.draw = seen.number;
      progress_.seen_available = seen.draw.available;
      progress_.seen_version = seen.draw.version;
      save();
    }
    co_return;
  }
  if (!progress_.pass.empty() && intent().press_again_ms) {
    save();
    co_await lend_pass(std::move(borrowed));
  }
  if (reply.status == 201) {
    const auto held = rpc::decode<PurchaseView>(reply.body);
    progress_.purchase = held.purchase;
    progress_.amount = held.price;
    progress_.stage = "choose";
    if (intent().posts) {
      progress_.stage = "post";
      progress_.key.clear();
    }
  } else {
    progress_.stage = "rest";
  }
  save();
}

env::awaitable<env::Result<rpc::HttpResponse>> Client::look(std::string target, std::string level) {
  ClientLooked looked{options_.user, ++looks_, target, level,
                      index_of_watermark(progress_.watermark)};
  env_.emit(looked);
  if (level == kLinear) {
    target += "?level=linear";
  }
  rpc::HttpRequest request = make_request("GET", std::move(target), {});
  if (!progress_.watermark.empty()) {
    request.headers.emplace(kWatermarkHeader, progress_.watermark);
  }
  env::Result<rpc::HttpResponse> response = co_await ask(std::move(request), kRequestTimeout);
  if (response && response->headers.contains(kLedgerHeader)) {
    ClientSaw saw{options_.user, looked.look, response->status, response->body,
                  watermark_of(*response)};
    env_.emit(saw);
    see(*response);
  }
  co_return response;
}

std::string Client::level_of_look() {
  return std::string(draw("client.linear") % 100 < kLinearPercent ? kLinear : kSession);
}

std::int64_t Client::watermark_of(const rpc::HttpResponse& response) {
  const auto found = response.headers.find(kWatermarkHeader);
  return found == response.headers.end() ? 0 : index_of_watermark(found->second);
}

// Remembers the watermark, so that the user never sees an older state afterwards.
void Client::see(const rpc::HttpResponse& response) {
  if (watermark_of(response) > index_of_watermark(progress_.watermark)) {
    progress_.watermark = response.headers.at(std::string(kWatermarkHeader));
  }
}

void Client::note(const std::string& operation, const std::string& key,
                  const rpc::HttpResponse& response) {
  see(response);
  ClientReplied replied{options_.user,   operation,     key,
                        response.status, response.body, watermark_of(response)};
  env_.emit(replied);
}

env::awaitable<env::Result<rpc::HttpResponse>> Client::ask(rpc::HttpRequest request,
                                                           env::Duration timeout) {
  std::string user = options_.user;
  const bool holds = request.target == kHoldsPath;
  if (holds) {
    request.headers.emplace(kPlaceHeader, progress_.place);
  }
  if (holds || !progress_.pass.empty()) {  // any request may get it renewed
    request.headers.emplace(kPassHeader, progress_.pass);
  }
  const env::Instant begin = env_.now();
  const UserSentAway asked{user, request.method, request.target};
  traffic::HttpCaller::Outcome outcome =
      co_await edges_.call(std::move(user), std::move(request), begin + timeout, kRepeatable);
  if (options_.on_answer) {
    options_.on_answer(asked.target, outcome.response ? &*outcome.response : nullptr,
                       env_.now() - begin);
  }
  hold_may_have_arrived_ = hold_may_have_arrived_ || (holds && outcome.may_have_acted);
  if (outcome.response && outcome.response->headers.contains(kPassHeader)) {
    progress_.pass = outcome.response->headers.at(std::string(kPassHeader));
  }
  if (outcome.response && traffic::was_declined(*outcome.response)) {
    probe::hit<"client.sent_away_for_a_moment">();
    env_.emit(asked);
    const std::uint64_t least_ms = 1000 * traffic::kComeBackAfter_s;
    co_await env::sleep_for(
        env_, std::chrono::milliseconds(least_ms + draw("client.comes_back") % least_ms));
  }
  co_return std::move(outcome.response);
}

rpc::HttpRequest Client::make_request(std::string method, std::string target,
                                      std::string body) const {
  rpc::HttpRequest request{std::move(method), std::move(target)};
  request.headers = options_.headers;
  request.headers.emplace(kUserHeader, options_.user);
  request.body = std::move(body);
  return request;
}

std::uint64_t Client::draw(std::string_view purpose) {
  return env_.random(std::string(purpose) + "/" + std::to_string(progress_.intent));
}

// Full jitter: uniform up to a doubling bound.
env::Duration Client::back_off(int attempt) {
  const env::Duration bound =
      std::min<env::Duration>(kBackOffMax, kBackOffFirst * (1LL << std::min(attempt, 8)));
  return env::Duration(static_cast<std::int64_t>(draw("client.back_off") %
                                                 static_cast<std::uint64_t>(bound.count())));
}

std::string Client::new_key(std::string_view kind) {
  constexpr std::string_view kDigits = "0123456789abcdef";
  std::string key(kind);
  key += '-';
  ++progress_.keys_made;
  if (counts_keys()) {
    return key + std::to_string(progress_.intent) + "." + std::to_string(progress_.keys_made);
  }
  for (std::uint64_t bits = draw("client.key"), i = 0; i < 16; ++i, bits >>= 4) {
    key += kDigits[bits & 15];
  }
  return key;
}

bool Client::counts_keys() const {
  return XXH3_64bits(options_.user.data(), options_.user.size()) % 4 == 0;
}

void Client::save() { storage_.save(rpc::encode(progress_)); }

void Client::load() {
  storage_.save_again();
  if (storage_.text()) {
    progress_ = rpc::decode<Progress>(*storage_.text());
    hold_may_have_arrived_ = !progress_.key.empty();  // it is kept before anything is sent
    probe::hit_if<"client.restarted_on_its_way">(progress_.stage != "done");
  }
}

}  // namespace lottery
