// Two edges with the website in front, as people reach them: who signs out at one is signed out at
// the other, too.
#include <gtest/gtest.h>

#include "system/lottery/app/app.h"
#include "system/lottery/edge/edge.h"
#include "system/lottery/ledger/ledger_node.h"
#include "system/lottery/web/website.h"
#include "system/rpc/websocket.h"
#include "tests/system/lottery/services_world.h"
#include "tests/system/lottery/web/plain_passwords.h"

namespace lottery_test {
namespace {

struct Line {
  bool is_open = false;
  std::string told;
};

// Holds a connection for the news of Ada and of the draw until the edge ends it.
env::awaitable<void> follow(env::Env* env, env::Endpoint edge, std::string cookie,
                            std::shared_ptr<Line> line) {
  rpc::Headers headers{{"cookie", std::move(cookie)}};
  std::string path(kLivePath);
  env::Result<rpc::WebSocket> socket = co_await rpc::connect_websocket(
      *env, std::move(edge), std::move(path), std::move(headers), seconds(3));
  line->is_open = socket.has_value();
  if (socket) {
    Subscribe wanted;
    wanted.topics = {{user_topic("ada"), "", 0}, {"draw:d", "", 0}};
    const std::string text = rpc::encode(wanted);
    co_await socket->write(text);
  }
  while (line->is_open) {
    const env::Result<std::string> told = co_await socket->read();
    line->is_open = told.has_value();
    line->told += told ? *told : "";
  }
}

class SignOutTest : public testing::Test {
 protected:
  SignOutTest() {
    world.add("ledger", [](env::Env& env) { return LedgerNode::start(env, {{opening()}}); });
    world.add("app",
              [](env::Env& env) { return App::start(env, {"secret", {{1, "ledger", false}}}); });
    for (const char* name : {"edge-1", "edge-2"}) {
      world.add(name, [this](env::Env& env) {
        EdgeOptions options{
            {{{"app", kHttpPort}}}, {}, {{1, "ledger", false}}, "here", "secret", nullptr};
        WebsiteOptions site{"secret", six_digits(60'000'000), false};
        options.front = std::make_shared<Website>(
            env, std::move(site),
            std::make_shared<Registry>(env, RegistryOptions{"secret", "factors"}, passwords));
        return Edge::start(env, std::move(options));
      });
    }
    world.run_for(seconds(2));
  }

  rpc::HttpResponse send(const std::string& edge, const std::string& method,
                         const std::string& target, const std::string& body = {}) {
    rpc::HttpRequest request;
    request.method = method;
    request.target = target;
    request.body = body;
    request.headers.emplace("cookie", cookie);
    return world.request(edge, std::move(request));
  }
  // Sends a form with the token of the page that shows it.
  rpc::HttpResponse post(const std::string& edge, const std::string& target,
                         const std::string& fields) {
    const std::string html = send(edge, "GET", "/sign-in").body;
    const std::string mark = "name=\"token\" value=\"";
    const std::size_t at = html.find(mark) + mark.size();
    return send(edge, "POST", target,
                fields + "&token=" + encoded(html.substr(at, html.find('"', at) - at)));
  }
  void sign_in() {
    const rpc::HttpResponse response =
        post("edge-1", "/sign-up", "name=ada&password=correct+horse");
    ASSERT_EQ(response.status, 303) << response.body;
    const std::string set = response.headers.at("set-cookie");
    cookie = set.substr(0, set.find(';'));
  }

  std::shared_ptr<Line> listen(const std::string& edge) {
    auto line = std::make_shared<Line>();
    env::spawn(world.probe(), follow(&world.probe(), {edge, kHttpPort}, cookie, line));
    world.run_for(seconds(1));
    return line;
  }

  PlainPasswords passwords;
  ServicesWorld world;
  std::string cookie;
};

TEST_F(SignOutTest, HoldsAtEveryEdge) {
  sign_in();
  EXPECT_EQ(send("edge-1", "GET", "/v1/balance").status, 200);
  EXPECT_EQ(send("edge-2", "GET", "/v1/balance").status, 200);
  EXPECT_EQ(post("edge-1", "/sign-out", "").status, 303);
  EXPECT_EQ(send("edge-1", "GET", "/v1/balance").status, 401) << "at once";
  world.run_for(Logins::kTrust);
  EXPECT_EQ(send("edge-2", "GET", "/v1/balance").status, 401);
  world.restart("edge-1", simnet::StopKind::process);
  EXPECT_EQ(send("edge-1", "GET", "/v1/balance").status, 401);
}

// As when the sign-in expires between a payment and the page that announces it.
TEST_F(SignOutTest, AMessageIsShownAlthoughTheSignInHasEnded) {
  sign_in();
  const std::string next =
      post("edge-1", "/limits", "kind=deposits&days=1&amount=20").headers.at("location");
  ASSERT_NE(send("edge-1", "GET", next).body.find("Your limit holds"), std::string::npos) << next;
  cookie.clear();
  const std::string instead = send("edge-1", "GET", next).headers.at("location");
  EXPECT_TRUE(instead.starts_with("/sign-in?")) << instead;
  EXPECT_NE(send("edge-1", "GET", instead).body.find("Your limit holds"), std::string::npos);
  EXPECT_EQ(send("edge-1", "GET", "/account?told=Forged&by=0").headers.at("location"),
            "/sign-in?next=%2Faccount");
}

// The browser sends no cookie with such a form, but would obey an answer that deletes it.
TEST_F(SignOutTest, AnotherSiteCannotDeleteTheCookie) {
  rpc::HttpRequest request;
  request.method = "POST";
  request.target = "/sign-out";
  request.headers.emplace("sec-fetch-site", "cross-site");
  const rpc::HttpResponse response = world.request("edge-1", std::move(request));
  EXPECT_EQ(response.status, 403);
  EXPECT_FALSE(response.headers.contains("set-cookie"));
}

TEST_F(SignOutTest, EndsPrivateNewsAtEveryEdge) {
  sign_in();
  const std::shared_ptr<Line> here = listen("edge-1");
  const std::shared_ptr<Line> there = listen("edge-2");
  EXPECT_NE(there->told.find(user_topic("ada")), std::string::npos);
  EXPECT_EQ(post("edge-1", "/sign-out", "").status, 303);
  world.run_for(seconds(2));
  EXPECT_FALSE(here->is_open);
  world.run_for(Logins::kTrust);
  there->told.clear();
  ASSERT_EQ(world.insist(CorrectBalance{"ada", "c1", 100, "sue", "a test"}).status, 200);
  world.run_for(seconds(2));
  EXPECT_EQ(there->told.find(user_topic("ada")), std::string::npos) << there->told;
  EXPECT_FALSE(there->is_open);
  EXPECT_EQ(post("edge-1", "/sign-out", "").status, 303) << "pressed twice";
}

TEST_F(SignOutTest, AVisitorGetsTheNewsOfDrawsAndNobodysOwn) {
  const std::shared_ptr<Line> line = listen("edge-1");
  EXPECT_TRUE(line->is_open);
  world.insist(CloseDraw{"d"});
  world.run_for(seconds(2));
  EXPECT_NE(line->told.find("closed"), std::string::npos) << line->told;
  EXPECT_EQ(line->told.find(user_topic("ada")), std::string::npos) << line->told;
}

TEST_F(SignOutTest, SaysWhenTheLedgerCannotBeTold) {
  sign_in();
  EXPECT_EQ(send("edge-1", "GET", "/v1/balance").status, 200);
  world.host("ledger").stop(simnet::StopKind::process);
  EXPECT_EQ(post("edge-1", "/sign-out", "").status, 503);
  world.host("ledger").boot();
  world.run_for(seconds(3));
  EXPECT_EQ(send("edge-1", "GET", "/v1/balance").status, 200) << "he can try again";
  EXPECT_EQ(post("edge-1", "/sign-out", "").status, 303);
  EXPECT_EQ(send("edge-1", "GET", "/v1/balance").status, 401);
}

// An edge that knows a sign-in believes it while the ledger is silent, but not for long.
TEST_F(SignOutTest, ALedgerThatIsSilentSignsNobodyOutAtOnce) {
  sign_in();
  EXPECT_EQ(send("edge-1", "GET", "/").status, 200);
  world.host("ledger").stop(simnet::StopKind::process);
  world.run_for(seconds(10));
  EXPECT_NE(send("edge-1", "GET", "/").body.find("ada"), std::string::npos);
  EXPECT_EQ(send("edge-2", "GET", "/").status, 503) << "which has never seen him";
  world.run_for(Logins::kTrustInSilence.get());
  EXPECT_EQ(send("edge-1", "GET", "/").status, 503);
}

}  // namespace
}  // namespace lottery_test
