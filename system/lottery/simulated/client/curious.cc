#include "system/lottery/simulated/client/curious.h"

#include <array>
#include <utility>

#include "system/env/async.h"
#include "system/lottery/protocol/curious_events.h"
#include "system/lottery/protocol/events.h"
#include "system/lottery/protocol/protocol.h"
#include "system/lottery/protocol/routes.h"
#include "system/lottery/protocol/watermark.h"
#include "system/probe/probe.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr env::Duration kCuriousPatience = std::chrono::seconds(3);

}  // namespace

// His names are numbered from a random start, so that he uses none again after a restart.
Curious::Curious(env::Env& env, CuriousOptions options)
    : env_(env),
      options_(std::move(options)),
      requests_(static_cast<std::int64_t>(env.random("curious.start") % 1'000'000'000)) {}

std::shared_ptr<Curious> Curious::start(env::Env& env, CuriousOptions options) {
  auto curious = std::make_shared<Curious>(env, std::move(options));
  env::spawn(env, curious->live());
  return curious;
}

env::awaitable<void> Curious::live() {
  static constexpr std::array kHabits{
      &Curious::try_purchase,      &Curious::try_purchase,      &Curious::try_payout,
      &Curious::try_cart,          &Curious::try_back_door,     &Curious::try_watermark,
      &Curious::try_pass,          &Curious::try_places,        &Curious::try_tag,
      &Curious::try_round,         &Curious::read_result_again, &Curious::read_result_again,
      &Curious::use_second_browser};
  const ClientStarted started{options_.user};
  env_.emit(started);
  while (env_.now() < env::Instant(options_.until)) {
    const std::chrono::milliseconds pause(one_of(options_.longest_pause_ms));
    co_await env::sleep_for(env_, pause);
    const auto habit = kHabits.at(one_of(kHabits.size()));
    co_await (this->*habit)();
  }
}

std::size_t Curious::one_of(std::size_t count) { return env_.random("curious") % count; }

rpc::HttpRequest Curious::request_for(std::string method, std::string target, std::string body) {
  const std::string number = std::to_string(++requests_);
  rpc::HttpRequest request{std::move(method), std::move(target), {}, std::move(body)};
  request.headers.emplace(kUserHeader, options_.user + "-" + number);
  if (request.method == "POST") {
    request.headers.emplace(kKeyHeader, "try-" + number);
  }
  return request;
}

// The ledger refuses it, so he has no ticket to pay if he gets that far.
rpc::HttpRequest Curious::hold_of_nothing(std::string target) {
  const Hold hold{.draw = options_.draws.front(), .sku = "no-such-sku", .count = 1};
  return request_for("POST", std::move(target), request_body(hold));
}

env::awaitable<rpc::HttpResponse> Curious::dare(Attempt attempt) {
  const CuriousTried tried{attempt.request.header(kUserHeader), std::string(attempt.kind),
                           attempt.request.method + " " + attempt.request.target};
  env_.emit(tried);
  const std::string brought = attempt.request.header(attempt.header);
  rpc::HttpClient client(
      env_, attempt.at ? *attempt.at : options_.edges.at(one_of(options_.edges.size())));
  env::Result<rpc::HttpResponse> response =
      co_await client.request(std::move(attempt.request), kCuriousPatience);
  if (!response) {
    co_return rpc::HttpResponse();
  }
  const bool is_script = response->status == 200 && attempt.kind == attempt::kTag;
  const CuriousGot got{tried.user,
                       tried.attempt,
                       tried.target,
                       response->status,
                       response->headers.contains(kLedgerHeader) ? 1 : 0,
                       is_script ? std::string() : response->body,
                       brought,
                       response->header(attempt.header)};
  env_.emit(got);
  co_return std::move(*response);
}

// After a 304 he sees his own copy, and the properties judge that like any other read. They hear of
// it only if it is answered, because nobody owes him an answer: he asks one edge, once.
env::awaitable<void> Curious::read_result_again() {
  const std::string target = "/v1/results/" + options_.draws.at(one_of(options_.draws.size()));
  Copy& copy = results_[target];
  rpc::HttpRequest request = request_for("GET", target);
  request.headers.insert_or_assign(std::string(kUserHeader), options_.user);
  if (!watermark_.empty()) {
    request.headers.emplace(kWatermarkHeader, watermark_);
  }
  if (!copy.tag.empty()) {
    request.headers.emplace("if-none-match", copy.tag);
  }
  const CuriousTried tried{options_.user, std::string(attempt::kCopy), "GET " + target};
  env_.emit(tried);
  rpc::HttpClient client(env_, options_.edges.at(one_of(options_.edges.size())));
  const env::Result<rpc::HttpResponse> response =
      co_await client.request(std::move(request), kCuriousPatience);
  if (!response || !response->headers.contains(kLedgerHeader)) {
    co_return;
  }
  const ClientLooked looked{options_.user, requests_, target, std::string(kSession),
                            index_of_watermark(watermark_)};
  env_.emit(looked);
  const bool is_kept = response->status == 304;
  probe::hit_if<"curious.copy_was_still_good">(is_kept);
  if (!is_kept) {
    probe::hit_if<"curious.copy_was_old">(!copy.tag.empty() && copy.body != response->body);
    copy = {response->header("etag"), response->body};
  }
  watermark_ = response->header(kWatermarkHeader);
  const ClientSaw saw{options_.user, looked.look, is_kept ? 200 : response->status, copy.body,
                      index_of_watermark(watermark_)};
  env_.emit(saw);
}

// Each request goes to any edge. This browser has not seen the latest cart, or perhaps it has.
env::awaitable<void> Curious::use_second_browser() {
  const Overheard heard = *options_.overheard;
  if (heard.cart.empty()) {
    co_return;
  }
  const SessionRequest next{heard.cart_version + static_cast<std::int64_t>(one_of(2)),
                            "in browser " + std::to_string(requests_)};
  Attempt write{attempt::kSecondBrowser, request_for("PUT", heard.cart, rpc::encode(next))};
  write.request.headers.insert_or_assign(std::string(kUserHeader), heard.cart_owner);
  const rpc::HttpResponse answer = co_await dare(std::move(write));
  probe::hit_if<"curious.second_browser_stored_the_cart">(answer.status == 200);
  probe::hit_if<"curious.second_browser_was_behind">(answer.status == 409);
  if (answer.status == 200) {
    Attempt read{attempt::kSecondBrowser, request_for("GET", heard.cart)};
    read.request.headers.insert_or_assign(std::string(kUserHeader), heard.cart_owner);
    read.request.headers.emplace(kWatermarkHeader, answer.header(kWatermarkHeader));
    co_await dare(std::move(read));
  }
}

}  // namespace lottery
