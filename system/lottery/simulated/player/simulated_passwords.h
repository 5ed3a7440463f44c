// Stands in for Argon2, which would cost a universe more than all else. Like the real thing it
// takes a while, salts each hash, and refuses when too many wait. It hides nothing.
#pragma once

#include "system/env/async.h"
#include "system/lottery/accounts/accounts.h"

namespace lottery {

class SimulatedPasswords final : public Passwords {
 public:
  explicit SimulatedPasswords(env::Env& env) : env_(env) {}

  env::awaitable<std::string> hash(std::string password) override {
    const bool is_done = co_await compute();
    co_return is_done ? std::to_string(env_.random("passwords")) + " " + password : "";
  }

  env::awaitable<std::optional<bool>> matches(std::string password, std::string hash) override {
    const bool is_done = co_await compute();
    co_return is_done ? std::optional(!hash.empty() && hash.substr(hash.find(' ') + 1) == password)
                      : std::nullopt;
  }

  int refusals() const { return refusals_; }

 private:
  static constexpr int kAtOnce = 2;

  env::awaitable<bool> compute() {
    if (under_way_ == kAtOnce) {
      ++refusals_;
      co_return false;
    }
    ++under_way_;
    const std::chrono::milliseconds takes(20 + env_.random("passwords") % 200);
    co_await env::sleep_for(env_, takes);
    --under_way_;
    co_return true;
  }

  env::Env& env_;
  int under_way_ = 0;
  int refusals_ = 0;
};

}  // namespace lottery
