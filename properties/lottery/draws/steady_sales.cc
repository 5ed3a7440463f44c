// L13: while the prizes of one draw are found and paid, buyers of the next one do not wait
// noticeably longer. The 99th percentile of the time from a press on "buy" to the answer stays
// within twice its value before. Virtual time, so the answer is the same in every run of a seed.
//
// Oracle: the time from a press on "buy" to the answer; its 99th percentile before and while the
// prizes of another draw are found and paid. Only universes with 50 buyers in each of the two
// phases are judged, such as those of result_burst. The network's slow tail is taken off each time:
// about one buyer in a hundred meets it, so it alone would decide the percentile.
#include <algorithm>
#include <chrono>
#include <map>
#include <string>
#include <vector>

#include "properties/lottery/evidence/property.h"

namespace properties {

class SteadySales final : public Property {
 public:
  bool without_faults_only() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  using Waits = std::vector<simnet::Time::duration>;

  std::map<std::string, simnet::Time> pressed_;  // by user and key
  bool paying_ = false;                          // the prizes of a draw are found or paid now
  Waits before_;
  Waits meanwhile_;
};

namespace {

constexpr std::size_t kEnoughAnswers = 50;  // answers, for a percentile that says something

template <class Waits>
auto percentile_99(Waits& waits) {
  const auto place = waits.begin() + static_cast<std::ptrdiff_t>(waits.size() * 99 / 100);
  std::nth_element(waits.begin(), place, waits.end());
  return std::chrono::duration_cast<std::chrono::milliseconds>(*place).count();
}

}  // namespace

void SteadySales::on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
  if (evidence.is_audit()) {
    return;
  }
  if (!evidence.reference.folded().empty()) {
    const auto& draws = evidence.reference.state().draws();
    paying_ = std::any_of(draws.begin(), draws.end(), [](const auto& draw) {
      return draw.second.state == DrawState::published || draw.second.state == DrawState::settling;
    });
  }
  if (const auto* intent = event.as<lottery::UserIntent>()) {
    if (!evidence.reference.state().draws().empty()) {  // else he waits for the first election
      pressed_.emplace(intent->user + " " + intent->key,
                       at - evidence.outside->tail_delay(intent->user));
    }
  } else if (const auto* replied = event.as<lottery::ClientReplied>()) {
    const auto pressed = pressed_.find(replied->user + " " + replied->key);
    if (pressed != pressed_.end()) {
      const simnet::Time answered = at - evidence.outside->tail_delay(replied->user);
      (paying_ ? meanwhile_ : before_).push_back(answered - pressed->second);
      pressed_.erase(pressed);
    }
  }
}

void SteadySales::at_end(const FinalState& final, const Reference&) {
  if (!final.healed || !final.faultless || before_.size() < kEnoughAnswers ||
      meanwhile_.size() < kEnoughAnswers) {
    return;
  }
  checked(meanwhile_.size());
  const auto before = percentile_99(before_);
  const auto meanwhile = percentile_99(meanwhile_);
  expect(meanwhile <= 2 * before, final.at,
         "one buyer in a hundred waited {} ms or more while prizes were paid, and {} ms before",
         meanwhile, before);
}

template Checker make_property<SteadySales>(const SharedEvidence&);

}  // namespace properties
