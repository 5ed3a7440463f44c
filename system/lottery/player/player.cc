#include "system/lottery/player/player.h"

#include <algorithm>
#include <utility>

#include "system/env/async.h"
#include "system/lottery/protocol/events.h"
#include "system/lottery/protocol/player_events.h"
#include "system/probe/probe.h"

namespace lottery {
namespace {

constexpr env::Duration kPagePatience = std::chrono::seconds(20);
constexpr env::Duration kGlance = std::chrono::milliseconds(100);
constexpr int kOrdersMax = 6;  // of up to three tickets each, since his browser has started

std::string without_query(const std::string& target) { return target.substr(0, target.find('?')); }

}  // namespace

Player::Player(env::Env& env, PlayerOptions options) : env_(env), options_(std::move(options)) {}

std::shared_ptr<Player> Player::start(env::Env& env, PlayerOptions options) {
  auto player = std::make_shared<Player>(env, std::move(options));
  env::spawn(env, player->live());
  return player;
}

env::awaitable<void> Player::live() {
  const ClientStarted started{options_.user};
  env_.emit(started);
  std::string first = "/";
  co_await open(std::move(first));
  // He does not know whether a sign-up without an answer has worked.
  for (int tries = 0; !hears("[/account]"); ++tries) {
    co_await env::sleep_for(env_, kGlance * (10 + one_of(20) + 10 * std::min(tries, 10)));
    std::string action = tries % 2 == 0 ? "/sign-up" : "/sign-in";
    co_await enter(std::move(action));
  }
  if (one_of(2) == 0) {
    co_await set_limit();
  }
  for (int round = 0; round < kOrdersMax && has_time(); ++round) {
    env::awaitable<void> reserving = one_of(2) == 0 ? reserve_one() : reserve_several();
    co_await std::move(reserving);
    co_await env::sleep_for(env_, kGlance * one_of(30));
    if (one_of(5) != 0) {
      co_await pay();
    }
    std::string next = one_of(2) == 0 ? "/account" : "/rules";
    co_await open(std::move(next));
    co_await env::sleep_for(env_, kGlance * one_of(60));
  }
  co_await wait_for_results();
  const UserDone done{options_.user};
  env_.emit(done);
}

// His phone begins the name with a capital.
env::awaitable<void> Player::enter(std::string action) {
  std::string path = "/sign-in";
  co_await open(std::move(path));
  Fields typed{{"name", options_.user}, {"password", "correct horse battery"}};
  typed["name"].front() += 'A' - 'a';
  co_await submit(std::move(action), std::move(typed));
}

env::awaitable<void> Player::set_limit() {
  std::string path = "/limits";
  co_await open(path);
  Fields typed{{"kind", "deposits"}, {"days", "1"}, {"amount", std::to_string(3 + one_of(12))}};
  co_await submit(std::move(path), std::move(typed));
}

env::awaitable<void> Player::reserve_one() {
  std::string path = "/";
  co_await open(std::move(path));
  Fields typed{{"number", one_of(3) == 0 ? "" : favourite()}};
  path = "/buy";
  co_await submit(std::move(path), std::move(typed));
}

env::awaitable<void> Player::reserve_several() {
  std::string path = "/several";
  co_await open(path);
  Fields typed{{"numbers", favourite()}, {"lucky", std::to_string(one_of(3))}};
  co_await submit(std::move(path), std::move(typed));
}

// From the first page, as after closing the tab; or from the page that he has.
env::awaitable<void> Player::pay() {
  if (one_of(2) == 0) {
    std::string path = "/";
    co_await open(std::move(path));
    probe::hit_if<"player.found_his_ticket_again">(hears("[/basket]"));
  }
  std::string path = "/basket";
  if (hears("[/basket]")) {
    co_await open(path);
  }
  for (const HeardForm& form : page_.forms) {
    path = form.action.ends_with("/pay") ? form.action : path;
  }
  Fields typed;
  co_await submit(std::move(path), std::move(typed));
}

// Each page that he has seen may be out of date, so the last one is a new one.
env::awaitable<void> Player::wait_for_results() {
  std::string path;
  do {
    co_await env::sleep_for(env_, kGlance * (20 + one_of(30)));
    path = "/account";
    co_await open(std::move(path));
  } while (status_ != 200 || hears("Not paid yet") || hears("not drawn yet"));
  probe::hit_if<"player.has_won">(hears(" won "));
  const std::string link = "Bought [";
  std::vector<std::string> tickets;
  for (std::size_t at = page_.text.find(link); at != std::string::npos;
       at = page_.text.find(link, at)) {
    at += link.size();
    tickets.push_back(page_.text.substr(at, page_.text.find(']', at) - at));
  }
  for (const std::string& ticket : tickets) {
    co_await open(ticket);
  }
}

env::awaitable<void> Player::open(std::string path) {
  return browse({"GET", std::move(path), {}, {}}, {});
}

env::awaitable<void> Player::submit(std::string action, Fields typed) {
  const auto form = std::find_if(page_.forms.rbegin(), page_.forms.rend(),
                                 [&action](const HeardForm& it) { return it.action == action; });
  if (form == page_.forms.rend()) {
    co_return;
  }
  typed.insert(form->fields.begin(), form->fields.end());
  rpc::HttpRequest request{"POST", std::move(action), {}, {}};
  for (const auto& [name, value] : typed) {
    request.body += (request.body.empty() ? "" : "&") + name + "=" + encoded(value);
  }
  std::string key = field(typed, "key");
  if (!key.empty() && options_.resend_percent > 0 && one_of(100) < options_.resend_percent) {
    co_await browse(request, key);
    probe::hit<"player.resent_a_form">();
  }
  co_await browse(std::move(request), std::move(key));
}

env::awaitable<void> Player::browse(rpc::HttpRequest request, std::string key) {
  PlayerRead read{options_.user, {}, 0, {}, std::move(key), {}};
  read.order = request.method == "POST" ? request.target : "";
  page_ = {};
  status_ = 0;
  while (status_ == 0) {
    request.headers = {{"accept", "text/html"}};
    for (const auto& [name, value] : cookies_) {
      request.headers["cookie"].append(name).append("=").append(value).append("; ");
    }
    read.path = without_query(request.target);
    const PlayerAsked asked{options_.user, request.method, read.path};
    env_.emit(asked);
    rpc::HttpClient client(env_, options_.edges.at(one_of(options_.edges.size())));
    const env::Result<rpc::HttpResponse> response = co_await client.request(request, kPagePatience);
    if (!response) {
      co_return;
    }
    keep_cookie(response->header("set-cookie"));
    if (response->status == 303) {
      request = {"GET", response->header("location"), {}, {}};
    } else {
      status_ = response->status;
      page_ = read_aloud(response->body);
    }
  }
  probe::hit_if<"player.page_was_incomplete">(status_ == 503);
  probe::hit_if<"player.number_was_sold_out">(hears("are taken") || hears("is sold out"));
  probe::hit_if<"player.payments_were_under_way">(hears("Your payments are under way"));
  read.status = status_;
  read.text = page_.text;
  env_.emit(read);
}

void Player::keep_cookie(const std::string& header) {
  for (const auto& [name, value] : parse_cookies(header.substr(0, header.find(';')))) {
    cookies_.insert_or_assign(name, value);
  }
}

bool Player::hears(std::string_view words) const {
  return page_.text.find(words) != std::string::npos;
}

bool Player::has_time() const { return env_.now() < env::Instant(options_.until); }

std::size_t Player::one_of(std::size_t count) { return env_.random("player") % count; }

std::string Player::favourite() { return "77777" + std::to_string(one_of(3)); }

}  // namespace lottery
