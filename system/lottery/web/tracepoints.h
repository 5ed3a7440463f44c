// What the website shows to monitors. `visit` tells the requests under way apart.
#pragma once

#include "system/probe/tracepoint.h"
#include "system/rpc/http.h"

namespace lottery {

struct VisitBegan {
  const void* visit = nullptr;
  const rpc::HttpRequest& request;
};
struct ApiAsked {
  const void* visit = nullptr;
  const rpc::HttpRequest& request;
};
struct ApiAnswered {
  const void* visit = nullptr;
  const rpc::HttpResponse& response;
};
struct VisitEnded {
  const void* visit = nullptr;
  const rpc::HttpResponse& response;
};

}  // namespace lottery
