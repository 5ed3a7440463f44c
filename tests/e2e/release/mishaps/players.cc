#include "tests/e2e/release/mishaps/players.h"

#include "simnet/env/sim_env.h"
#include "system/env/async.h"
#include "system/lottery/protocol/messages.h"
#include "system/lottery/protocol/protocol.h"
#include "system/lottery/protocol/routes.h"
#include "system/lottery/simulated/client/provider_page.h"
#include "system/rpc/parse.h"
#include "tests/e2e/release/mishaps/cluster.h"

namespace mishaps {
namespace {

using rpc::Json;

constexpr const char* kPassword = "correct horse battery";

// The body of a success; else null.
env::awaitable<Json> call(lottery::Browser* browser, rpc::HttpRequest request) {
  co_await browser->exchange(std::move(request));
  const bool is_good = browser->status() >= 200 && browser->status() < 300;
  co_return is_good ? rpc::try_parse(browser->response().body) : Json();
}

env::awaitable<Json> get(lottery::Browser* browser, std::string target) {
  return call(browser, {"GET", std::move(target), {}, {}});
}

env::awaitable<Json> order(env::Env* env, lottery::Browser* browser, std::string target,
                           const Json& body) {
  return call(browser, {"POST",
                        std::move(target),
                        {{std::string(lottery::kKeyHeader), std::to_string(env->random("key"))}},
                        body.dump()});
}

// A second sign-up signs in.
env::awaitable<void> sign_up(lottery::Browser* browser, std::int64_t player) {
  return browser->submit_at("/sign-in", "/sign-up",
                            {{"name", player_name(player)}, {"password", kPassword}});
}

env::awaitable<Json> withdraw(env::Env* env, lottery::Browser* browser, std::int64_t player,
                              std::int64_t balance) {
  const Json wish{{"amount", balance - (balance - player) % kPlayers},
                  {"account", "acct_" + std::to_string(player)},
                  {"password", kPassword}};
  return order(env, browser, "/v1/payouts", wish);
}

env::awaitable<Json> reserve(env::Env* env, lottery::Browser* browser, const Json& calendar) {
  const std::int64_t next =
      calendar.at("next").get<std::int64_t>() + static_cast<std::int64_t>(env->random("draw") % 2);
  const lottery::RequestBody<lottery::Hold> hold{
      {.draw = calendar.at("name").get<std::string>() + "-" + std::to_string(next),
       .sku = std::string(lottery::kLucky),
       .count = 1}};
  return order(env, browser, "/v1/holds", rpc::to_json(hold));
}

// A debit for a payout that a restore has lost is left out, because the bank knows the payouts.
void note(const lottery::HistoryRow& row, Credits& credits, std::set<std::string>& tickets) {
  const Json what = rpc::parse(row.payload);
  if (row.kind == "confirmed") {
    tickets.insert(what.at("purchase").get<std::string>());
  } else if (row.kind == "won") {
    credits[kPrize + row.payload] = what.at("amount");
  } else if (row.kind == "credited") {
    credits[kRefund + what.at("purchase").get<std::string>()] = what.at("price");
  } else if (row.kind == "adjusted" && what.at("kind").get<std::string>().empty()) {
    credits[correction_name(what.at("amount"))] = what.at("amount");
  }
}

// False: a page has not come.
env::awaitable<bool> read_history(lottery::Browser* browser, Credits* credits,
                                  std::set<std::string>* tickets) {
  for (std::string target = "/v1/history";;) {
    const Json answer = co_await get(browser, target);
    if (!answer.is_object()) {
      co_return false;
    }
    const auto page = rpc::decode_known<lottery::HistoryView>(answer.dump());
    for (const lottery::HistoryRow& row : page.rows) {
      note(row, *credits, *tickets);
    }
    if (page.earlier == 0) {
      co_return true;
    }
    target = "/v1/history/" + std::to_string(page.earlier);
  }
}

}  // namespace

Players::Players(trial::Run& run, bool has_provider) : run_(run), has_provider_(has_provider) {
  const auto program = [this](simnet::Host& host) {
    auto env = std::make_shared<sim_env::SimEnv>(host, [](simnet::Host&, const env::EventRef&) {});
    for (std::int64_t player = 0; player < kPlayers; ++player) {
      env::spawn(*env, play(env.get(), player));
    }
    return env;
  };
  run.add({.name = "players", .program = program, .client = true, .spared = true});
}

env::awaitable<void> Players::play(env::Env* env, std::int64_t player) {
  lottery::Browser browser(*env, player_name(player), {{kFront, lottery::kHttpPort}});
  Purse& purse = purses_.at(static_cast<std::size_t>(player));
  for (;;) {
    co_await env::sleep_for(*env, std::chrono::milliseconds(200 + env->random("pause") % 3000));
    const bool is_read = co_await read_account(&browser, &purse);
    if (browser.status() == 401) {
      browser = lottery::Browser(*env, player_name(player), {{kFront, lottery::kHttpPort}});
      co_await sign_up(&browser, player);
    }
    if (is_read && orders_ && purse.balance >= 2 * kPlayers && env->random("withdraws") % 3 == 0) {
      co_await withdraw(env, &browser, player, purse.balance);
    }
    if (is_read && orders_) {
      co_await buy(env, &browser, &purse);
    }
  }
}

// The history is read after the balance, so it explains all of that. It may also have a prize that
// has come in between, which a second look at the balance rules out.
env::awaitable<bool> Players::read_account(lottery::Browser* browser, Purse* purse) {
  const simnet::Time began = run_.world().now();
  const std::string target = "/v1/balance?level=linear";
  const Json balance = co_await get(browser, target);
  if (!balance.is_object()) {
    co_return false;
  }
  Credits credits;
  std::set<std::string> tickets;
  const bool is_read = co_await read_history(browser, &credits, &tickets);
  if (!is_read) {
    co_return false;
  }
  if (!orders_) {
    const Json again = co_await get(browser, target);
    if (again != balance) {
      co_return false;
    }
  }
  purse->ever_received.insert(credits.begin(), credits.end());
  purse->credits = std::move(credits);
  purse->tickets = std::move(tickets);
  purse->balance = balance.at("balance");
  purse->leaving = balance.at("leaving");
  purse->read_at = began;
  co_return true;
}

env::awaitable<void> Players::buy(env::Env* env, lottery::Browser* browser, Purse* purse) {
  std::string target = "/v1/calendar";
  const Json calendar = co_await get(browser, target);
  if (!calendar.is_object()) {
    co_return;
  }
  const Json held = co_await reserve(env, browser, calendar);
  if (!held.is_object()) {
    co_return;
  }
  const std::string purchase = "/v1/purchases/" + held.at("purchase").get<std::string>();
  const Json card = rpc::to_json(
      lottery::RequestBody<lottery::Pay>{{.card = has_provider_ ? "provider" : "tok_visa"}});
  co_await env::sleep_for(*env, std::chrono::milliseconds(env->random("pause") % 1000));
  target = purchase + "/pay";
  co_await order(env, browser, target, card);
  if (has_provider_) {
    co_await env::sleep_for(*env, std::chrono::milliseconds(500));
    target = purchase + "/confirmation";
    const Json page = co_await get(browser, target);
    // Some have the page open for so long that the lottery is another one when they pay.
    co_await env::sleep_for(*env, std::chrono::seconds(env->random("dawdles") % 8 == 0 ? 6 : 0));
    if (std::string url = page.is_object() ? page.value("url", "") : ""; !url.empty()) {
      co_await lottery::pay_on_provider_page(env, std::move(url), false);
    }
    co_await env::sleep_for(*env, std::chrono::milliseconds(700));
  }
  const Json state = co_await get(browser, purchase);
  if (state.is_object() && state.at("state") == "CONFIRMED") {
    purse->bought_at = run_.world().now();
  }
}

}  // namespace mishaps
