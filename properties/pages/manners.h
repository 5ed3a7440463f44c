// S45: a buyer's page says what is going on. It marks an order as pending and a part as loading
// before it tells their outcome. It says that the user waits when an edge has put him in the queue,
// and only then. It gives an order up only when the user does. It repeats a request after a pause
// that may double each time, up to five seconds, and a cart four times at most. It shows no balance
// before it has asked for one, and no money that an order has taken. Until a fault strikes or an
// edge is overloaded, no part of it fails.
//
// Oracle: what the user decides, what the edges and the ledger answer, and the wallets of the
// reference. Blind: audits; a few pauses that are too short.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "properties/evidence/property.h"
#include "system/lottery/protocol/page_events.h"

namespace properties {

class Manners final : public Property {
 public:
  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  // Of one run of a browser.
  struct Page {
    std::set<std::pair<std::string, std::string>> begun;  // what, and its key
    std::map<std::string, int> retries;                   // by key
    std::optional<std::int64_t> balance;
    int cart_tries_left = 0;
    bool has_asked_for_balance = false;
    bool has_left_the_queue = false;
    bool was_told_to_wait = false;
  };

  void on_status(simnet::Time at, const lottery::PageStatus& said, const Outside& outside);
  void on_retry(simnet::Time at, const lottery::UserRepeated& repeated);
  void judge_balance(simnet::Time at, const std::string& user, const Reference& reference);

  std::map<std::string, Page> pages_;  // by user
  std::set<std::string> queued_;       // users
  int haste_bits_ = 0;                 // how unlikely the latest row of short pauses is
  bool was_overloaded_ = false;
};

}  // namespace properties
