// The waiting room in front of the sale: when more users want tickets than the ledger can sell to,
// they get in one after the other, in the order in which they came. Who is in gets a pass, and is
// not sent back; paying needs none. A pass ends five minutes after it was made, so that who has
// left waits again in the next rush. An outage may hold up a purchase for longer. So a pass is
// renewed while its owner goes on asking, and the time in which an edge hears from no controller
// does not count against it.
//
// A place is a signed time of arrival. So a user keeps it when he moves to another edge, or when an
// edge forgets everybody. It is bound to his account. Users who are silent do not hold up the
// others, but keep their places for five minutes.
//
// All edges together may let in `limit` users in ten seconds. A controller shares that out by who
// has how many waiting (controller/admissions.h). An edge that hears nothing from it for
// kAdmissionLease falls back to its least share; the shares never add up to more than the limit.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "system/crypto/signer.h"
#include "system/env/env.h"

namespace lottery {

struct WaitingRoomOptions {
  std::string secret;      // the same for all edges
  std::int64_t limit = 0;  // of all edges together; 0: there is no waiting room
  std::int64_t edges = 1;
};

// The share of an edge that has not heard from a controller lately.
constexpr std::int64_t least_share(std::int64_t limit, std::int64_t edges) {
  return limit / (2 * edges);
}
// How long an edge may use a larger share than that without hearing from the controller.
inline constexpr env::Duration kAdmissionLease = std::chrono::seconds(5);

class WaitingRoom {
 public:
  WaitingRoom(env::Env& env, WaitingRoomOptions options);

  bool exists() const { return options_.limit > 0; }
  // From the controller: how many to let in within ten seconds.
  void set_share(std::int64_t share);

  struct Answer {
    std::string pass;   // not empty: he is in
    std::string place;  // otherwise his place
  };
  // `pass` and `place`: what his browser brings, as it got it; may be empty or forged.
  Answer enter(const std::string& user, const std::string& pass, const std::string& place);
  // A new pass for one that is good and in the second half of its life; otherwise empty.
  std::string renewed(const std::string& user, const std::string& pass) const;

  // Users who wait and have asked lately.
  std::int64_t waiting() const;

 private:
  struct Place {
    std::int64_t came_us = 0;
    env::Instant seen{};  // the latest sign of life
  };

  struct Outage {  // a time in which this edge heard from no controller
    env::Instant from{};
    env::Instant until{};
  };

  std::string token(std::string_view kind, const std::string& user, std::int64_t at_us) const;
  // The time in the token; 0 when it was not made for this user.
  std::int64_t time_in(std::string_view kind, const std::string& user,
                       const std::string& token) const;
  std::int64_t now_us() const;
  void refill();
  // Whether a pass that was made then has ended, if outages are not counted.
  bool has_ended(env::Instant made) const;
  std::int64_t ahead_of(const std::string& user) const;
  std::string admit(const std::string& user);

  env::Env& env_;
  const WaitingRoomOptions options_;
  const crypto::Signer signer_;
  std::int64_t share_ = 0;
  env::Instant share_until_{};
  std::vector<Outage> outages_;  // those that are over, while they may matter to a pass
  std::int64_t credit_ = 0;      // admissions that are due, times 10,000
  env::Instant refilled_at_{};
  std::map<std::string, Place> queue_;          // by user
  std::map<std::string, env::Instant> inside_;  // who was let in here, and when
};

}  // namespace lottery
