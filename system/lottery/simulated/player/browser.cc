#include "system/lottery/simulated/player/browser.h"

#include <algorithm>

#include "system/lottery/protocol/player_events.h"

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
  request.headers.emplace("x-forwarded-for", address_);
  for (const auto& [name, value] : cookies_) {
    request.headers["cookie"].append(name).append("=").append(value).append("; ");
  }
  path_ = request.target.substr(0, request.target.find('?'));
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
