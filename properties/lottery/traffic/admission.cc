// Three properties of the waiting room in front of the sale.
//
// S27: all edges together let in no more users than the sale can take: in any ten seconds at most
// 1.2 times the limit, and one for each edge. Nobody gets tickets reserved without having been let
// in himself.
//
// S28: who has been let in, and knows it, is never sent to the queue.
//
// L9: who waits and stays gets in.
//
// Oracle: what the edges say that they did, what the browsers received, and the purchases of the
// reference. Blind: the order in which users get in.
#include <deque>
#include <set>
#include <string>

#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/curious_events.h"
#include "system/lottery/protocol/events.h"
#include "system/lottery/protocol/player_events.h"

namespace properties {

class AdmitsInTime final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  std::deque<simnet::Time> lately_;
  std::set<std::string> admitted_;
  std::set<std::string> edges_;
};

class NeverSentBack final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  std::set<std::string> admitted_;
  std::set<std::string> inside_;  // were admitted, and answered after that
};

class WaitersGetIn final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  std::set<std::string> waiting_;
  std::set<std::string> curious_;  // they do not stay
  std::uint64_t served_ = 0;
};

void AdmitsInTime::on_event(simnet::Time at, const env::EventRef& event, const Evidence&) {
  const auto* admitted = event.as<lottery::UserAdmitted>();
  if (admitted == nullptr) {
    return;
  }
  admitted_.insert(admitted->user);
  edges_.insert(admitted->edge);
  lately_.push_back(at);
  while (lately_.front() < at - std::chrono::seconds(10)) {
    lately_.pop_front();
  }
  const auto count = static_cast<std::int64_t>(lately_.size());
  // Each edge may have one admission saved up, however small its share is.
  const auto edges = static_cast<std::int64_t>(edges_.size());
  expect(100 * (count - edges) <= 120 * admitted->limit, at,
         "{} users were let in within ten seconds, and {} may be", count, admitted->limit);
}

void AdmitsInTime::at_end(const FinalState& final, const Reference& reference) {
  if (admitted_.empty()) {
    return;
  }
  for (const auto& [id, purchase] : reference.state().purchases()) {
    expect(admitted_.contains(purchase.user), final.at,
           "{} got tickets reserved without having been let in", purchase.user);
  }
}

void NeverSentBack::on_event(simnet::Time at, const env::EventRef& event, const Evidence&) {
  if (const auto* admitted = event.as<lottery::UserAdmitted>()) {
    admitted_.insert(admitted->user);
  } else if (const auto* replied = event.as<lottery::ClientReplied>()) {
    if (replied->operation == "hold" && admitted_.contains(replied->user)) {
      inside_.insert(replied->user);
      checked();
    }
  } else if (const auto* started = event.as<lottery::ClientStarted>()) {
    inside_.erase(started->user);  // his browser may have lost the newest that it was told
  } else if (const auto* queued = event.as<lottery::UserQueued>()) {
    expect(queued->with_pass == 0 || !inside_.contains(queued->user), at,
           "{} sent {} to the queue, who had been let into the sale and knew it", queued->edge,
           queued->user);
  }
}

void WaitersGetIn::on_event(simnet::Time, const env::EventRef& event, const Evidence&) {
  if (const auto* queued = event.as<lottery::UserQueued>()) {
    if (!curious_.contains(queued->user)) {
      waiting_.insert(queued->user);
    }
  } else if (const auto* tried = event.as<lottery::CuriousTried>()) {
    curious_.insert(tried->user);
  } else if (const auto* came = event.as<lottery::VisitorCame>()) {
    curious_.insert(came->user);
  } else if (const auto* admitted = event.as<lottery::UserAdmitted>()) {
    served_ += waiting_.erase(admitted->user);
  } else if (const auto* done = event.as<lottery::UserDone>()) {
    waiting_.erase(done->user);  // he left, or his second press came late
  }
}

// The friends for whom some users try their pass do not come back (client_queue.cc).
void WaitersGetIn::at_end(const FinalState& final, const Reference&) {
  std::erase_if(waiting_, [](const std::string& user) { return user.ends_with("-friend"); });
  if (!final.healed || (served_ == 0 && waiting_.empty())) {
    return;
  }
  checked(served_);
  expect(waiting_.empty(), final.at, [&] {
    return *waiting_.begin() + " waits for the sale and was never let in, and so do " +
           std::to_string(waiting_.size() - 1) + " others";
  });
}

template Checker make_property<AdmitsInTime>(const SharedEvidence&);
template Checker make_property<NeverSentBack>(const SharedEvidence&);
template Checker make_property<WaitersGetIn>(const SharedEvidence&);

}  // namespace properties
