// What a buyer, staff and the closing time do to a purchase.
#include <algorithm>

#include "properties/lottery/purchases/payer.h"
#include "properties/lottery/purchases/terms.h"

namespace purchases {
namespace {

Offer entry_of(std::string words, const lottery::Command& command, std::vector<Shift> shifts = {}) {
  return {{std::move(words), {packed({command}), std::move(shifts)}}};
}

std::int64_t keys_like(const Books& books, std::string_view prefix) {
  return std::ranges::count_if(books.keys,
                               [&](const std::string& key) { return key.starts_with(prefix); });
}

// The keys that the buyer may use next. Beyond the bounds, only one that must be refused.
std::vector<std::string> new_keys(const Books& books, const Bounds& bounds) {
  std::vector<std::string> keys{"hold"};
  const std::int64_t pays = keys_like(books, "pay");
  const std::int64_t withdrawals = keys_like(books, "withdraw");
  if (!books.state.empty()) {
    keys.emplace_back("cancel");
    if (pays < bounds.keys || (pays == bounds.keys && books.state != "HELD")) {
      keys.push_back("pay-" + std::to_string(pays + 1));
    }
    if (bounds.has(kPayouts)) {
      keys.emplace_back("spend");
    }
  }
  const bool has_money = books.payouts.contains("RETURNED") || books.credited > 0;
  if (bounds.has(kPayouts) && (withdrawals == 0 || (withdrawals == 1 && !has_money))) {
    keys.push_back("withdraw-" + std::to_string(withdrawals + 1));
  }
  std::erase_if(keys, [&](const std::string& key) { return books.keys.contains(key); });
  return keys;
}

std::string deed_under(const std::string& key) {
  return kBuyer + (key == "hold"            ? " holds a ticket"
                   : key == "cancel"        ? " cancels"
                   : key == "spend"         ? " pays from the balance"
                   : key.starts_with("pay") ? " pays under the key " + key
                                            : " asks for a payout under the key " + key);
}

}  // namespace

std::vector<Offer> offers_of_people(const Books& books, const Bounds& bounds) {
  const Shift hold_ends{"purchases", "hold_deadline_us", kPurchase, kHold_us};
  const Shift sale_ends{"draws", "closes_at_us", kDraw, kSale_us};
  std::vector<Offer> offers;
  for (const std::string& key : new_keys(books, bounds)) {
    const lottery::Command request = request_under(key, bounds);
    offers.push_back(entry_of(deed_under(key), request));
    offers.back().message.entry.index = index_of(key);
    const bool pays = books.is_live() && (key == "spend" || key.starts_with("pay"));
    if (pays) {
      offers.push_back(
          entry_of(deed_under(key) + " when the hold has run out", request, {hold_ends}));
    }
    // The draw stays open until a worker's command closes it.
    if (pays || key == "hold") {
      offers.push_back(entry_of(deed_under(key) + " after the closing time", request, {sale_ends}));
      offers.back().message.entry.index = index_of(key);
      offers.back().is_after_closing = true;
    }
  }
  for (const std::string& key : books.keys) {
    offers.push_back(entry_of(deed_under(key) + " again", request_under(key, bounds)));
    offers.back().is_repeat = true;
  }
  if (books.is_live()) {
    offers.push_back(entry_of(std::string("the hold of ") + kPurchase + " runs out",
                              lottery::ExpireHolds{}, {hold_ends}));
    offers.back().is_dependable = true;
  }
  if (bounds.has(kStaffRefunds) && !books.state.empty()) {
    offers.push_back(entry_of(std::string("staff refund ") + kPurchase,
                              lottery::RefundPurchase{kPurchase, "staff", "goodwill"}));
  }
  offers.push_back(entry_of("the draw closes", lottery::CloseDraws{}, {sale_ends}));
  offers.back().is_for_all = true;
  offers.push_back(entry_of("an operator ends the sale", lottery::CloseDraw{kDraw}));
  offers.back().is_for_all = true;
  return offers;
}

}  // namespace purchases
