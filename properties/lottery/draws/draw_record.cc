#include "properties/lottery/draws/draw_record.h"

#include <algorithm>
#include <map>

#include "properties/lottery/draws/terms_of_game.h"
#include "properties/lottery/reference/games.h"
#include "properties/lottery/reference/results.h"
#include "system/lottery/beacon/quicknet.h"
#include "system/lottery/protocol/money.h"
#include "system/rpc/codec.h"
#include "system/store/database.h"

namespace properties {
namespace {

std::vector<std::int64_t> numbers_in(const std::string& text) {
  std::vector<std::int64_t> numbers;
  for (std::size_t at = 0; at < text.size(); at = std::min(text.find(',', at), text.size()) + 1) {
    numbers.push_back(std::stoll(text.substr(at)));
  }
  return numbers;
}

std::string text_of(const std::vector<std::int64_t>& numbers) {
  return numbers.empty() ? "none" : joined(numbers, ", ");
}

// Returns the numbers as the rules have them; none if the draw has not come so far.
std::vector<std::int64_t> check_numbers(const DrawRecord& record, DrawCheck& result) {
  std::vector<Ticket> tickets;
  for (const lottery::TicketRow& ticket : record.tickets) {
    tickets.push_back({ticket.number, ticket.price, ticket.purchase, ticket.owner, ticket.choice});
  }
  const std::string root = manifest_of(tickets).root;
  if (root != record.root) {
    result.wrong.push_back("the tickets have the root " + root + ", but " + record.root +
                           " sealed them");
  }
  if (record.state == "SEALED") {
    return {};
  }
  if (sha256_hex(record.seed) != record.commitment) {
    result.wrong.push_back("the seed is not the one that the draw had committed to");
  }
  if (!may_be_value(record.beacon_value, record.beacon)) {
    result.wrong.push_back("the beacon's value is not that of round " +
                           std::to_string(record.beacon.round));
  } else if (!record.beacon.chain.empty() &&
             !lottery::quicknet_has_signed(record.beacon.round, record.beacon_value)) {
    result.wrong.push_back("the beacon's value is not drand's signature of round " +
                           std::to_string(record.beacon.round));
  }
  const std::vector<std::int64_t> numbers =
      numbers_of(record.game, record.seed, record.root, record.beacon_value,
                 static_cast<std::int64_t>(tickets.size()));
  if (numbers != record.numbers) {
    result.wrong.push_back("seed, tickets and beacon give the numbers " + text_of(numbers) +
                           ", not " + text_of(record.numbers));
  }
  return numbers;
}

void find_prizes(const DrawRecord& record, const std::vector<std::int64_t>& numbers,
                 DrawCheck& result) {
  std::vector<std::int64_t> winners(record.game.tiers.size());
  for (const lottery::TicketRow& ticket : record.tickets) {
    for (std::size_t tier = 0; tier < winners.size(); ++tier) {
      if (wins_by_terms(record.game, tier, numbers, ticket)) {
        result.prizes.push_back(
            {{ticket.number, static_cast<std::int64_t>(tier)}, ticket.owner, 0});
        winners[tier] += 1;
      }
    }
  }
  std::vector<std::int64_t> amounts;
  for (std::size_t i = 0; i < winners.size(); ++i) {
    amounts.push_back(prize_of(record.game, record.game.tiers[i], winners[i], result.pool));
    const bool fixed = record.state == "SETTLING" || record.state == "SETTLED";
    if (fixed && (i >= record.tiers.size() || record.tiers[i].winners != winners[i] ||
                  record.tiers[i].amount != amounts[i])) {
      const lottery::TierResult told =
          i < record.tiers.size() ? record.tiers[i] : lottery::TierResult();
      result.wrong.push_back(
          "tier " + std::to_string(i + 1) + " has " + std::to_string(winners[i]) +
          " winners who get " + lottery::money(amounts[i]) + " each, not " +
          std::to_string(told.winners) + " who get " + lottery::money(told.amount));
    }
  }
  for (Prize& prize : result.prizes) {
    prize.amount = amounts[static_cast<std::size_t>(prize.win.tier)];
  }
}

std::vector<lottery::TicketRow> tickets_of(store::Database& books, const std::string& draw) {
  store::Query query = books.query(
      "SELECT t.number, t.purchase, t.owner, p.price / p.count, p.sku FROM tickets AS t "
      "JOIN purchases AS p ON p.id = t.purchase WHERE t.draw = ?1 ORDER BY t.number",
      draw);
  return query.all([](const store::Query& row) {
    return lottery::TicketRow{row.integer(0), row.text(1), row.text(2), row.integer(3),
                              row.text(4)};
  });
}

std::vector<lottery::TierResult> tiers_of(store::Database& books, const std::string& draw) {
  store::Query query =
      books.query("SELECT winners, amount FROM prizes WHERE draw = ?1 ORDER BY tier", draw);
  return query.all(
      [](const store::Query& row) { return lottery::TierResult{row.integer(0), row.integer(1)}; });
}

}  // namespace

std::int64_t pool_of(const DrawRecord& record) {
  std::map<std::string_view, std::int64_t> paid;
  for (const lottery::TicketRow& ticket : record.tickets) {
    paid[ticket.purchase] += ticket.price;
  }
  std::int64_t pool = record.jackpot;
  for (const auto& [purchase, price] : paid) {
    pool += price / 2;
  }
  return pool;
}

DrawCheck check(const DrawRecord& record) {
  DrawCheck result;
  result.pool = pool_of(record);
  const std::vector<std::int64_t> numbers = check_numbers(record, result);
  if (!numbers.empty()) {
    find_prizes(record, numbers, result);
  }
  return result;
}

std::vector<DrawRecord> read_draw_records(store::Database& books) {
  std::vector<DrawRecord> records;
  store::Query query = books.query(
      "SELECT d.id, d.state, d.commitment, g.game, g.beacon, r.root, r.seed, r.beacon, r.numbers "
      "FROM draws AS d JOIN games AS g ON g.draw = d.id JOIN draw_results AS r ON r.draw = d.id "
      "ORDER BY d.closes_at_us, d.id");
  while (query.step()) {
    DrawRecord record;
    record.draw = query.text(0);
    record.state = query.text(1);
    record.commitment = query.text(2);
    record.game = rpc::decode<lottery::Game>(query.text(3));
    record.beacon = rpc::decode<lottery::BeaconRound>(query.text(4));
    record.root = query.text(5);
    record.seed = query.text(6);
    record.beacon_value = query.text(7);
    record.numbers = numbers_in(query.text(8));
    record.tickets = tickets_of(books, record.draw);
    record.jackpot =
        books.integer("SELECT amount FROM transfers WHERE id = ?1", "jackpot:" + record.draw);
    record.tiers = tiers_of(books, record.draw);
    records.push_back(std::move(record));
  }
  return records;
}

}  // namespace properties
