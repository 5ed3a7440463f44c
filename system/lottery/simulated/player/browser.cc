#include "system/lottery/simulated/player/browser.h"

#include <algorithm>

#include "system/lottery/protocol/player_events.h"
#include "system/lottery/simulated/client/page.h"
#include "system/lottery/web/forms.h"
#include "system/probe/probe.h"
#include "system/rpc/codec.h"

namespace lottery {

rpc::HttpRequest request_of(const HeardForm& form) {
  rpc::HttpRequest request{"POST", form.action};
  for (const auto& [name, value] : form.fields) {
    request.body += (request.body.empty() ? "" : "&") + name + "=" + encoded(value);
  }
  return request;
}

env::awaitable<void> Browser::exchange(rpc::HttpRequest request) {
  constexpr env::Duration kPagePatience = std::chrono::seconds(20);
  request.headers.emplace("accept", "text/html");
  request.headers.emplace("x-forwarded-for", own_ip_);
  for (const auto& [name, value] : cookies_) {
    request.headers["cookie"].append(name).append("=").append(value).append("; ");
  }
  path_ = request.target.substr(0, request.target.find('?'));
  address_ = request.target;
  const PlayerAsked asked{user_, request.method, path_};
  env_->emit(asked);
  rpc::HttpClient client(*env_, edges_.at(env_->random("player") % edges_.size()));
  env::Result<rpc::HttpResponse> response =
      co_await client.request(std::move(request), kPagePatience);
  response_ = response ? std::move(*response) : rpc::HttpResponse();
  const std::string cookie = response_.header("set-cookie");
  for (const auto& [name, value] : parse_cookies(cookie.substr(0, cookie.find(';')))) {
    cookies_.insert_or_assign(name, value);
    if (cookie.find("Max-Age=0") != std::string::npos) {
      cookies_.erase(name);
    }
  }
  const bool is_page = response_.header("content-type").starts_with("text/html");
  page_ = is_page ? read_aloud(response_.body) : HeardPage();
}

env::awaitable<void> Browser::browse(rpc::HttpRequest request) {
  do {
    co_await exchange(std::move(request));
    request = {"GET", response_.header("location"), {}, {}};
  } while (status() == 303 && request.target.starts_with('/'));
}

env::awaitable<void> Browser::submit_by_script(rpc::HttpRequest request) {
  PageScript& model = PageScript::shared();
  const std::int64_t page = model.open({});
  const auto last_effect = [&](const char* type, std::string text) {
    const auto random = static_cast<std::int64_t>(env_->random("player") >> 32U);
    return model.step(page, {type, 0, random, std::move(text)}).effects.back();
  };
  request.headers.emplace(kScriptHeader, "1");
  const std::string key = request.target;
  PageEffect next = last_effect("pressed", rpc::encode(PageWish{"form", key}));
  while (next.type == "request") {
    co_await exchange(request);
    next = last_effect("form_answered",
                       rpc::encode(PageAnswer{key, status(), false, hears("You are in line")}));
    if (next.type != "finished") {
      probe::hit<"player.script_sent_a_form_again">();
      const std::chrono::milliseconds pause(next.type == "line" ? 2000 : next.offset);
      co_await env::sleep_for(*env_, pause);
      next = last_effect("go_on", key);
    }
  }
  model.close(page);
  if (const std::string location = response_.header("location"); location.starts_with('/')) {
    co_await open(location);
  }
}

env::awaitable<void> Browser::open(std::string_view target) {
  return browse({"GET", std::string(target), {}, {}});
}

env::awaitable<void> Browser::submit_at(const char* target, const char* action, Fields typed) {
  co_await open(target);
  if (const std::optional<HeardForm> filled = form(action, std::move(typed))) {
    rpc::HttpRequest request = request_of(*filled);
    co_await exchange(std::move(request));
  }
}

std::optional<HeardForm> Browser::form(std::string_view action, Fields typed) const {
  const auto found = std::find_if(page_.forms.rbegin(), page_.forms.rend(),
                                  [action](const HeardForm& it) { return it.action == action; });
  if (found == page_.forms.rend()) {
    return std::nullopt;
  }
  typed.insert(found->fields.begin(), found->fields.end());
  return HeardForm{found->action, std::move(typed)};
}

std::vector<std::string> Browser::links(std::string_view begin) const {
  const std::string& text = page_.text;
  const std::string wanted = std::string("[").append(begin);
  std::vector<std::string> targets;
  for (std::size_t at = text.find(wanted); at != std::string::npos; at = text.find(wanted, at)) {
    ++at;
    targets.push_back(text.substr(at, text.find(']', at) - at));
  }
  return targets;
}

std::string Browser::message() const {
  if (const std::size_t at = page_.text.find("Alert: "); at != std::string::npos) {
    const std::string alert = page_.text.substr(page_.text.find(' ', at) + 1);
    return alert.substr(0, alert.find('\n'));
  }
  const std::string location = response_.header("location");
  const Fields query = parse_form(location.substr(location.find('?') + 1));
  return field(query, "said") + field(query, "told");
}

std::string Browser::login() const {
  const auto found = std::ranges::find_if(cookies_, [](const auto& cookie) {
    return cookie.first.find("session-") != std::string::npos;
  });
  return found == cookies_.end() ? "" : found->second;
}

}  // namespace lottery
