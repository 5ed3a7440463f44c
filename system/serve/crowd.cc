#include "system/serve/crowd.h"

#include <filesystem>
#include <utility>

#include "system/env/async.h"
#include "system/lottery/protocol/protocol.h"
#include "system/rpc/parse.h"
#include "system/serve/data_folder.h"

namespace serve {
namespace {

const env::Endpoint kSite{"site", lottery::kHttpPort};
constexpr env::Duration kPatience = std::chrono::seconds(30);  // of one who signs up
constexpr int kDoors = 16;                                     // users who sign up at a time

rpc::HttpRequest request_for(std::string method, std::string target, std::string body = {}) {
  return {std::move(method), std::move(target), {}, std::move(body)};
}

// The text between two marks; empty when they are not there.
std::string between(const std::string& text, const std::string& begin, char end) {
  const std::size_t at = text.find(begin);
  return at == std::string::npos
             ? std::string()
             : text.substr(at + begin.size(),
                           text.find(end, at + begin.size()) - at - begin.size());
}

}  // namespace

struct Crowd::User {
  User(real::Loop& io, real::Network& network, real::RealOptions options)
      : env(io, network, std::move(options)) {}

  real::RealEnv env;
  std::shared_ptr<lottery::Client> browser;
};

Crowd::Crowd(real::Loop& io, CrowdOptions options)
    : io_(io),
      options_(std::move(options)),
      begins_(std::chrono::steady_clock::now().time_since_epoch()) {
  network_.add_remote(kSite, options_.address);
  const std::string crowd = new_secret().substr(0, 8);  // other users than last time
  for (std::int64_t i = 0; i < options_.users; ++i) {
    const std::string name = "load-" + crowd + "-" + std::to_string(i + 1);
    const std::string folder = options_.folder + "/" + std::to_string(i + 1);
    std::filesystem::create_directories(folder);
    real::RealOptions here{name, folder,
                           [this](std::string_view host, const env::EventRef& event) {
                             heard(std::string(host), event);
                           },
                           [this](std::string_view why) { fail(std::string(why)); }};
    users_.push_back(std::make_unique<User>(io, network_, std::move(here)));
  }
  env::spawn(users_.front()->env, open_doors());
}

Crowd::~Crowd() { io_.end(); }

std::vector<std::string> Crowd::names() const {
  std::vector<std::string> names;
  for (const auto& user : users_) {
    names.emplace_back(user->env.host_name());
  }
  return names;
}

void Crowd::fail(std::string why) {
  failure_ = failure_.empty() ? std::move(why) : failure_;
  io_.stop();
}

void Crowd::heard(const std::string& host, const env::EventRef& event) {
  if (options_.observer) {
    options_.observer(host, event);
  }
  if (event.as<lottery::UserDone>() != nullptr && ++done_ == options_.users) {
    io_.stop();
  }
}

// Learns which draws there are, and what the form for new users needs.
env::awaitable<void> Crowd::open_doors() {
  rpc::HttpClient client(users_.front()->env, kSite);
  rpc::HttpRequest request = request_for("GET", "/sign-in");
  const env::Result<rpc::HttpResponse> form =
      co_await client.request(std::move(request), kPatience);
  request = request_for("GET", "/v1/calendar");
  const env::Result<rpc::HttpResponse> calendar =
      co_await client.request(std::move(request), kPatience);
  const rpc::Json told =
      calendar && calendar->status == 200 ? rpc::try_parse(calendar->body) : rpc::Json();
  if (!form || !told.is_object() || !told.contains("every_us")) {
    fail("there is no lottery of `drawproof serve` at that address" +
         (form ? std::string() : ": " + form.error().message()));
    co_return;
  }
  token_ = between(form->body, "name=\"token\" value=\"", '"');
  const auto every = std::chrono::microseconds(told.at("every_us").get<std::int64_t>());
  const std::string name = told.at("name").get<std::string>() + "-";
  const std::int64_t next = told.at("next").get<std::int64_t>();
  for (std::int64_t i = 0; i <= options_.lasts / every + 2; ++i) {
    draws_.push_back(name + std::to_string(next + i));
  }
  for (int i = 0; i < kDoors; ++i) {
    env::spawn(users_.front()->env, let_in());
  }
}

env::awaitable<void> Crowd::let_in() {
  while (next_ < users_.size()) {
    const std::size_t number = next_++;
    User* user = users_[number].get();
    std::string cookie = co_await sign_up(user);
    if (cookie.empty()) {
      fail("the lottery takes no new users");
      co_return;
    }
    ++here_;
    lottery::ClientOptions browser;
    browser.user = user->env.host_name();
    browser.edges = {{kSite}};
    browser.draws = draws_;
    browser.sku = lottery::kLucky;
    Person person = this->person(number, user->env);
    browser.arrives_after = begins_ + person.arrives_after;
    browser.intents = std::move(person.intents);
    browser.headers = {{"cookie", std::move(cookie)}};
    browser.on_answer = options_.on_answer;
    user->browser = lottery::Client::start(user->env, std::move(browser));
  }
}

// Tries again while servers fail: whoever has signed up already is then signed in.
env::awaitable<std::string> Crowd::sign_up(User* user) {
  const env::Instant until = user->env.now() + kPatience;
  while (user->env.now() < until) {
    rpc::HttpClient client(user->env, kSite);
    rpc::HttpRequest request = request_for("POST", "/sign-up",
                                           "name=" + std::string(user->env.host_name()) +
                                               "&password=a+simulated+user&token=" + token_);
    const env::Result<rpc::HttpResponse> answer =
        co_await client.request(std::move(request), until - user->env.now());
    if (answer && answer->status == 303 && answer->headers.contains("set-cookie")) {
      co_return between(answer->headers.at("set-cookie"), "", ';');
    }
    co_await env::sleep_for(user->env, std::chrono::milliseconds(300));
  }
  co_return std::string();
}

Person Crowd::person(std::size_t number, env::Env& env) const {
  return options_.people.empty() ? Person{{}, wishes(env)} : options_.people.at(number);
}

std::vector<lottery::Intent> Crowd::wishes(env::Env& env) const {
  std::vector<lottery::Intent> intents;
  const auto chance = [&env](std::uint64_t percent) { return env.random("load") % 100 < percent; };
  const auto lasts = std::chrono::duration_cast<std::chrono::milliseconds>(options_.lasts);
  const auto longest_ms = static_cast<std::uint64_t>(2 * options_.pause_ms);
  for (std::int64_t begins_ms = 0; begins_ms < lasts.count();) {
    lottery::Intent intent;
    intent.number = static_cast<std::int64_t>(intents.size()) + 1;
    intent.think_ms = static_cast<std::int64_t>(env.random("load") % longest_ms);
    begins_ms += intent.think_ms;
    if (chance(10)) {
      intent.press_again_ms = 50;
    }
    lottery::Try& first = intent.tries.front();
    first.declined = chance(5);
    first.act = chance(10) ? lottery::Act::cancel : lottery::Act::pay;
    if (chance(10)) {
      first.press_again_ms = 50;
    }
    if (first.declined) {
      intent.tries.push_back({});
    }
    intents.push_back(std::move(intent));
  }
  return intents;
}

}  // namespace serve
