// S40: until a fault strikes, the waiting room is fair and wastes nothing. No place is given twice.
// Users get in in the order in which they came: somebody passes others only while there is room for
// them, too. Nobody waits while there is room. The shares of the edges add up to the limit at most,
// and to most of it once a planner has had time to share it out.
//
// Oracle: the true times at which users first asked and last asked, and the shares that the edges
// were given. Blind: the order between users of different edges.
#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>

#include "properties/lottery/evidence/before_faults.h"
#include "system/lottery/protocol/duty_events.h"
#include "system/traffic/events.h"

namespace properties {
namespace {

constexpr auto kStillHere = std::chrono::seconds(5);
constexpr auto kPassLasts = std::chrono::minutes(5);
constexpr auto kShareLasts = std::chrono::seconds(5);
constexpr auto kToShareOut = std::chrono::seconds(45);  // also when staff take the lock away
constexpr std::int64_t kOneUser = 10'000;
constexpr std::int64_t kSaved_ms = 2000;
const char* const kShareOut = "share out two thirds of the admissions";

}  // namespace

class Turns final : public BeforeFaults {
 private:
  struct Asked {
    simnet::Time came;
    simnet::Time last;
  };
  struct Edge {
    std::map<std::string, Asked> waiting;
    std::map<std::string, simnet::Time> admitted;
    std::int64_t share = 0;
    std::optional<simnet::Time> shared_at;
    std::int64_t room = 0;  // in ten thousandths of a user
    simnet::Time room_at;
  };

  void judge(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    if (const auto* known = event.as<traffic::ServersKnown>()) {
      edges_[known->caller].room_at = at;
      limit_ = evidence.outside->setup().admissions;
      if (limit_ > 0) {
        owe(kShareOut, at, kToShareOut);
      }
    } else if (const auto* queued = event.as<lottery::UserQueued>()) {
      on_asked(at, queued->edge, queued->user, false);
    } else if (const auto* admitted = event.as<lottery::UserAdmitted>()) {
      on_asked(at, admitted->edge, admitted->user, true);
    } else if (const auto* taken = event.as<lottery::ShareTaken>()) {
      on_share(at, *taken);
    }
  }

  void on_asked(simnet::Time at, const std::string& name, const std::string& user, bool gets_in) {
    Edge& edge = edges_[name];
    make_room(edge, at);
    const auto came_at = std::chrono::floor<std::chrono::microseconds>(at);  // as a place has it
    const simnet::Time came = came_.try_emplace(user, came_at).first->second;
    const auto ahead = std::ranges::count_if(edge.waiting, [&](const auto& other) {
      const auto& [who, asked] = other;
      return std::tie(asked.came, who) < std::tie(came, user) && at - asked.last <= kStillHere;
    });
    expect(gets_in == ((ahead + 1) * kOneUser <= edge.room), at, [&] {
      return fmt::format("{}{}{}, who has {} users before them, and there is room for {}", name,
                         gets_in ? " lets in " : " does not let in ", user, ahead,
                         edge.room / kOneUser);
    });
    if (!gets_in) {
      edge.waiting[user] = {came, at};
      return;
    }
    const auto [admitted, is_new] = edge.admitted.try_emplace(user, at);
    expect(is_new || at - std::exchange(admitted->second, at) >= kPassLasts, at,
           "{} gives {} a second place in the sale", name, user);
    edge.waiting.erase(user);
    came_.erase(user);
    edge.room -= kOneUser;
  }

  void on_share(simnet::Time at, const lottery::ShareTaken& taken) {
    Edge& edge = edges_[taken.edge];
    make_room(edge, at);
    edge.share = taken.share;
    edge.shared_at = at;
    std::int64_t sum = 0;
    for (const auto& [name, each] : edges_) {
      sum += share_of(each, at);
    }
    expect(sum <= limit_, at, "the edges may let in {} users in ten seconds, and the limit is {}",
           sum, limit_);
    if (3 * (sum + std::ssize(edges_)) >= 2 * limit_) {  // each share is rounded down
      done(kShareOut);
      owe(kShareOut, at, kToShareOut);
    }
  }

  std::int64_t share_of(const Edge& edge, simnet::Time at) const {
    const bool lasts = edge.shared_at && at - *edge.shared_at < kShareLasts;
    return lasts ? edge.share : limit_ / (2 * std::ssize(edges_));
  }

  // Room that nobody claims adds up for two seconds, and to one user in any case.
  void make_room(Edge& edge, simnet::Time at) const {
    const auto passed = std::chrono::floor<std::chrono::milliseconds>(at - edge.room_at);
    const std::int64_t share = share_of(edge, at);
    edge.room_at += passed;
    edge.room = std::min(edge.room + share * passed.count(), std::max(kOneUser, share * kSaved_ms));
  }

  std::map<std::string, Edge> edges_;
  std::map<std::string, simnet::Time> came_;  // of the users who wait, at whichever edge
  std::int64_t limit_ = 0;
};

template Checker make_property<Turns>(const SharedEvidence&);

}  // namespace properties
