// From the published numbers to the winners' balances, in the reference.
#include <algorithm>

#include "properties/lottery/reference/ledger.h"
#include "system/rpc/codec.h"

namespace properties {

using lottery::Reply;

void ReferenceLedger::add_draw_job(std::string_view kind, const std::string& draw,
                                   std::size_t from) {
  Job job;
  job.id = std::string(kind) + ":" + draw + ":" + std::to_string(from);
  job.kind = kind;
  job.lane = "draw:" + draw;
  job.payload = draw;
  job.due_us = now_us_;
  jobs_.add({index_, position_}, std::move(job));
}

void ReferenceLedger::publish(const std::string& id, Draw& draw) {
  draw.tiers.resize(draw.game.tiers.size());
  if (draw.sealed.count == 0) {
    fix_prizes(id, draw);
    settle(id, draw);
  } else {
    add_draw_job("wins", id, 1);
  }
}

void ReferenceLedger::fix_prizes(const std::string& id, Draw& draw) {
  const std::int64_t pool = books_.account(account::pool(id)).free();
  for (std::size_t i = 0; i < draw.tiers.size(); ++i) {
    draw.tiers[i].amount = prize_of(draw.game, draw.game.tiers[i], draw.tiers[i].winners, pool);
  }
}

bool ReferenceLedger::wins_are_true(const std::string& id, const Draw& draw,
                                    const lottery::RecordWins& command) {
  if (command.last <= draw.checked || command.last > draw.sealed.count) {
    return false;
  }
  const lottery::Win* before = nullptr;
  for (const lottery::Win& win : command.wins) {
    const auto ticket = tickets_.find({id, win.ticket});
    if (ticket == tickets_.end() || win.ticket <= draw.checked || win.ticket > command.last ||
        (before != nullptr && !(*before < win)) ||
        !tiers_won(draw.game, draw.numbers, win.ticket, purchase(ticket->second)->sku)
             .contains(win.tier)) {
      return false;
    }
    before = &win;
  }
  return true;
}

Reply ReferenceLedger::run(const lottery::RecordWins& command) {
  if (const auto refused =
          jobs_.refusal_to_complete(command.job, command.token, command.attempt, "wins")) {
    return *refused;
  }
  const std::string id = jobs_.find(command.job)->payload;
  Draw& draw = draws_.find(id)->second;
  if (!wins_are_true(id, draw, command)) {
    return refusal(409, "mismatch");
  }
  const Reply done = jobs_.complete(command.job);
  for (const lottery::Win& win : command.wins) {
    draw.wins.push_back(win);
    draw.tiers[static_cast<std::size_t>(win.tier)].winners += 1;
  }
  draw.checked = command.last;
  if (draw.checked < draw.sealed.count) {
    add_draw_job("wins", id, static_cast<std::size_t>(draw.checked) + 1);
    return done;
  }
  fix_prizes(id, draw);
  if (draw.wins.empty()) {
    settle(id, draw);
  } else {
    draw.state = DrawState::settling;
    announce(id, draw, "counted", rpc::encode(lottery::PrizesFixed{id, "SETTLING", draw.tiers}));
    add_draw_job("prizes", id, 1);
  }
  return done;
}

Reply ReferenceLedger::run(const lottery::CreditPrizes& command) {
  if (const auto refused =
          jobs_.refusal_to_complete(command.job, command.token, command.attempt, "prizes")) {
    return *refused;
  }
  const std::string id = jobs_.find(command.job)->payload;
  Draw& draw = draws_.find(id)->second;
  const Reply done = jobs_.complete(command.job);
  const auto all = static_cast<std::int64_t>(draw.wins.size());
  const std::int64_t until =
      std::min(all, draw.credited + std::clamp<std::int64_t>(command.limit, 1, 1000));
  for (; draw.credited < until; ++draw.credited) {
    const lottery::Win& win = draw.wins[static_cast<std::size_t>(draw.credited)];
    const std::int64_t amount = draw.tiers[static_cast<std::size_t>(win.tier)].amount;
    const std::string& owner = purchase(tickets_.at({id, win.ticket}))->user;
    books_.post({"win:" + id + ":" + std::to_string(win.ticket) + ":" + std::to_string(win.tier),
                 "money", draw.game.kind == "numbered" ? account::reserve(id) : account::pool(id),
                 account::wallet(owner), amount});
    outbox_.tell("user:" + owner, "won",
                 rpc::encode(lottery::PrizeView{id, win.ticket, win.tier, amount}));
    count_play(owner, 0, -amount);
  }
  if (draw.credited < all) {
    add_draw_job("prizes", id, static_cast<std::size_t>(draw.credited) + 1);
  } else {
    settle(id, draw);
  }
  return done;
}

void ReferenceLedger::settle(const std::string& id, Draw& draw) {
  const std::string rest =
      draw.series.empty() ? std::string(account::kHouse) : account::series(draw.series);
  books_.post(
      {"rest:" + id, "money", account::pool(id), rest, books_.account(account::pool(id)).free()});
  books_.post({"unreserve:" + id, "money", account::reserve(id), std::string(account::kCapital),
               books_.account(account::reserve(id)).free()});
  draw.state = DrawState::settled;
  announce(id, draw, "settled", rpc::encode(lottery::PrizesFixed{id, "SETTLED", draw.tiers}));
}

TableRows ReferenceLedger::game_rows() const {
  TableRows rows;
  for (const auto& [id, draw] : draws_) {
    if (!draw.commitment.empty()) {
      rows.push_back({id, rpc::encode(draw.game), rpc::encode(draw.beacon), draw.series});
    }
  }
  return rows;
}

TableRows ReferenceLedger::prize_rows() const {
  TableRows rows;
  for (const auto& [id, draw] : draws_) {
    for (std::size_t tier = 0; tier < draw.tiers.size(); ++tier) {
      rows.push_back({id, std::to_string(tier), std::to_string(draw.tiers[tier].winners),
                      std::to_string(draw.tiers[tier].amount)});
    }
  }
  return rows;
}

TableRows ReferenceLedger::win_rows() const {
  TableRows rows;
  for (const auto& [id, draw] : draws_) {
    for (std::size_t i = 0; i < draw.wins.size(); ++i) {
      rows.push_back({id, std::to_string(i + 1), std::to_string(draw.wins[i].ticket),
                      std::to_string(draw.wins[i].tier)});
    }
  }
  return rows;
}

}  // namespace properties
