// What stands between other servers and the API of an app server.
#pragma once

#include <functional>

#include "system/rpc/http.h"

namespace lottery {

// Sees each request first. `api` answers those that it lets through.
using Screen = std::function<env::awaitable<rpc::HttpResponse>(rpc::HttpRequest request,
                                                               rpc::HttpHandler api)>;

}  // namespace lottery
