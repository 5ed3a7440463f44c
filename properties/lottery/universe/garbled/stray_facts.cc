#include "properties/lottery/universe/garbled/stray_facts.h"

#include <iterator>

namespace properties {
namespace {

constexpr const char* kClerk = "somebody";
constexpr const char* kWhy = "a mistake";
constexpr std::int64_t kRepeatFor_us = 10'000'000;

// The newest ones are chosen more often, because they are still under way.
template <class Map>
const typename Map::value_type& any_of(const Map& all, simnet::Random& random) {
  const std::uint64_t back = random.ratio(1, 3) ? 0 : random.below(all.size());
  return *std::next(all.rbegin(), static_cast<std::ptrdiff_t>(back));
}

std::int64_t amount_of(const ReferenceLedger& state, const Payment& payment) {
  return payment.kind == "payout" ? state.payouts().at(payment.place).amount
                                  : state.purchases().at(payment.place).price;
}

}  // namespace

bool StrayFacts::is_wrong() { return right_members_-- == 0; }

// Ids end in a number, so this one may be that of the next attempt or purchase.
std::string StrayFacts::nearly(std::string text) {
  if (!is_wrong() || text.empty()) {
    return text;
  }
  if (random_.ratio(1, 3)) {
    return "x" + text;
  }
  text.back() = text.back() == '1' ? '2' : '1';
  return text;
}

std::int64_t StrayFacts::nearly(std::int64_t number) { return number + (is_wrong() ? 1 : 0); }

std::string StrayFacts::one_of(std::initializer_list<const char*> words) {
  return std::data(words)[random_.below(words.size())];
}

lottery::Command StrayFacts::about(const ReferenceLedger& state) {
  constexpr std::int64_t kMostMembers = 4;
  right_members_ = random_.between(0, kMostMembers);
  if (!state.draws().empty() && random_.ratio(1, 6)) {
    return new_order(state);
  }
  const std::uint64_t subject = random_.below(8);
  if (subject < 3 && !state.payments().empty()) {
    const auto& [key, payment] = any_of(state.payments(), random_);
    return about_payment(state, key, payment);
  }
  if (subject % 2 == 0 && !state.payouts().empty()) {
    return about_payout(state, any_of(state.payouts(), random_).second);
  }
  if (subject < 7 && !state.purchases().empty()) {
    return about_purchase(state, any_of(state.purchases(), random_).second);
  }
  return about_the_books(state);
}

// Most other commands end a purchase, so new ones must begin.
lottery::Command StrayFacts::new_order(const ReferenceLedger& state) {
  for (const PurchaseId& id : state.open_purchases()) {
    const Purchase& purchase = state.purchases().at(id);
    if (purchase.state == PurchaseState::held) {
      if (state.balance_of(purchase.user) >= purchase.price && purchase.attempt > 0) {
        return lottery::Spend{purchase.user, new_id("key-"), purchase.text};
      }
      return lottery::Pay{purchase.user, new_id("key-"), purchase.text, "tok_visa"};
    }
  }
  const auto& [name, draw] = any_of(state.draws(), random_);
  lottery::Hold hold;
  hold.user = "user-1";
  hold.key = new_id("key-");
  hold.draw = name;
  hold.sku = draw.game.kind == lottery::kSpecial ? draw.sku : std::string(lottery::kLucky);
  hold.count = 1;
  return hold;
}

lottery::RecordWins StrayFacts::with_mistake(lottery::RecordWins report) {
  const std::uint64_t mistake = random_.below(4);
  if (mistake == 0 || report.wins.empty()) {
    report.last = 0;
    report.wins.clear();
  } else if (mistake == 1) {
    report.wins.push_back(report.wins.back());
  } else if (mistake == 2) {
    report.last = report.wins.back().ticket - 1;
  } else {
    ++report.last;
  }
  return report;
}

// Mostly the next row of the bank, and else one that the ledger has had.
lottery::Command StrayFacts::settlement(const ReferenceLedger& state,
                                        lottery::RecordSettlement row) {
  row.sequence = state.settled_sequence() + (random_.ratio(3, 4) ? 1 : 0);
  row.key = nearly(row.key);
  row.amount = nearly(row.amount);
  row.kind = is_wrong() ? one_of({"charge", "refund", "payout"}) : row.kind;
  return row;
}

lottery::Command StrayFacts::about_purchase(const ReferenceLedger& state,
                                            const Purchase& purchase) {
  const std::string& id = purchase.text;
  switch (random_.below(10)) {
    case 0:
      return lottery::RecordCharge{id, nearly(purchase.bank_key), one_of({"captured", "declined"})};
    case 1:
      return lottery::RecordRefund{id, nearly(purchase.refund_key)};
    case 2:
    case 3:
      return settlement(state, {0, "charge", purchase.bank_key, id, purchase.price});
    case 4:
    case 5:
      return settlement(state, {0, "refund", purchase.refund_key, id, purchase.price});
    case 6:
      return lottery::Pay{purchase.user, new_id("key-"), id, "tok_visa"};
    case 7:
      return lottery::Spend{purchase.user, new_id("key-"), id};
    case 8:
      return lottery::Cancel{purchase.user, new_id("key-"), id};
    default:
      return lottery::RefundPurchase{id, kClerk, kWhy};
  }
}

lottery::Command StrayFacts::about_payout(const ReferenceLedger& state, const Payout& payout) {
  const std::string key = "payout-" + payout.text;
  switch (random_.below(4)) {
    case 0:
      return lottery::RecordPayout{payout.text, nearly(key), one_of({"paid", "rejected"})};
    case 1:
      return lottery::ReturnPayout{payout.text, kClerk, kWhy};
    default:
      return settlement(state, {0, "payout", key, payout.text, payout.amount});
  }
}

lottery::Command StrayFacts::about_payment(const ReferenceLedger& state, const std::string& key,
                                           const Payment& payment) {
  const bool is_charge = payment.kind == "charge";
  const std::string& known = is_charge && !payment.intent.empty() ? payment.intent : payment.object;
  const std::string object = nearly(known.empty() ? "object-1" : known);
  const std::int64_t since_us = nearly(payment.since_us);
  const std::int64_t amount = nearly(amount_of(state, payment));
  switch (random_.below(6)) {
    case 0:
    case 1:
      return lottery::RecordPayment{key, since_us,
                                    one_of({"open", "succeeded", "failed", "disputed"}), object,
                                    is_charge ? object : ""};
    case 2:
      return lottery::RecordDispute{key, since_us, "dp-" + key, amount,
                                    one_of({"open", "won", "lost"})};
    default: {
      const std::string kind =
          is_wrong() || random_.ratio(1, 6)
              ? one_of({"charge", "refund", "refund_failure", "payout", "dispute"})
              : payment.kind;
      const std::string& cursor = state.provider().cursor;
      return lottery::RecordMovement{cursor, new_id("row-"), kind, key, since_us, object, amount};
    }
  }
}

lottery::Command StrayFacts::about_the_books(const ReferenceLedger& state) {
  const std::string user =
      state.purchases().empty() ? "nobody" : any_of(state.purchases(), random_).second.user;
  const std::string id = one_of({"case-1", "case-2"});
  switch (random_.below(12)) {
    case 0:
      return lottery::MarkRestored{};
    case 1:
    case 2:
      return lottery::ConfirmRestore{kClerk, kWhy};
    case 3:
    case 4:
      return lottery::CorrectBalance{random_.ratio(1, 2) ? user : "user-1", id,
                                     nearly(std::int64_t{1000}), kClerk, kWhy};
    case 5:
      return lottery::RecordStray{id, one_of({"charge", "payout"}), "", "", 100};
    case 6:
      return lottery::SettleStray{id, user, kClerk, kWhy};
    case 7:
      return lottery::DecideDispute{
          state.disputes().empty() ? id : any_of(state.disputes(), random_).first, 100, kClerk,
          kWhy};
    case 8:
      return random_.ratio(1, 2)
                 ? lottery::Command(lottery::LeasePayments{"worker", 4})
                 : lottery::Command(lottery::LeaseBankCalls{"worker", 4, kRepeatFor_us, 0});
    case 9:
      return lottery::EndBankCalls{nearly(state.settled_sequence()),
                                   state.now_us() + (2 * kRepeatFor_us)};
    default:
      return lottery::Withdraw{user, new_id("key-"), nearly(state.balance_of(user)), "acct_1"};
  }
}

}  // namespace properties
