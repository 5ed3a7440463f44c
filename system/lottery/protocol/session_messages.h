// Sessions: what a user has in his cart between pages. The ledger stores them, so no app server can
// lose them.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <string_view>

namespace lottery {

// Stores the next version of a session. Compare-and-set: `version` is the one the writer saw plus
// one, 1 for a new session. When two servers write different data as the same version, only one
// succeeds, and a late write cannot undo a newer one.
struct SessionPut {
  static constexpr std::string_view kType = "session_put";
  std::string user;
  std::string session;
  std::int64_t version = 0;
  std::string data;  // at most kMaxSessionBytes
};
BOOST_DESCRIBE_STRUCT(SessionPut, (), (user, session, version, data))

inline constexpr std::int64_t kMaxSessionBytes = 4096;

// The ledger keeps notes of its own as sessions of this user, whose name no person can have.
inline constexpr std::string_view kLedgerItself = "@ledger";
// With a number: all members have said that they know this format of entries.
inline constexpr std::string_view kFormatNote = "format-";
// With the id of a payout, and its amount as data: the bank has paid it, and a restore has lost it.
inline constexpr std::string_view kLostPayoutNote = "lost-";

// Accounts are sessions of this user: the hash of a password under kAccountNote and the name.
inline constexpr std::string_view kRegistrar = "@accounts";
inline constexpr std::string_view kAccountNote = "account-";

// Version 0 and no data mean that the session does not exist yet.
struct SessionView {
  std::string session;
  std::string user;
  std::int64_t version = 0;
  std::string data;
};
BOOST_DESCRIBE_STRUCT(SessionView, (), (session, user, version, data))

}  // namespace lottery
