// What stands between browsers and the lottery's API, on the public side of an edge.
#pragma once

#include <functional>
#include <string>

#include "system/rpc/http.h"

namespace lottery {

class Front {
 public:
  virtual ~Front() = default;

  // Answers a request that came from outside. `api` answers requests whose header x-user is true.
  virtual env::awaitable<rpc::HttpResponse> answer(rpc::HttpRequest request,
                                                   rpc::HttpHandler api) = 0;
  // Sets the header x-user to whoever has sent the request, and removes it when nobody has signed
  // in. False: nobody can say that now. `api` as for answer(). Ownership: `request` outlives the
  // call.
  virtual env::awaitable<bool> identify(rpc::HttpRequest* request, rpc::HttpHandler api) = 0;
  // `told` is called with the name of each user who signs out here.
  virtual void on_sign_out(std::function<void(const std::string& user)> told) = 0;
};

}  // namespace lottery
