// S59: a request that is mistyped, forged or seldom made gets its documented answer, unless the
// lottery says that it is busy, or waits to hear the format of each ledger.
//
// Oracle: the lists in system/lottery/simulated/player/checklist.cc and universe/inspector.cc.
// Blind: all other requests; those whose sign-in may have run out.
#include "properties/lottery/evidence/property.h"
#include "properties/lottery/pages/text.h"
#include "system/lottery/protocol/player_events.h"

namespace properties {

class RightAnswers final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    const auto* got = event.as<lottery::TesterGot>();
    if (got == nullptr || got->status > 500 || got->status == 429) {
      return;
    }
    const std::int64_t ahead_s = evidence.outside->clocks_may_be_wrong() ? 7 * 86'400 : 0;
    if (evidence.outside->true_time_us() / 1'000'000 + ahead_s >= got->signed_in_until_s) {
      return;
    }
    for (const char* busy : {"Too much is going on", "We have no answer yet", "Too many", "in line",
                             "has been upgraded"}) {
      if (page_text::has(got->answer, busy)) {
        return;
      }
    }
    expect(got->status == got->right_status && page_text::has(got->answer, got->right_words), at,
           "{} is answered {}; expected {} with \"{}\"", got->request, got->status,
           got->right_status, got->right_words);
  }
};

template Checker make_property<RightAnswers>(const SharedEvidence&);

}  // namespace properties
