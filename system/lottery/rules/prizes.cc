#include "system/lottery/rules/prizes.h"

#include <algorithm>
#include <utility>

#include "system/lottery/protocol/refusals.h"
#include "system/lottery/rules/games.h"
#include "system/lottery/rules/number_list.h"
#include "system/lottery/rules/prize_check.h"
#include "system/probe/invariant.h"
#include "system/probe/probe.h"

namespace lottery {
namespace {

// From which the prizes of a draw are paid. Fixed prizes lie in the reserve since it opened.
std::string purse_of(const Draw& draw) {
  return draw.game == kNumbered ? reserve_account(draw.id) : pool_account(draw.id);
}

}  // namespace

void Prizes::begin(Draw& draw, const LogPoint& at) {
  invariant(draw.state == DrawState::published, "winners are sought only for published numbers");
  const Game game = draws_.terms(draw.id).game;
  for (std::size_t tier = 0; tier < game.tiers.size(); ++tier) {
    database_.run("INSERT INTO prizes(draw, tier, winners, amount) VALUES (?1, ?2, 0, 0)", draw.id,
                  static_cast<std::int64_t>(tier));
  }
  if (progress(draw.id).tickets == 0) {
    probe::hit<"prizes.nobody_took_part">();
    fix_amounts(draw.id);
    settle(draw);
  } else {
    add_job(kWinsJob, draw.id, 1, at);
  }
}

void Prizes::add_job(std::string_view kind, const std::string& draw, std::int64_t from,
                     const LogPoint& at) {
  std::string id(kind);
  id += ":" + draw + ":" + std::to_string(from);
  jobs_.add({std::move(id), std::string(kind), "draw:" + draw, draw}, at);
}

Prizes::Progress Prizes::progress(std::string_view draw) {
  store::Query query = database_.query(
      "SELECT count, checked, wins, credited FROM draw_results WHERE draw = ?1", draw);
  return query.step()
             ? Progress{query.integer(0), query.integer(1), query.integer(2), query.integer(3)}
             : Progress();
}

// Whether each prize is one that its ticket wins, in ascending order, and in the range that was
// checked.
bool Prizes::are_true(const RecordWins& command, const std::string& draw, std::int64_t checked) {
  const std::optional<WinsTask> task = wins_task(draw);
  const PrizeCheck check(task->game, task->numbers);
  Win before{checked, INT64_MAX};
  for (const Win& win : command.wins) {
    store::Query choice = database_.query(
        "SELECT p.sku FROM tickets AS t JOIN purchases AS p ON p.id = t.purchase "
        "WHERE t.draw = ?1 AND t.number = ?2",
        draw, win.ticket);
    if (win <= before || win.ticket > command.last || !choice.step()) {
      return false;
    }
    const std::vector<std::int64_t> tiers = check.tiers_of(win.ticket, choice.text(0));
    if (!std::ranges::binary_search(tiers, win.tier)) {
      return false;
    }
    before = win;
  }
  return true;
}

void Prizes::count(const std::string& draw, const RecordWins& command, std::int64_t known) {
  std::vector<std::int64_t> winners(static_cast<std::size_t>(kTiersMax));
  for (const Win& win : command.wins) {
    invariant(win.ticket <= command.last, "a winner is among the tickets that were checked");
    invariant(static_cast<std::size_t>(win.tier) < winners.size(),
              "a win is in a tier that can exist");
    database_.run("INSERT INTO wins(draw, number, ticket, tier) VALUES (?1, ?2, ?3, ?4)", draw,
                  ++known, win.ticket, win.tier);
    winners[static_cast<std::size_t>(win.tier)] += 1;
  }
  for (std::size_t tier = 0; tier < winners.size(); ++tier) {
    if (winners[tier] > 0) {
      database_.run("UPDATE prizes SET winners = winners + ?3 WHERE draw = ?1 AND tier = ?2", draw,
                    static_cast<std::int64_t>(tier), winners[tier]);
    }
  }
  database_.run("UPDATE draw_results SET checked = ?2, wins = ?3 WHERE draw = ?1", draw,
                command.last, known);
}

Reply Prizes::run(const RecordWins& command, const LogPoint& at) {
  const std::string draw = jobs_.find(command.job).value_or(JobView()).payload;
  const Progress before = progress(draw);
  if (jobs_.is_leased(command.job, command.token, command.attempt, kWinsJob) &&
      (command.last <= before.checked || command.last > before.tickets ||
       !are_true(command, draw, before.checked))) {
    return refuse(Refusal::mismatch);
  }
  const Jobs::Completion done =
      jobs_.complete(command.job, command.token, command.attempt, kWinsJob);
  if (done.refused.has_value()) {
    return *done.refused;
  }
  invariant(command.last > before.checked, "no ticket is checked twice");
  invariant(command.last <= before.tickets, "only tickets that exist are checked");
  count(draw, command, before.wins);
  if (command.last < before.tickets) {
    probe::hit<"prizes.range_was_a_part">();
    add_job(kWinsJob, draw, command.last + 1, at);
    return reply_with(200, done.job);
  }
  fix_amounts(draw);
  Draw known = draws_.find(draw).value();
  if (progress(draw).wins == 0) {
    probe::hit<"prizes.nobody_won">();
    settle(known);
  } else {
    draws_.move_to(known, DrawState::settling);
    announce_prizes(known, "counted");
    add_job(kPrizesJob, draw, 1, at);
  }
  return reply_with(200, done.job);
}

void Prizes::fix_amounts(const std::string& draw) {
  std::vector<TierResult> tiers = this->tiers(draw);
  divide_pool(draws_.terms(draw).game, books_.account(pool_account(draw)).spare(), tiers);
  for (std::size_t tier = 0; tier < tiers.size(); ++tier) {
    invariant(tiers[tier].amount >= 0, "no prize is negative");
    database_.run("UPDATE prizes SET amount = ?3 WHERE draw = ?1 AND tier = ?2", draw,
                  static_cast<std::int64_t>(tier), tiers[tier].amount);
  }
}

Reply Prizes::run(const CreditPrizes& command, const LogPoint& at) {
  const Jobs::Completion done =
      jobs_.complete(command.job, command.token, command.attempt, kPrizesJob);
  if (done.refused.has_value()) {
    return *done.refused;
  }
  Draw draw = draws_.find(done.job.payload).value();
  invariant(draw.state == DrawState::settling, "prizes are paid only when all winners are known");
  const Progress before = progress(draw.id);
  std::int64_t credited = before.credited;
  {
    store::Query wins = database_.query(
        "SELECT w.number, w.ticket, w.tier, t.owner, p.amount FROM wins AS w "
        "JOIN tickets AS t ON t.draw = w.draw AND t.number = w.ticket "
        "JOIN prizes AS p ON p.draw = w.draw AND p.tier = w.tier "
        "WHERE w.draw = ?1 AND w.number > ?2 ORDER BY w.number LIMIT ?3",
        draw.id, before.credited, std::clamp<std::int64_t>(command.limit, 1, kPrizesPerBatchMax));
    while (wins.step()) {
      invariant(wins.integer(0) == credited + 1, "prizes are paid in order, each once");
      credited = wins.integer(0);
      const PrizeView prize{draw.id, wins.integer(1), wins.integer(2), wins.integer(4)};
      const std::string owner = wins.text(3);
      books_.post(Ledger::money, {"win:" + draw.id + ":" + std::to_string(prize.ticket) + ":" +
                                      std::to_string(prize.tier),
                                  purse_of(draw), wallet_account(owner), prize.amount});
      outbox_.append("user:" + owner, "won", rpc::encode(prize));
      conduct_.count(owner, {0, 0, -prize.amount}, at);
    }
  }
  invariant(credited <= before.wins, "no more prizes are paid than were won");
  database_.run("UPDATE draw_results SET credited = ?2 WHERE draw = ?1", draw.id, credited);
  if (credited < before.wins) {
    probe::hit<"prizes.batch_was_a_part">();
    add_job(kPrizesJob, draw.id, credited + 1, at);
  } else {
    settle(draw);
  }
  return reply_with(200, done.job);
}

// All prizes are paid. What is left of the pool goes to the next draw of the series, or to the
// house; what is left of the reserve goes back to where it came from.
void Prizes::settle(Draw& draw) {
  invariant(draw.state >= DrawState::published,
            "a draw is settled only after its result is public");
  const std::string series = draws_.terms(draw.id).series;
  const std::string pool = pool_account(draw.id);
  const std::string reserve = reserve_account(draw.id);
  books_.post(Ledger::money, {"rest:" + draw.id, pool,
                              series.empty() ? std::string(kHouseAccount) : series_account(series),
                              books_.account(pool).spare()});
  books_.post(Ledger::money, {"unreserve:" + draw.id, reserve, std::string(kCapitalAccount),
                              books_.account(reserve).spare()});
  invariant(books_.account(pool).spare() == 0, "a settled draw has nothing left in its pool");
  invariant(books_.account(reserve).spare() == 0, "a settled draw has nothing left in its reserve");
  draws_.move_to(draw, DrawState::settled);
  announce_prizes(draw, "settled");
}

void Prizes::announce_prizes(const Draw& draw, std::string_view kind) {
  const PrizesFixed fixed{draw.id, std::string(name_of(draw.state)), tiers(draw.id)};
  outbox_.append(draw_topic(draw.id), kind, rpc::encode(fixed));
}

std::vector<TierResult> Prizes::tiers(std::string_view draw) {
  return database_.query("SELECT winners, amount FROM prizes WHERE draw = ?1 ORDER BY tier", draw)
      .all([](const store::Query& row) { return TierResult{row.integer(0), row.integer(1)}; });
}

std::optional<WinsTask> Prizes::wins_task(std::string_view draw) {
  store::Query query = database_.query(
      "SELECT numbers, count, checked FROM draw_results WHERE draw = ?1 AND log_offset > 0", draw);
  if (!query.step()) {
    return std::nullopt;
  }
  return WinsTask{draws_.terms(draw).game, split(query.text(0)), query.integer(1),
                  query.integer(2)};
}

}  // namespace lottery
