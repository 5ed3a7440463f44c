#include "system/lottery/simulated/player/player.h"

#include "system/lottery/protocol/events.h"
#include "system/lottery/protocol/player_events.h"
#include "system/lottery/simulated/client/provider_page.h"
#include "system/probe/probe.h"

namespace lottery {

env::awaitable<void> Player::live() {
  constexpr int kOrdersMax = 6;  // of up to three tickets each, since the browser has started
  co_await open("/");
  std::string name = options_.user;
  co_await enter(&browser_, std::move(name));
  if (one_of(2) == 0) {
    co_await set_limit();
  }
  for (int round = 0; round < kOrdersMax && has_time(); ++round) {
    env::awaitable<void> reserving = one_of(2) == 0 ? reserve_one() : reserve_several();
    co_await std::move(reserving);
    co_await pause(3000);
    if (one_of(5) != 0) {
      co_await pay();
    }
    const char* const next = one_of(2) == 0 ? "/account" : "/rules";
    co_await open(next);
    co_await pause(6000);
  }
  co_await wait_for_results();
  co_await collect();
  if (one_of(2) == 0) {
    env::awaitable<void> restraining = one_of(2) == 0 ? set_limit() : take_break();
    co_await std::move(restraining);
  }
  const UserDone done{options_.user};
  env_.emit(done);
}

env::awaitable<void> Player::set_limit() {
  co_await open("/limits");
  Fields typed{{"days", "1"}};
  typed["kind"] = one_of(3) == 0 ? "losses" : "deposits";
  typed["amount"] = one_of(5) == 0 ? "" : std::to_string(3 + one_of(12));
  std::optional<HeardForm> form = browser_.form("/limits", std::move(typed));
  co_await submit(std::move(form));
}

env::awaitable<void> Player::take_break() {
  co_await open("/limits");
  std::optional<HeardForm> form = browser_.form("/breaks", {{"days", "7"}, {"sure", "on"}});
  co_await submit(std::move(form));
}

env::awaitable<void> Player::reserve_one() {
  co_await open("/");
  std::optional<HeardForm> form =
      browser_.form("/buy", {{"number", one_of(3) == 0 ? "" : favourite()}});
  co_await submit(std::move(form));
}

env::awaitable<void> Player::reserve_several() {
  co_await open("/several");
  Fields typed{{"numbers", favourite()}, {"lucky", std::to_string(one_of(3))}};
  std::optional<HeardForm> form = browser_.form("/several", std::move(typed));
  co_await submit(std::move(form));
}

// From the first page, as after closing the tab; or from the page that is open.
env::awaitable<void> Player::pay() {
  if (one_of(2) == 0) {
    co_await open("/");
    probe::hit_if<"player.found_his_ticket_again">(browser_.hears("[/basket]"));
  }
  if (browser_.hears("[/basket]")) {
    co_await open("/basket");
  }
  if (browser_.hears("To pay by card, choose a ticket") &&
      (!browser_.form("/basket") || one_of(2) == 0)) {
    const std::string ticket = any_of(browser_.links("/purchases/"));
    co_await open(ticket);
  }
  const bool may_give_back = one_of(3) == 0;
  std::vector<HeardForm> forms = browser_.page().forms;
  std::erase_if(forms, [may_give_back](const HeardForm& form) {
    return form.action.ends_with("/cancel")
               ? !may_give_back
               : form.action != "/basket" && !form.action.starts_with("/purchases/");
  });
  if (forms.empty()) {
    co_return;
  }
  std::optional<HeardForm> form = any_of(forms);
  if (field(form->fields, "card") == "tok_visa" && one_of(8) == 0) {
    form->fields["card"] = "tok_declined";
  }
  const std::string ticket = browser_.path();
  co_await submit(std::move(form));
  if (browser_.response().header("location").starts_with("http") ||
      browser_.hears("Waiting for your payment")) {
    co_await pay_at_provider();
    co_await open(ticket);
  }
}

env::awaitable<void> Player::pay_at_provider() {
  std::string url = browser_.page().text.empty() ? browser_.response().header("location")
                                                 : browser_.links("http").at(0);
  co_await pause(2000);
  if (one_of(5) != 0) {
    probe::hit<"player.paid_at_the_provider">();
    const bool is_declined = one_of(8) == 0;
    co_await pay_on_provider_page(&env_, std::move(url), is_declined);
  }
}

// Each page that they have seen may be out of date, so the last one is a new one. Servers whose
// clocks differ may disagree on whether a sign-in has expired, and then lead to another page.
env::awaitable<void> Player::wait_for_account() {
  const auto is_final = [this] {
    return browser_.status() == 200 && browser_.hears("[/security]") &&
           !browser_.hears("Not paid yet") && !browser_.hears("not drawn yet") &&
           !browser_.hears("on their way to your bank");
  };
  do {
    co_await env::sleep_for(env_, std::chrono::seconds(2));
    co_await pause(3000);
    co_await open("/account");
    while (is_final() && browser_.hears("[/history/")) {
      probe::hit<"player.read_earlier_tickets">();
      const std::string earlier = browser_.links("/history/").front();
      co_await open(earlier);
    }
  } while (!is_final());
}

env::awaitable<void> Player::wait_for_results() {
  co_await wait_for_account();
  probe::hit_if<"player.has_won">(browser_.hears(" won "));
  std::vector<std::string> pages = browser_.links("/purchases/");
  if (!pages.empty()) {
    pages.push_back(any_of(browser_.links("/draws/")));
  }
  for (const std::string& page : pages) {
    co_await open(page);
  }
}

// Mostly a part of the balance, so that a second payout would not be refused.
env::awaitable<void> Player::collect() {
  co_await open("/payouts");
  Fields typed{{"account", "acct_" + options_.user}, {"password", kPassword}};
  if (one_of(4) != 0) {
    typed["amount"] = one_of(2) == 0 ? "0.75" : "\u20ac 0,75";
  }
  std::optional<HeardForm> form = browser_.form("/payouts", std::move(typed));
  if (form) {
    probe::hit<"player.asked_for_a_payout">();
    co_await submit(std::move(form));
    co_await wait_for_account();
  }
}

env::awaitable<void> Player::open(std::string_view path) {
  return read({"GET", std::string(path), {}, {}}, {});
}

env::awaitable<void> Player::submit(std::optional<HeardForm> form) {
  if (!form) {
    co_return;
  }
  rpc::HttpRequest request = request_of(*form);
  std::string key = field(form->fields, "key");
  const PlayerOrdered ordered{options_.user, request.target, request.body};
  env_.emit(ordered);
  const std::string address = browser_.address();
  const bool has_key_in_address = address.find("form=") != std::string::npos;
  if (resends()) {
    co_await read(request, key);
    probe::hit<"player.resent_a_form">();
  }
  co_await read(request, key);
  if (has_key_in_address && one_of(2) == 0) {
    co_await go_back_and_press(address, std::move(*form));
  }
}

// The browser loads the page again, and fills in what was typed.
env::awaitable<void> Player::go_back_and_press(std::string address, HeardForm form) {
  co_await open(address);
  const std::optional<HeardForm> shown = browser_.form(form.action);
  if (shown && field(shown->fields, "draw") == field(form.fields, "draw")) {
    probe::hit<"player.went_back_and_pressed_again">();
    std::string key = form.fields["key"] = field(shown->fields, "key");
    rpc::HttpRequest request = request_of(form);
    co_await read(std::move(request), std::move(key));
  }
}

env::awaitable<void> Player::read(rpc::HttpRequest request, std::string key) {
  const std::string order = request.method == "POST" ? request.target : "";
  env::awaitable<void> loading = has_scripts_ && !order.empty()
                                     ? browser_.submit_by_script(std::move(request))
                                     : browser_.browse(std::move(request));
  co_await std::move(loading);
  if ((!browser_.login().empty() && browser_.hears("[/sign-in]")) ||
      browser_.hears("This form is out of date")) {
    probe::hit<"player.had_to_sign_in_again">();
    std::string name = options_.user;
    co_await enter(&browser_, std::move(name));
    co_return;
  }
  if (browser_.page().text.empty()) {
    co_return;
  }
  probe::hit_if<"player.page_was_incomplete">(browser_.status() == 503);
  probe::hit_if<"player.number_was_sold_out">(browser_.hears("are taken") ||
                                              browser_.hears("is sold out"));
  probe::hit_if<"player.payments_were_under_way">(browser_.hears("Your payments are under way"));
  const PlayerRead page{options_.user, browser_.path(), browser_.status(),
                        order,         std::move(key),  browser_.page().text};
  env_.emit(page);
}

std::string Player::favourite() { return "777 77" + std::to_string(one_of(3)); }

}  // namespace lottery
