// Passwords that are stored as they are, and at once.
#pragma once

#include <optional>
#include <string>

#include "system/lottery/accounts/accounts.h"

namespace lottery {

class PlainPasswords final : public Passwords {
 public:
  env::awaitable<std::string> hash(std::string password) override { co_return password; }
  env::awaitable<std::optional<bool>> matches(std::string password, std::string hash) override {
    co_return password == hash;
  }
};

}  // namespace lottery
