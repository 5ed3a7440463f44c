#include "system/lottery/rules/stock.h"

#include "system/lottery/rules/games.h"
#include "system/probe/invariant.h"
#include "system/probe/probe.h"

namespace lottery {
namespace {

constexpr std::int64_t kLuckyTries = 100;  // neighbouring numbers

// Differs for every hold, and is the same on every replica.
NumberStream luck(const Draw& draw, const LogPoint& at) {
  return NumberStream(draw.id + ":" + std::to_string(at.token()));
}

// Under which the account of the stock is kept.
const std::string& stock_sku(const Draw& draw, const std::string& sku) {
  return draw.game == kNumbered ? sku : draw.sku;
}

}  // namespace

std::string hold_transfer(std::string_view purchase) { return "hold:" + std::string(purchase); }

// A number that nobody has wanted yet has all its copies.
Account Stock::copies_of(const Draw& draw, const std::string& number) {
  Account stock = books_.account(stock_account(draw.id, number));
  if (stock.credits_posted == 0) {
    stock.credits_posted = draw.capacity;
  }
  return stock;
}

Stock::Offer Stock::lucky_number(const Draw& draw, std::int64_t count, const LogPoint& at) {
  const std::int64_t first = luck(draw, at).below(kNumbers);
  for (std::int64_t i = 0; i < kLuckyTries; ++i) {
    std::string number = number_text((first + i) % kNumbers);
    Account stock = copies_of(draw, number);
    if (stock.spare() >= count) {
      return {std::move(number), std::move(stock)};
    }
  }
  return {std::string(kLucky), {}};
}

std::optional<Stock::Offer> Stock::offer(const Draw& draw, const std::string& sku,
                                         std::int64_t count, const LogPoint& at) {
  if (draw.game == kNumbered) {
    if (sku == kLucky) {
      return lucky_number(draw, count, at);
    }
    Game game;
    game.kind = draw.game;
    return is_choice(game, sku) ? std::optional<Offer>({sku, copies_of(draw, sku)}) : std::nullopt;
  }
  Offer offer{sku, books_.account(stock_account(draw.id, draw.sku))};
  if (draw.game == kPick) {
    const Game game = draws_.terms(draw.id).game;
    if (sku == kLucky) {
      NumberStream stream = luck(draw, at);
      offer.sku = lucky_picks(game, stream);
    } else if (!is_choice(game, sku)) {
      return std::nullopt;
    }
    return offer;
  }
  return sku == draw.sku ? std::optional(std::move(offer)) : std::nullopt;
}

void Stock::hold(const Draw& draw, const Purchase& purchase, const Account& stock) {
  invariant(draw.state == DrawState::open, "tickets are held only in an open draw");
  invariant(purchase.draw == draw.id, "tickets are held in the draw of their purchase");
  invariant(stock.spare() >= purchase.count, "no more tickets are held than are left");
  const std::string& sku = stock_sku(draw, purchase.sku);
  if (draw.game == kNumbered && books_.account(stock.id).credits_posted == 0) {
    probe::hit<"stock.first_hold_of_a_number">();
    books_.post(Ledger::tickets, {"mint:" + draw.id + ":" + sku, mint_account(draw.id, sku),
                                  stock.id, draw.capacity});
  }
  books_.pend(Ledger::tickets,
              {hold_transfer(purchase.id), stock.id, sold_account(draw.id, sku), purchase.count},
              stock);
}

std::int64_t Stock::available(const Draw& draw) {
  return draw.game == kNumbered ? draw.capacity * kNumbers - draws_.sold(draw.id)
                                : books_.account(stock_account(draw.id, draw.sku)).spare();
}

}  // namespace lottery
