// A user who restrains himself, in another tab and at the worst moment: his tickets are reserved,
// and he is about to pay.
#include <array>
#include <utility>

#include "system/lottery/protocol/protocol.h"
#include "system/lottery/protocol/routes.h"
#include "system/lottery/simulated/client/client.h"
#include "system/rpc/codec.h"

namespace lottery {

env::awaitable<void> Client::restrain() {
  // A regular sets one wide limit, and so plays on more days than the ledger keeps.
  const bool is_regular = options_.intents.size() >= 40;
  const std::uint64_t mood = !is_regular            ? draw("client.restraint") % 16
                             : progress_.intent < 4 ? 2
                                                    : 10;
  if (mood >= 10) {
    co_return;
  }
  constexpr std::array<std::int64_t, 4> kDays{1, 1, 7, 30};
  SetLimit limit{.kind = mood % 2 == 0 ? "deposits" : "losses",
                 .days = kDays[draw("client.restraint") % kDays.size()],
                 .amount = mood == 9
                               ? kNoLimit
                               : progress_.amount *
                                     static_cast<std::int64_t>(draw("client.restraint") % 9) / 2};
  if (is_regular) {
    limit = {.kind = "deposits", .days = 30, .amount = 20 * progress_.amount};
  }
  const TakeBreak pause{.days = mood == 0 ? 3 : 1};
  rpc::HttpRequest request = mood < 2 ? make_request("POST", "/v1/breaks", request_body(pause))
                                      : make_request("POST", "/v1/limits", request_body(limit));
  rpc::HttpRequest regret = make_request("POST", "/v1/breaks", request_body(TakeBreak{.days = 1}));
  request.headers.emplace(kKeyHeader, "restraint-" + std::to_string(draw("client.restraint")));
  regret.headers.emplace(kKeyHeader, "restraint-" + std::to_string(draw("client.restraint")));
  co_await env::sleep_for(env_, std::chrono::milliseconds(draw("client.restraint") % 1000));
  co_await ask(std::move(request), std::chrono::seconds(6));
  if (mood == 0) {  // he would like a shorter break after all
    co_await ask(std::move(regret), std::chrono::seconds(6));
  }
}

}  // namespace lottery
