#include "properties/traffic/turns.h"

#include <algorithm>
#include <tuple>
#include <utility>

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

void Turns::judge(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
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

std::int64_t Turns::share_of(const Edge& edge, simnet::Time at) const {
  const bool lasts = edge.shared_at && at - *edge.shared_at < kShareLasts;
  return lasts ? edge.share : limit_ / (2 * std::ssize(edges_));
}

// Room that nobody claims adds up for two seconds, and to one user in any case.
void Turns::make_room(Edge& edge, simnet::Time at) const {
  const auto passed = std::chrono::floor<std::chrono::milliseconds>(at - edge.room_at);
  const std::int64_t share = share_of(edge, at);
  edge.room_at += passed;
  edge.room = std::min(edge.room + share * passed.count(), std::max(kOneUser, share * kSaved_ms));
}

void Turns::on_asked(simnet::Time at, const std::string& name, const std::string& user,
                     bool gets_in) {
  Edge& edge = edges_[name];
  make_room(edge, at);
  const auto came_at = std::chrono::floor<std::chrono::microseconds>(at);  // as a place has it
  const simnet::Time came = came_.try_emplace(user, came_at).first->second;
  const auto ahead = std::ranges::count_if(edge.waiting, [&](const auto& other) {
    const auto& [who, asked] = other;
    return std::tie(asked.came, who) < std::tie(came, user) && at - asked.last <= kStillHere;
  });
  expect(gets_in == ((ahead + 1) * kOneUser <= edge.room), at, [&] {
    return name + (gets_in ? " lets in " : " does not let in ") + user + ", who has " +
           std::to_string(ahead) + " users before them, and there is room for " +
           std::to_string(edge.room / kOneUser);
  });
  if (!gets_in) {
    edge.waiting[user] = {came, at};
    return;
  }
  const auto [admitted, is_new] = edge.admitted.try_emplace(user, at);
  expect(is_new || at - std::exchange(admitted->second, at) >= kPassLasts, at,
         [&] { return name + " gives " + user + " a second place in the sale"; });
  edge.waiting.erase(user);
  came_.erase(user);
  edge.room -= kOneUser;
}

void Turns::on_share(simnet::Time at, const lottery::ShareTaken& taken) {
  Edge& edge = edges_[taken.edge];
  make_room(edge, at);
  edge.share = taken.share;
  edge.shared_at = at;
  std::int64_t sum = 0;
  for (const auto& [name, each] : edges_) {
    sum += share_of(each, at);
  }
  expect(sum <= limit_, at, [&] {
    return "the edges may let in " + std::to_string(sum) +
           " users in ten seconds, and the limit is " + std::to_string(limit_);
  });
  if (3 * (sum + std::ssize(edges_)) >= 2 * limit_) {  // each share is rounded down
    done(kShareOut);
    owe(kShareOut, at, kToShareOut);
  }
}

}  // namespace properties
