// How often somebody may try a password: a name with too many wrong ones has to wait.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "system/env/time.h"

namespace lottery {

class Attempts {
 public:
  static constexpr int kWrong = 10;  // wrong passwords in a row; then the name has to wait
  static constexpr env::Duration kWait = std::chrono::minutes(5);

  bool may_try(const std::string& name, env::Instant now) const {
    const auto found = wrong_.find(name);
    return found == wrong_.end() || found->second.count < kWrong || now >= found->second.until;
  }
  void note(const std::string& name, bool right, env::Instant now);

 private:
  static constexpr std::size_t kNames = 100'000;  // remembered; the memory must not grow for ever

  struct Wrong {
    int count = 0;
    env::Instant until{};
  };
  std::map<std::string, Wrong> wrong_;
};

}  // namespace lottery
