// A ledger as it is after years: writes three years of draws, up to now, into an empty folder, as a
// replica would, so that `tests/bench/years/run` can measure what they cost.
//
//   bench_years FOLDER PURCHASES
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <filesystem>
#include <stdexcept>
#include <string>
#include <vector>

#include "system/lottery/auditor/manifest.h"
#include "system/lottery/beacon/beacon_chain.h"
#include "system/lottery/protocol/calendar.h"
#include "system/lottery/protocol/draw_seed.h"
#include "system/lottery/protocol/entry_codec.h"
#include "system/lottery/protocol/messages.h"
#include "system/lottery/rules/ledger_state.h"
#include "system/lottery/rules/prize_check.h"
#include "system/replica/log.h"
#include "system/rpc/codec.h"

namespace {

constexpr std::int64_t kTogether = 200;  // purchases, of one draw
constexpr std::int64_t kYear_us = 365 * 86'400 * 1'000'000LL;
constexpr int kIdleEntries = 4;  // for each draw: a lottery also renews locks and plans
constexpr std::uint64_t kKeptEntries = 256;

// The log and the books of one replica that is alone.
class Ledger {
 public:
  Ledger(const std::string& folder, std::int64_t begin_us)
      : now_us(begin_us),
        log_({folder + "/log", "unix"}, {{1}, {}}),
        books_({folder + "/books.db", "unix"}),
        state_(books_) {
    log_.recover(0);
    log_.keep_history();
    log_.save(raft::HardState{1, 1}, {});
  }

  std::vector<lottery::Reply> apply(std::vector<lottery::Command> commands) {
    lottery::Entry entry{0, ++now_us, std::move(commands)};
    std::string payload = lottery::encode_entry(entry);
    entry.index = state_.applied_index() + 1;
    const auto index = static_cast<raft::Index>(entry.index);
    log_.save({}, {{index, 1, raft::EntryKind::command, std::move(payload)}});
    std::vector<lottery::Reply> replies = state_.apply(entry);
    if (index % kKeptEntries == 0) {
      log_.compact({static_cast<raft::Index>(state_.durable_index()), 1, {{1}, {}}});
    }
    return replies;
  }
  lottery::Reply run(lottery::Command command) {
    lottery::Reply reply = apply({std::move(command)}).front();
    if (reply.status >= 300) {
      throw std::runtime_error(reply.body);
    }
    return reply;
  }
  lottery::LedgerState& state() { return state_; }

  std::int64_t now_us;

 private:
  replica::Log log_;
  store::Database books_;
  lottery::LedgerState state_;
};

// As the workers do it after each purchase.
void write_receipts(Ledger& ledger) {
  for (;;) {
    std::vector<lottery::Command> lease;
    lease.emplace_back(lottery::LeaseJobs{"w", kTogether, {}});
    const auto leased = rpc::decode<lottery::JobViews>(ledger.apply(std::move(lease)).front().body);
    if (leased.jobs.empty()) {
      return;
    }
    std::vector<lottery::Command> completions;
    for (const lottery::JobView& job : leased.jobs) {
      completions.emplace_back(
          lottery::CompleteJob{job.job, job.token, job.attempt, "Receipt of " + job.job});
    }
    ledger.apply(std::move(completions));
  }
}

void buy(Ledger& ledger, const std::string& draw, std::int64_t first, std::int64_t count) {
  std::vector<lottery::Command> holds;
  std::vector<lottery::Command> pays;
  std::vector<lottery::Command> charges;
  for (std::int64_t number = first; number < first + count; ++number) {
    holds.emplace_back(lottery::Hold{"user-" + std::to_string(number % 100'000),
                                     "hold-" + std::to_string(number), draw, "lucky", 1, 0});
  }
  for (const lottery::Reply& reply : ledger.apply(std::move(holds))) {
    const auto purchase = rpc::decode<lottery::PurchaseView>(reply.body);
    pays.emplace_back(
        lottery::Pay{purchase.user, "pay-" + purchase.purchase, purchase.purchase, "4242"});
    charges.emplace_back(
        lottery::RecordCharge{purchase.purchase, "charge-" + purchase.purchase + "-1", "captured"});
    // As row 0 of the settlement file, because the bank of this lottery is new.
    charges.emplace_back(lottery::RecordSettlement{
        0, "charge", "charge-" + purchase.purchase + "-1", purchase.purchase, purchase.price});
  }
  ledger.apply(std::move(pays));
  ledger.apply(std::move(charges));
  write_receipts(ledger);
}

void pay_winners(Ledger& ledger, const std::string& draw, const lottery::TicketRows& tickets) {
  const auto lease = [&] {
    return rpc::decode<lottery::JobViews>(ledger.run(lottery::LeaseJobs{"w", 1, {}}).body).jobs;
  };
  const lottery::WinsTask task = ledger.state().wins_task(draw).value();
  const lottery::PrizeCheck check(task.game, task.numbers);
  const lottery::JobView finding = lease().at(0);
  lottery::RecordWins found{
      finding.job, finding.token, finding.attempt, tickets.rows.back().number, {}};
  for (const lottery::TicketRow& ticket : tickets.rows) {
    for (const std::int64_t tier : check.tiers_of(ticket.number, ticket.choice)) {
      found.wins.push_back({ticket.number, tier});
    }
  }
  ledger.run(found);
  for (const lottery::JobView& job : lease()) {
    ledger.run(lottery::CreditPrizes{job.job, job.token, job.attempt, 1000});
  }
}

void hold_draw(Ledger& ledger, std::int64_t first, std::int64_t count) {
  lottery::Calendar calendar = lottery::six_digits(30'000'000);
  calendar.name = "old";
  lottery::OpenDraw opening =
      lottery::opening_of(calendar, lottery::next_draw(calendar, ledger.now_us) + 1, "seeds",
                          ledger.now_us / calendar.beacon_period_us, "");
  const lottery::BeaconChain beacon("beacon", opening.beacon.round);
  opening.beacon.known_value = beacon.value(opening.beacon.known_round);
  const std::string& draw = opening.draw;
  ledger.run(opening);
  buy(ledger, draw, first, count);
  ledger.run(lottery::CloseDraw{draw});
  const std::int64_t token =
      rpc::decode<lottery::LockView>(
          ledger.run(lottery::AcquireLock{"w", lottery::draw_lock(draw), 1'000'000}).body)
          .token;
  const lottery::TicketRows tickets = ledger.state().tickets(draw, 0, count);
  lottery::Manifest manifest;
  for (const lottery::TicketRow& ticket : tickets.rows) {
    manifest.add(ticket);
  }
  const lottery::ManifestView figures = manifest.figures();
  ledger.run(lottery::SealDraw{draw, figures.count, figures.sum, figures.root, token});
  ledger.run(lottery::DrawNumbers{draw, lottery::draw_seed("seeds", draw),
                                  beacon.value(opening.beacon.round), token});
  ledger.run(lottery::PublishDraw{draw, token});
  pay_winners(ledger, draw, tickets);
}

}  // namespace

int main(int count, char** words) {
  if (count != 3) {
    std::fprintf(stderr, "usage: bench_years FOLDER PURCHASES\n");
    return 2;
  }
  std::filesystem::create_directories(words[1]);
  const std::int64_t purchases = std::atoll(words[2]);
  const std::int64_t span_us = 3 * kYear_us;
  const std::int64_t begin_us = std::time(nullptr) * 1'000'000 - span_us;
  Ledger ledger(words[1], begin_us);
  for (std::int64_t number = 0; number < purchases; number += kTogether) {
    ledger.now_us = begin_us + span_us / purchases * number;
    hold_draw(ledger, number, std::min(kTogether, purchases - number));
    for (int idle = 0; idle < kIdleEntries; ++idle) {
      ledger.apply({});
    }
  }
  ledger.state().commit();
  return 0;
}
