// S19: a page says that something is done only when the ledger has said so, asks for one thing
// under one key, and never shows more money than the user can spend. L8: whatever a page shows as
// under way comes to an end: a part of the page within six seconds, what the user asked for once
// nothing fails any more.
//
// Only one thing lowers a balance without its user: staff take money back for a dispute. No page
// can know of that at once, so it counts from when the page shows a balance that was read
// afterwards.
//
// Oracle: the replies that browsers receive, what their pages say, and the balances of the
// reference. Blind: a page that shows less money than there is, which S35 judges.
#pragma once

#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "properties/evidence/property.h"

namespace properties {

class PageHonesty final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  using Key = std::pair<std::string, std::string>;                   // user and key
  std::set<Key> announced_;                                          // of holds
  std::map<std::pair<std::string, std::string>, std::string> keys_;  // by user and intent
  std::set<Key> done_;

  struct TakenBack {
    std::int64_t index = 0;   // of the entry
    std::int64_t unseen = 0;  // the amount, and 0 once the page knows of it
  };
  void note_what_staff_take(const Reference& reference);
  std::int64_t unknown_to_page(const std::string& user, simnet::Time at);
  std::map<std::string, std::map<std::string, TakenBack>> taken_;           // by user and dispute
  std::map<std::string, std::pair<simnet::Time, std::int64_t>> last_read_;  // when, and the index
  std::set<std::pair<std::string, std::int64_t>> balance_looks_;            // user and look
};

class PageResolves final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  using Open = std::map<std::pair<std::string, std::string>, simnet::Time>;  // by what and key
  std::map<std::string, Open> open_;                                         // by user
};

}  // namespace properties
