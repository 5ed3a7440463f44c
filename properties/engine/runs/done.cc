#include "properties/engine/runs/done.h"

namespace fuzz {

std::vector<Failure> failures_of(const Done& done) {
  std::vector<Failure> failures;
  const auto add = [&](std::optional<Failure> failure) {
    if (failure) {
      failures.push_back(std::move(*failure));
    }
  };
  add(failure_of(done.first));
  if (done.second) {
    add(done.second->result ? difference(*done.first.result, *done.second->result)
                            : failure_of(*done.second));
  }
  return failures;
}

}  // namespace fuzz
