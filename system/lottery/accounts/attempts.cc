#include "system/lottery/accounts/attempts.h"

#include "system/lottery/accounts/tracepoints.h"

namespace lottery {

bool Attempts::may_try(const std::string& name, env::Instant now) const {
  const auto found = wrong_.find(name);
  const bool may =
      found == wrong_.end() || found->second.count < kWrong || now >= found->second.until;
  probe::tracepoint(LockoutChecked{name, may});
  return may;
}

void Attempts::note(const std::string& name, bool right, env::Instant now) {
  if (right) {
    wrong_.erase(name);
    return;
  }
  if (wrong_.size() >= kNames && now >= next_sweep_) {
    std::erase_if(wrong_, [now](const auto& entry) { return now >= entry.second.until; });
    next_sweep_ = now + std::chrono::seconds(1);
  }
  Wrong& wrong = wrong_[name];
  wrong.count = now >= wrong.until ? 1 : wrong.count + 1;
  wrong.until = now + kWait.get();
}

}  // namespace lottery
