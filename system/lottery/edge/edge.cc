#include "system/lottery/edge/edge.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "system/lottery/page/assets.h"
#include "system/lottery/protocol/duty_events.h"
#include "system/lottery/protocol/events.h"
#include "system/lottery/protocol/messages.h"
#include "system/lottery/protocol/protocol.h"
#include "system/probe/probe.h"
#include "system/rpc/binary.h"
#include "system/rpc/codec.h"
#include "system/rpc/frame.h"

namespace lottery {
namespace {

constexpr env::Duration kForwardTimeout = std::chrono::seconds(5);
constexpr std::string_view kBankEvents = "/v1/bank-events";
constexpr std::string_view kResults = "/v1/results/";

rpc::HttpResponse gateway_error(int status, std::string_view word) {
  const ErrorView error{std::string(word), "Try again with the same key."};
  return rpc::json_response(status, rpc::encode(error));
}

rpc::HttpResponse wait_there(const std::string& place) {
  const ErrorView error{"waiting",
                        "Many want tickets now. Keep this page open; you keep your place."};
  rpc::HttpResponse response = rpc::json_response(429, rpc::encode(error));
  response.headers.emplace(kPlaceHeader, place);
  return response;
}

// Whether it does no harm when two servers execute the request. The ledger executes a write once
// for each key; a PUT names the version that it writes.
bool is_repeatable(const rpc::HttpRequest& request) {
  return request.method == "GET" || request.method == "PUT" ||
         !request.header(kKeyHeader).empty() || request.target == "/v1/accounts/who";
}

// For whom the request is; empty: for somebody who has not signed in. The registrar asks for
// sessions whose id ends in the name of an account, after a hyphen.
std::string user_behind(const rpc::HttpRequest& request) {
  std::string user = request.header(kUserHeader);
  if (user != kRegistrar) {
    return user;
  }
  const std::string path = request.target.substr(0, request.target.find('?'));
  return path.substr(path.find('-') + 1);
}

traffic::Importance importance_of(const rpc::HttpRequest& request) {
  if (request.target.starts_with(kSignInsEnded) || request.target.starts_with(kAccountsPath) ||
      request.target.starts_with(kStaffPath)) {
    return traffic::Importance::pay;  // also he who pays is asked whether he is signed in
  }
  if (request.method != "POST") {
    return traffic::Importance::look;
  }
  return request.target == kHoldsPath ? traffic::Importance::reserve : traffic::Importance::pay;
}

}  // namespace

Edge::Edge(env::Env& env, EdgeOptions options)
    : env_(env),
      front_(std::move(options.front)),
      apps_(env, std::move(options.apps), traffic::Spread::by_load),
      checks_(env, apps_),
      limiter_(env),
      room_(env, std::move(options.room)),
      watermarks_(options.watermark_secret),
      feed_(env, options.ledger, options.region, [this](const Pushed& message) { learn(message); }),
      hub_(env, feed_),
      cache_(
          env, [this](rpc::HttpRequest request) { return serve(std::move(request)); },
          [](std::string_view target) {
            return target.starts_with(kAssets) || target.starts_with(kResults);
          }) {}

std::shared_ptr<Edge> Edge::start(env::Env& env, EdgeOptions options) {
  auto edge = std::make_shared<Edge>(env, std::move(options));
  Edge* raw = edge.get();
  rpc::Upgrade live{
      std::string(kLivePath),
      [raw](env::Stream stream, rpc::HttpRequest request) {
        return raw->serve_live(std::move(stream), std::move(request));
      },
      [raw](rpc::HttpRequest request) { return raw->refuse_live(std::move(request)); }};
  rpc::HttpHandler api = [raw](rpc::HttpRequest request) {
    return raw->answer(std::move(request));
  };
  rpc::HttpHandler outside = api;
  if (raw->front_ != nullptr) {
    outside = [raw, api](rpc::HttpRequest request) {
      return raw->front_->answer(std::move(request), api);
    };
    edge->front_->on_sign_out([raw](const std::string& user) { raw->hub_.dismiss_user(user); });
  }
  edge->server_ = rpc::serve_http(env, kHttpPort, std::move(outside), std::move(live));
  edge->control_ = rpc::serve_frames(env, kControlPort, [raw](std::string frame, env::Instant) {
    return raw->take_order(std::move(frame));
  });
  return edge;
}

env::awaitable<void> Edge::drain(env::Instant deadline) {
  hub_.drain();
  co_await server_->drain(deadline);
  co_await control_->drain(deadline);
  feed_.stop();
  checks_.stop();
}

env::awaitable<std::optional<std::string>> Edge::identify(rpc::HttpRequest request) {
  bool is_known = true;
  if (front_ != nullptr) {
    rpc::HttpHandler api = [this](rpc::HttpRequest asked) { return answer(std::move(asked)); };
    is_known = co_await front_->identify(&request, std::move(api));
  }
  co_return is_known ? std::optional(request.header(kUserHeader)) : std::nullopt;
}

// Somebody who is taken for a visitor by mistake would never get their own news.
env::awaitable<std::optional<rpc::HttpResponse>> Edge::refuse_live(rpc::HttpRequest request) {
  const std::optional<std::string> user = co_await identify(std::move(request));
  co_return user ? hub_.refusal() : gateway_error(503, "unavailable");
}

env::awaitable<void> Edge::serve_live(env::Stream stream, rpc::HttpRequest request) {
  PushHub::Identify who = std::bind_front(&Edge::identify, this, request);
  co_await hub_.serve(std::move(stream), std::move(request), std::move(who));
}

env::awaitable<rpc::HttpResponse> Edge::answer(rpc::HttpRequest request) {
  if (request.target.starts_with(kBankEvents)) {  // the bank calls the app servers themselves
    co_return gateway_error(404, "no_such_route");
  }
  if (request.target == kPaymentEventsPath) {
    // The provider has a home like a user, under a name that none can have, and is not counted.
    request.headers.insert_or_assign(std::string(kUserHeader), kPaymentEventsPath);
    co_return co_await serve(std::move(request));
  }
  std::string user = user_behind(request);
  if (!user.empty() && !request.target.starts_with(kAssets)) {  // phones count by their connection
    presence_.saw(user, env_.now());
  }
  std::string pass = room_.exists() ? room_.renewed(user, request.header(kPassHeader)) : "";
  if (room_.exists() && pass.empty() && request.method != "GET" &&
      importance_of(request) == traffic::Importance::reserve) {
    WaitingRoom::Answer answer =
        room_.enter(user, request.header(kPassHeader), request.header(kPlaceHeader));
    if (answer.pass.empty()) {
      co_return wait_there(answer.place);
    }
    pass = std::move(answer.pass);
  }
  std::optional<rpc::HttpResponse> response;
  if (request.method != "GET") {
    response = co_await serve(std::move(request));
  } else if (response = known_result(request); !response) {
    response = co_await cache_.get(std::move(request));
  }
  if (!pass.empty() && !response->header("cache-control").starts_with("public")) {
    response->headers.insert_or_assign(std::string(kPassHeader), std::move(pass));
  }
  co_return std::move(*response);
}

void Edge::learn(const Pushed& message) {
  if (message.topic.starts_with("draw:")) {
    cache_.forget(std::string(kResults) + message.topic.substr(5));
  }
  hub_.tell(message);
}

std::optional<rpc::HttpResponse> Edge::known_result(const rpc::HttpRequest& request) {
  if (!request.target.starts_with(kResults) || request.target.find('?') != std::string::npos) {
    return std::nullopt;
  }
  const std::string draw = request.target.substr(kResults.size());
  const std::optional<Feed::Result> result = feed_.result(draw);
  if (!result || result->index < index_of_watermark(request.header(kWatermarkHeader))) {
    return std::nullopt;
  }
  probe::hit<"edge.knew_the_result">();
  rpc::HttpResponse response = rpc::json_response(200, result->body);
  const std::string tag = '"' + draw + '.' + std::to_string(result->offset) + '"';
  response.headers.emplace("etag", tag);
  response.headers.emplace("cache-control", "no-cache");  // ask again each time, with the tag
  response.headers.emplace(kLedgerHeader, "1");
  response.headers.emplace(kWatermarkHeader, watermarks_.sign(result->index));
  if (request.header("if-none-match") == tag) {
    response.status = 304;
    response.body.clear();
  }
  return response;
}

env::awaitable<rpc::HttpResponse> Edge::serve(rpc::HttpRequest request) {
  ++requests_;
  const traffic::Importance importance = importance_of(request);
  if (!limiter_.admits(importance)) {
    co_return traffic::decline();
  }
  const RequestPassedOn passed{std::string(env_.host_name()), requests_, request.method,
                               request.target,
                               index_of_watermark(request.header(kWatermarkHeader))};
  env_.emit(passed);
  rpc::HttpResponse response;
  {
    const traffic::Limiter::Work work(limiter_, importance);
    response = co_await forward(std::move(request));
  }
  const RequestOver over{passed.edge, passed.number, limiter_.limit()};
  env_.emit(over);
  co_return response;
}

env::awaitable<std::string> Edge::take_order(std::string frame) {
  const auto order = rpc::try_unpack<FleetOrder>(frame);
  if (!order) {
    co_return std::string();
  }
  if (order->generation > generation_) {
    generation_ = order->generation;
    const SparesKnown known{std::string(env_.host_name()), order->generation, order->servers};
    env_.emit(known);
    apps_.use_spares(order->servers);
  }
  probe::hit_if<"edge.order_was_old">(order->generation < generation_);
  if (order->generation == generation_ && room_.exists()) {
    room_.set_share(order->admissions);
    const ShareTaken taken{std::string(env_.host_name()), order->admissions};
    env_.emit(taken);
  }
  if (order->generation == generation_) {
    hub_.set_everybody(order->connected);
  }
  const LoadReport report{
      requests_, presence_.within(std::chrono::milliseconds(order->seen_within_ms), env_.now()),
      room_.waiting(), hub_.connected()};
  co_return rpc::pack(report);
}

env::awaitable<rpc::HttpResponse> Edge::forward(rpc::HttpRequest request) {
  std::string user = user_behind(request);
  const env::Instant deadline = std::min(request.deadline, env_.now() + kForwardTimeout);
  const bool repeatable = is_repeatable(request);
  RequestServed served;
  served.key = request.header(kKeyHeader);
  if (!served.key.empty()) {  // otherwise it changes nothing
    served.edge = env_.host_name();
    served.user = user;
    served.target = request.target;
  }
  traffic::HttpCaller::Outcome outcome =
      co_await apps_.call(std::move(user), std::move(request), deadline, repeatable);
  if (outcome.response) {
    served.status = outcome.response->status;
    if (!served.key.empty()) {
      env_.emit(served);
    }
    probe::hit_if<"edge.served_by_the_next_server">(outcome.asked > 1);
    co_return std::move(*outcome.response);
  }
  if (outcome.may_have_acted) {
    probe::hit<"edge.outcome_unknown">();
    co_return gateway_error(502, "outcome_unknown");
  }
  probe::hit<"edge.no_server">();
  co_return gateway_error(503, "no_server");
}

}  // namespace lottery
