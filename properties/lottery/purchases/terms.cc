#include "properties/lottery/purchases/terms.h"

#include <stdexcept>

#include "system/lottery/protocol/entry_codec.h"
#include "system/lottery/protocol/sha256.h"

namespace purchases {
namespace {

const char* sku_of(const Bounds& bounds) { return bounds.has(kNumbers) ? "004711" : "ticket"; }

lottery::OpenDraw opening(const Bounds& bounds) {
  lottery::OpenDraw draw{kDraw, "ticket", bounds.tickets, kPrice, kNow_us + kSale_us, kHold_us};
  if (bounds.has(kNumbers)) {
    draw.commitment = lottery::hex_of(lottery::sha256("seed"));
    draw.game = {std::string(lottery::kNumbered), 0, 0, {{"exact", 0, kPrice, 0}}};
    draw.beacon = {kNow_us / kSale_us + 4, kSale_us, 0, draw.commitment};
  }
  return draw;
}

// Calls `visit` with the place of each digit that stands for a buyer.
template <class Visit>
void for_each_name(std::string_view text, const Visit& visit) {
  for (const std::string_view name : {"buyer-", "p1", "w2", "w3"}) {
    for (std::size_t at = 0; (at = text.find(name, at)) != std::string_view::npos;) {
      at += name.size();
      if (at < text.size() && text[at] >= '1' && text[at] <= '9' &&
          (name.ends_with('-') || text.substr(at + 1).starts_with(".0"))) {
        visit(at);
      }
    }
  }
}

}  // namespace

lottery::Command request_under(std::string_view key, const Bounds& bounds) {
  const std::string own(key);
  if (key == "hold") {
    return lottery::Hold{kBuyer, own, kDraw, sku_of(bounds), 1, bounds.tickets, 0};
  }
  if (key == "spend") {
    return lottery::Spend{kBuyer, own, kPurchase};
  }
  if (key == "cancel") {
    return lottery::Cancel{kBuyer, own, kPurchase};
  }
  if (key.starts_with("withdraw")) {
    return lottery::Withdraw{kBuyer, own, kPrice, "account"};
  }
  const std::string_view card = bounds.path == kPage ? lottery::kAtProvider : "card";
  return lottery::Pay{kBuyer, own, kPurchase, std::string(card)};
}

std::int64_t index_of(std::string_view key) {
  return key == "hold" ? 11 : key == "withdraw-1" ? 21 : key == "withdraw-2" ? 31 : 0;
}

lottery::Proposals preparations(const Bounds& bounds) {
  lottery::Proposals commands{opening(bounds)};
  if (bounds.path != kBank) {
    commands.emplace_back(lottery::UseProvider{kConfirmWithin_us, kKeysKept_us});
  }
  for (std::int64_t buyer = 1; buyer <= bounds.buyers && bounds.has(kPayouts); ++buyer) {
    commands.emplace_back(
        lottery::CorrectBalance{"buyer-" + std::to_string(buyer), "prize", kPrice, "staff", "won"});
  }
  return commands;
}

std::string renamed(std::string text, std::size_t from, std::size_t to) {
  for_each_name(text, [&](std::size_t at) {
    if (text[at] == static_cast<char>('0' + from)) {
      text[at] = static_cast<char>('0' + to);
    }
  });
  return text;
}

std::size_t buyer_in(std::string_view text) {
  std::size_t buyer = 0;
  for_each_name(text, [&](std::size_t at) {
    const auto named = static_cast<std::size_t>(text[at] - '0');
    if (buyer != 0 && buyer != named) {
      throw std::runtime_error("a row belongs to two buyers");
    }
    buyer = named;
  });
  return buyer;
}

std::string packed(const lottery::Proposals& commands) {
  return lottery::encode_entry({0, 0, commands});
}

lottery::Proposals unpacked(std::string_view bytes) {
  return lottery::decode_entry(bytes).commands;
}

}  // namespace purchases
