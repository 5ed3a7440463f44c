#include "system/rpc/websocket.h"

#include <gtest/gtest.h>

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "system/env/async.h"
#include "tests/support/sim_machines.h"

namespace {

using namespace std::chrono_literals;
const env::Endpoint kLiveServer{"right", 80};

struct Talk {
  std::vector<std::string> heard;
  std::string user;
  bool over = false;
  std::unique_ptr<rpc::WebSocket> socket;
};

// Repeats what it hears.
env::awaitable<void> echo(env::Env* env, Talk* talk, env::Stream stream, rpc::HttpRequest request) {
  talk->user = request.header("x-user");
  env::Result<rpc::WebSocket> socket =
      co_await rpc::accept_websocket(std::move(stream), std::move(request));
  if (!socket) {
    co_return;
  }
  talk->socket = std::make_unique<rpc::WebSocket>(std::move(*socket));
  talk->socket->expect_life(*env, 10s);
  for (;;) {
    const env::Result<std::string> text = co_await talk->socket->read();
    if (!text) {
      break;
    }
    talk->heard.push_back(*text);
    const std::string answer = "<" + *text + ">";
    co_await talk->socket->write(answer);
  }
  talk->over = true;
}

env::awaitable<rpc::HttpResponse> plain(rpc::HttpRequest) {
  co_return rpc::json_response(200, "{}");
}

env::awaitable<void> talk_to(env::Env* env, std::string target, std::vector<std::string> texts,
                             Talk* talk) {
  env::Endpoint server = kLiveServer;
  rpc::Headers headers{{"x-user", "ann"}};
  env::Result<rpc::WebSocket> socket = co_await rpc::connect_websocket(
      *env, std::move(server), std::move(target), std::move(headers), 2s);
  if (!socket) {
    talk->over = true;
    co_return;
  }
  talk->socket = std::make_unique<rpc::WebSocket>(std::move(*socket));
  for (const std::string& text : texts) {
    co_await talk->socket->write(text);
  }
  for (;;) {
    const env::Result<std::string> text = co_await talk->socket->read();
    if (!text) {
      break;
    }
    talk->heard.push_back(*text);
  }
  talk->over = true;
}

env::awaitable<void> say_goodbye(rpc::WebSocket* socket, bool* done) {
  co_await socket->close(rpc::CloseCode::going_away);
  *done = true;
}

class WebSocketTest : public ::testing::Test {
 protected:
  WebSocketTest() {
    rpc::Upgrade live{"/live", [this](env::Stream stream, rpc::HttpRequest request) {
                        return echo(&machines_.right(), &server_, std::move(stream),
                                    std::move(request));
                      }};
    rpc::serve_http(machines_.right(), 80, &plain, std::move(live));
  }
  ~WebSocketTest() override {  // a socket must end before its machine
    server_.socket.reset();
    client_.socket.reset();
  }
  void start(std::string target, std::vector<std::string> texts) {
    env::spawn(machines_.left(),
               talk_to(&machines_.left(), std::move(target), std::move(texts), &client_));
    machines_.run(1s);
  }

  Talk server_;
  Talk client_;
  support::SimMachines machines_;
};

TEST_F(WebSocketTest, CarriesTextsBothWays) {
  const std::string large(40'000, 'x');
  start("/live", {"hello", large, ""});
  EXPECT_EQ(server_.user, "ann");
  EXPECT_EQ(server_.heard, (std::vector<std::string>{"hello", large, ""}));
  EXPECT_EQ(client_.heard, (std::vector<std::string>{"<hello>", "<" + large + ">", "<>"}));
  EXPECT_FALSE(client_.over);
}

TEST_F(WebSocketTest, OtherPathsAreNotUpgraded) {
  start("/other", {"hello"});
  EXPECT_TRUE(client_.over);
  EXPECT_TRUE(client_.heard.empty());
}

TEST_F(WebSocketTest, ATextBeyondTheLimitEndsTheConnection) {
  start("/live", {std::string(rpc::kMessageLimit_bytes + 1, 'x')});
  EXPECT_TRUE(server_.over);
  EXPECT_TRUE(server_.heard.empty());
  EXPECT_TRUE(client_.over);
}

TEST_F(WebSocketTest, GoodbyeEndsBothSides) {
  start("/live", {"hello"});
  bool done = false;
  env::spawn(machines_.right(), say_goodbye(server_.socket.get(), &done));
  machines_.run(1s);
  EXPECT_TRUE(done);
  EXPECT_TRUE(server_.over);
  EXPECT_TRUE(client_.over);
}

// The client never pings, so the server hears nothing, although the client is well.
TEST_F(WebSocketTest, EndsWithoutASignOfLife) {
  start("/live", {"hello"});
  machines_.run(8s);
  EXPECT_FALSE(server_.over);
  machines_.run(2s);
  EXPECT_TRUE(server_.over);
}

env::awaitable<void> ping_now_and_then(env::Env* env, rpc::WebSocket* socket) {
  for (int i = 0; i < 5; ++i) {
    co_await env::sleep_for(*env, 6s);
    co_await socket->ping();
  }
}

TEST_F(WebSocketTest, APingIsAnsweredWithASignOfLife) {
  start("/live", {"hello"});
  env::spawn(machines_.right(), ping_now_and_then(&machines_.right(), server_.socket.get()));
  machines_.run(35s);
  EXPECT_FALSE(server_.over);
  machines_.run(10s);
  EXPECT_TRUE(server_.over);
}

}  // namespace
