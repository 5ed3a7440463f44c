// What one run has shown of its call sites. It goes through a pipe, so it is plain data.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "faults/nemesis.h"
#include "properties/engine/trace/blind_spot.h"

namespace aim {

struct Site {
  std::size_t caller = 0;  // indices in Targets::services
  std::size_t callee = 0;
  std::string operation;
  std::string serving = {};              // empty: the caller serves no call
  std::vector<std::string> writes = {};  // of a COMMIT: the tables that its transaction has changed

  auto operator<=>(const Site&) const = default;
};

// `lock`: of SQLite. `sync`: of a disk (sync_points.h).
enum class Access : std::uint8_t { write, read, other, lock, sync };

// Which requests may be sent twice.
enum class Repeat : std::uint8_t {
  never,
  safely,  // by the rules of HTTP, or with an idempotency key
  as_post,
};

// What a fault at a site can change. Of its calls, the one with the earliest role counts.
enum class Role : std::uint8_t {
  to_proxy,    // the callee only passes the request on
  from_proxy,  // that second hop
  effect,      // it commits changes, writes to a cache, or goes to another service
  check,       // it reads data that somebody changes, and an effect of its request follows
  read,        // any other read of data that somebody changes, or a request that only reads
  detail,      // such as BEGIN, a write before its COMMIT, or a COMMIT without changes
};

// Between two effects of one request or job.
enum class Gap : std::uint8_t {
  none,
  between_writes,
  between_commits,  // of a database of SQL, which one transaction could have made together
  at_payment,
};

struct SeenCall {
  std::int64_t at_us = 0;
  std::int64_t took_us = -1;          // until the answer was sent; -1: none was
  std::int64_t closed_after_us = -1;  // the caller closed the connection then; -1: it did not
  std::string outcome = {};           // equal for answers of one kind, such as "404" or "nothing"
  // As in faults::AtCall. `number` 0: it is named by its place in its site.
  std::int64_t request = 0;
  std::int64_t number = 0;
  std::int64_t work = -1;      // equal for the calls of one request or job; -1: not known
  bool is_late = false;        // it comes when faults have ended, unless one prolongs their period
  bool awaits_commit = false;  // it is within a transaction
};

struct SeenSite {
  Site site;
  Access access = Access::other;
  Repeat repeat = Repeat::never;
  std::vector<SeenCall> calls = {};  // the first kCallsLimit, in their order
  Role role = Role::effect;
  Gap gap_before = Gap::none;
  Gap gap_after = Gap::none;
};

struct Place {
  std::size_t site = 0;  // an index in Seen::sites
  std::size_t call = 0;  // an index in SeenSite::calls
};

// Calls of one site that can be delayed so that they meet those of another request or job.
struct SeenRace {
  // Campaigns store their numbers.
  enum class Kind : std::uint8_t {
    stale_check,       // its client has read the data, and another reads it in the same way
    early_event,       // an event of the provider reads what it writes
    background_job,    // it comes between a read and a write of data that a background job changes
    stale_answer,      // it is that read of the first kind, and its answer is delayed
    duplicate,         // its request has read the data, and may be sent twice
    undecoded,         // it, or another request's call to the same service, is not decoded
    similar_check,     // as the first, but the later request reads with other parameters
    late_write,        // any other call reads what it writes
    late_read,         // it reads what a later call writes
    unknown,           // nothing is known of the data of either call
    other_check,       // a request of another kind looks at what it writes, and then does nothing
    other_answer,      // it is the check before such a write, and its answer is delayed
    duplicate_answer,  // it is the first check of a request that may be sent twice
    early_invalidation,  // it commits data whose entry in a cache has been dropped before
    late_fill,           // it fills a cache with data that is changed later
    passed_by_cursor,  // it commits a row, and a job asks for the rows beyond the last that it saw
    blind_write,       // it sets a column whatever its value is, and another request sets it later
    unlocked_check,    // it reads without a lock what its request changes, and so do other requests
  };
  struct Delay {
    std::size_t call = 0;  // an index in SeenSite::calls
    std::int64_t until_rival_us = 0;
    std::size_t rival_call = 0;
    std::optional<Place> rival_end = {};  // the request with whose answer the rival has finished
  };

  Kind kind = Kind::unknown;
  std::size_t site = 0;   // an index in Seen::sites
  std::size_t rival = 0;  // likewise. Of a duplicate: the site of the request
  bool has_later_commit = false;
  std::vector<Delay> delays = {};
  // The write has made a difference to the rival: it has got another answer, or has done nothing.
  bool has_evidence = false;
};

// A database that serves reads from a copy of another one.
struct SeenReplica {
  std::size_t primary = 0;  // an index in Targets::services
  std::size_t site = 0;     // the first that reads from the replica
};

// The longest hold, lock or other lease that a request sets, and that a fault may outlast.
struct SeenLease {
  std::int64_t first_us = 0;
  std::int64_t lasts_ms = 0;  // with the time until a job sees that it has ended
};

inline constexpr std::size_t kSitesLimit = 1000;
inline constexpr std::size_t kCallsLimit = 64;

struct Seen {
  std::vector<SeenSite> sites;          // the first kSitesLimit, in the order of their first calls
  std::vector<std::int64_t> struck_us;  // for each fault of the plan; -1: it has not struck
  std::vector<faults::Outcome> outcomes = {};  // for each fault of the plan
  // Only of a run without faults.
  std::vector<SeenRace> races = {};
  std::vector<SeenReplica> replicas = {};
  std::optional<SeenLease> lease = {};
  std::vector<Place> last_invalidations = {};  // cache_race_finder.h
};

// REQUIRES: the fault has not taken effect.
traces::BlindSpot::Kind blind_spot_for(faults::Outcome outcome);

std::string to_text(const Seen& seen);
// Null: to_text() has not written it for so many services and faults.
std::optional<Seen> seen_from_text(const std::string& text, std::size_t services,
                                   std::size_t faults);

}  // namespace aim
