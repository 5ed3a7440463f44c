// How often somebody may try a password: a name with too many wrong ones has to wait.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "system/env/time.h"
#include "system/probe/threshold.h"

namespace lottery {

class Attempts {
 public:
  // Wrong passwords in a row; then the name has to wait.
  static inline const probe::Threshold<int> kWrong{"accounts.wrong_passwords", 10, {2, 3}};
  static inline const probe::Threshold<std::chrono::seconds> kWait{
      "accounts.lockout_s", 300, {2, 8}};

  bool may_try(const std::string& name, env::Instant now) const;
  void note(const std::string& name, bool right, env::Instant now);

 private:
  // From so many on, those whose time is over are forgotten. No other limit is needed: each name
  // costs the time of hashing a password.
  static inline const probe::Threshold<std::size_t> kNames{
      "accounts.names_counted", 100'000, {1, 2}};

  struct Wrong {
    int count = 0;
    env::Instant until{};
  };
  std::map<std::string, Wrong> wrong_;
  env::Instant next_sweep_{};
};

}  // namespace lottery
