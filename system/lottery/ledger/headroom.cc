#include "system/lottery/ledger/headroom.h"

#include <algorithm>
#include <cstdlib>
#include <optional>

#include "system/lottery/protocol/routes.h"
#include "system/lottery/rules/books.h"
#include "system/lottery/rules/games.h"

namespace lottery {
namespace {

constexpr std::int64_t kPurchasePriceMax = kMaxTicketsPerPurchase * kMaxTicketPrice;

// What a command asks of the watched accounts.
struct Posting {
  std::int64_t amount_max = 0;
  std::int64_t total_max = 0;
  bool concerns_series = false;
};

// The rules refuse what is beyond the bound.
std::int64_t bounded_movement(std::int64_t amount) {
  return std::abs(std::clamp(amount, -kMaxMovement, kMaxMovement));
}

template <class... Kinds>
bool is_command_of(const Command& command) {
  return (std::holds_alternative<Kinds>(command) || ...);
}

// Whatever a user does to a purchase may move its price, except to cancel it.
bool may_pay_for_purchase(const Command& command) {
  return std::visit(
      []<class Kind>(const Kind& /*known*/) {
        if constexpr (UserCommand<Kind>) {
          return names_a_purchase(Kind::kPath) && !std::is_same_v<Kind, Cancel>;
        } else {
          return false;
        }
      },
      command);
}

// Null: it posts nothing, or passes on only what the watched accounts have counted already.
std::optional<Posting> posting_of(const Command& command) {
  if (const auto* draw = std::get_if<OpenDraw>(&command)) {
    return Posting{.amount_max = is_valid(draw->game, draw->capacity)
                                     ? reserve_of(draw->game, draw->capacity)
                                     : 0,
                   .total_max = kTotalToBeginMax,
                   .concerns_series = true};
  }
  if (may_pay_for_purchase(command) || is_command_of<RefundPurchase>(command)) {
    return Posting{kPurchasePriceMax, kTotalToBeginMax};
  }
  if (is_command_of<CorrectBalance>(command)) {
    return Posting{kMaxCorrection, kTotalToBeginMax};
  }
  if (is_command_of<SettleStray, DecideDispute>(command)) {
    return Posting{kMaxMovement, kTotalToBeginMax};
  }
  if (is_command_of<RecordCharge, RecordSettlement, RecordPayment, RecordDispute>(command)) {
    return Posting{kPurchasePriceMax, kTotalToFinishMax};
  }
  if (const auto* row = std::get_if<RecordMovement>(&command)) {
    return Posting{bounded_movement(row->amount) + bounded_movement(row->fee), kTotalToFinishMax};
  }
  if (is_command_of<SealDraw>(command)) {
    return Posting{.amount_max = 0, .total_max = kTotalToFinishMax, .concerns_series = true};
  }
  return std::nullopt;
}

std::int64_t greatest_watched_total(store::Database& books, bool with_series) {
  std::int64_t greatest = 0;
  for (const std::string_view id :
       {kCapitalAccount, kSettledAccount, kHouseAccount, kDisputesAccount}) {
    greatest = std::max(
        greatest,
        books.integer("SELECT max(debits_posted, credits_posted) FROM accounts WHERE id = ?1", id));
  }
  if (with_series) {
    greatest =
        std::max(greatest,
                 books.integer("SELECT max(credits_posted) FROM accounts WHERE id GLOB 'SERIES*'"));
  }
  return greatest;
}

}  // namespace

bool Headroom::allows(const Command& command, store::Database& books) const {
  const std::optional<Posting> posting = posting_of(command);
  return !posting || greatest_watched_total(books, posting->concerns_series) <=
                         posting->total_max - posting->amount_max - *reserved_;
}

std::shared_ptr<void> Headroom::reserve(const Command& command) {
  const std::int64_t amount = posting_of(command).value_or(Posting()).amount_max;
  if (amount == 0) {
    return nullptr;
  }
  *reserved_ += amount;
  return {reserved_.get(), [reserved = reserved_, amount](void*) { *reserved -= amount; }};
}

}  // namespace lottery
