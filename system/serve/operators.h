// What a process offers to operators, at an address of its own that users cannot reach:
//
//   GET /              a page with draws, purchases, users, the ledger's replicas and the disk
//   GET /v1/overview   the same as JSON (overview.h)
//   GET /metrics       for Prometheus: what has happened in this process
//   GET /healthz       200 while the process runs
#pragma once

#include <string>
#include <vector>

#include "system/lottery/backoffice/calendar.h"
#include "system/lottery/deployment/sites.h"
#include "system/rpc/http.h"
#include "system/script/script.h"
#include "system/serve/metrics.h"

namespace serve {

class Operators {
 public:
  // Listens at kHttpPort of `env`. Ownership: everything outlives the object. `restored`: what a
  // restore has lost, for the page; may be empty.
  Operators(env::Env& env, const std::vector<lottery::Site>& sites,
            const lottery::Calendar& calendar, const Metrics& metrics, std::string restored);

 private:
  env::awaitable<rpc::HttpResponse> answer(rpc::HttpRequest request);
  env::awaitable<rpc::HttpResponse> page();

  env::Env& env_;
  const std::vector<lottery::Site>& sites_;
  const lottery::Calendar& calendar_;
  const Metrics& metrics_;
  const std::string restored_;
  script::Script views_;
  rpc::ServerPtr server_;
};

}  // namespace serve
