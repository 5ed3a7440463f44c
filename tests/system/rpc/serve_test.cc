// Draining a server: what was accepted is answered, what waits is closed.
#include "system/rpc/serve.h"

#include <gtest/gtest.h>

#include <optional>

#include "system/rpc/http.h"
#include "tests/support/sim_machines.h"

namespace {

using namespace std::chrono_literals;
using Answer = std::optional<env::Result<rpc::HttpResponse>>;
const env::Endpoint kServer{"right", 80};

env::awaitable<rpc::HttpResponse> answer_late(env::Env* env, env::Duration after) {
  co_await env::sleep_for(*env, after);
  co_return rpc::json_response(200, "{}");
}

env::awaitable<void> ask(rpc::HttpClient* client, Answer* answer) {
  rpc::HttpRequest request;
  request.method = "GET";
  request.target = "/";
  *answer = co_await client->request(std::move(request), 20s);
}

env::awaitable<void> drain(rpc::Server* server, env::Instant deadline, std::optional<bool>* all) {
  *all = co_await server->drain(deadline);
}

class Draining : public ::testing::Test {
 protected:
  void serve(env::Duration takes) {
    server = rpc::serve_http(
        right, 80, [this, takes](rpc::HttpRequest) { return answer_late(&right, takes); });
  }
  Answer& begin(rpc::HttpClient& client) {
    answers.push_back(std::make_unique<Answer>());
    env::spawn(machines.left(), ask(&client, answers.back().get()));
    machines.run(100ms);
    return *answers.back();
  }

  support::SimMachines machines;
  env::Env& right = machines.right();
  rpc::ServerPtr server;
  std::vector<std::unique_ptr<Answer>> answers;
  rpc::HttpClient first{machines.left(), kServer};
  rpc::HttpClient second{machines.left(), kServer};
  std::optional<bool> all_ended;
};

TEST_F(Draining, ARequestThatHasArrivedIsAnsweredAndAnIdleConnectionIsClosed) {
  serve(1s);
  begin(first);
  machines.run(2s);  // answered: the connection waits for the next request
  Answer& late = begin(second);
  env::spawn(right, drain(server.get(), right.now() + 10s, &all_ended));
  machines.run(500ms);
  EXPECT_FALSE(late.has_value());
  EXPECT_FALSE(all_ended.has_value());
  machines.run(3s);
  ASSERT_TRUE(late && *late);
  EXPECT_EQ((**late).status, 200);
  EXPECT_EQ(all_ended, true);
}

TEST_F(Draining, NothingNewIsTaken) {
  serve(1ms);
  env::spawn(right, drain(server.get(), right.now() + 10s, &all_ended));
  machines.run(10ms);
  EXPECT_EQ(all_ended, true);
  const Answer& refused = begin(first);
  machines.run(3s);
  ASSERT_TRUE(refused && !*refused);
  EXPECT_FALSE(first.may_have_been_sent());
}

TEST_F(Draining, TheDeadlineCutsOffWhatTakesTooLong) {
  serve(15s);
  const Answer& cut_off = begin(first);
  env::spawn(right, drain(server.get(), right.now() + 2s, &all_ended));
  machines.run(1s);
  EXPECT_FALSE(all_ended.has_value());
  machines.run(5s);
  EXPECT_EQ(all_ended, false);
  ASSERT_TRUE(cut_off.has_value());
  EXPECT_FALSE(*cut_off);
}

// The last answer must not be overtaken by the end of the process.
TEST_F(Draining, TheAnswerArrivesAlthoughTheProcessEndsAtOnce) {
  serve(1s);
  const Answer& last = begin(first);
  env::spawn(right, drain(server.get(), right.now() + 10s, &all_ended));
  while (!all_ended && machines.world().step()) {
  }
  machines.right_host().stop(simnet::StopKind::exit);
  machines.run(1s);
  ASSERT_TRUE(last && *last);
  EXPECT_EQ((**last).status, 200);
}

}  // namespace
