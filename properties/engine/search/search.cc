#include "properties/engine/search/search.h"

namespace search {

bool run(Search& search, runs::Queue& queue, const Supervision& supervision) {
  const auto take = [&](const runs::Run& made) {
    const bool goes_on = search.learn(made);
    return (!supervision.on_run || supervision.on_run(made)) && goes_on;
  };
  return queue.run([&search] { return search.next(); }, take, supervision.go_on);
}

std::optional<runs::Recipe> Listed::next() {
  return next_ == recipes_.size() ? std::nullopt : std::optional(std::move(recipes_[next_++]));
}

}  // namespace search
