// What a process offers to operators, at an address of its own that users cannot reach:
//
//   GET /              a page that says whether people can buy, and shows servers and figures
//   GET /v1/overview   the same as JSON (overview.h)
//   GET /metrics       for Prometheus: what has happened in this process, and the verdict
//   GET /readyz        200 while people can buy, else 503
//   GET /healthz       200 while the process runs
#pragma once

#include <string>
#include <vector>

#include "system/lottery/protocol/calendar.h"
#include "system/lottery/deployment/sites.h"
#include "system/rpc/http.h"
#include "system/script/script.h"
#include "system/serve/watch/metrics.h"

namespace serve {

class Operators {
 public:
  // Listens at kHttpPort of `env`. Ownership: everything outlives the object. `restored`: what a
  // restore has lost, for the page; may be empty. `sees_others`: it may ask the other servers; else
  // there are only the metrics of this process.
  Operators(env::Env& env, const std::vector<lottery::Site>& sites,
            const lottery::Calendar& calendar, const Metrics& metrics, std::string restored,
            bool sees_others);

 private:
  env::awaitable<rpc::HttpResponse> answer(rpc::HttpRequest request);
  rpc::HttpResponse page();
  env::awaitable<void> look();
  // So that the verdict knows since when it holds, also when nobody asks.
  env::awaitable<void> keep_looking();

  env::Env& env_;
  const std::vector<lottery::Site>& sites_;
  const lottery::Calendar& calendar_;
  const Metrics& metrics_;
  const std::string restored_;
  const bool sees_others_;
  Overview overview_;
  Verdict verdict_;
  script::Script views_;
  rpc::ServerPtr server_;
};

}  // namespace serve
