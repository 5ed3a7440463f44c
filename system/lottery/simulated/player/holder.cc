#include "system/lottery/simulated/player/holder.h"

#include <algorithm>
#include <sstream>

#include "system/lottery/simulated/player/authenticator.h"
#include "system/probe/probe.h"

namespace lottery {
namespace {

constexpr std::pair<const char*, const char*> kRefusalWords[]{
    {"Name and password do not fit", "password"},
    {"Name and code do not fit", "recovery code"},
    {"Please enter the code that your app", "one-time code"},
    {"This is not the code for this key", "one-time code"},
    {"Somebody has this name already", "name"},
    {"Too many wrong passwords", "attempt"},
    {"Too many wrong codes", "attempt"}};

std::vector<std::string> recovery_codes_in(const std::string& page) {
  std::vector<std::string> codes;
  std::istringstream lines(page);
  for (std::string line; std::getline(lines, line);) {
    if (std::ranges::count(line, '-') == 3 && line.find(' ') == std::string::npos) {
      codes.push_back(line);
    }
  }
  return codes;
}

// Null: the answer does not say what has happened.
std::optional<AccountAnswered> answer_to(const AccountAsked& asked, const Browser& browser) {
  AccountAnswered answer{asked.user, asked.request};
  if (browser.status() == 303 && browser.login() != asked.login) {
    answer.login = browser.login();
    return answer;
  }
  if (browser.hears("Your recovery codes")) {
    answer.recovery_codes = recovery_codes_in(browser.page().text);
    return answer;
  }
  for (const auto& [words, refused] : kRefusalWords) {
    if (browser.hears(words)) {
      answer.refused = refused;
      return answer;
    }
  }
  return std::nullopt;
}

// To the end of the list, where the latest one stands, or to its front.
void rank(std::vector<std::string>& known, const std::string& one, bool is_latest) {
  if (!one.empty()) {
    std::erase(known, one);
    known.insert(is_latest ? known.end() : known.begin(), one);
  }
}

}  // namespace

env::awaitable<void> Holder::live() {
  env::spawn(env_, use(start_browser(name_)));
  return use(start_browser(name_));
}

env::awaitable<void> Holder::use(Browser browser) {
  while (has_time()) {
    co_await pause(4000);
    if (!stolen_.empty() && one_of(3) == 0) {
      Browser thief = any_of(stolen_);
      co_await look(&thief);
    }
    co_await look(&browser);
    std::optional<HeardForm> form;
    if (browser.status() == 200) {
      form = any_of(browser.page().forms);
    } else if (!recovery_codes_.empty() && one_of(3) == 0) {
      co_await browser.open("/recover");
      form = browser.form("/recover");
    } else {
      co_await browser.open("/sign-in");
      form = browser.form(has_account_ && one_of(10) != 0 ? "/sign-in" : "/sign-up");
    }
    if (form) {
      co_await submit(&browser, std::move(*form));
    }
  }
}

env::awaitable<void> Holder::look(Browser* browser) {
  const AccountAsked asked{name_, requests_++, "who", browser->login()};
  env_.emit(asked);
  rpc::HttpRequest request{"GET", "/security"};
  co_await browser->exchange(std::move(request));
  if (browser->status() == 200 || browser->status() == 303) {
    const AccountAnswered answer{name_, asked.request, browser->status() == 200 ? "" : "sign-in"};
    env_.emit(answer);
  }
}

// At the same time the form may be sent again, or another tab sends any form of the page.
env::awaitable<void> Holder::submit(Browser* browser, HeardForm form) {
  Filled filled = fill_in(*browser, std::move(form));
  if (resends()) {
    Filled other = one_of(2) == 0 ? filled : fill_in(*browser, any_of(browser->page().forms));
    env::spawn(env_, send_soon(*browser, std::move(other)));
  }
  return send(browser, std::move(filled));
}

env::awaitable<void> Holder::send_soon(Browser browser, Filled filled) {
  co_await pause(400);
  co_await send(&browser, std::move(filled));
}

env::awaitable<void> Holder::send(Browser* browser, Filled filled) {
  AccountAsked& asked = filled.asked;
  asked.request = requests_++;
  env_.emit(asked);
  rpc::HttpRequest request = request_of(filled.form);
  co_await browser->exchange(std::move(request));
  const std::optional<AccountAnswered> answer = answer_to(asked, *browser);
  if (answer) {
    env_.emit(*answer);
    if (!answer->login.empty()) {
      stolen_.push_back(*browser);
    }
  }
  learn(asked, answer.value_or(AccountAnswered()));  // without an answer they hope for the best
  has_account_ = has_account_ || answer.has_value();
  if (browser->response().header("location") == "/welcome") {
    co_await read_first_codes(browser);
  }
}

env::awaitable<void> Holder::read_first_codes(Browser* browser) {
  co_await pause(2000);
  const AccountAsked asked{name_, requests_++, "welcome", browser->login()};
  env_.emit(asked);
  rpc::HttpRequest request{"GET", "/welcome"};
  co_await browser->exchange(std::move(request));
  const std::optional<AccountAnswered> answer = answer_to(asked, *browser);
  if (answer) {
    probe::hit<"holder.got_codes_at_sign_up">();
    env_.emit(*answer);
    learn(asked, *answer);
  }
}

Holder::Filled Holder::fill_in(const Browser& browser, HeardForm form) {
  const std::string deed = form.action.substr(form.action.rfind('/') + 1);
  Filled filled{std::move(form), {name_, 0, deed, browser.login()}};
  Fields& fields = filled.form.fields;
  AccountAsked& asked = filled.asked;
  fields["name"] = name_;
  if (deed == "sign-up") {
    fields["password"] = asked.password = asked.new_password = kPassword;
  } else if (fields.contains("password")) {
    fields["password"] = asked.password = one_of(12) == 0 ? "a wrong guess" : recall(passwords_);
    if (asked.password.starts_with("b\u00e4") && one_of(3) == 0) {  // at another keyboard
      fields["password"].replace(1, 2, "a\u0308");
    }
  }
  if (fields.contains("new_password")) {
    fields["new_password"] = asked.new_password =
        "b\u00e4ttery number " + std::to_string(env_.random("player"));
  }
  if (deed == "recover") {
    asked.recovery_code = recall(recovery_codes_);
    fields["code"] = asked.recovery_code;
    std::ranges::replace(fields["code"], '-', one_of(2) == 0 ? '-' : ' ');
  } else if (fields.contains("code")) {
    add_one_time_code(browser, filled);
  }
  return filled;
}

// Mostly the first code that is still good; else any near this time, or none.
void Holder::add_one_time_code(const Browser& browser, Filled& filled) {
  const bool is_new = filled.asked.deed == "factor";
  const std::string key = is_new ? offered_key(browser) : recall(keys_);
  const std::int64_t now = code_step_now(env_);
  const std::int64_t step = one_of(4) == 0
                                ? now - 2 + static_cast<std::int64_t>(one_of(5))
                                : std::clamp(is_new ? 0 : used_step_ + 1, now - 1, now + 1);
  const std::string code = key.empty() || one_of(10) == 0 ? "" : authenticator_code(key, step);
  if (!code.empty()) {
    filled.form.fields["code"] = code;
    filled.asked.factor = key;
    filled.asked.code_step = step;
  }
}

std::string Holder::recall(const std::vector<std::string>& known) {
  return known.empty() ? "" : one_of(5) == 0 ? any_of(known) : known.back();
}

void Holder::learn(const AccountAsked& asked, const AccountAnswered& answer) {
  probe::hit_if<"holder.was_locked_out">(answer.refused == "attempt");
  probe::hit_if<"holder.recovered_the_account">(asked.deed == "recover" && !answer.login.empty());
  probe::hit_if<"holder.turned_the_factor_on">(asked.deed == "factor" && !answer.login.empty());
  if (answer.refused == "password") {
    rank(passwords_, asked.password, false);
  }
  if (one_of(2) == 0) {  // else they forget to cross it out
    rank(recovery_codes_, asked.recovery_code, false);
  }
  if (!answer.refused.empty()) {
    return;
  }
  rank(passwords_, asked.new_password, true);
  rank(keys_, asked.factor, true);
  used_step_ = asked.factor.empty() ? used_step_ : asked.code_step;
  recovery_codes_.insert(recovery_codes_.end(), answer.recovery_codes.begin(),
                         answer.recovery_codes.end());
}

}  // namespace lottery
