// S8: what clients read is the ledger's state at the index that the reply names. A linear read
// reflects every write that was acknowledged to any client before the read began. A session read
// reflects everything that its reader had seen.
//
// Oracle: the views of draws, purchases and sessions after each entry, from the reference; the
// newest index that any client, and each user, had received. What the browser says that its user
// has seen counts only if it is more. Blind: states between the commands of one entry; reads by
// planners and workers; after a restart, what the user was told before it.
#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/protocol.h"
#include "system/rpc/codec.h"

namespace properties {

class FreshReads final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  struct Look {
    std::string target;
    std::int64_t not_before = 0;  // the index that the answer must have reached
  };
  // The views of one row, each by the index from which it holds.
  using Versions = std::map<std::int64_t, std::string>;

  void remember(const Evidence& evidence);
  void judge(simnet::Time at, const lottery::ClientSaw& saw, const Reference& reference);
  void remember_results(std::int64_t index, const ReferenceLedger& state);
  void remember_balances(const Folded& folded, const ReferenceLedger& state);
  void tell(const std::string& user, std::int64_t index);

  std::map<std::string, Versions> versions_;  // by target
  // How far the results of each draw had come when their view was last encoded.
  std::map<std::string, std::pair<DrawState, std::size_t>> results_;
  std::map<std::pair<std::string, std::int64_t>, Look> looks_;
  std::int64_t acknowledged_ = 0;  // the newest index that any client was told
  // The newest index that each user was told since his browser started. What the browser itself
  // says about this proves nothing, because it is under test.
  std::map<std::string, std::int64_t> told_;
};

namespace {

// All users ask for their balance at the same path.
constexpr std::string_view kBalance = "/v1/balance";
std::string balance_target(std::string_view user) {
  return std::string(kBalance) + " of " + std::string(user);
}
std::string target_of(const lottery::ClientLooked& looked) {
  return looked.target == kBalance ? balance_target(looked.user) : looked.target;
}

}  // namespace

void FreshReads::remember_results(std::int64_t index, const ReferenceLedger& state) {
  for (const auto& [id, draw] : state.draws()) {
    const std::pair now(draw.state, draw.announced.size());
    const auto [known, fresh] = results_.try_emplace(id, now);
    if (fresh || known->second != now) {
      known->second = now;
      versions_["/v1/results/" + id].insert_or_assign(index,
                                                      ReferenceLedger::result_text(id, draw));
    }
  }
}

// A balance that no transfer has touched is 0 from the first entry on.
void FreshReads::remember_balances(const Folded& folded, const ReferenceLedger& state) {
  for (const std::string& id : folded.accounts) {
    if (const std::string user = account::owner_of_balance(id); !user.empty()) {
      const Account& wallet = state.books().account(account::wallet(user));
      Versions& versions = versions_[balance_target(user)];
      versions.try_emplace(0, rpc::encode(lottery::BalanceView{user, 0, 0}));
      versions.insert_or_assign(
          folded.entry.index,
          rpc::encode(lottery::BalanceView{user, state.balance_of(user), wallet.debits_pending}));
    }
  }
}

// Stores the views of all rows that the entries just folded have changed.
void FreshReads::remember(const Evidence& evidence) {
  const ReferenceLedger& state = evidence.reference.state();
  for (const Folded& folded : evidence.reference.folded()) {
    const std::int64_t index = folded.entry.index;
    for (const Change& change : folded.changes) {
      const std::string id = change.purchase.text();
      if (const Purchase* purchase = state.purchase(id)) {
        versions_["/v1/purchases/" + id].insert_or_assign(index, view_reply(200, *purchase).body);
      }
    }
    for (std::size_t i = 0; i < folded.replies.size(); ++i) {
      const auto* put = std::get_if<lottery::SessionPut>(&folded.entry.commands[i]);
      if (put != nullptr && folded.replies[i].status == 200) {
        versions_["/v1/sessions/" + put->session].insert_or_assign(index, folded.replies[i].body);
      }
    }
    remember_results(index, state);
    remember_balances(folded, state);
    for (const auto& [id, draw] : state.draws()) {
      std::string view = state.draw_text(id, draw);
      Versions& versions = versions_["/v1/draws/" + id];
      if (versions.empty() || versions.rbegin()->second != view) {
        versions.insert_or_assign(index, std::move(view));
      }
    }
  }
}

void FreshReads::judge(simnet::Time at, const lottery::ClientSaw& saw, const Reference& reference) {
  const auto look = looks_.find({saw.user, saw.look});
  if (look == looks_.end()) {
    return;
  }
  const auto [target, not_before] = look->second;
  looks_.erase(look);
  const Sentence who =
      "user " + saw.user + " read " + target + " at entry " + as_entry(saw.index);
  expect(saw.index >= not_before, at, "{}, but entry {} had been acknowledged before", who,
         as_entry(not_before));
  expect(saw.index <= reference.applied_index(), at, "{}, which no replica has applied", who);
  if (target.starts_with(kBalance)) {
    versions_[target].try_emplace(0, rpc::encode(lottery::BalanceView{saw.user, 0, 0}));
  }
  const auto row = versions_.find(target);
  const bool known = row != versions_.end() && row->second.begin()->first <= saw.index;
  if (saw.status != 200) {
    expect(!known, at, "{} and was told that there is nothing", who);
    return;
  }
  const std::string& rules = known ? std::prev(row->second.upper_bound(saw.index))->second : target;
  expect(known && rules == saw.body, at, "{} and saw {} where the rules say {}", who, saw.body,
         rules);
}

void FreshReads::on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
  if (!evidence.reference.folded().empty()) {
    remember(evidence);
  }
  if (const auto* looked = event.as<lottery::ClientLooked>()) {
    const bool linear = looked->level == lottery::kLinear;
    const std::int64_t not_before =
        std::max(looked->watermark, linear ? acknowledged_ : told_[looked->user]);
    looks_.insert_or_assign({looked->user, looked->look}, Look{target_of(*looked), not_before});
  } else if (const auto* saw = event.as<lottery::ClientSaw>()) {
    judge(at, *saw, evidence.reference);
    tell(saw->user, saw->index);
  } else if (const auto* replied = event.as<lottery::ClientReplied>()) {
    tell(replied->user, replied->index);
  } else if (const auto* started = event.as<lottery::ClientStarted>()) {
    told_.erase(started->user);
  }
}

void FreshReads::tell(const std::string& user, std::int64_t index) {
  acknowledged_ = std::max(acknowledged_, index);
  std::int64_t& told = told_[user];
  told = std::max(told, index);
}

template Checker make_property<FreshReads>(const SharedEvidence&);

}  // namespace properties
