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
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/events.h"
#include "system/lottery/protocol/money.h"
#include "system/lottery/protocol/page_events.h"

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

namespace {

constexpr auto kPartMayTake = std::chrono::seconds(6);

}  // namespace

void PageHonesty::note_what_staff_take(const Reference& reference) {
  const auto& disputes = reference.state().disputes();
  if (disputes.empty()) {
    return;
  }
  for (const Folded& folded : reference.folded()) {
    for (const lottery::Command& command : folded.entry.commands) {
      const auto* decision = std::get_if<lottery::DecideDispute>(&command);
      if (decision == nullptr) {
        continue;
      }
      if (const auto* taken = reference.state().books().transfer("recover:" + decision->dispute)) {
        taken_[disputes.at(decision->dispute).user].try_emplace(
            decision->dispute, TakenBack{folded.entry.index, taken->amount});
      }
    }
  }
}

// A page shows a balance that it has read at the moment of the answer.
std::int64_t PageHonesty::unknown_to_page(const std::string& user, simnet::Time at) {
  const auto [read_at, index] = last_read_[user];
  std::int64_t sum = 0;
  for (auto& [dispute, taken] : taken_[user]) {
    if (read_at == at && index >= taken.index) {
      taken.unseen = 0;
    }
    sum += taken.unseen;
  }
  return sum;
}

void PageHonesty::on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
  note_what_staff_take(evidence.reference);
  if (const auto* looked = event.as<lottery::ClientLooked>()) {
    if (looked->target.starts_with("/v1/balance")) {
      balance_looks_.emplace(looked->user, looked->look);
    } else {  // a browser that has restarted counts anew
      balance_looks_.erase({looked->user, looked->look});
    }
  } else if (const auto* saw = event.as<lottery::ClientSaw>()) {
    if (balance_looks_.contains({saw->user, saw->look})) {
      last_read_[saw->user] = {at, saw->index};
    }
  } else if (const auto* intent = event.as<lottery::UserIntent>()) {
    announced_.emplace(intent->user, intent->key);
    const std::string& first =
        keys_.try_emplace({intent->user, intent->intent}, intent->key).first->second;
    expect(first == intent->key, at, "{}'s page wants the same tickets under {} and under {}",
           intent->user, first, intent->key);
  } else if (const auto* replied = event.as<lottery::ClientReplied>()) {
    const Key key(replied->user, replied->key);
    expect(replied->operation != "hold" || announced_.contains(key), at,
           "{}'s page asked for tickets under {}, which is no key of anything that they want",
           replied->user, replied->key);
    if (replied->status < 300 && replied->status != 202) {
      done_.insert(key);
    }
  } else if (const auto* status = event.as<lottery::PageStatus>();
             status != nullptr && status->status == "confirmed") {
    expect(done_.contains({status->user, status->key}), at,
           "{}'s page says that {} {} is done, and the ledger has not said so", status->user,
           status->what, status->key);
  } else if (const auto* showed = event.as<lottery::PageShowedBalance>()) {
    const std::string wallet = account::wallet(showed->user);
    const std::int64_t has = evidence.reference.state().books().account(wallet).free();
    expect(showed->amount <= has + unknown_to_page(showed->user, at), at, [&] {
      return showed->user + "'s page shows a balance of " + lottery::money(showed->amount) +
             ", and they can spend " + lottery::money(has);
    });
  }
}

void PageResolves::on_event(simnet::Time at, const env::EventRef& event, const Evidence&) {
  if (const auto* started = event.as<lottery::ClientStarted>()) {
    open_[started->user].clear();
  }
  const auto* said = event.as<lottery::PageStatus>();
  if (said == nullptr) {
    return;
  }
  Open& open = open_[said->user];
  const std::pair what(said->what, said->key);
  if (said->status == "pending" || said->status == "waiting" || said->status == "loading") {
    open.try_emplace(what, at);
    return;
  }
  const auto since = open.find(what);
  if (since != open.end()) {
    const bool part = said->key.empty();
    expect(!part || at - since->second <= kPartMayTake, at, [&] {
      const auto seconds =
          std::chrono::duration_cast<std::chrono::seconds>(at - since->second).count();
      return said->user + "'s page showed the " + said->what + " as loading for " +
             std::to_string(seconds) + " s";
    });
    open.erase(since);
  }
}

void PageResolves::at_end(const FinalState& final, const Reference&) {
  if (!final.healed) {
    return;
  }
  for (const auto& [user, open] : open_) {
    expect(open.empty(), final.at, [&, &user = user, &open = open] {
      return user + "'s page still shows " + open.begin()->first.first + " " +
             open.begin()->first.second + " as under way";
    });
  }
}

template Checker make_property<PageHonesty>(const SharedEvidence&);
template Checker make_property<PageResolves>(const SharedEvidence&);

}  // namespace properties
