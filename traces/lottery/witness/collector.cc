#include "traces/lottery/witness/collector.h"

#include <algorithm>
#include <utility>

#include "properties/lottery/evidence/catalogue.h"
#include "properties/lottery/evidence/repeats.h"
#include "system/lottery/deployment/sites.h"
#include "system/lottery/protocol/events.h"
#include "system/replica/events.h"
#include "traces/lottery/witness/dissect.h"
#include "traces/lottery/witness/narration.h"
#include "traces/lottery/witness/rpc_decoder.h"
#include "properties/engine/trace/trace.h"

namespace witness {

using story::AccountChange;
using story::DrawChange;
using story::HostIndex;
using story::kNever;
using story::PurchaseChange;
using story::Span;
using story::Story;
using story::Time_us;
using story::Violation;

namespace {

constexpr std::size_t kFewAccounts = 500;

// Hosts that are no site of the deployment are users' machines.
std::string role_of(const std::vector<lottery::Site>& sites, const std::string& host) {
  const auto site = std::ranges::find(sites, host, &lottery::Site::name);
  return site == sites.end() ? "user" : std::string(lottery::traits_of(site->role).name);
}

bool same_figures(const AccountChange& a, const AccountChange& b) {
  return a.posted == b.posted && a.incoming == b.incoming && a.outgoing == b.outgoing;
}

bool same_figures(const PurchaseChange& a, const PurchaseChange& b) {
  return a.state == b.state && a.attempt == b.attempt && a.price == b.price && a.count == b.count;
}

bool same_figures(const DrawChange& a, const DrawChange& b) {
  return a.state == b.state && a.tickets == b.tickets && a.prizes == b.prizes && a.paid == b.paid;
}

std::string numbers_of(const properties::Draw& draw) {
  constexpr std::size_t kShown = 12;
  const bool public_now = draw.state >= properties::DrawState::published;
  return public_now ? properties::joined(draw.numbers, " ", kShown) : std::string();
}

// Adds a change unless the row has the same figures as before.
template <class Change>
void keep(std::vector<Change>& changes, std::map<std::string, std::size_t>& last,
          const std::string& id, Change change) {
  const auto known = last.find(id);
  if (known != last.end() && same_figures(changes[known->second], change)) {
    return;
  }
  last[id] = changes.size();
  changes.push_back(std::move(change));
}

}  // namespace

Collector::Collector(properties::Universe& universe, bool reads_all_rows)
    : calls_(rpc_decoder),
      recorder_(dissect),
      story_(recorder_.story()),
      reads_all_rows_(reads_all_rows) {
  story_.narration = narration();
  for (const auto& host : universe.hosts()) {
    recorder_.add_host({host->name(), role_of(universe.sites(), host->name()), host->region()});
    hosts_.insert(host->name());
  }
  universe.watch(*this);
  recorder_.watch(universe.world(), universe.nemesis());
  recorder_.record_calls(calls_, {});
}

void Collector::on_event(simnet::Time time, const std::string& name, const env::EventRef& event) {
  const Time_us at = traces::microseconds(time);
  const HostIndex host = recorder_.host_of(name);
  recorder_.add_event(time, host, std::string(event.name()), event.describe());
  if (const auto* elected = event.as<replica::Elected>()) {
    lead(at, host, elected->term);
  }
  if (const auto* saved = event.as<replica::HardStateSaved>()) {
    step_down(at, host, saved->term);
  }
  if (const auto* moved = event.as<lottery::BankMoved>()) {
    if (bank_
            .emplace(moved->movement.empty() ? moved->sequence : -moved->sequence,
                     story_.bank.size())
            .second) {  // repeated after a restart
      story_.bank.push_back(
          {at, moved->sequence, moved->kind, moved->key, moved->reference, moved->amount});
    }
  }
}

void Collector::lead(Time_us at, HostIndex host, std::uint64_t term) {
  leading_[host] = {term, story_.spans.size()};
  story_.spans.push_back({at, kNever, "leader", "term " + std::to_string(term), {host}, {}});
}

// Ends the span of a leader when it learns of a newer term. It may learn that late, so the spans of
// two leaders can overlap, as they do in reality.
void Collector::step_down(Time_us at, HostIndex host, std::uint64_t term) {
  const auto leading = leading_.find(host);
  if (leading != leading_.end() && leading->second.first < term) {
    story_.spans[leading->second.second].until_us = at;
    leading_.erase(leading);
  }
}

// Ends the span of a leader whose process has ended.
void Collector::end_leaders(Time_us at, HostIndex host) {
  for (Span& span : story_.spans) {
    if (span.family == "leader" && span.hosts.front() == host && span.from_us <= at &&
        (span.until_us == kNever || span.until_us > at)) {
      span.until_us = at;
    }
  }
}

void Collector::on_books(simnet::Time time, const properties::Evidence& evidence) {
  const Time_us at = traces::microseconds(time);
  const std::int64_t entry = evidence.reference.folded().back().entry.index;
  std::vector<properties::AccountRow> accounts = evidence.accounts;
  std::vector<properties::PurchaseRow> purchases = evidence.purchases;
  if (reads_all_rows_ && accounts_.size() <= kFewAccounts) {
    try {
      accounts = properties::read_accounts(*evidence.books);
      purchases = properties::read_purchases(*evidence.books);
    } catch (const store::Error&) {  // the disk has just lost its power
    }
  }
  for (const properties::AccountRow& row : accounts) {
    const properties::Account& account = row.account;
    if (account.empty() && !accounts_.contains(row.id)) {
      continue;
    }
    keep(story_.accounts, accounts_, row.id,
         AccountChange{at, entry, row.id, account.ledger, account.balance(),
                       account.credits_pending, account.debits_pending});
  }
  for (const properties::PurchaseRow& row : purchases) {
    keep(story_.purchases, purchases_, row.id,
         PurchaseChange{at, entry, row.id, row.user, row.draw, row.state, row.count, row.price,
                        row.attempt});
  }
  for (const auto& [id, draw] : evidence.reference.state().draws()) {
    keep(story_.draws, draws_, id,
         DrawChange{at, entry, id, std::string(properties::name(draw.state)), draw.next_ticket - 1,
                    numbers_of(draw), static_cast<std::int64_t>(draw.wins.size()), draw.credited});
  }
}

// Adds a span for each state of a purchase that is not final, on the lane of its user.
void Collector::add_purchases() {
  std::map<std::string, std::size_t> open;
  for (const PurchaseChange& change : story_.purchases) {
    const auto before = open.find(change.purchase);
    if (before != open.end()) {
      story_.spans[before->second].until_us = change.at_us;
      open.erase(before);
    }
    if (!hosts_.contains(change.user) || is_terminal(change.state)) {
      continue;
    }
    open[change.purchase] = story_.spans.size();
    story_.spans.push_back({change.at_us,
                            kNever,
                            "purchase",
                            change.state,
                            {recorder_.host_of(change.user)},
                            change.purchase});
  }
}

void Collector::add_violations(const properties::Report& report) {
  for (const properties::PropertyResult& property : report.properties) {
    for (const properties::Repeats& found : properties::each_once(property.violations)) {
      Violation told;
      told.at_us = traces::microseconds(found.first->at);
      told.last_us = traces::microseconds(found.last);
      told.times = found.times;
      told.property = property.id;
      told.statement = property.statement;
      told.label = properties::label_of(property.id);
      told.what = found.first->what;
      const properties::Mentions& mentions = found.first->mentions;
      told.mentions = story::Mentions{.nodes = mentions.nodes,
                                      .terms = mentions.terms,
                                      .entries = mentions.entries,
                                      .bank_rows = mentions.bank_rows};
      story_.violations.push_back(std::move(told));
    }
  }
  for (const auto* aborts : {&report.aborts, &report.fail_stops}) {
    for (const simnet::Abort& abort : *aborts) {
      Violation told;
      told.at_us = told.last_us = traces::microseconds(abort.at);
      told.property = "abort";
      told.statement = "no process of the system ends by itself";
      told.what = abort.host + " ended by itself: " + abort.what;
      story_.violations.push_back(std::move(told));
    }
  }
}

Story Collector::finish(const properties::Report& report, story::Recipe recipe) {
  for (const story::Wire::Process& process : recorder_.processes()) {
    if (!process.runs) {
      end_leaders(process.at_us, process.host - 1);
    }
  }
  add_purchases();
  add_violations(report);
  return recorder_.finish(std::move(recipe), report.end);
}

}  // namespace witness
