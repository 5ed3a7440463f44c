// How a browser sends what the user has asked for: again and again under one key, until the page
// has an outcome.
#include <utility>

#include "system/lottery/simulated/client/client.h"
#include "system/lottery/protocol/protocol.h"
#include "system/probe/probe.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr env::Duration kAttemptTimeout = std::chrono::seconds(6);

// True for a reply of the ledger itself, unless it says that the outcome is still open.
bool definite(const env::Result<rpc::HttpResponse>& response) {
  return response && response->headers.contains(kLedgerHeader) && response->status != 202;
}

std::string answer_in(const std::string& key, const env::Result<rpc::HttpResponse>& response) {
  PageAnswer answer{key};
  if (response) {
    answer.status = response->status;
    answer.ledger = response->headers.contains(kLedgerHeader);
    answer.waits = response->headers.contains(kPlaceHeader);
  }
  return rpc::encode(answer);
}

}  // namespace

env::awaitable<rpc::HttpResponse> Client::insist(PageWish wish, rpc::HttpRequest request) {
  env::Result<rpc::HttpResponse> response = env::error_code(env::asio::error::timed_out);
  PageEffect next = happens("pressed", rpc::encode(wish));
  while (next.type != "finished") {
    if (next.type == "request") {
      request.headers.insert_or_assign(std::string(kKeyHeader), next.text);
      rpc::HttpRequest copy = request;
      response = co_await ask(std::move(copy), kAttemptTimeout);
      if (definite(response)) {
        note(wish.operation, next.text, *response);
      } else if (response) {
        see(*response);
      }
      next = happens("answered", answer_in(wish.key, response));
      continue;
    }
    if (next.type == "line") {
      std::string place = response->headers.at(std::string(kPlaceHeader));
      co_await wait_in_line(std::move(place));
      if (left_line_) {
        happens("left", wish.key);
      }
      if (left_line_ || !hold_may_have_arrived_) {
        break;
      }
    } else if (next.type == "look") {
      co_await wait_for_outcome(wish.operation);
    } else {
      co_await env::sleep_for(env_, std::chrono::milliseconds(next.offset));
      const UserRepeated repeated{options_.user, request.headers.at(std::string(kKeyHeader)),
                                  "retry", next.offset};
      env_.emit(repeated);
    }
    next = happens("go_on", wish.key);
  }
  probe::hit_if<"client.gave_up">(response->status == 202);
  co_return std::move(*response);
}

void Client::press_twice(std::optional<std::int64_t> later_ms, std::string operation,
                         std::string key, rpc::HttpRequest request) {
  if (later_ms) {
    request.headers.emplace(kKeyHeader, key);
    do_aside(press_again(std::chrono::milliseconds(*later_ms), std::move(operation), std::move(key),
                         std::move(request)));
  }
}

env::awaitable<void> Client::press_again(env::Duration later, std::string operation,
                                         std::string key, rpc::HttpRequest request) {
  co_await env::sleep_for(env_, later);
  UserRepeated repeated{options_.user, key, "double_press"};
  env_.emit(repeated);
  const env::Result<rpc::HttpResponse> response = co_await ask(std::move(request), kAttemptTimeout);
  if (definite(response)) {
    unanswered_tabs_.erase(key);
    note(operation, key, *response);
  }
}

}  // namespace lottery
