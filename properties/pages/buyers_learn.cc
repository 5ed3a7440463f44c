#include "properties/pages/buyers_learn.h"

#include "properties/pages/text.h"
#include "system/lottery/protocol/events.h"
#include "system/rpc/codec.h"

namespace properties {

void BuyersLearn::told(const std::string& body) {
  if (!body.starts_with("{\"purchase\":") ||
      body.find("\"state\":\"CONFIRMED\"") == std::string::npos) {
    return;
  }
  try {
    known_.insert(rpc::decode<lottery::PurchaseView>(body).purchase);
  } catch (const rpc::CodecError&) {
    // A body that is no view is S7's and S8's business.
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
      expect(known_.contains(purchase.text), final.at, [&, &purchase = purchase] {
        return "user " + purchase.user + " paid for purchase " + purchase.text +
               " and was never told that it is confirmed";
      });
    }
  }
  for (const auto& player : of_players_) {
    expect(player.second.ended >= player.second.keys.size(), final.at,
           [&] { return "the account of " + player.first + " never shows what came of a payout"; });
  }
  for (const auto& [id, payout] : reference.state().payouts()) {
    if (payout.state != "PAYING" && !of_players_.contains(payout.user)) {
      expect(withdrawals_.contains({payout.user, payout.pay_key}), final.at, [&, &payout = payout] {
        return "user " + payout.user + " was never told that payout " + payout.text + " is " +
               payout.state;
      });
    }
  }
}

}  // namespace properties
