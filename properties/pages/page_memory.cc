#include "properties/pages/page_memory.h"

#include "system/lottery/protocol/page_events.h"

namespace properties {

void PageMemory::on_event(simnet::Time at, const env::EventRef& event, const Evidence&) {
  const auto* viewed = event.as<lottery::PageViewed>();
  if (viewed == nullptr) {
    return;
  }
  const std::int64_t status = viewed->status;
  const bool says_nothing = status == 0 || status == 408 || status == 429 || status >= 500;
  expect(says_nothing == (viewed->again_ms > 0) && viewed->again_ms <= 5000, at, [&] {
    return viewed->user + "'s page gets " +
           (status == 0 ? "no answer" : "a " + std::to_string(status)) + " for " + viewed->target +
           (viewed->again_ms == 0
                ? ", and shows that in the place of what it knew"
                : ", keeps what it knew, and waits " + std::to_string(viewed->again_ms) + " ms");
  });
}

}  // namespace properties
