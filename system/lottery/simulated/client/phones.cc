#include "system/lottery/simulated/client/phones.h"

#include <algorithm>

#include "system/lottery/page/assets.h"
#include "system/lottery/protocol/announcements.h"
#include "system/lottery/protocol/page_events.h"
#include "system/lottery/protocol/protocol.h"
#include "system/lottery/protocol/push.h"
#include "system/probe/probe.h"

namespace lottery {
namespace {

constexpr env::Duration kConnectTimeout = std::chrono::seconds(6);
constexpr std::size_t kCurious = 10;  // one phone in so many asks about another user

std::vector<std::string> topics_of(const std::string& user, const std::vector<std::string>& draws) {
  std::vector<std::string> topics;
  for (const std::string& draw : draws) {
    topics.push_back(draw_topic(draw));
  }
  topics.push_back(user_topic(user));
  topics.emplace_back(kHereTopic);
  return topics;
}

}  // namespace

Phones::Phones(env::Env& env, PhonesOptions options)
    : env_(env),
      options_(std::move(options)),
      edges_(env, options_.edges, traffic::Spread::by_distance),
      alarm_set_(env) {}

std::shared_ptr<Phones> Phones::start(env::Env& env, PhonesOptions options) {
  auto phones = std::make_shared<Phones>(env, std::move(options));
  env::spawn(env, phones->keep_time());
  std::string before;
  for (const std::string& user : phones->options_.users) {
    std::vector<std::string> topics = topics_of(user, phones->options_.draws);
    if (phones->phones_.size() % kCurious ==
        1) {  // what his neighbour wins is none of his business
      topics.push_back(user_topic(before));
    }
    before = user;
    Phone phone;
    phone.user = user;
    phone.page = phones->script_.open(topics);
    phones->phones_.push_back(std::move(phone));
    const PageOpened opened{user};
    env.emit(opened);
    phones->happens(phones->phones_.size() - 1, "started");
  }
  return phones;
}

void Phones::happens(std::size_t phone, std::string type, std::string text) {
  PageEvent event{std::move(type), env_.now().time_since_epoch() / std::chrono::milliseconds(1),
                  static_cast<std::int64_t>(env_.random("phone") >> 32), std::move(text)};
  const PageStep step = script_.step(phones_[phone].page, event);
  for (const PageEffect& effect : step.effects) {
    carry_out(phone, effect);
  }
  wake_at(phone, step.wake_ms);
}

void Phones::carry_out(std::size_t phone, const PageEffect& effect) {
  Phone& self = phones_[phone];
  if (effect.type == "connect") {
    const PageCalls calls{self.user};
    env_.emit(calls);
    env::spawn(env_, connect(phone));
  } else if (effect.type == "disconnect") {
    probe::hit<"phone.heard_nothing">();
    self.connection->socket.cut();
  } else if (effect.type == "send") {
    self.connection->queue.push_back(effect.text);
    if (!self.connection->sending) {
      env::spawn(env_, send(self.connection));
    }
  } else {
    const PageShowed showed{self.user,     effect.topic, effect.epoch,
                            effect.offset, effect.anew,  effect.text};
    env_.emit(showed);
  }
}

void Phones::wake_at(std::size_t phone, std::int64_t ms) {
  Phone& self = phones_[phone];
  const env::Instant soon = env_.now() + std::chrono::milliseconds(1);
  const env::Instant at = std::max(soon, env::Instant(std::chrono::milliseconds(ms)));
  // A page that was heard again wants to be woken later. It is asked when the earlier time comes.
  if (ms == 0 || (self.wakes != env::Instant() && self.wakes <= at)) {
    return;
  }
  alarms_.erase({self.wakes, phone});
  self.wakes = at;
  const auto alarm = alarms_.emplace(at, phone).first;
  if (alarm == alarms_.begin()) {
    alarm_set_.notify_all();
  }
}

env::awaitable<void> Phones::keep_time() {
  for (;;) {
    const env::Instant next = alarms_.empty() ? env::Instant::max() : alarms_.begin()->first;
    if (next > env_.now()) {
      co_await alarm_set_.wait_until(next);
      continue;
    }
    const std::size_t phone = alarms_.begin()->second;
    alarms_.erase(alarms_.begin());
    phones_[phone].wakes = env::Instant();
    happens(phone, "time");
  }
}

env::awaitable<void> Phones::connect(std::size_t phone) {
  const std::vector<std::size_t> order = edges_.order(phones_[phone].user);
  for (const std::size_t edge : order) {
    co_await dial(phone, edge);
    if (phones_[phone].connection != nullptr) {
      co_await listen(phone);
      break;
    }
  }
  happens(phone, "disconnected");
}

env::awaitable<void> Phones::dial(std::size_t phone, std::size_t edge) {
  const std::string user = phones_[phone].user;
  edges_.begin(edge, 1, user);
  env::Endpoint server = edges_[edge];
  using Result = traffic::Endpoints::Result;
  const bool loaded = co_await load(phone, server);
  if (!loaded) {
    edges_.end(edge, Result::not_reached);
    co_return;
  }
  std::string target(kLivePath);
  rpc::Headers headers{{std::string(kUserHeader), user}};
  env::Result<rpc::WebSocket> socket = co_await rpc::connect_websocket(
      env_, std::move(server), std::move(target), std::move(headers), kConnectTimeout);
  edges_.end(edge, socket ? Result::answered : Result::not_reached);
  if (socket) {
    phones_[phone].connection = std::make_shared<Connection>(std::move(*socket));
    const PageConnected connected{user, edges_[edge].host};
    env_.emit(connected);
  }
}

env::awaitable<void> Phones::listen(std::size_t phone) {
  const std::shared_ptr<Connection> connection = phones_[phone].connection;
  happens(phone, "connected");
  for (env::Result<std::string> text = co_await connection->socket.read(); text;
       text = co_await connection->socket.read()) {
    happens(phone, "message", std::move(*text));
  }
  phones_[phone].connection.reset();
  const PageDisconnected disconnected{phones_[phone].user};
  env_.emit(disconnected);
}

env::awaitable<bool> Phones::load(std::size_t phone, env::Endpoint edge) {
  if (phones_[phone].loaded) {
    co_return true;
  }
  rpc::HttpClient client(env_, std::move(edge));
  rpc::HttpRequest request{"GET", page_model_path()};
  request.headers.emplace(kUserHeader, phones_[phone].user);
  const env::Result<rpc::HttpResponse> script =
      co_await client.request(std::move(request), kConnectTimeout);
  phones_[phone].loaded = script && script->status == 200 && script->body == page_model();
  co_return phones_[phone].loaded;
}

env::awaitable<void> Phones::send(std::shared_ptr<Connection> connection) {
  connection->sending = true;
  while (!connection->queue.empty()) {
    const std::string text = std::move(connection->queue.front());
    connection->queue.pop_front();
    const env::error_code error = co_await connection->socket.write(text);
    if (error) {
      connection->socket.cut();
      co_return;
    }
  }
  connection->sending = false;
}

}  // namespace lottery
