// What a buyer's browser does for the lottery's page: it tells the page what happens, and carries
// out what the page says.
#include <algorithm>
#include <utility>

#include "system/lottery/simulated/client/client.h"
#include "system/lottery/protocol/page_events.h"
#include "system/lottery/protocol/protocol.h"
#include "system/probe/probe.h"
#include "system/rpc/codec.h"

namespace lottery {

PageEffect Client::happens(std::string type, std::string text) {
  const PageEvent event{std::move(type),
                        env_.now().time_since_epoch() / std::chrono::milliseconds(1),
                        static_cast<std::int64_t>(draw("client.page") >> 32), std::move(text)};
  PageStep step = PageScript::shared().step(page_, event);
  PageEffect next;
  for (PageEffect& effect : step.effects) {
    if (effect.type == "status") {
      const PageStatus status{options_.user, effect.topic, effect.epoch, effect.text};
      env_.emit(status);
    } else if (effect.type == "keep") {
      keep(effect.text);
    } else if (effect.type == "cart") {
      do_aside(send_cart(std::chrono::milliseconds(effect.offset)));
    } else if (effect.type == "refresh") {
      do_aside(ask_for_balance(std::stoll(effect.text), std::chrono::milliseconds(effect.offset)));
    } else if (effect.type == "balance") {
      const PageShowedBalance showed{options_.user, effect.offset, effect.anew};
      env_.emit(showed);
      balance_ = effect.offset;
      changed_.notify_all();
    } else if (effect.type == "buy") {
      may_buy_ = true;
      changed_.notify_all();
    } else {
      next = std::move(effect);
    }
  }
  wake_at(step.wake_ms);
  return next;
}

void Client::view(std::string target, const env::Result<rpc::HttpResponse>& response) {
  const PageView answer{std::move(target), response ? response->status : 0};
  const PageEffect decided = happens("viewed", rpc::encode(answer));
  probe::hit_if<"client.page_kept_what_it_knew">(decided.type == "again");
  env_.emit(PageViewed{options_.user, answer.name, answer.status, decided.offset});
}

void Client::wake_at(std::int64_t ms) {
  const env::Instant at = env::Instant(std::chrono::milliseconds(ms));
  if (ms == 0 || (wakes_ != env::Instant() && wakes_ <= at)) {
    return;  // a page that wants to be woken later is asked when the earlier time comes
  }
  wakes_ = at;
  env::spawn(env_, wake(at));
}

env::awaitable<void> Client::wake(env::Instant at) {
  co_await env::sleep_for(env_, at - env_.now());
  if (at == wakes_) {
    wakes_ = env::Instant();
    happens("time");
  }
}

void Client::do_aside(env::awaitable<void> task) {
  ++aside_;
  env::spawn(env_, run_aside(std::move(task)));
}

env::awaitable<void> Client::run_aside(env::awaitable<void> task) {
  try {
    co_await std::move(task);
  } catch (const store::Error& error) {
    env_.fail_stop(error.what());
    co_return;
  }
  --aside_;
  changed_.notify_all();
}

env::awaitable<void> Client::visit_shop(std::int64_t wanted) {
  shop_ = {std::max(wanted, progress_.draw), {}};
  may_buy_ = false;
  fill_cart();
  happens("visited");
  do_aside(look_at_shop(shop_.number));
  while (!may_buy_) {
    co_await changed_.wait();
  }
}

env::awaitable<void> Client::look_at_shop(std::int64_t wanted) {
  const std::int64_t intent = progress_.intent;
  Shop seen = co_await find_draw(wanted);
  if (progress_.intent != intent) {
    co_return;  // he wants something else by now
  }
  probe::hit_if<"client.shop_was_late">(may_buy_);
  const bool found = !seen.draw.draw.empty();
  if (found && !may_buy_) {
    shop_ = std::move(seen);
  }
  happens("shop_answered", found ? "ok" : "");
}

env::awaitable<Client::Shop> Client::find_draw(std::int64_t wanted) {
  const auto last = static_cast<std::int64_t>(options_.draws.size());
  for (std::int64_t number = wanted;; ++number) {
    std::string target = "/v1/draws/" + draw_id(number);
    std::string level = level_of_look();
    const env::Result<rpc::HttpResponse> response =
        co_await look(std::move(target), std::move(level));
    view("/v1/draws/" + draw_id(number), response);
    if (!response || response->status != 200) {
      co_return Shop{number, {}};
    }
    Shop shop{number, rpc::decode<DrawView>(response->body)};
    draw_seen_at_ = env_.now();
    if (shop.draw.state == "OPEN" || number == last) {
      co_return shop;
    }
  }
}

env::awaitable<void> Client::ask_for_balance(std::int64_t edition, env::Duration later) {
  co_await env::sleep_for(env_, later);
  std::string target = "/v1/balance";
  std::string level(kSession);
  const env::Result<rpc::HttpResponse> seen = co_await look(std::move(target), std::move(level));
  PageBalance told{edition};
  if (seen && seen->status == 200) {
    told.index = watermark_of(*seen);
    told.amount = rpc::decode<BalanceView>(seen->body).balance;
  }
  happens("balance_told", rpc::encode(told));
}

}  // namespace lottery
