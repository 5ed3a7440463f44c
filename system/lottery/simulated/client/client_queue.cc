// What a user does in front of a sale that is full.
#include <utility>

#include "system/lottery/simulated/client/client.h"
#include "system/lottery/protocol/protocol.h"

namespace lottery {
namespace {

constexpr std::uint64_t kLeavesOneIn = 10;
constexpr std::uint64_t kAskAgain_ms = 1000;  // or up to twice that
constexpr env::Duration kPlaceTimeout = std::chrono::seconds(3);

}  // namespace

// One user in ten leaves when he hears that he has to wait. His place stays, and nobody may have to
// wait for him.
env::awaitable<void> Client::wait_in_line(std::string place) {
  const bool heard_before = std::exchange(progress_.place, std::move(place)) != "";
  left_line_ = !heard_before && draw("client.leaves_queue") % kLeavesOneIn == 0;
  if (left_line_) {
    const UserLeftQueue left{options_.user};
    env_.emit(left);
    co_return;
  }
  co_await env::sleep_for(
      env_, std::chrono::milliseconds(kAskAgain_ms + draw("client.queue") % kAskAgain_ms));
}

env::awaitable<void> Client::lend_pass(rpc::HttpRequest request) {
  request.headers.insert_or_assign(std::string(kUserHeader), options_.user + "-friend");
  request.headers.insert_or_assign(std::string(kKeyHeader), progress_.key);
  request.headers.insert_or_assign(std::string(kPassHeader), progress_.pass);
  const std::string own = progress_.pass;
  co_await ask(std::move(request), kPlaceTimeout);
  progress_.pass = own;  // not what the friend may have got
}

}  // namespace lottery
