// S49: a page keeps what it knows. When a server is too busy, fails or is silent, the page goes on
// showing the draw or the ticket that it had, and asks again within five seconds. Any other answer
// takes the place of what it had.
//
// Oracle: the status that the browser has got. Blind: what a browser draws, which
// tests/e2e/website/busy.mjs watches.
#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/page_events.h"

namespace properties {

class PageMemory final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence&) override {
    const auto* viewed = event.as<lottery::PageViewed>();
    if (viewed == nullptr) {
      return;
    }
    const std::int64_t status = viewed->status;
    const bool says_nothing = status == 0 || status == 408 || status == 429 || status >= 500;
    expect(says_nothing == (viewed->again_ms > 0) && viewed->again_ms <= 5000, at, [&] {
      return viewed->user + "'s page gets " +
             (status == 0 ? "no answer" : "a " + std::to_string(status)) + " for " +
             viewed->target +
             (viewed->again_ms == 0
                  ? ", and shows that in the place of what it knew"
                  : ", keeps what it knew, and waits " + std::to_string(viewed->again_ms) + " ms");
    });
  }
};

template Checker make_property<PageMemory>(const SharedEvidence&);

}  // namespace properties
