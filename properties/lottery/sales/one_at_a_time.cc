// S21: at most one bank key of a purchase is in use: another one is sent only after the bank has
// definitely declined the one before. And of the jobs of one lane at most one is being worked on.
// With a payment provider keys prove nothing: an intent is confirmed only when the ledger has
// stored its id, and the attempt ends unpaid only when the provider has canceled it.
//
// Oracle: the calls that workers send, the bank's definite declines, the calls that it can no
// longer execute, the intents that the provider has canceled, and the jobs that the ledger hands
// out.
#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "properties/lottery/evidence/property.h"
#include "system/rpc/codec.h"

namespace properties {

class OneAtATime final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  struct Leased {
    std::string job;
    std::int64_t until_us = 0;
  };

  void on_call(const lottery::BankCallSent& call);
  void on_confirm(const lottery::ProviderAsked& asked, const ReferenceLedger& state);
  void on_unpaid(const Folded& folded, const ReferenceLedger& state);
  void on_ended(const lottery::EndedCalls& ended);
  void on_lease(simnet::Time at, std::int64_t now_us, const std::string& body);
  template <class Command>
  void on_job(const Command& command, const std::string& body);
  void on_entry(simnet::Time at, const Folded& folded,
                const std::vector<lottery::CommandReply>& replies, std::int64_t now_us);

  std::map<std::string, std::set<std::string>> keys_;  // sent and not failed, by kind and purchase
  std::set<std::string> failed_;                       // keys that definitely failed
  std::string second_key_;  // what is wrong with the first use of one; empty: nothing
  std::map<std::string, Leased> lanes_;
};

void OneAtATime::on_call(const lottery::BankCallSent& call) {
  if (failed_.contains(call.key)) {
    return;  // a worker that is behind; the bank moves nothing under this key any more
  }
  std::set<std::string>& keys = keys_[call.kind + " " + call.purchase];
  keys.insert(call.key);
  checked();
  if (keys.size() > 1 && second_key_.empty()) {
    second_key_ = fmt::format(
        "the bank is asked for the {} of {} under several keys that it has not declined: {}",
        call.kind, call.purchase, fmt::join(keys, ", "));
  }
}

void OneAtATime::on_confirm(const lottery::ProviderAsked& asked, const ReferenceLedger& state) {
  const auto payment = state.payments().find(asked.key);
  checked();
  if ((payment == state.payments().end() || payment->second.object != asked.object) &&
      second_key_.empty()) {
    second_key_ = "the provider is asked to confirm " + asked.object + " for " + asked.purchase +
                  ", and the ledger has not stored that id";
  }
}

void OneAtATime::on_unpaid(const Folded& folded, const ReferenceLedger& state) {
  for (const Change& change : folded.changes) {
    const Purchase& purchase = state.purchases().at(change.purchase);
    const auto payment = state.payments().find(purchase.bank_key);
    if (payment == state.payments().end() || payment->second.state != "FAILED" ||
        payment->second.object.empty()) {
      continue;
    }
    checked();
    if (!failed_.contains(purchase.bank_key) && second_key_.empty()) {
      second_key_ = "an attempt to pay " + purchase.text +
                    " ends unpaid, and its customer can still pay under " + payment->second.object;
    }
  }
}

// The bank cannot execute these calls any more, and has not executed them.
void OneAtATime::on_ended(const lottery::EndedCalls& ended) {
  for (const std::string& key : ended.keys) {
    failed_.insert(key);
    for (auto& [purchase, keys] : keys_) {
      keys.erase(key);
    }
  }
}

// A second key is reported at the end, so that a double charge that follows from it (S3) is told
// first.
void OneAtATime::at_end(const FinalState& final, const Reference&) {
  if (!second_key_.empty()) {
    violated(final.at, second_key_);
  }
}

void OneAtATime::on_lease(simnet::Time at, std::int64_t now_us, const std::string& body) {
  const auto leased = rpc::try_decode<lottery::JobViews>(body);
  if (!leased) {
    return;  // S7 compares the reply
  }
  for (const lottery::JobView& job : leased->jobs) {
    Leased& lane = lanes_[job.lane];
    expect(lane.job == job.job || lane.until_us <= now_us, at,
           "job {} is handed out while somebody works on {} of the same lane", job.job, lane.job);
    lane = {job.job, job.due_us};
  }
}

// A job that is prolonged keeps its lane; one that is done or given back leaves it.
template <class Command>
void OneAtATime::on_job(const Command& command, const std::string& body) {
  if constexpr (std::is_same_v<Command, lottery::RenewJob>) {
    const auto lane = std::ranges::find_if(
        lanes_, [&](const auto& each) { return each.second.job == command.job; });
    if (lane != lanes_.end()) {
      lane->second.until_us = rpc::decode<lottery::JobView>(body).due_us;
    }
  } else if constexpr (!std::is_same_v<Command, lottery::ReleaseJob> && requires { command.job; }) {
    std::erase_if(lanes_, [&](const auto& lane) { return lane.second.job == command.job; });
  }
}

void OneAtATime::on_entry(simnet::Time at, const Folded& folded,
                          const std::vector<lottery::CommandReply>& replies, std::int64_t now_us) {
  const std::size_t count = std::min(folded.entry.commands.size(), replies.size());
  for (std::size_t i = 0; i < count; ++i) {
    const lottery::Command& command = folded.entry.commands[i];
    if (replies[i].status == 200 && std::holds_alternative<lottery::LeaseJobs>(command)) {
      on_lease(at, now_us, replies[i].body);
    } else if (replies[i].status == 200 && std::holds_alternative<lottery::EndBankCalls>(command)) {
      on_ended(rpc::decode<lottery::EndedCalls>(replies[i].body));
    } else if (replies[i].status == 200) {
      std::visit([&](const auto& known) { on_job(known, replies[i].body); }, command);
    }
  }
}

void OneAtATime::on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
  if (const auto* call = event.as<lottery::BankCallSent>()) {
    on_call(*call);
  } else if (const auto* asked = event.as<lottery::ProviderAsked>()) {
    if (asked->step == "confirm") {
      on_confirm(*asked, evidence.reference.state());
    }
  } else if (const auto* declined = event.as<lottery::BankDeclined>()) {
    failed_.insert(declined->key);
    keys_["charge " + declined->reference].erase(declined->key);
    keys_["payout " + declined->reference].erase(declined->key);
  }
  if (evidence.reference.rewound()) {
    lanes_.clear();
  }
  for (const Folded& folded : evidence.reference.folded()) {
    on_entry(at, folded, replies_told(folded, event), evidence.reference.state().now_us());
    if (!evidence.is_audit()) {
      on_unpaid(folded, evidence.reference.state());
    }
  }
}

template Checker make_property<OneAtATime>(const SharedEvidence&);

}  // namespace properties
