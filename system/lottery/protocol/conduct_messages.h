// Who may play, and for how much: what a user has decided for himself, and what staff have decided
// for him or for all. The rules: docs/lottery/ledger-conduct.md.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lottery {

inline constexpr std::int64_t kNoLimit = 1'000'000'000'000'000;  // as the amount of a limit
inline constexpr std::int64_t kLongestBreak_days = 36'500;       // which is for good

// `kind`: deposits (what he pays by card) or losses (what he pays in any way, less his prizes).
// `days`: 1, 7 or 30. The reply is the Limit.
struct SetLimit {
  static constexpr std::string_view kType = "set_limit";
  static constexpr int kFormat = 4;
  static constexpr std::string_view kPath = "/v1/limits";
  std::string user = {};
  std::string key = {};
  std::string kind;
  std::int64_t days = 0;
  std::int64_t amount = 0;  // minor units
};
BOOST_DESCRIBE_STRUCT(SetLimit, (), (user, key, kind, days, amount))

// He buys nothing for so long. Nobody can shorten that.
struct TakeBreak {
  static constexpr std::string_view kType = "take_break";
  static constexpr int kFormat = 4;
  static constexpr std::string_view kPath = "/v1/breaks";
  std::string user = {};
  std::string key = {};
  std::int64_t days = 0;
};
BOOST_DESCRIBE_STRUCT(TakeBreak, (), (user, key, days))

// `mark`: blocked or verified, with the value yes or no; or role, with support, manager or none.
// The reply is the StandingView.
struct MarkAccount {
  static constexpr std::string_view kType = "mark_account";
  static constexpr int kFormat = 4;
  static constexpr std::string_view kDeskPath = "/mark";
  std::string customer;
  std::string mark;
  std::string value;
  std::string staff = {};
  std::string reason = {};
};
BOOST_DESCRIBE_STRUCT(MarkAccount, (), (customer, mark, value, staff, reason))

// `rule`: sales_stopped or verified_only, with the value 1 or 0; or day_s, the length of a day for
// limits and breaks, which is shorter than 86,400 only in universes. The reply is the RulesView.
struct SetRule {
  static constexpr std::string_view kType = "set_rule";
  static constexpr int kFormat = 4;
  static constexpr std::string_view kDeskPath = "/rule";
  std::string rule;
  std::int64_t value = 0;
  std::string staff = {};
  std::string reason = {};
};
BOOST_DESCRIBE_STRUCT(SetRule, (), (rule, value, staff, reason))

// Gives up the payments that somebody has under way, if they are on a break or blocked.
struct EndPayments {
  static constexpr std::string_view kType = "end_payments";
  static constexpr int kFormat = 5;
  std::string customer;
};
BOOST_DESCRIBE_STRUCT(EndPayments, (), (customer))

struct Limit {
  std::string kind;
  std::int64_t days = 0;
  std::int64_t amount = kNoLimit;
  std::int64_t next_amount = 0;   // a higher one that he has asked for
  std::int64_t next_from_us = 0;  // when that holds; 0: there is none
};
BOOST_DESCRIBE_STRUCT(Limit, (), (kind, days, amount, next_amount, next_from_us))

struct DayOfPlay {
  std::int64_t from_us = 0;
  std::int64_t deposits = 0;
  std::int64_t losses = 0;  // below 0: he has won more than he has paid
};
BOOST_DESCRIBE_STRUCT(DayOfPlay, (), (from_us, deposits, losses))

struct StandingView {
  std::vector<Limit> limits = {};    // in the order in which they were first set
  std::vector<DayOfPlay> days = {};  // the latest 30 since his first limit, the oldest first
  std::int64_t break_until_us = 0;
  std::string blocked = {};   // "<staff>: <reason>"; empty: he is not
  std::string verified = {};  // the same, for his age and identity
  std::string role = {};      // empty: he is not one of the staff
};
BOOST_DESCRIBE_STRUCT(StandingView, (), (limits, days, break_until_us, blocked, verified, role))

struct RulesView {
  static constexpr std::size_t kFirstMembers = 3;
  std::string sales_stopped = {};  // "<staff>: <reason>"; empty: they are not
  std::string verified_only = {};  // the same
  std::int64_t day_us = 86'400'000'000;
  std::int64_t restored_us = 0;  // the time of the backup, until its restore is confirmed; else 0
};
BOOST_DESCRIBE_STRUCT(RulesView, (), (sales_stopped, verified_only, day_us, restored_us))

// GET /v1/sales
struct SalesView {
  bool are_stopped = false;
};
BOOST_DESCRIBE_STRUCT(SalesView, (), (are_stopped))

// GET /v1/standing
struct ConductView {
  StandingView standing;
  RulesView rules;
};
BOOST_DESCRIBE_STRUCT(ConductView, (), (standing, rules))

// Both views are kept as sessions of kLedgerItself. No path can name an id with a slash.
inline constexpr std::string_view kRulesNote = "conduct/";
inline std::string standing_note(std::string_view user) {
  return std::string(kRulesNote).append("of-").append(user);
}

}  // namespace lottery
