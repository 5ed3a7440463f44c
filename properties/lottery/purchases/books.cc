#include "properties/lottery/purchases/books.h"

#include <algorithm>

#include "properties/lottery/purchases/terms.h"
#include "system/input/format.h"
#include "system/lottery/protocol/money.h"

namespace purchases {
namespace {

using exhaustive::Failure;
using lottery::money;

bool awaits_bank(const std::string& state) {
  return state == "CHARGING" || state == "ABANDONING" || state == "REFUNDING" || state == "PAYING";
}

void read_call(Books& books, const Row& row, std::string key) {
  if (awaits_bank(row.text("state")) && row.number("call_due_us") != lottery::kNeverDue_us) {
    books.calls.push_back(
        {row.table->name, row.text("id"), std::move(key), row.number("not_after_us")});
  }
}

void read_transfer(Books& books, const Row& row) {
  const std::string& id = row.text("id");
  if (row.text("credit").starts_with("WALLET[")) {
    (id.starts_with("correct:") ? books.granted : books.credited) += row.number("amount");
  }
  if (row.text("debit").starts_with("WALLET[") && row.text("credit").starts_with("SUSPENSE[")) {
    books.spent += row.number("amount");
  }
  books.has_goodwill |= id.starts_with("goodwill:");
  books.is_reserved |= id.starts_with("hold:") && row.text("state") == "pending";
}

// What has gone each way for the ticket, by the records of the bank or provider.
struct Sums {
  Sums(const Books& books, const Outside& outside)
      : back(outside.sum("refund") - outside.sum("refund_failure") + books.credited) {
    for (const Moved& row : outside.rows) {
      (row.is_again ? owed : paid) += row.kind == "charge" ? row.amount : 0;
    }
    paid += books.spent;
    owed += books.state != "CONFIRMED" || books.has_goodwill ? paid : 0;
    for (const Object& object : outside.objects) {
      disputed += object.status == "lost" ? kPrice : 0;
    }
  }

  std::int64_t paid = 0;  // without what a bank that broke its promise took again
  std::int64_t owed = 0;
  std::int64_t back;
  std::int64_t disputed = 0;
};

std::optional<Failure> check_payouts(const Books& books, const Outside& outside) {
  const auto count = [&](const char* state) {
    return kPrice * static_cast<std::int64_t>(books.payouts.count(state));
  };
  const std::int64_t debited = count("PAYING") + count("PAID");
  const std::int64_t paid = outside.sum("payout");
  if (paid > debited || paid < count("PAID")) {
    return Failure{"S31", fmt::format("{} was paid out {}, and the balance was debited {}", kBuyer,
                                      money(paid), money(debited))};
  }
  if (debited + books.spent > books.granted + books.credited) {
    return Failure{
        "S6", fmt::format("{} has used {} of a balance of {}", kBuyer, money(debited + books.spent),
                          money(books.granted + books.credited))};
  }
  return std::nullopt;
}

}  // namespace

Books::Books(const Rows& rows) {
  for (const Row* const each : rows.all) {
    const Row& row = *each;
    const std::string& table = row.table->name;
    if (table == "purchases") {
      state = row.text("state");
      attempt = row.number("attempt");
      read_call(*this, row, row.text(state == "REFUNDING" ? "refund_key" : "bank_key"));
    } else if (table == "payouts") {
      payouts.insert(row.text("state"));
      read_call(*this, row, "payout-" + row.text("id"));
    } else if (table == "payments") {
      payments.push_back({row.text("key"), row.text("state"), row.text("object"),
                          row.number("until_us"), row.number("due_us") > 0});
    } else if (table == "tickets") {
      ++tickets;
    } else if (table == "idempotency") {
      keys.insert(row.text("key"));
    } else if (table == "transfers") {
      read_transfer(*this, row);
    } else if (table == "accounts" && !row.text("id").starts_with("WALLET[")) {
      is_in_transit |= row.number("debits_posted") != row.number("credits_posted");
    }
  }
  std::ranges::sort(calls, {}, &Call::key);
  std::ranges::sort(payments, {}, &Payment::key);
}

const Payment* Books::payment(const std::string& key) const {
  const auto found = std::ranges::find(payments, key, &Payment::key);
  return found == payments.end() ? nullptr : &*found;
}

std::optional<Failure> check(const Books& books, const Outside& outside) {
  const Sums sums(books, outside);
  const bool is_confirmed = books.state == "CONFIRMED";
  const bool is_refunded = books.state == "REFUNDED";
  if (sums.paid > kPrice) {
    return Failure{"S3", fmt::format("{} was charged {} for a price of {}", kBuyer,
                                     money(sums.paid), money(kPrice))};
  }
  const bool fits = is_confirmed  ? sums.paid == kPrice
                    : is_refunded ? outside.sum("refund") + sums.disputed >= sums.paid
                                  : sums.paid == 0 || awaits_bank(books.state);
  if (!fits || books.tickets != (is_confirmed ? 1 : 0)) {
    return Failure{
        "S4", fmt::format("{} is {} with {} tickets, and {} has paid {} and got {} back", kPurchase,
                          books.state, books.tickets, kBuyer, money(sums.paid), money(sums.back))};
  }
  if (sums.back > sums.owed) {
    return Failure{"S4", fmt::format("{} has got {} back, and was owed {}", kBuyer,
                                     money(sums.back), money(sums.owed))};
  }
  return check_payouts(books, outside);
}

std::optional<Failure> unfinished(const Books& books, const Outside& outside) {
  const Sums sums(books, outside);
  const bool is_moving = std::ranges::any_of(outside.objects, [](const Object& object) {
    return object.status == "pending" || object.status == "processing" ||
           object.status == "needs_response";
  });
  const char* const why =
      books.state == "HELD" || awaits_bank(books.state) ? "its purchase does not end"
      : books.payouts.contains("PAYING")                ? "its payout does not end"
      : sums.back + sums.disputed < sums.owed           ? "money that is owed does not come back"
      : books.is_reserved                               ? "its ticket stays reserved"
      : books.is_in_transit || is_moving || outside.read < std::ssize(outside.rows) ||
              std::ranges::any_of(books.payments, &Payment::is_open)
          ? "its money is not settled"
          : nullptr;
  if (why == nullptr) {
    return std::nullopt;
  }
  return Failure{books.is_reserved && !books.is_live() ? "L2" : "L1",
                 fmt::format("whatever the lottery does from here on for {}, {}", kBuyer, why)};
}

}  // namespace purchases
