// Passwords by Argon2id (RFC 9106, computed by libsodium), on threads of their own, because each
// takes some hundredths of a second and everybody else would wait.
#pragma once

#include <boost/asio/thread_pool.hpp>
#include <cstdint>

#include "system/env/env.h"
#include "system/lottery/accounts/accounts.h"

namespace serve {

// What one password costs. A stored hash keeps the cost with which it was made.
struct PasswordCost {
  std::uint64_t passes = 4;
  std::uint64_t memory_kb = 9216;
};

// With less memory there are more passes, as in the settings that OWASP's Password Storage Cheat
// Sheet calls the least, and equally strong: 19 MiB and 2 passes, 12 and 3, 9 and 4, 7 and 5. The
// smaller ones are quicker, because libsodium has the kernel clear new pages for each password.
PasswordCost password_cost(std::uint64_t memory_mb);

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
