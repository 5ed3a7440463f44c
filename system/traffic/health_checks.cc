#include "system/traffic/health_checks.h"

#include <utility>

namespace traffic {
namespace {

constexpr env::Duration kPause = std::chrono::seconds(1);
constexpr env::Duration kPatience = std::chrono::seconds(1);
constexpr int kGoodAnswers = 2;

}  // namespace

HealthChecks::HealthChecks(env::Env& env, HttpCaller& servers)
    : env_(env), servers_(servers), checks_(env) {
  servers_.watch([this](std::size_t server) { checks_.spawn(bring_back(server)); });
}

env::awaitable<void> HealthChecks::bring_back(std::size_t server) {
  rpc::HttpClient client(env_, servers_.endpoints()[server]);
  for (int good = 0; good < kGoodAnswers;) {
    co_await env::sleep_for(env_, kPause);
    if (!servers_.endpoints().in_use(server)) {
      good = 0;  // a spare that was given back; it is checked when it is used again
      continue;
    }
    rpc::HttpRequest request{"GET", std::string(kHealthPath)};
    const env::Result<rpc::HttpResponse> response =
        co_await client.request(std::move(request), kPatience);
    good = response && response->status == 200 ? good + 1 : 0;
  }
  servers_.returned(server);
}

}  // namespace traffic
