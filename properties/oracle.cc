#include "properties/oracle.h"

#include <algorithm>
#include <map>
#include <stdexcept>

#include "properties/accounts/credentials.h"
#include "properties/accounts/staff_rights.h"
#include "properties/acknowledged.h"
#include "properties/admission.h"
#include "properties/audit_journal.h"
#include "properties/buyers_learn.h"
#include "properties/conservation.h"
#include "properties/disputes_block.h"
#include "properties/double_charge.h"
#include "properties/drains.h"
#include "properties/drawn_numbers.h"
#include "properties/durability.h"
#include "properties/duties/diligence.h"
#include "properties/duties/live_pages.h"
#include "properties/duties/manners.h"
#include "properties/duties/page_memory.h"
#include "properties/duties/planning.h"
#include "properties/duties/request_log.h"
#include "properties/duties/rotation.h"
#include "properties/duties/scaling.h"
#include "properties/duties/shedding.h"
#include "properties/duties/shielding.h"
#include "properties/duties/turns.h"
#include "properties/everybody_learns.h"
#include "properties/fleet_discipline.h"
#include "properties/fresh_reads.h"
#include "properties/garbled_commands.h"
#include "properties/hold_discipline.h"
#include "properties/homes.h"
#include "properties/idempotency.h"
#include "properties/lock_discipline.h"
#include "properties/log_time.h"
#include "properties/losses_settled.h"
#include "properties/majorities.h"
#include "properties/monitors/monitors.h"
#include "properties/no_overdraft.h"
#include "properties/not_yet.h"
#include "properties/one_at_a_time.h"
#include "properties/one_owner.h"
#include "properties/oversell.h"
#include "properties/page_agreement.h"
#include "properties/page_honesty.h"
#include "properties/pages/messages_shown.h"
#include "properties/pages/offer_shown.h"
#include "properties/pages/one_order.h"
#include "properties/pages/right_answers.h"
#include "properties/pages/tickets_shown.h"
#include "properties/payout_once.h"
#include "properties/prizes_paid.h"
#include "properties/purchases_terminate.h"
#include "properties/raft_safety.h"
#include "properties/ready_in_time.h"
#include "properties/recovers.h"
#include "properties/refusals.h"
#include "properties/replica_agreement.h"
#include "properties/replicas_converge.h"
#include "properties/return_spread.h"
#include "properties/sale_ends.h"
#include "properties/service.h"
#include "properties/session_survival.h"
#include "properties/settlement_of_purchases.h"
#include "properties/shown_price.h"
#include "properties/shown_results.h"
#include "properties/spreads_load.h"
#include "properties/steady_sales.h"
#include "properties/stock_returns.h"
#include "properties/taken_again.h"
#include "properties/users_counted.h"
#include "properties/voters_vote.h"
#include "properties/winners_wait.h"
#include "properties/within_limits.h"

namespace properties {
namespace {

std::int64_t shown_index(const lottery::EntryApplied& event) { return event.index; }
std::int64_t shown_index(const lottery::LedgerRecovered& event) { return event.applied_index; }
std::int64_t shown_index(const lottery::LedgerRestored& event) { return event.applied_index; }

// The books that the event brings, if they have reached the same index as the reference.
store::Database* books_in(const env::EventRef& event, std::int64_t index) {
  const auto at_index = [index](const auto* shown) -> store::Database* {
    return shown->books != nullptr && shown_index(*shown) == index ? shown->books : nullptr;
  };
  if (const auto* applied = event.as<lottery::EntryApplied>()) {
    return at_index(applied);
  }
  if (const auto* recovered = event.as<lottery::LedgerRecovered>()) {
    return at_index(recovered);
  }
  if (const auto* restored = event.as<lottery::LedgerRestored>()) {
    return at_index(restored);
  }
  return nullptr;
}

}  // namespace

Oracle::Oracle() {
  auto excuses = std::make_unique<Excuses>();
  excuses_ = excuses.get();
  auto durability = std::make_unique<Durability>();
  durability_ = durability.get();
  properties_.push_back(std::make_unique<Oversell>());
  properties_.push_back(std::make_unique<OneOwner>());
  properties_.push_back(std::make_unique<DoubleCharge>());
  properties_.push_back(std::make_unique<TakenAgain>());
  properties_.push_back(std::make_unique<SettlementOfPurchases>());
  properties_.push_back(std::make_unique<Conservation>());
  properties_.push_back(std::make_unique<NoOverdraft>());
  properties_.push_back(std::make_unique<Idempotency>());
  properties_.push_back(std::make_unique<Acknowledged>());
  properties_.push_back(std::move(durability));
  properties_.push_back(std::make_unique<FreshReads>());
  properties_.push_back(std::make_unique<ReplicaAgreement>());
  properties_.push_back(std::make_unique<SaleEnds>());
  properties_.push_back(std::make_unique<LogTime>());
  properties_.push_back(std::make_unique<DrawnNumbers>());
  properties_.push_back(std::make_unique<NotYet>(*excuses_));
  properties_.push_back(std::make_unique<PrizesPaid>());
  properties_.push_back(std::make_unique<LockDiscipline>());
  properties_.push_back(std::make_unique<HoldDiscipline>());
  properties_.push_back(std::make_unique<RaftSafety>(*excuses_));
  properties_.push_back(std::make_unique<Majorities>());
  properties_.push_back(std::make_unique<ShownResults>());
  properties_.push_back(std::make_unique<InOrder>());
  properties_.push_back(std::make_unique<OwnDataOnly>());
  properties_.push_back(std::make_unique<Refusals>());
  properties_.push_back(std::make_unique<PageHonesty>());
  properties_.push_back(std::make_unique<PageAgreement>());
  properties_.push_back(std::make_unique<ReturnSpread>());
  properties_.push_back(std::make_unique<OneAtATime>());
  properties_.push_back(std::make_unique<SpreadsLoad>());
  properties_.push_back(std::make_unique<Homes>());
  properties_.push_back(std::make_unique<Drains>());
  properties_.push_back(std::make_unique<FleetDiscipline>());
  properties_.push_back(std::make_unique<UsersCounted>());
  properties_.push_back(std::make_unique<SessionSurvival>());
  properties_.push_back(std::make_unique<AdmitsInTime>());
  properties_.push_back(std::make_unique<NeverSentBack>());
  properties_.push_back(std::make_unique<ShownPrice>());
  properties_.push_back(std::make_unique<AuditJournal>());
  properties_.push_back(std::make_unique<PayoutOnce>());
  properties_.push_back(std::make_unique<DisputesBlock>());
  properties_.push_back(std::make_unique<LossesSettled>());
  properties_.push_back(std::make_unique<WithinLimits>());
  properties_.push_back(std::make_unique<PageMemory>());
  properties_.push_back(std::make_unique<OfferShown>(past_));
  properties_.push_back(std::make_unique<TicketsShown>(past_));
  properties_.push_back(std::make_unique<MessagesShown>(past_));
  properties_.push_back(std::make_unique<RevokedIsRefused>());
  properties_.push_back(std::make_unique<CodeWorksOnce>());
  properties_.push_back(std::make_unique<OneOrder>());
  properties_.push_back(std::make_unique<ValidIsAccepted>());
  properties_.push_back(std::make_unique<StaffRights>());
  properties_.push_back(std::make_unique<RightAnswers>());
  properties_.push_back(std::make_unique<GarbledCommands>());
  properties_.push_back(std::make_unique<Turns>());
  properties_.push_back(std::make_unique<Rotation>());
  properties_.push_back(std::make_unique<Shedding>());
  properties_.push_back(std::make_unique<Scaling>());
  properties_.push_back(std::make_unique<Manners>());
  properties_.push_back(std::make_unique<RequestLog>());
  properties_.push_back(std::move(excuses));
  for (std::unique_ptr<Monitor>& monitor : all_monitors()) {
    monitors_.push_back(monitor.get());
    properties_.push_back(std::move(monitor));
  }
  properties_.push_back(std::make_unique<PurchasesTerminate>());
  properties_.push_back(std::make_unique<StockReturns>());
  properties_.push_back(std::make_unique<ReplicasConverge>());
  properties_.push_back(std::make_unique<EverybodyLearns>(audience_));
  properties_.push_back(std::make_unique<PageResolves>());
  properties_.push_back(std::make_unique<WinnersWait>());
  properties_.push_back(std::make_unique<BuyersLearn>());
  properties_.push_back(std::make_unique<Recovers>(pulse_));
  properties_.push_back(std::make_unique<ReadyInTime>());
  properties_.push_back(std::make_unique<WaitersGetIn>());
  properties_.push_back(std::make_unique<VotersVote>(*excuses_));
  properties_.push_back(std::make_unique<Service>());
  properties_.push_back(std::make_unique<SteadySales>());
  properties_.push_back(std::make_unique<Diligence>());
  properties_.push_back(std::make_unique<Planning>());
  properties_.push_back(std::make_unique<Shielding>());
  properties_.push_back(std::make_unique<LivePages>());
}

void Oracle::begin_from(store::Database& books, RequestHash hash) {
  reference_.begin_from(books, hash);
  for (const auto& property : properties_) {
    property->begin_from(reference_);
  }
}

// Rows cannot be read when the disk has just lost its power. This proves nothing, and the
// properties read again at the next event. An interrupted property stays consistent, because it
// compares whole rows and not changes.
void Oracle::observe(simnet::Time at, const env::EventRef& event) {
  reference_.observe(event);
  pulse_.observe(at, event);
  audience_.observe(at, event, reference_);
  Evidence evidence{reference_, books_in(event, reference_.applied_index()), {}, {}, outside_};
  past_.observe(event, evidence);
  bool readable = true;
  try {
    gather(evidence);
  } catch (const store::Error&) {
    readable = false;
    evidence.books = nullptr;
    evidence.accounts.clear();
    evidence.purchases.clear();
  }
  if (reader_ && evidence.books != nullptr && !reference_.folded().empty()) {
    reader_(at, evidence);
  }
  for (const auto& property : properties_) {
    try {
      property->on_event(at, event, evidence);
    } catch (const store::Error&) {
      readable = false;
    }
  }
  if (!readable) {
    ++unreadable_;
    excuses_->grant(at, Excuse::unreadable_books, outside_);
  }
}

void Oracle::observe(simnet::Time at, const probe::Tracepoint& point) {
  if (const auto context = Monitor::Context::of(at, outside_, reference_)) {
    for (Monitor* const monitor : monitors_) {
      monitor->on_tracepoint(*context, point);
    }
  }
}

void Oracle::file_is_dropped(simnet::Time at, std::string_view file) {
  durability_->on_drop(at, file, *outside_);
}

void Oracle::finish(const FinalState& final) {
  for (const auto& property : properties_) {
    try {
      property->at_end(final, reference_);
    } catch (const store::Error& error) {
      if (reference_.committed_index() == 0) {
        continue;  // the ledger never committed an entry
      }
      property->violated(
          final.at,
          std::string("what is left on the ledger's disk cannot be read: ") + error.what());
    }
  }
}

const Property& Oracle::property(std::string_view id) const {
  for (const auto& property : properties_) {
    if (property->id() == id) {
      return *property;
    }
  }
  throw std::invalid_argument("no property " + std::string(id));
}

bool Oracle::holds() const {
  return std::all_of(properties_.begin(), properties_.end(),
                     [](const auto& property) { return property->holds(); });
}

std::uint64_t Oracle::checks() const {
  std::uint64_t checks = 0;
  for (const auto& property : properties_) {
    checks += property->checks();
  }
  return checks;
}

std::vector<Violation> Oracle::violations() const {
  std::multimap<simnet::Time, Violation> by_time;  // keeps the order of equal times
  for (const auto& property : properties_) {
    for (const Violation& violation : property->violations()) {
      by_time.emplace(violation.at, violation);
    }
  }
  std::vector<Violation> all;
  for (auto& [at, violation] : by_time) {
    all.push_back(std::move(violation));
  }
  return all;
}

std::size_t Oracle::purchases_in(PurchaseState state) const {
  const auto& purchases = reference_.state().purchases();
  return static_cast<std::size_t>(
      std::count_if(purchases.begin(), purchases.end(),
                    [state](const auto& entry) { return entry.second.state == state; }));
}

}  // namespace properties
