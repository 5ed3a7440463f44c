// A request that an intent gives as data (Intent::posts). So a new command of the ledger needs no
// code in the simulated browser.
#include <utility>

#include "system/lottery/protocol/routes.h"
#include "system/lottery/simulated/client/client.h"

namespace lottery {

void Client::begin_post() {
  progress_.stage = "post";
  ++progress_.begun;
  progress_.keys_made = 0;
  progress_.key.clear();
  progress_.purchase.clear();
  progress_.amount = 0;
  save();
}

env::awaitable<void> Client::post() {
  const Post wanted = intent().posts.value_or(Post());
  const std::string operation(command_type_at(wanted.path));
  rpc::HttpRequest request =
      make_request("POST", path_for(wanted.path, progress_.purchase), wanted.body);
  const std::string key = key_for(operation);
  press_twice(intent().press_again_ms, operation, key, request);
  // The page must expect that the balance pays for the purchase.
  PageWish wish{.operation = operation, .key = key, .patience = 0, .amount = progress_.amount};
  co_await insist(std::move(wish), std::move(request));
  progress_.stage = progress_.purchase.empty() ? "rest" : "find_out";
  save();
}

}  // namespace lottery
