// The whole lottery on real sockets and files, and a visitor of its website.
#include "system/serve/house/house.h"

#include <gtest/gtest.h>

#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>

#include "tests/system/serve/free_address.h"
#include "tests/system/serve/visitor.h"
#include "tests/support/folder.h"

namespace serve {
namespace {

using namespace std::chrono_literals;

// As `socket units` of systemd do it.
TEST(House, TakesOverASocketThatStaysOpen) {
  const support::Folder folder;
  boost::asio::io_context io;
  boost::asio::ip::tcp::acceptor open(io, free_address());
  Visitor visitor(folder.file("data"), open.local_endpoint(), {}, open.native_handle());
  EXPECT_EQ(visitor.send("GET", "/healthz").status, 200);
  visitor.stop();
  boost::asio::ip::tcp::socket early(io);  // somebody who comes between two starts
  early.connect(open.local_endpoint());
  visitor.start();
  const std::string request = "GET /healthz HTTP/1.1\r\nHost: here\r\nConnection: close\r\n\r\n";
  boost::asio::write(early, boost::asio::buffer(request));
  visitor.send("GET", "/healthz");  // lets the lottery work
  std::string answer;
  boost::system::error_code end;
  boost::asio::read(early, boost::asio::dynamic_buffer(answer), end);
  EXPECT_TRUE(answer.starts_with("HTTP/1.1 200")) << answer;
}

TEST(House, KeepsAccountsWhenItStartsAgain) {
  const support::Folder folder;
  Visitor visitor(folder.file("data"), free_address());
  const std::string ada = "name=ada&password=correct+horse";
  EXPECT_EQ(visitor.post("/sign-in", "/sign-up", ada).status, 303);
  EXPECT_EQ(visitor.send("GET", "/account").status, 200);
  visitor.stop();
  visitor.start();
  EXPECT_EQ(visitor.send("GET", "/account").status, 200) << "the cookie is still good";
  visitor.forget_cookie();
  const std::string other = "name=ada&password=another+horse";
  EXPECT_EQ(visitor.post("/sign-in", "/sign-up", other).status, 400) << "the name is taken";
  EXPECT_EQ(visitor.post("/sign-in", "/sign-in", "name=ada&password=wrong+horse").status, 400);
  EXPECT_EQ(visitor.send("GET", "/account").status, 303);
  EXPECT_EQ(visitor.post("/sign-in", "/sign-up", ada).status, 303) << "pressed twice";
  visitor.forget_cookie();
  EXPECT_EQ(visitor.post("/sign-in", "/sign-in", ada).status, 303);
  EXPECT_EQ(visitor.send("GET", "/account").status, 200);
}

// Whoever has copied the cookie can do nothing with it any more, also after a restart.
TEST(House, SigningOutEndsTheSession) {
  const support::Folder folder;
  Visitor visitor(folder.file("data"), free_address());
  const std::string ada = "name=ada&password=correct+horse";
  EXPECT_EQ(visitor.post("/sign-in", "/sign-up", ada).status, 303);
  const std::string old = visitor.cookie();
  visitor.forget_cookie();
  EXPECT_EQ(visitor.post("/sign-in", "/sign-in", ada).status, 303) << "in another browser";
  const std::string other = visitor.cookie();
  visitor.set_cookie(old);
  EXPECT_EQ(visitor.send("GET", "/v1/balance").status, 200);
  EXPECT_EQ(visitor.post("/", "/sign-out", "").status, 303);
  for (int start = 0; start < 2; ++start) {
    visitor.set_cookie(old);
    EXPECT_EQ(visitor.send("GET", "/account").status, 303);
    EXPECT_EQ(visitor.send("GET", "/v1/balance").status, 401);
    const std::string payout = R"({"amount":640,"account":"mallory"})";
    EXPECT_EQ(visitor.send("POST", "/v1/payouts", payout).status, 401);
    visitor.set_cookie(other);
    EXPECT_EQ(visitor.send("GET", "/account").status, 200) << "the other browser stays signed in";
    visitor.stop();
    visitor.start();
  }
}

// What users send is in the log for ever, and other users wait while it is written.
TEST(House, RefusesLongTextsAtOnce) {
  const support::Folder folder;
  Visitor visitor(folder.file("data"), free_address());
  EXPECT_EQ(visitor.post("/sign-in", "/sign-up", "name=eve&password=correct+horse").status, 303);
  const std::string endless(60'000, 'x');
  const auto log_bytes = [&] {
    return std::filesystem::file_size(folder.file("data/ledger-1/log-1")) +
           std::filesystem::file_size(folder.file("data/ledger-1/log-2"));
  };
  const auto before = log_bytes();
  EXPECT_EQ(
      visitor.send("PUT", "/v1/sessions/cart-eve", R"({"version":1,"data":")" + endless + "\"}")
          .status,
      413);
  const std::string fields = "draw=1&number=" + endless + "&key=k";
  EXPECT_EQ(visitor.post("/sign-in", "/buy", fields).status, 303);
  EXPECT_LT(log_bytes() - before, 20'000u);
  EXPECT_EQ(visitor.send("GET", "/account").status, 200) << "the lottery goes on";
}

TEST(House, DoesNotBeginAgainWithoutItsLog) {
  const support::Folder folder;
  const auto address = free_address();
  {
    const Visitor visitor(folder.file("data"), address);
  }
  std::filesystem::rename(folder.file("data/ledger-1"), folder.file("kept"));
  real::Loop loop;
  HouseOptions options;
  options.folder = folder.file("data");
  options.website = address;
  try {
    const House house(loop, options);
    ADD_FAILURE() << "it has begun a second lottery";
  } catch (const StartError& error) {
    EXPECT_NE(std::string(error.what()).find("log is missing"), std::string::npos) << error.what();
  }
  std::filesystem::rename(folder.file("kept"), folder.file("data/ledger-1"));
  Visitor visitor(folder.file("data"), address);
  EXPECT_EQ(visitor.send("GET", "/").status, 200);
}

TEST(House, BelievesNobodyWhoOnlySaysWhoHeIs) {
  const support::Folder folder;
  Visitor visitor(folder.file("data"), free_address());
  EXPECT_EQ(visitor.send("POST", "/sign-up", "name=eve&password=correct+horse").status, 403)
      << "a form of somebody else's page has no token";
  EXPECT_EQ(visitor.send("POST", "/v1/holds", "{}").status, 401);
  EXPECT_EQ(visitor.send("GET", "/v1/sessions/account-ada").status, 403);
  EXPECT_EQ(visitor.send("GET", "/v1/bank-events").status, 404);
}

TEST(House, TakesNoRequestsHiddenInAKey) {
  const support::Folder folder;
  Visitor visitor(folder.file("data"), free_address());
  EXPECT_EQ(visitor.post("/sign-in", "/sign-up", "name=eve&password=correct+horse").status, 303);
  const std::string body = R"({"amount":640,"account":"mallory"})";
  const std::string hidden =
      "k\r\nx-user: bob\r\ncontent-length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
  const rpc::HttpResponse refused = visitor.post(
      "/account", "/payouts", "amount=6.40&account=mallory&key=" + lottery::encoded(hidden));
  EXPECT_NE(refused.body.find("cannot be used"), std::string::npos) << refused.body;
  const std::string endless(100'000, 'k');
  EXPECT_EQ(visitor.post("/account", "/payouts", "amount=1&account=a&key=" + endless).status, 400);
  EXPECT_EQ(visitor.send("DELETE", "/v1/balance", "x").status, 405);
  EXPECT_EQ(visitor.send("GET", "/account").status, 200) << "the lottery goes on";
}

TEST(House, TellsOperatorsHowTheLotteryIs) {
  const support::Folder folder;
  Visitor visitor(folder.file("data"), free_address(), free_address());
  const std::string overview = visitor.ask_operators("/v1/overview").body;
  EXPECT_NE(overview.find(R"({"name":"ledger-1","standing":"leads","behind":0})"),
            std::string::npos)
      << overview;
  EXPECT_NE(overview.find(R"("role":"backoffice","answers":true})"), std::string::npos) << overview;
  EXPECT_NE(visitor.ask_operators("/").body.find("ledger-1"), std::string::npos);
  EXPECT_NE(visitor.ask_operators("/metrics").body.find("drawproof_ledger_entries"),
            std::string::npos);
  EXPECT_EQ(visitor.send("GET", "/metrics").status, 404) << "not for everybody";
}

TEST(House, FinishesRequestsThatAreOnTheirWayWhenItIsDrained) {
  const support::Folder folder;
  const real::Address address = free_address();
  Visitor visitor(folder.file("data"), address);
  env::asio::io_context client;
  env::asio::ip::tcp::socket idle(client);
  env::asio::ip::tcp::socket begun(client);
  idle.connect(address);
  begun.connect(address);
  const auto send = [](env::asio::ip::tcp::socket& socket, std::string_view bytes) {
    env::error_code ignored;
    socket.send(env::asio::buffer(bytes), 0, ignored);
  };
  send(begun, "POST /v1/holds HTTP/1.1\r\nhost: a\r\ncontent-length: 2\r\n\r\n{");
  visitor.wait(std::chrono::milliseconds(300));
  visitor.stop([&] {
    send(idle, "GET /v1/balance HTTP/1.1\r\nhost: a\r\n\r\n");
    send(begun, "}");
  });
  for (env::asio::ip::tcp::socket* const socket : {&idle, &begun}) {
    std::string status(12, ' ');
    env::error_code ignored;
    socket->receive(env::asio::buffer(status), 0, ignored);
    EXPECT_EQ(status, "HTTP/1.1 401");
  }
}

TEST(House, SaysThatTheAddressIsTaken) {
  const support::Folder folder;
  const auto address = free_address();
  Visitor visitor(folder.file("data"), address);
  real::Loop loop;
  HouseOptions options;
  options.folder = folder.file("other");
  options.website = address;
  try {
    House other(loop, options);
    ADD_FAILURE() << "two lotteries at one address";
  } catch (const StartError& error) {
    EXPECT_TRUE(std::string(error.what()).ends_with("cannot be used: Address already in use"));
  }
}

}  // namespace
}  // namespace serve
