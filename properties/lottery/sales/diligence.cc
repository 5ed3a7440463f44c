// L14: until a fault strikes, the workers and the auditor do each piece of work soon, and once.
//
// The ledger hands out again whatever is not done, and the bank's settlement file tells what nobody
// has recorded. So the other properties are content with a worker that drops half of its work.
//
// Oracle: the purchases, payouts, jobs, draws and notifications of the reference, and the bank's
// journal. Blind: requests for jobs that are not there; all that follows an overload of an edge.
#include <algorithm>
#include <cstdint>
#include <iterator>
#include <set>
#include <string>
#include <utility>

#include "properties/lottery/evidence/before_faults.h"
#include "system/lottery/protocol/draw_messages.h"
#include "system/lottery/protocol/duty_events.h"
#include "system/traffic/events.h"

namespace properties {
namespace {

// Each deadline allows for a few of the rounds in which workers and auditor look for work.
constexpr auto kToCall = std::chrono::seconds(3);
constexpr auto kToRecord = std::chrono::seconds(3);
constexpr auto kToSettle = std::chrono::seconds(6);
constexpr auto kForAJob = std::chrono::seconds(5);
constexpr auto kForAStep = std::chrono::seconds(6);
constexpr auto kToAcknowledge = std::chrono::seconds(9);

std::string to_call(const std::string& key) { return "call the bank under " + key; }
std::string to_hear(const std::string& worker) { return "end a bank call of " + worker; }
std::string to_record(const std::string& key) { return "record the bank's answer to " + key; }
Sentence to_settle(std::int64_t row) {
  return "settle row " + as_bank_row(row) + " of the bank's journal";
}
std::string to_report(const std::string& row) { return "report " + row + " to staff"; }
std::string to_read(const std::string& row) { return "read " + row + " in the provider's list"; }
std::string to_acknowledge(std::int64_t row) {
  return "acknowledge notification " + std::to_string(row);
}
std::string to_release(const std::string& resource) { return "release the lock " + resource; }

}  // namespace

class Diligence final : public BeforeFaults {
 private:
  void judge(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    if (const auto* sent = event.as<lottery::BankCallSent>()) {
      end_call(sent->key);
      owe(to_hear(sent->worker), at, kToRecord);
      expect(sent_.insert(sent->key).second, at,
             "{} calls the bank again under {}, although no fault has struck", sent->worker,
             sent->key);
    } else if (const auto* over = event.as<lottery::BankCallOver>()) {
      done(to_hear(over->worker));
    } else if (const auto* asked = event.as<lottery::ProviderAsked>()) {
      end_call(asked->key);
    } else if (const auto* moved = event.as<lottery::BankMoved>()) {
      if (!evidence.reference.lost().contains(moved->reference)) {
        owe(to_record(moved->key), at, kToRecord);
      } else if (moved->movement.empty()) {
        owe(to_report(std::string(lottery::kBankRowPrefix) + std::to_string(moved->sequence)), at,
            kToSettle);
      }
      if (moved->movement.empty()) {
        owe(to_settle(moved->sequence), at, kToSettle);
      } else if (!evidence.outside->setup().adopts_provider ||
                 evidence.reference.state().provider().since_us > 0) {  // else no server knows it
        owe(to_read(moved->movement), at, kToSettle);
      }
    } else if (const auto* declined = event.as<lottery::BankDeclined>()) {
      if (!evidence.reference.lost().contains(declined->reference)) {
        owe(to_record(declined->key), at, kToRecord);
      }
    } else if (event.as<traffic::RequestRefused>() != nullptr) {
      stop_judging();
    }
    const ReferenceLedger& state = evidence.reference.state();
    for (const Folded& folded : evidence.reference.folded()) {
      for (std::size_t i = 0; i < folded.entry.commands.size(); ++i) {
        on_command(at, folded.entry.commands[i], folded.replies[i]);
      }
      watch_calls(at, folded, state);
    }
    if (!evidence.reference.folded().empty()) {
      watch_restore(at, state);
      watch_jobs(at, state.jobs());
      watch_draws(at, evidence);
      watch_journals(at, state);
    }
  }

  void on_command(simnet::Time at, const lottery::Command& command, const lottery::Reply& reply) {
    if (std::holds_alternative<lottery::Pay>(command) ||
        std::holds_alternative<lottery::Withdraw>(command)) {
      calls_wanted_at_ = at;
    } else if (const auto* lease = std::get_if<lottery::LeaseBankCalls>(&command)) {
      expect(at - calls_wanted_at_ <= 2 * kToCall, at,
             "{} asks the ledger for bank calls, and there is nothing to pay", lease->worker);
    } else if (const auto* charge = std::get_if<lottery::RecordCharge>(&command)) {
      done(to_record(charge->bank_key));
    } else if (const auto* refund = std::get_if<lottery::RecordRefund>(&command)) {
      done(to_record(refund->refund_key));
    } else if (const auto* payout = std::get_if<lottery::RecordPayout>(&command)) {
      done(to_record(payout->bank_key));
    } else if (const auto* fact = std::get_if<lottery::RecordPayment>(&command)) {
      if (fact->state != "open") {
        done(to_record(fact->payment));
      }
    } else if (const auto* row = std::get_if<lottery::RecordMovement>(&command)) {
      done(to_read(row->movement));
    } else if (const auto* stray = std::get_if<lottery::RecordStray>(&command)) {
      done(to_report(stray->movement));
    } else if (std::holds_alternative<lottery::MarkRestored>(command)) {
      is_restored_ = true;
    } else if (std::holds_alternative<lottery::ConfirmRestore>(command)) {
      is_restored_ = is_restored_ && reply.status != 200;
    } else if (const auto* acquire = std::get_if<lottery::AcquireLock>(&command)) {
      if (reply.status == 200 && acquire->resource.starts_with(lottery::draw_lock(""))) {
        owe(to_release(acquire->resource), at, kForAStep);
      }
    } else if (const auto* release = std::get_if<lottery::ReleaseLock>(&command)) {
      done(to_release(release->resource));
    }
  }

  void watch_calls(simnet::Time at, const Folded& folded, const ReferenceLedger& state) {
    for (const Change& change : folded.changes) {
      const Purchase& purchase = state.purchases().at(change.purchase);
      if (purchase.price == 0) {
        watch_free_purchase(at, purchase, change.to);
      } else if (change.to == PurchaseState::charging) {
        owe_call(purchase.bank_key, at);
      } else if (change.to == PurchaseState::refunding) {
        owe_call(purchase.refund_key, at);
        calls_wanted_at_ = at;
      } else if (change.to == PurchaseState::cancelled) {
        end_call(purchase.bank_key);  // a provider need not hear of what was given up at once
      }
    }
    for (auto payout = state.payouts().rbegin(); payouts_ < state.payouts().size(); ++payouts_) {
      owe_call("payout-" + payout++->second.text, at);
    }
  }

  // No bank or provider hears of free tickets, so the duty ends with the outcome.
  void watch_free_purchase(simnet::Time at, const Purchase& purchase, PurchaseState state) {
    if (state == PurchaseState::charging || state == PurchaseState::refunding) {
      owe_call(state == PurchaseState::charging ? purchase.bank_key : purchase.refund_key, at);
      calls_wanted_at_ = at;
    }
    if (state != PurchaseState::charging && state != PurchaseState::abandoning) {
      end_call(purchase.bank_key);
    }
    if (state == PurchaseState::refunded) {
      end_call(purchase.refund_key);
    }
  }

  void owe_call(const std::string& key, simnet::Time at) {
    calls_.insert(key);
    if (!are_calls_held_) {
      owe(to_call(key), at, kToCall);
    }
  }
  void end_call(const std::string& key) {
    calls_.erase(key);
    done(to_call(key));
  }

  // The ledger hands out no payment to a provider until staff have confirmed a restore.
  void watch_restore(simnet::Time at, const ReferenceLedger& state) {
    const bool holds = state.provider().since_us > 0 && is_restored_;
    if (std::exchange(are_calls_held_, holds) != holds) {
      for (const std::string& key : calls_) {
        holds ? done(to_call(key)) : owe(to_call(key), at, kToCall);
      }
    }
  }

  void watch_jobs(simnet::Time at, const ReferenceJobs& jobs) {
    for (auto job = jobs.all().upper_bound(last_job_); job != jobs.all().end(); ++job) {
      last_job_ = job->first;
      open_jobs_.insert(job->first);
      owe("do the job " + job->second.id, at, kForAJob);
    }
    std::erase_if(open_jobs_, [&](const JobPlace& place) {
      const Job& job = jobs.all().at(place);
      if (job.state != JobState::done) {
        return false;
      }
      done("do the job " + job.id);
      expect(job.attempt == 1, at,
             "the job {} has needed {} attempts, although no fault has struck", job.id,
             job.attempt);
      return true;
    });
  }

  void watch_draws(simnet::Time at, const Evidence& evidence) {
    const std::int64_t now_us = evidence.outside->true_time_us();
    // The draws take turns, and each of their steps may miss a turn or two.
    const auto within =
        kForAStep * std::max<std::int64_t>(1, std::ssize(evidence.reference.state().draws()) - 1);
    const auto step = [&](const std::string& duty, bool is_due, bool is_taken) {
      if (is_taken) {
        done(duty);
      } else if (is_due) {
        owe(duty, at, within);
      }
    };
    for (const auto& [id, draw] : evidence.reference.state().draws()) {
      if (draw.state == DrawState::open && now_us < draw.closes_at_us) {
        continue;
      }
      step("close " + id, true, draw.state >= DrawState::closed);
      if (!draw.commitment.empty()) {
        step("seal " + id, draw.state == DrawState::closed, draw.state >= DrawState::sealed);
        step("publish " + id, draw.state >= DrawState::sealed && now_us >= draw.numbers_at_us(),
             draw.state >= DrawState::published);
      }
    }
  }

  void watch_journals(simnet::Time at, const ReferenceLedger& state) {
    while (settled_ < state.settled_sequence()) {
      done(to_settle(++settled_).text);
    }
    while (announced_ < state.outbox().told()) {
      owe(to_acknowledge(++announced_), at, kToAcknowledge);
    }
    const auto auditor = state.outbox().consumers().find("auditor");
    while (auditor != state.outbox().consumers().end() && acknowledged_ < auditor->second) {
      done(to_acknowledge(++acknowledged_));
    }
  }

  std::set<std::string> sent_;   // keys of bank calls
  std::set<std::string> calls_;  // ... that are still to be made
  bool are_calls_held_ = false;
  bool is_restored_ = false;      // and not confirmed yet
  std::size_t payouts_ = 0;       // that are known here
  simnet::Time calls_wanted_at_;  // when there last was a reason for one
  JobPlace last_job_;
  std::set<JobPlace> open_jobs_;
  std::int64_t settled_ = 0;       // rows of the bank's journal
  std::int64_t announced_ = 0;     // notifications
  std::int64_t acknowledged_ = 0;  // of them
};

template Checker make_property<Diligence>(const SharedEvidence&);

}  // namespace properties
