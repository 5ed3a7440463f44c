// Whether an app server's tries to take money keep failing, for the operators' verdict.
#pragma once

#include <string>
#include <utility>

#include "system/env/time.h"

namespace lottery {

class FailureStreak {
 public:
  void succeeded() { failures_ = 0; }
  // `lasts`: the cause will not pass by itself, as with a key that may only read. Any other is
  // forgotten when nobody has met it for a while, because then nothing is known of it.
  void failed(std::string why, bool lasts, env::Instant now) {
    failures_ = now < until_ ? failures_ + 1 : 1;
    why_ = std::move(why);
    until_ = lasts ? env::Instant::max() : now + kRemembered;
  }
  // Empty: they do not keep failing.
  std::string why(env::Instant now) const {
    return failures_ >= kInARow && now < until_ ? why_ : "";
  }

 private:
  static constexpr std::int64_t kInARow = 3;
  static constexpr env::Duration kRemembered = std::chrono::minutes(2);

  std::int64_t failures_ = 0;
  std::string why_;
  env::Instant until_{};
};

}  // namespace lottery
