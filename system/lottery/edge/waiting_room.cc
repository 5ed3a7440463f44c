#include "system/lottery/edge/waiting_room.h"

#include <algorithm>
#include <charconv>

#include "system/lottery/protocol/events.h"
#include "system/probe/probe.h"

namespace lottery {
namespace {

constexpr std::int64_t kPassLives_us = 300'000'000;
constexpr env::Duration kPlaceLives = std::chrono::minutes(5);
// Browsers ask every one to two seconds. Who has not asked for this long is passed over.
constexpr env::Duration kPresent = std::chrono::seconds(5);
constexpr std::int64_t kWindow_ms = 10'000;  // to which the limit applies
// Admissions that nobody claims add up for two seconds, which keeps any ten seconds below 1.2 times
// the limit.
constexpr std::int64_t kSaved = 5;

}  // namespace

WaitingRoom::WaitingRoom(env::Env& env, WaitingRoomOptions options)
    : env_(env), options_(std::move(options)), signer_(options_.secret), refilled_at_(env.now()) {}

void WaitingRoom::set_share(std::int64_t share) {
  refill();
  if (share_until_ != env::Instant{} && env_.now() > share_until_) {
    while (!outages_.empty() && has_ended(outages_.front().until)) {
      outages_.erase(outages_.begin());
    }
    outages_.push_back({share_until_, env_.now()});
  }
  share_ = share;
  share_until_ = env_.now() + kAdmissionLease;
}

bool WaitingRoom::has_ended(env::Instant made) const {
  const bool has_heard = share_until_ != env::Instant{};
  env::Duration age = (has_heard ? std::min(env_.now(), share_until_) : env_.now()) - made;
  for (const Outage& outage : outages_) {
    age -= std::max(env::Duration{}, outage.until - std::max(outage.from, made));
  }
  return age >= std::chrono::microseconds(kPassLives_us);
}

void WaitingRoom::refill() {
  const env::Instant now = env_.now();
  const std::int64_t share =
      now < share_until_ ? share_ : least_share(options_.limit, options_.edges);
  const auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(now - refilled_at_);
  refilled_at_ += ms;
  const std::int64_t most = std::max(kWindow_ms, kWindow_ms * share / kSaved);
  credit_ = std::min(most, credit_ + share * ms.count());
}

std::int64_t WaitingRoom::now_us() const { return env::to_unix_us(env_.wall_now()); }

std::string WaitingRoom::token(std::string_view kind, const std::string& user,
                               std::int64_t at_us) const {
  const std::string time = std::to_string(at_us);
  return time + "." + signer_.sign(std::string(kind) + " " + time + " " + user);
}

std::int64_t WaitingRoom::time_in(std::string_view kind, const std::string& user,
                                  const std::string& token) const {
  std::int64_t at_us = 0;
  std::from_chars(token.data(), token.data() + token.size(), at_us);
  const std::size_t dot = token.find('.');
  const bool good = dot != std::string::npos &&
                    signer_.verify(std::string(kind) + " " + token.substr(0, dot) + " " + user,
                                   std::string_view(token).substr(dot + 1));
  probe::hit_if<"waiting_room.foreign_token">(!good && !token.empty());
  return good ? at_us : 0;
}

std::int64_t WaitingRoom::ahead_of(const std::string& user) const {
  const env::Instant now = env_.now();
  const std::int64_t came_us = queue_.at(user).came_us;
  return std::ranges::count_if(queue_, [&](const auto& entry) {
    const auto& [other, place] = entry;
    const bool earlier = place.came_us < came_us || (place.came_us == came_us && other < user);
    return earlier && now - place.seen <= kPresent;
  });
}

std::int64_t WaitingRoom::waiting() const {
  return std::ranges::count_if(
      queue_, [&](const auto& entry) { return env_.now() - entry.second.seen <= kPresent; });
}

std::string WaitingRoom::admit(const std::string& user) {
  inside_[user] = env_.now();
  const UserAdmitted admitted{std::string(env_.host_name()), user, options_.limit};
  env_.emit(admitted);
  return token("pass", user, now_us() + kPassLives_us);
}

std::string WaitingRoom::renewed(const std::string& user, const std::string& pass) const {
  const std::int64_t ends_us = time_in("pass", user, pass);
  const std::int64_t age_us = now_us() - (ends_us - kPassLives_us);
  const bool is_due = ends_us != 0 && age_us > kPassLives_us / 2 &&
                      !has_ended(env_.now() - std::chrono::microseconds(age_us));
  return is_due ? token("pass", user, now_us() + kPassLives_us) : std::string();
}

WaitingRoom::Answer WaitingRoom::enter(const std::string& user, const std::string& pass,
                                       const std::string& place) {
  if (time_in("pass", user, pass) > now_us()) {
    return {pass, {}};
  }
  const env::Instant now = env_.now();
  std::erase_if(inside_, [&](const auto& entry) { return now - entry.second > kPlaceLives; });
  std::erase_if(queue_, [&](const auto& entry) { return now - entry.second.seen > kPlaceLives; });
  if (inside_.contains(user)) {  // the answer with his pass was lost
    probe::hit<"waiting_room.pass_told_again">();
    return {token("pass", user, now_us() + kPassLives_us), {}};
  }
  const std::int64_t known_us = time_in("place", user, place);
  const std::int64_t came_us = known_us == 0 ? now_us() : known_us;
  Place& own = queue_.try_emplace(user, Place{came_us, now}).first->second;
  own = {std::min(own.came_us, came_us), now};
  refill();
  const std::int64_t ahead = ahead_of(user);
  if (kWindow_ms * (ahead + 1) <= credit_) {
    credit_ -= kWindow_ms;
    queue_.erase(user);
    return {admit(user), {}};
  }
  const UserQueued queued{std::string(env_.host_name()), user, ahead, pass.empty() ? 0 : 1};
  env_.emit(queued);
  return {{}, token("place", user, own.came_us)};
}

}  // namespace lottery
