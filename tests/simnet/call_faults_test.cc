// Calls over the network that fail by their kind.
#include "simnet/call_faults.h"

#include <gtest/gtest.h>

#include <array>
#include <string>
#include <vector>

#include "tests/simnet/link_support.h"

namespace simnet {
namespace {

using namespace support;

using Lines = std::vector<std::string>;

constexpr std::uint16_t kWebPort = 80;

awaitable<void> answer_each(stream_socket socket, Lines* served) {
  std::array<char, 256> buffer{};
  for (;;) {
    const auto [error, count] = co_await socket.async_read_some(asio::buffer(buffer), use_tuple);
    if (error) {
      co_return;
    }
    served->push_back(name_http_call(kWebPort, {buffer.data(), count}));
    co_await write_all(socket, "ok");
  }
}

awaitable<void> serve_calls(Host* host, Lines* served) {
  acceptor listener(host->executor(), {asio::ip::tcp::v4(), kWebPort});
  for (;;) {
    auto [error, socket] = co_await listener.async_accept(use_tuple);
    spawn(*host, answer_each(std::move(socket), served));
  }
}

// Keeps its connection until that fails.
awaitable<void> make_calls(Host* host, asio::ip::tcp::endpoint to, Lines calls, Lines* results) {
  stream_socket socket(host->executor());
  std::array<char, 2> answer{};
  for (const std::string& call : calls) {
    if (!socket.is_open()) {
      co_await socket.async_connect(to, use_tuple);
    }
    const Time begin = host->world().now();
    const std::string request = call + " HTTP/1.1\r\n\r\n";
    co_await write_all(socket, request);
    const auto [error, count] = co_await socket.async_read_some(asio::buffer(answer), use_tuple);
    const std::string when = host->world().now() - begin >= 5s ? "late " : "";
    results->push_back(when + (error == asio::error::connection_reset
                                   ? "reset"
                                   : std::string(answer.data(), count)));
    if (error) {
      socket.close();
    }
  }
}

class FailingCall : public LinkTest {
 protected:
  void SetUp() override { spawn(b_, serve_calls(&b_, &served_)); }

  Lines results_of(const Lines& calls, Host& caller) {
    Lines results;
    spawn(caller, make_calls(&caller, endpoint_of(b_, kWebPort), calls, &results));
    world_.run_until(world_.now() + 1h);
    return results;
  }
  const Lines& served() const { return served_; }

 private:
  Lines served_;
};

TEST_F(FailingCall, LosesItsAnswerAfterTheServerHasActed) {
  const auto rule = a_.network_calls().add({.calls = {"POST /charges/*"}});
  const Lines calls{"GET /charges/1", "POST /charges/1", "POST /refunds"};
  EXPECT_EQ(results_of(calls, a_), (Lines{"ok", "reset", "ok"}));
  EXPECT_EQ(served(), calls);
  EXPECT_EQ(results_of(calls, c_), (Lines{"ok", "ok", "ok"})) << "another caller";
  a_.network_calls().remove(rule);
  EXPECT_EQ(results_of(calls, a_), (Lines{"ok", "ok", "ok"}));
  EXPECT_EQ(a_.network_calls().failures(rule), 1U);
}

TEST_F(FailingCall, MayLoseItsRequestAndMayBeSilentFirst) {
  a_.network_calls().add({.calls = {"POST /a"}, .loses_request = true, .stall = 5s});
  a_.network_calls().add({.calls = {"POST /b"}, .stall = 5s});
  EXPECT_EQ(results_of({"POST /a", "POST /b?query", "POST /c"}, a_),
            (Lines{"late reset", "late reset", "ok"}));
  EXPECT_EQ(served(), (Lines{"POST /b", "POST /c"}));
}

TEST_F(FailingCall, TakesTheNextCallOfAnotherKindWithItOnce) {
  a_.network_calls().add({.calls = {"POST /pay"}, .then = {"GET /outcome"}});
  EXPECT_EQ(
      results_of({"GET /outcome", "POST /pay", "GET /other", "GET /outcome", "GET /outcome"}, a_),
      (Lines{"ok", "reset", "ok", "reset", "ok"}));
}

TEST_F(FailingCall, IsSilentNoLongerThanItsRuleLasts) {
  const auto rule = a_.network_calls().add({.calls = {"*"}, .stall = 24h});
  world_.at(at(1s), [&] { a_.network_calls().remove(rule); });
  EXPECT_EQ(results_of({"GET /a", "GET /b"}, a_), (Lines{"reset", "ok"}));
}

TEST_F(FailingCall, MayHaveSeveralNames) {
  a_.network_calls().add({.calls = {"second"}});
  EXPECT_NE(a_.network_calls().strike("first\nsecond"), nullptr);
  EXPECT_EQ(a_.network_calls().strike("first"), nullptr);
}

TEST_F(FailingCall, HasItsRate) {
  a_.network_calls().add({.calls = {"*"}, .permille = 250});
  const auto failed = std::ranges::count(results_of(Lines(1000, "GET /"), a_), "reset");
  EXPECT_GT(failed, 200);
  EXPECT_LT(failed, 300);
}

TEST(HttpCall, HasANameOnlyIfItsFirstLineIsARequest) {
  EXPECT_EQ(name_http_call(kWebPort, "GET /a/b?c=d HTTP/1.0\r\nHost: x\r\n"), "GET /a/b");
  EXPECT_EQ(name_http_call(kWebPort, "SET key 1\r\nGET / HTTP/1.1\r\n"), "");
  EXPECT_EQ(name_http_call(kWebPort, ""), "");
}

}  // namespace
}  // namespace simnet
