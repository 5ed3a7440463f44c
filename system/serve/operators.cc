#include "system/serve/operators.h"

#include <utility>

#include "system/lottery/page/assets.h"
#include "system/lottery/protocol/protocol.h"
#include "system/rpc/codec.h"
#include "system/serve/overview.h"

namespace serve {
namespace {

rpc::HttpResponse text(std::string body, const char* type) {
  rpc::HttpResponse response;
  response.status = 200;
  response.body = std::move(body);
  response.headers.emplace("content-type", type);
  response.headers.emplace("cache-control", "no-store");
  return response;
}

}  // namespace

Operators::Operators(env::Env& env, const std::vector<lottery::Site>& sites,
                     const lottery::Calendar& calendar, const Metrics& metrics,
                     std::string restored)
    : env_(env),
      sites_(sites),
      calendar_(calendar),
      metrics_(metrics),
      restored_(std::move(restored)),
      views_("views.js", lottery::page_views()),
      server_(rpc::serve_http(env, lottery::kHttpPort, [this](rpc::HttpRequest request) {
        return answer(std::move(request));
      })) {}

env::awaitable<rpc::HttpResponse> Operators::answer(rpc::HttpRequest request) {
  if (request.method != "GET") {
    co_return rpc::json_response(405, "{}");
  }
  if (request.target == "/healthz") {
    co_return rpc::json_response(200, "{}");
  }
  if (request.target == "/metrics") {
    co_return text(metrics_.text(), "text/plain; version=0.0.4; charset=utf-8");
  }
  if (const lottery::Asset* asset = lottery::find_asset(request.target)) {
    co_return text(std::string(asset->text), std::string(asset->type).c_str());
  }
  if (request.target == "/v1/overview") {
    const Overview overview = co_await look_around(&env_, &sites_, &calendar_);
    co_return rpc::json_response(200, rpc::encode(overview));
  }
  if (request.target == "/") {
    co_return co_await page();
  }
  co_return rpc::json_response(404, "{}");
}

env::awaitable<rpc::HttpResponse> Operators::page() {
  const Overview overview = co_await look_around(&env_, &sites_, &calendar_);
  rpc::Json view = rpc::to_json(overview);
  view["style"] = lottery::asset_path("site.css");
  view["now_us"] = env::to_unix_us(env_.wall_now());
  const DiskUse disk = metrics_.disk();
  view["restored"] = restored_;
  view["data_bytes"] = disk.data_bytes;
  view["free_bytes"] = disk.free_bytes;
  co_return text(views_.call<std::string>("render_for_operators", view.dump()),
                 "text/html; charset=utf-8");
}

}  // namespace serve
