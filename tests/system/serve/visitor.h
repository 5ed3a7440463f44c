// A whole lottery on real sockets and files, in this process, and somebody who visits its website.
#pragma once

#include <gtest/gtest.h>
#include <unistd.h>
#include <functional>

#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "system/env/async.h"
#include "system/lottery/web/forms.h"
#include "system/rpc/http.h"
#include "system/serve/house/house.h"

namespace serve {

class Visitor {
 public:
  Visitor(const std::string& folder, const real::Address& address,
          std::optional<real::Address> operators = {}, int socket = -1)
      : folder_(folder), address_(address), operators_(std::move(operators)), socket_(socket) {
    start();
  }
  ~Visitor() { stop(); }
  Visitor(const Visitor&) = delete;
  Visitor& operator=(const Visitor&) = delete;

  void start() {
    loop_ = std::make_unique<real::Loop>();
    HouseOptions options;
    options.folder = folder_;
    options.website = address_;
    options.website_socket = socket_ < 0 ? -1 : ::dup(socket_);
    options.operators = operators_;
    options.draw_every_s = 7200;
    options.passwords = {.passes = 1, .memory_kb = 64};
    house_ = std::make_unique<House>(*loop_, options);
    EXPECT_EQ(house_->failure(), "");
  }

  // As SIGTERM does it. Returns once all servers have ended. `meanwhile` runs when they have
  // begun to drain.
  void stop(const std::function<void()>& meanwhile = {}) {
    if (house_ != nullptr) {
      house_->drain();
      if (meanwhile) {
        loop_->run_for(std::chrono::milliseconds(50));
        meanwhile();
      }
      loop_->run_for(std::chrono::seconds(20));
      EXPECT_TRUE(loop_->stopped());
      house_.reset();
      loop_.reset();
    }
  }

  rpc::HttpResponse ask_operators(std::string target) {
    return send("GET", std::move(target), {}, *operators_);
  }
  rpc::HttpResponse send(std::string method, std::string target, std::string body = {}) {
    return send(std::move(method), std::move(target), std::move(body), address_);
  }
  rpc::HttpResponse send(std::string method, std::string target, std::string body,
                         const real::Address& address) {
    real::Network network;
    network.add_remote({"site", 80}, address);
    real::RealEnv env(*loop_, network, {"visitor", folder_, {}, {}});
    rpc::HttpClient client(env, {"site", 80});
    rpc::HttpRequest request;
    request.method = std::move(method);
    request.target = std::move(target);
    request.body = std::move(body);
    request.headers.emplace("cookie", cookie_);
    rpc::HttpResponse response;
    bool done = false;
    env::spawn(env, ask(&client, std::move(request), &response, &done));
    const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(20);
    while (!done && std::chrono::steady_clock::now() < until) {
      loop_->run_one_for(std::chrono::milliseconds(100));
    }
    const auto cookie = response.headers.find("set-cookie");
    if (cookie != response.headers.end() && cookie->second.starts_with("session-")) {
      cookie_ = cookie->second.substr(0, cookie->second.find(';'));
    }
    return response;
  }

  // Fills in the first form of a page.
  rpc::HttpResponse post(const std::string& page, const std::string& target, std::string fields) {
    const std::string html = send("GET", page).body;
    const std::string mark = "name=\"token\" value=\"";
    const std::size_t at = html.find(mark);
    EXPECT_NE(at, std::string::npos);
    const std::string token =
        html.substr(at + mark.size(), html.find('"', at + mark.size()) - at - mark.size());
    return send("POST", target, fields + "&token=" + lottery::encoded(token));
  }

  // Lets the lottery work.
  void wait(std::chrono::milliseconds time) { loop_->run_for(time); }

  void forget_cookie() { cookie_.clear(); }
  const std::string& cookie() const { return cookie_; }
  void set_cookie(std::string cookie) { cookie_ = std::move(cookie); }

 private:
  static env::awaitable<void> ask(rpc::HttpClient* client, rpc::HttpRequest request,
                                  rpc::HttpResponse* response, bool* done) {
    env::Result<rpc::HttpResponse> answer =
        co_await client->request(std::move(request), std::chrono::seconds(15));
    if (answer) {
      *response = std::move(*answer);
    }
    *done = true;
  }

  const std::string folder_;
  const real::Address address_;
  const std::optional<real::Address> operators_;
  const int socket_;  // that listens at the address already; -1: there is none
  std::unique_ptr<real::Loop> loop_;
  std::unique_ptr<House> house_;
  std::string cookie_;
};

}  // namespace serve
