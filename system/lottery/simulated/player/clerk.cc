#include "system/lottery/simulated/player/clerk.h"

#include <array>

#include "system/lottery/protocol/player_events.h"
#include "system/probe/probe.h"

namespace lottery {

env::awaitable<void> Clerk::live() {
  while (has_time()) {
    if (name_.empty() || browser_.path() == "/sign-in" || browser_.hears("need a second factor")) {
      co_await join();
    }
    co_await pause(2000);
    co_await look();
    if (browser_.status() == 403 || one_of(6) == 0) {
      constexpr std::array kRoles{"manager", "manager", "support", "none"};
      const char* const role = any_of(kRoles);
      co_await get_role(name_, role);
    }
    if (browser_.status() == 200 && one_of(2) == 0) {
      co_await act();
    }
  }
}

env::awaitable<void> Clerk::join() {
  name_ = new_name();
  browser_ = start_browser(name_);
  std::string name = name_;
  co_await enter(&browser_, std::move(name));
  co_await buy_a_ticket();
  co_await turn_factor_on(&browser_);
}

env::awaitable<void> Clerk::buy_a_ticket() {
  co_await browser_.open("/");
  std::optional<HeardForm> form = browser_.form("/buy");
  draw_ = form ? field(form->fields, "draw") : "";
  for (int step = 0; step < 2 && form; ++step) {
    rpc::HttpRequest request = request_of(*form);
    co_await browser_.browse(std::move(request));
    form = browser_.form(browser_.path() + "/pay", {{"card", "tok_visa"}});
  }
}

// Follows a link of the page, or types a name.
env::awaitable<void> Clerk::look() {
  const std::string search = "/staff?q=";
  std::vector<std::string> targets = browser_.links(search);
  if (targets.empty() || one_of(4) == 0) {
    targets = {search + name_, search + any_of(std::array{"", "nobody", "p0.0", "w0.0"})};
    for (const std::string& customer : options_.customers) {
      targets.push_back(search + customer);
    }
  }
  const std::string target = any_of(targets);
  const ClerkAsked asked{name_, "look", target.substr(search.size())};
  env_.emit(asked);
  co_await browser_.open(target);
  const char* const refusal = "Your role does not allow this.";
  const ClerkAnswered answered{name_, browser_.hears("Waiting for staff") ? "Done"
                                      : browser_.hears(refusal)           ? refusal
                                                                          : ""};
  env_.emit(answered);
}

// Rules concern everybody, so they are changed less often.
env::awaitable<void> Clerk::act() {
  const bool may_change_rules = one_of(4) == 0;
  std::vector<HeardForm> forms = browser_.page().forms;
  std::erase_if(forms, [may_change_rules](const HeardForm& form) {
    return !form.action.starts_with("/staff/") ||
           (form.action == "/staff/rule" && !may_change_rules);
  });
  if (forms.empty()) {
    co_return;
  }
  HeardForm form = any_of(forms);
  Fields& fields = form.fields;
  if (form.action == "/staff/correct") {
    fields["id"] = draw_;
    fields["notice"] = "Prizes are paid until New Year's Eve.";
  } else if (form.action == "/staff/decide" && one_of(2) == 0) {
    fields.erase("value");
  } else if (form.action == "/staff/balance") {
    fields["amount"] = "0.25";
  }
  co_await send(form);
  if (resends()) {
    co_await send(form);
  }
  if (field(fields, "value") == "yes" && field(fields, "mark") != "verified") {
    co_await pause(1000);
    fields["value"] = "no";
    co_await send(form);
  }
}

env::awaitable<void> Clerk::send(HeardForm form) {
  form.fields["reason"] = "case " + std::to_string(++forms_sent_);
  const ClerkAsked asked{name_, form.action.substr(form.action.rfind('/') + 1),
                         field(form.fields, "id"), field(form.fields, "value"),
                         field(form.fields, "reason")};
  env_.emit(asked);
  rpc::HttpRequest request = request_of(form);
  co_await browser_.exchange(std::move(request));
  if (const std::optional<HeardForm> confirmation = browser_.form(form.action);
      confirmation && browser_.hears("New balance")) {
    request = request_of(*confirmation);
    co_await browser_.exchange(std::move(request));
  }
  const ClerkAnswered answered{name_,
                               browser_.hears("Give this code to") ? "Done" : browser_.message()};
  env_.emit(answered);
  probe::hit_if<"clerk.form_was_accepted">(answered.message.starts_with("Done"));
  probe::hit_if<"clerk.had_lost_the_role">(answered.message.starts_with("Your role"));
  probe::hit_if<"clerk.was_concerned">(answered.message.starts_with("This concerns yourself"));
}

}  // namespace lottery
