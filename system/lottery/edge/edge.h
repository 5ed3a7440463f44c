// The edge: takes users' requests and forwards them to one of the app servers. A user stays with
// one server while it can be reached, answers, and has not much more to do than another one
// (system/traffic, Spread::by_load). When a server does not answer, the edge repeats the request at
// another one, but only if it reads or has an idempotency key. A request without a key that may
// have reached a server is never repeated: the user gets a 502.
//
// When the app servers have too much to do, the edge refuses requests before they cost anything
// (system/traffic, limiter.h): those that only look first. Who pays is never refused.
//
// What is new comes to users over a WebSocket (push_hub.h). Results and what else is meant for
// everybody are answered here, without an app server (feed.h, http_cache.h).
//
// A controller tells the edge which spare app servers it may use, and learns from it who is here
// and how many requests come (protocol/fleet.h).
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "system/lottery/edge/feed.h"
#include "system/lottery/edge/http_cache.h"
#include "system/lottery/edge/presence.h"
#include "system/lottery/edge/push_hub.h"
#include "system/lottery/edge/waiting_room.h"
#include "system/lottery/protocol/watermark.h"
#include "system/lottery/web/front.h"
#include "system/traffic/callers.h"
#include "system/traffic/health_checks.h"
#include "system/traffic/limiter.h"

namespace lottery {

struct EdgeOptions {
  std::vector<traffic::Target> apps;  // those of a lower tier are nearer
  WaitingRoomOptions room = {};
  LedgerMembers ledger = {};
  std::string region = {};            // its own
  std::string watermark_secret = {};  // the same as that of the app servers
  // What stands between browsers and the API. Null in the simulation, whose users are programs:
  // they talk to the API directly, and the edge believes their header x-user.
  std::shared_ptr<Front> front = {};
};

class Edge {
 public:
  // Listens. The returned object is the process's root.
  static std::shared_ptr<Edge> start(env::Env& env, EdgeOptions options);

  Edge(env::Env& env, EdgeOptions options);

  // Answers the requests that it has accepted, and accepts no more.
  env::awaitable<void> drain(env::Instant deadline);

 private:
  env::awaitable<rpc::HttpResponse> answer(rpc::HttpRequest request);
  // For those who want to be told what is new: the answer to whom that is refused, and the service.
  env::awaitable<std::optional<rpc::HttpResponse>> refuse_live(rpc::HttpRequest request);
  env::awaitable<void> serve_live(env::Stream stream, rpc::HttpRequest request);
  // `front` says who has sent the request; without one, the request itself does. Empty: nobody
  // has signed in. Null: nobody can say that now.
  env::awaitable<std::optional<std::string>> identify(rpc::HttpRequest request);
  // For requests that need not wait, or not any more.
  env::awaitable<rpc::HttpResponse> serve(rpc::HttpRequest request);
  env::awaitable<rpc::HttpResponse> forward(rpc::HttpRequest request);
  // A result that this edge knows, if it is new enough for the reader.
  std::optional<rpc::HttpResponse> known_result(const rpc::HttpRequest& request);
  void learn(const Pushed& message);
  env::awaitable<std::string> take_order(std::string frame);

  env::Env& env_;
  const std::shared_ptr<Front> front_;
  traffic::HttpCaller apps_;
  traffic::HealthChecks checks_;
  traffic::Limiter limiter_;
  Presence presence_;
  WaitingRoom room_;
  const WatermarkSigner watermarks_;
  Feed feed_;
  PushHub hub_;
  HttpCache cache_;
  std::int64_t requests_ = 0;
  std::int64_t generation_ = 0;  // of the newest order
  rpc::ServerPtr server_;
  rpc::ServerPtr control_;
};

}  // namespace lottery
