// S51: a player finds each of his tickets, and it tells the truth. One that he has been told of is
// on the first page, in the basket and in his account while it is reserved or being paid, and in
// his account once it is paid. A ticket that was shown as paid never looks unpaid again. It says
// what it has won, or that its numbers are not drawn yet, and never that again after a result. A
// prize names the ticket that has won it.
//
// Oracle: the purchases of the reference, its rules for prizes, and the pages that he has read
// since his browser started. Blind: what a page leaves out that says that it is incomplete.
#pragma once

#include <map>
#include <set>
#include <string>

#include "properties/evidence/property.h"
#include "properties/pages/past.h"
#include "system/lottery/protocol/player_events.h"

namespace properties {

class TicketsShown final : public Property {
 public:
  // Ownership: `past` outlives it, and sees each event first.
  explicit TicketsShown(const Past& past) : past_(past) {}

  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  struct Told {
    std::set<std::string> purchases;
    std::set<std::string> paid;
    std::set<std::string> drawn;  // draws
  };

  void judge_ticket_page(simnet::Time at, const lottery::PlayerRead& read);
  void judge_lists(simnet::Time at, const lottery::PlayerRead& read);
  void judge_completeness(simnet::Time at, const lottery::PlayerRead& read);
  void judge_win(simnet::Time at, const lottery::PlayerRead& read, const std::string& line,
                 const std::string& draw);
  // `words`: what the page says of the purchase. Null, and a violation, unless it is his and they
  // have its number.
  const Past::OfPurchase* own(simnet::Time at, const lottery::PlayerRead& read,
                              const std::string& id, const std::string& words);
  void judge_unpaid(simnet::Time at, const lottery::PlayerRead& read, const Purchase& purchase);
  // `result`: an amount, "no prize", "not drawn yet", or empty.
  void judge_paid(simnet::Time at, const lottery::PlayerRead& read,
                  const Past::OfPurchase& purchase, const std::string& result);
  std::string result_of(const Purchase& purchase) const;

  const Past& past_;
  std::map<std::string, Told> told_;  // by player
};

}  // namespace properties
