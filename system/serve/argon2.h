// Passwords by Argon2id (RFC 9106, computed by libsodium), on threads of their own, because each
// takes some hundredths of a second and everybody else would wait.
#pragma once

#include <boost/asio/thread_pool.hpp>
#include <cstdint>

#include "system/env/env.h"
#include "system/lottery/accounts/accounts.h"

namespace serve {

// What one password costs. The defaults are the least that OWASP's Password Storage Cheat Sheet
// recommends: 19 MiB, 2 passes. A stored hash keeps the cost with which it was made.
struct PasswordCost {
  std::uint64_t passes = 2;
  std::uint64_t memory_kb = 19'456;
};

class Argon2 final : public lottery::Passwords {
 public:
  // Errors: std::runtime_error when libsodium cannot start.
  Argon2(env::Env& env, PasswordCost cost);
  ~Argon2() override;
  Argon2(const Argon2&) = delete;
  Argon2& operator=(const Argon2&) = delete;

  env::awaitable<std::string> hash(std::string password) override;
  env::awaitable<std::optional<bool>> matches(std::string password, std::string hash) override;

 private:
  static constexpr int kWaiting = 64;  // passwords at a time; more are turned away

  // Calls `work` on a thread, and returns what it returns.
  env::awaitable<std::string> compute(std::function<std::string()> work);

  env::Env& env_;
  const PasswordCost cost_;
  const std::string nobody_;  // the hash of a password that nobody has
  int waiting_ = 0;
  env::asio::thread_pool threads_;
};

}  // namespace serve
