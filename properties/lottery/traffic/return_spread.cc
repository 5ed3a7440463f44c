// S33: when an edge or a network fails, the phones that it served come back little by little. If
// all came at once, they would bring down the edge that they come to, and then the next one.
//
// Oracle: when phones lose their connection, and when they look for another one.
//
// At most a fifth of them within a quarter of a second. And each within five seconds, unless a
// fault has struck that can hold up a phone.
#include <algorithm>
#include <array>
#include <deque>
#include <map>
#include <string>

#include "properties/lottery/evidence/before_faults.h"
#include "system/lottery/protocol/page_events.h"

namespace properties {

class ReturnSpread final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  void judge_absence(simnet::Time at, const std::string& user, simnet::Time since);

  std::map<std::string, simnet::Time> away_;  // since when, of the pages that have not called yet
  bool keeps_time_ = false;                   // no fault has struck that can hold up a phone
  std::deque<simnet::Time> left_;   // pages opened and connections lost, lately
  std::deque<simnet::Time> calls_;  // within the window
};

namespace {

// A page returns within five seconds, so a twentieth of those who left would be usual.
constexpr auto kWindow = std::chrono::milliseconds(250);
constexpr std::size_t kShare = 5;                 // at most one phone in so many
constexpr std::size_t kEnoughPhones = 200;        // phones, for a share that says something
constexpr auto kAway = std::chrono::seconds(40);  // the longest time until a page tries again
constexpr auto kBackWithin = std::chrono::milliseconds(5010);
constexpr std::array kHoldUp{faults::Kind::pause, faults::Kind::clock_drift,
                             faults::Kind::slow_cpu};

void forget_before(std::deque<simnet::Time>& times, simnet::Time begin) {
  while (!times.empty() && times.front() < begin) {
    times.pop_front();
  }
}

}  // namespace

void ReturnSpread::judge_absence(simnet::Time at, const std::string& user, simnet::Time since) {
  if (keeps_time_) {
    expect(at - since <= kBackWithin, at, [&] {
      return user + "'s page has been without an edge for " + in_ms(at - since) +
             " before it looks for one";
    });
  }
}

void ReturnSpread::at_end(const FinalState& final, const Reference&) {
  if (final.healed) {
    for (const auto& [user, since] : away_) {
      judge_absence(final.at, user, since);
    }
  }
}

void ReturnSpread::on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
  keeps_time_ = !evidence.is_audit() && std::ranges::none_of(kHoldUp, [&](faults::Kind kind) {
    return evidence.outside->has_struck(kind);
  });
  if (const auto* opened = event.as<lottery::PageOpened>()) {
    left_.push_back(at);
    away_[opened->user] = at;
  } else if (const auto* lost = event.as<lottery::PageDisconnected>()) {
    left_.push_back(at);
    away_[lost->user] = at;
  }
  const auto* calls = event.as<lottery::PageCalls>();
  if (calls == nullptr) {
    return;
  }
  if (const auto away = away_.extract(calls->user)) {
    judge_absence(at, away.key(), away.mapped());
  }
  calls_.push_back(at);
  forget_before(calls_, at - kWindow);
  forget_before(left_, at - kAway);
  if (left_.size() >= kEnoughPhones) {
    expect(calls_.size() <= left_.size() / kShare, at,
           "{} of {} phones that had lost their edge called within a quarter of a second",
           calls_.size(), left_.size());
  }
}

template Checker make_property<ReturnSpread>(const SharedEvidence&);

}  // namespace properties
