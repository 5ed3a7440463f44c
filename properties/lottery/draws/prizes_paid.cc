// S13: each prize is credited once, with the right amount, to the owner of the ticket; nobody else
// gets anything; and nothing is left on the accounts of a settled draw. Every ticket is checked and
// every win is found, also one that pays nothing. What a draw of a series does not pay out of its
// pool is kept for the later draws.
//
// Oracle: every ticket of the final books is checked again, and compared with the transfers to the
// balances. Nothing may be left on the accounts of a settled draw.
#include <algorithm>
#include <map>
#include <set>

#include "properties/lottery/draws/draw_record.h"
#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/money.h"
#include "system/store/database.h"

namespace properties {

class PrizesPaid final : public Property {
 public:
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  void check_draw(simnet::Time at, store::Database& books, const DrawRecord& record);
  void check_counts(simnet::Time at, store::Database& books, const DrawRecord& record,
                    std::int64_t wins);
  void check_accounts(simnet::Time at, store::Database& books, const DrawRecord& record);
  void check_terms(simnet::Time at, const DrawRecord& record);
  void check_series(simnet::Time at, store::Database& books,
                    const std::vector<DrawRecord>& records);
};

namespace {

struct Credit {
  std::string account;
  std::int64_t amount = 0;
  bool operator==(const Credit&) const = default;
};

// The transfers that pay the prizes of this draw, by id.
std::map<std::string, Credit> credits_of(store::Database& books, const std::string& draw) {
  const std::string prefix = "win:" + draw + ":";
  store::Query query =
      books.query("SELECT id, credit, amount FROM transfers WHERE id >= ?1 AND id < ?2", prefix,
                  "win:" + draw + ";");
  std::map<std::string, Credit> credits;
  while (query.step()) {
    credits[query.text(0)] = {query.text(1), query.integer(2)};
  }
  return credits;
}

}  // namespace

void PrizesPaid::check_draw(simnet::Time at, store::Database& books, const DrawRecord& record) {
  std::map<std::string, Credit> credits = credits_of(books, record.draw);
  const bool settled = record.state == "SETTLED";
  const std::vector<Prize> prizes = check(record).prizes;
  if (settled || record.state == "SETTLING") {
    check_counts(at, books, record, std::ssize(prizes));
  }
  for (const Prize& prize : prizes) {
    const std::string id = "win:" + record.draw + ":" + std::to_string(prize.win.ticket) + ":" +
                           std::to_string(prize.win.tier);
    const auto credit = credits.find(id);
    if (prize.amount == 0 || (credit == credits.end() && !settled)) {
      continue;
    }
    const Credit due{account::wallet(prize.owner), prize.amount};
    expect(credit != credits.end() && credit->second == due, at, [&] {
      return "ticket " + std::to_string(prize.win.ticket) + " of " + record.draw + " wins " +
             lottery::money(prize.amount) + " for " + prize.owner + ", but " +
             (credit == credits.end() ? std::string("nothing was credited")
                                      : lottery::money(credit->second.amount) +
                                            " were credited to " + credit->second.account);
    });
    if (credit != credits.end()) {
      credits.erase(credit);
    }
  }
  for (const auto& [id, credit] : credits) {
    violated(at, lottery::money(credit.amount) + " were credited to " + credit.account + " as " +
                     id + ", a prize that nobody won");
  }
}

void PrizesPaid::check_counts(simnet::Time at, store::Database& books, const DrawRecord& record,
                              std::int64_t wins) {
  store::Query query =
      books.query("SELECT checked, wins FROM draw_results WHERE draw = ?1", record.draw);
  const bool has_row = query.step();
  const std::int64_t looked_at = has_row ? query.integer(0) : 0;
  const std::int64_t found = has_row ? query.integer(1) : 0;
  expect(looked_at == std::ssize(record.tickets) && found == wins, at,
         "{} has {} tickets with {} wins, and {} were checked, with {} wins", record.draw,
         record.tickets.size(), wins, looked_at, found);
}

void PrizesPaid::check_accounts(simnet::Time at, store::Database& books, const DrawRecord& record) {
  for (const std::string& id : {account::pool(record.draw), account::reserve(record.draw)}) {
    const std::int64_t left = read_account(books, id).balance();
    expect(left == 0, at, "{} still holds {} although the draw is settled", id, left);
  }
}

// The published amounts against the published terms. This does not use the reference's arithmetic,
// which could share a design error. Only rounding may keep a part of a share from its winners.
void PrizesPaid::check_terms(simnet::Time at, const DrawRecord& record) {
  const std::int64_t pool = pool_of(record);
  for (std::size_t i = 0; i < std::min(record.tiers.size(), record.game.tiers.size()); ++i) {
    const auto& [winners, amount] = record.tiers[i];
    const lottery::Tier& terms = record.game.tiers[i];
    const auto due =
        static_cast<std::int64_t>(static_cast<__int128>(pool) * terms.share_ppm / 1'000'000) +
        winners * terms.amount;
    expect(winners == 0 || (winners * amount <= due && winners * (amount + 1) > due), at,
           "the {} winners in tier {} of {} get {} each, but the terms give them {} together",
           winners, i + 1, record.draw, lottery::money(amount), lottery::money(due));
  }
}

// Fixed prizes are paid from the reserve, and not from the pool.
void PrizesPaid::check_series(simnet::Time at, store::Database& books,
                              const std::vector<DrawRecord>& records) {
  std::map<std::string, std::int64_t> left;  // by series
  store::Query query = books.query("SELECT draw, series FROM games WHERE series <> ''");
  while (query.step()) {
    const auto record = std::ranges::find(records, query.text(0), &DrawRecord::draw);
    if (record == records.end()) {
      continue;
    }
    std::int64_t& amount = left[query.text(1)];
    amount -= record->jackpot;
    if (record->state == "SETTLED") {
      amount += pool_of(*record);
      for (const auto& [winners, prize] : record->tiers) {
        amount -= record->game.kind == lottery::kNumbered ? 0 : winners * prize;
      }
    }
  }
  for (const auto& [series, due] : left) {
    const std::int64_t kept = read_account(books, account::series(series)).balance();
    expect(kept == due, at,
           "the draws of the series {} have left {} for later jackpots, but {} are kept", series,
           lottery::money(due), lottery::money(kept));
  }
}

void PrizesPaid::at_end(const FinalState& final, const Reference&) {
  store::Database& books = *final.furthest().books;
  const std::vector<DrawRecord> records = read_draw_records(books);
  check_series(final.at, books, records);
  for (const DrawRecord& record : records) {
    checked();
    check_draw(final.at, books, record);
    if (record.state == "SETTLED") {
      check_accounts(final.at, books, record);
      check_terms(final.at, record);
    }
  }
}

template Checker make_property<PrizesPaid>(const SharedEvidence&);

}  // namespace properties
