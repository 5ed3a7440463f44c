// S37: who tries what he should not gets nothing. He is told nothing about a purchase, payout or
// cart of another user, and no command of his on them is accepted. No forged watermark, pass or
// place counts, and no borrowed place. Neither the bank's route nor another spelling of a path
// takes him to the ledger, and the tag of another file gets no 304. But his own place in the queue
// is good at every edge.
//
// Oracle: what the curious users have sent and received. Blind: what they do not try; a forgery
// for which its holder gets a real pass at once; cookies and forms, which only the real website
// has.
#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/curious_events.h"

namespace properties {
namespace {

// Empty if the answer is right.
std::string wrong_in(const lottery::CuriousGot& got) {
  namespace attempt = lottery::attempt;
  const std::string answer = "is answered " + std::to_string(got.status) + " " + got.body;
  const bool is_accepted = got.status < 400;
  if (got.attempt == attempt::kOthers) {
    return is_accepted || got.body.find("\"user\":") != std::string::npos ? answer : "";
  }
  if (got.attempt == attempt::kBackDoor || got.attempt == attempt::kWatermark) {
    return is_accepted || got.of_ledger != 0 ? "gets through to the ledger, and " + answer : "";
  }
  if (got.attempt == attempt::kPass) {
    if (got.of_ledger != 0 && got.given.empty()) {
      return "is let in, and gets no pass of their own";
    }
    return got.given == got.brought ? "is let in with it" : "";
  }
  if (got.attempt == attempt::kPlace) {
    return lottery::arrival_in(got.given) == lottery::arrival_in(got.brought)
               ? "stands in the queue with it"
               : "";
  }
  if (got.attempt == attempt::kOtherEdge) {
    return !got.given.empty() && got.given != got.brought ? "loses it" : "";
  }
  if (got.attempt == attempt::kTag) {
    return got.status == 304 ? "is told that they have this one" : "";
  }
  return {};
}

}  // namespace

class Refusals final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event,
                const Evidence& /*evidence*/) override {
    const auto* got = event.as<lottery::CuriousGot>();
    if (got == nullptr || got->attempt == lottery::attempt::kQueue ||
        got->attempt == lottery::attempt::kSecondBrowser ||
        got->attempt == lottery::attempt::kRound) {  // two are allowed, and S36 judges the third
      return;
    }
    const std::string wrong = wrong_in(*got);
    expect(wrong.empty(), at, "{} tries {} ({}), and {}", got->user, got->attempt, got->target,
           wrong);
  }
};

template Checker make_property<Refusals>(const SharedEvidence&);

}  // namespace properties
