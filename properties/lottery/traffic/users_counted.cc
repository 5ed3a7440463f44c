// S25: the number of users that the planner believes to be here is right, up to those who came or
// went in the last seconds. A user who has moved to another edge counts once, and users of an edge
// that has vanished are forgotten.
//
// Phones with a WebSocket are counted apart: without faults exactly, once nobody has come or gone
// for a while.
//
// Oracle: when the browsers asked and were answered. A user whose latest answer is young must be
// counted, if every edge could be asked; one who has asked nothing for long must not.
//
// Oracle: when browsers asked and were answered. Blind: users of an edge that the planner cannot
// reach.
#include <algorithm>
#include <map>
#include <set>
#include <string>

#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/curious_events.h"
#include "system/lottery/protocol/duty_events.h"
#include "system/lottery/protocol/events.h"
#include "system/lottery/protocol/page_events.h"
#include "system/lottery/protocol/player_events.h"
#include "system/lottery/protocol/protocol.h"
#include "system/traffic/events.h"

namespace properties {

class UsersCounted final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  void judge(simnet::Time at, const lottery::FleetPlanned& planned);

  std::map<std::string, simnet::Time> asked_;     // the latest request of each user
  std::map<std::string, simnet::Time> answered_;  // the latest answer
  std::map<std::string, simnet::Time> edges_;     // when their processes started
  std::set<std::string> connected_;               // phones
  simnet::Time moved_{};                          // when the last of them came or went
  std::uint64_t phones_counted_ = 0;
  std::string miscounted_;  // the first time; empty: never
  simnet::Time miscounted_at_{};
};

namespace {

// A user is here for 30 s after his latest request. Clocks may be a quarter fast or slow, a request
// may be on its way for some seconds, and a planner may have asked the edges some seconds ago.
constexpr auto kSurelyHere = std::chrono::seconds(15);
constexpr auto kSurelyGone = std::chrono::seconds(55);

std::int64_t since(const std::map<std::string, simnet::Time>& latest, simnet::Time at) {
  return std::ranges::count_if(latest, [&](const auto& entry) { return entry.second >= at; });
}

}  // namespace

void UsersCounted::on_event(simnet::Time at, const env::EventRef& event, const Evidence&) {
  if (const auto* looked = event.as<lottery::ClientLooked>()) {
    asked_[looked->user] = at;
  } else if (const auto* intent = event.as<lottery::UserIntent>()) {
    asked_[intent->user] = at;
  } else if (const auto* withdrawal = event.as<lottery::WithdrawalAsked>()) {
    asked_[withdrawal->user] = at;
  } else if (const auto* said = event.as<lottery::PageStatus>();
             said != nullptr && said->status == "pending") {
    asked_[said->user] = at;
  } else if (const auto* repeated = event.as<lottery::UserRepeated>()) {
    asked_[repeated->user] = at;
  } else if (const auto* saw = event.as<lottery::ClientSaw>()) {
    asked_[saw->user] = answered_[saw->user] = at;
  } else if (const auto* sent = event.as<lottery::CartSent>()) {
    asked_[sent->user] = at;
  } else if (const auto* stored = event.as<lottery::CartStored>()) {
    asked_[stored->user] = answered_[stored->user] = at;
  } else if (const auto* replied = event.as<lottery::ClientReplied>()) {
    asked_[replied->user] = answered_[replied->user] = at;
  } else if (const auto* queued = event.as<lottery::UserQueued>()) {
    asked_[queued->user] = at;
  } else if (const auto* admitted = event.as<lottery::UserAdmitted>()) {
    asked_[admitted->user] = at;
  } else if (const auto* served = event.as<lottery::RequestServed>()) {
    asked_[served->user] = at;  // a browser does not tell that a payout is still open
  } else if (const auto* tried = event.as<lottery::CuriousTried>()) {
    asked_[tried->user] = at;
  } else if (const auto* browsed = event.as<lottery::PlayerAsked>()) {
    asked_[browsed->user] = at;
  } else if (const auto* read = event.as<lottery::PlayerRead>()) {
    asked_[read->user] = at;  // making a page takes requests in his name
  } else if (const auto* passed = event.as<lottery::RequestPassedOn>()) {
    // Whoever's account is read counts as here, also if staff or a stranger have named it.
    const std::string account = std::string("/v1/sessions/").append(lottery::kAccountNote);
    if (passed->target.starts_with(account)) {
      asked_[passed->target.substr(account.size(), passed->target.find('?') - account.size())] = at;
    }
  } else if (const auto* known = event.as<traffic::ServersKnown>()) {
    edges_[known->caller] = at;
  } else if (const auto* connected = event.as<lottery::PageConnected>()) {
    connected_.insert(connected->user);
    moved_ = at;
  } else if (const auto* disconnected = event.as<lottery::PageDisconnected>()) {
    connected_.erase(disconnected->user);
    moved_ = at;
  } else if (const auto* opened = event.as<lottery::PageOpened>()) {
    connected_.erase(opened->user);
    moved_ = at;
  } else if (const auto* planned = event.as<lottery::FleetPlanned>()) {
    judge(at, *planned);
  }
}

// An edge that has just started does not know who was here before.
void UsersCounted::judge(simnet::Time at, const lottery::FleetPlanned& planned) {
  const std::int64_t most = since(asked_, at - kSurelyGone);
  const bool all_know = planned.complete == 1 && since(edges_, at - kSurelyHere) == 0;
  const std::int64_t least = all_know ? since(answered_, at - kSurelyHere) : 0;
  // Those who were answered in the last five seconds may have come after the edges were asked.
  const std::int64_t new_ones = since(answered_, at - std::chrono::seconds(5));
  expect(planned.users <= most && planned.users + new_ones >= least, at, [&] {
    return planned.planner + " counts " + std::to_string(planned.users) + " users, and there are " +
           (least == most ? std::to_string(most)
                          : std::to_string(least) + " to " + std::to_string(most));
  });
  const auto phones = static_cast<std::int64_t>(connected_.size());
  if (all_know && at - moved_ > kSurelyHere) {
    ++phones_counted_;
    if (planned.connected != phones && miscounted_.empty()) {
      miscounted_ = planned.planner + " counted " + std::to_string(planned.connected) +
                    " connected phones, and there were " + std::to_string(phones);
      miscounted_at_ = at;
    }
  }
}

// A connection that a fault has cut may look whole to the phone, so only universes without faults
// tell how many there are.
void UsersCounted::at_end(const FinalState& final, const Reference&) {
  if (final.faultless) {
    checked(phones_counted_);
    expect(miscounted_.empty(), miscounted_at_, [&] { return miscounted_; });
  }
}

template Checker make_property<UsersCounted>(const SharedEvidence&);

}  // namespace properties
