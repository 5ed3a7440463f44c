// When a periodic read of the provider is worth making. Providers allow reads in proportion to
// payments, so the pause doubles while nothing happens.
#pragma once

#include <algorithm>
#include <string>

#include "system/env/time.h"

namespace lottery {

class IdlePace {
 public:
  IdlePace(env::Instant now, env::Duration longest)
      : longest_(longest), active_at_(now), read_at_(now) {}

  void saw_activity(env::Instant now) { active_at_ = now; }
  // `cursor`: of the ledger. When it has moved, some cashier has found something.
  bool is_due(env::Instant now, const std::string& cursor) {
    if (cursor != cursor_) {
      cursor_ = cursor;
      active_at_ = now;
    }
    return now - read_at_ >= std::min(longest_, read_at_ - active_at_);
  }
  void has_read(env::Instant now) { read_at_ = now; }

 private:
  const env::Duration longest_;
  env::Instant active_at_;
  env::Instant read_at_;
  std::string cursor_;
};

}  // namespace lottery
