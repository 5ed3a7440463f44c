#include "system/serve/watch/operators.h"

#include <utility>

#include "system/env/async.h"
#include "system/lottery/page/assets.h"
#include "system/lottery/protocol/protocol.h"
#include "system/rpc/codec.h"
#include "system/rpc/event.h"
#include "system/serve/watch/overview.h"

namespace serve {
namespace {

rpc::HttpResponse text(std::string body, const char* type) {
  rpc::HttpResponse response{200, {}, std::move(body)};
  response.headers.emplace("content-type", type);
  response.headers.emplace("cache-control", "no-store");
  return response;
}

}  // namespace

Operators::Operators(env::Env& env, const std::vector<lottery::Site>& sites,
                     const lottery::Calendar& calendar, const Metrics& metrics,
                     std::string restored, bool sees_others)
    : env_(env),
      sites_(sites),
      calendar_(calendar),
      metrics_(metrics),
      restored_(std::move(restored)),
      sees_others_(sees_others),
      views_(lottery::compiled_page_views()),
      server_(rpc::serve_http(env, lottery::kHttpPort, [this](rpc::HttpRequest request) {
        return answer(std::move(request));
      })) {
  if (sees_others_) {
    env::spawn(env, keep_looking());
  }
}

env::awaitable<void> Operators::keep_looking() {
  for (;;) {
    co_await env::sleep_for(env_, std::chrono::seconds(verdict_.can_buy ? 5 : 1));
    co_await look();
  }
}

env::awaitable<void> Operators::look() {
  Overview overview = co_await look_around(&env_, &sites_, &calendar_);
  co_await look_closer(&env_, &sites_, &overview);
  overview_ = std::move(overview);
  verdict_ = verdict_on(overview_, verdict_, env::to_unix_us(env_.wall_now()));
}

env::awaitable<rpc::HttpResponse> Operators::answer(rpc::HttpRequest request) {
  if (request.method == "OPTIONS" && request.target == "/") {  // the default check of HAProxy
    request = {"GET", "/healthz", {}, {}};
  }
  if (request.method != "GET") {
    co_return rpc::json_response(405, "{}");
  }
  if (request.target == "/healthz") {
    co_return rpc::json_response(200, "{}");
  }
  if (request.target == "/metrics") {
    co_return text(
        metrics_.text() + (verdict_.since_us == 0 ? "" : metrics_of(overview_, verdict_)),
        "text/plain; version=0.0.4; charset=utf-8");
  }
  if (const lottery::Asset* asset = lottery::find_asset(request.target)) {
    co_return text(std::string(asset->text), std::string(asset->type).c_str());
  }
  if (request.target != "/" && request.target != "/v1/overview" && request.target != "/readyz") {
    co_return rpc::json_response(404, "{}");
  }
  if (!sees_others_) {
    const lottery::ErrorView error{
        "forbidden",
        "This server may not look at the others. It has /metrics; a controller has the page."};
    co_return rpc::json_response(403, rpc::encode(error));
  }
  if (request.target == "/readyz") {
    co_return rpc::json_response(verdict_.can_buy ? 200 : 503, rpc::encode(verdict_));
  }
  co_await look();
  if (request.target == "/") {
    co_return page();
  }
  rpc::Json view = rpc::to_json(overview_);
  view["verdict"] = rpc::to_json(verdict_);
  co_return rpc::json_response(200, rpc::text_of(view));
}

rpc::HttpResponse Operators::page() {
  rpc::Json view = rpc::to_json(overview_);
  view["verdict"] = rpc::to_json(verdict_);
  view["style"] = lottery::asset_path("site.css");
  view["now_us"] = env::to_unix_us(env_.wall_now());
  const DiskUse disk = metrics_.disk();
  view["restored"] = restored_;
  view["data_bytes"] = disk.data_bytes;
  return text(views_.call<std::string>("render_for_operators", rpc::text_of(view)),
              "text/html; charset=utf-8");
}

}  // namespace serve
