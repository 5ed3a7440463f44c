// L10: whoever's purchase is CONFIRMED learns it, also after his browser restarted. Whoever asked
// for a payout learns whether it was paid or returned.
//
// Oracle: the replies that each user's browser received, and the purchases and payouts of the
// reference. Blind: whether the browser shows what it received.
#include <map>
#include <set>
#include <string>

#include "properties/evidence/property.h"
#include "properties/pages/text.h"
#include "system/lottery/protocol/events.h"
#include "system/rpc/codec.h"

namespace properties {

class BuyersLearn final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  void told(const std::string& body);

  std::set<std::string> known_;  // purchases whose owner was told that they are CONFIRMED
  std::set<UserKey> withdrawals_;  // that got a definite reply
  struct Payouts {
    std::set<std::string> keys;  // of those that a page has announced since the browser started
    std::size_t ended = 0;       // as the account page lists them
    std::size_t ended_on_pages = 0;  // of the history, since its first one
  };
  std::map<std::string, Payouts> of_players_;
  std::set<std::string> visitors_;  // who do not wait for an outcome
};

void BuyersLearn::told(const std::string& body) {
  if (!body.starts_with("{\"purchase\":") ||
      body.find("\"state\":\"CONFIRMED\"") == std::string::npos) {
    return;
  }
  // A body that is no view is S7's and S8's business.
  if (const auto view = rpc::try_decode<lottery::PurchaseView>(body)) {
    known_.insert(view->purchase);
  }
}

void BuyersLearn::on_event(simnet::Time, const env::EventRef& event, const Evidence&) {
  if (const auto* replied = event.as<lottery::ClientReplied>()) {
    told(replied->body);
    if (replied->operation == "withdraw" && replied->status != 202) {
      withdrawals_.emplace(replied->user, replied->key);
    }
  } else if (const auto* saw = event.as<lottery::ClientSaw>()) {
    told(saw->body);
  } else if (const auto* read = event.as<lottery::PlayerRead>()) {
    for (const std::string& line : page_text::lines_that_begin(read->text, "Bought ")) {
      known_.insert(page_text::between(line, "[/purchases/", "]"));
    }
    Payouts& payouts = of_players_[read->user];
    if (page_text::has(read->text, "Your payout is on its way")) {
      payouts.keys.insert(read->key);
    }
    std::size_t& ended = payouts.ended_on_pages;
    ended = read->path.starts_with("/history/") ? ended : 0;
    for (const char* words : {"Paid out to ", "A payout to ", "We could not send a payout"}) {
      ended += page_text::lines_that_begin(read->text, words).size();
    }
    payouts.ended = std::max(payouts.ended, ended);
  } else if (const auto* came = event.as<lottery::VisitorCame>()) {
    visitors_.insert(came->user);
  } else if (const auto* started = event.as<lottery::ClientStarted>()) {
    of_players_.erase(started->user);
  }
}

void BuyersLearn::at_end(const FinalState& final, const Reference& reference) {
  if (!final.healed) {
    return;
  }
  for (const auto& [id, purchase] : reference.state().purchases()) {
    if (purchase.state == PurchaseState::confirmed && !visitors_.contains(purchase.user)) {
      expect(known_.contains(purchase.text), final.at,
             "user {} paid for purchase {} and was never told that it is confirmed", purchase.user,
             purchase.text);
    }
  }
  for (const auto& player : of_players_) {
    expect(player.second.ended >= player.second.keys.size(), final.at,
           [&] { return "the account of " + player.first + " never shows what came of a payout"; });
  }
  for (const auto& [id, payout] : reference.state().payouts()) {
    if (payout.state != "PAYING" && !of_players_.contains(payout.user)) {
      expect(withdrawals_.contains({payout.user, payout.pay_key}), final.at,
             "user {} was never told that payout {} is {}", payout.user, payout.text, payout.state);
    }
  }
}

template Checker make_property<BuyersLearn>(const SharedEvidence&);

}  // namespace properties
