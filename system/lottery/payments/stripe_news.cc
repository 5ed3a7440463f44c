// What Stripe tells without being asked about a payment: its events, and its list of balance
// transactions.
#include <algorithm>

#include "system/lottery/payments/stripe.h"
#include "system/lottery/protocol/money.h"
#include "system/lottery/web/forms.h"
#include "system/probe/probe.h"
#include "system/probe/threshold.h"
#include "system/rpc/parse.h"

namespace lottery {
namespace {

const probe::Threshold<int> kMovementsPerPage{"cashier.movements_per_page", 50, {2, 4}};
const probe::Threshold<int> kPayoutsSearched{"cashier.payouts_searched", 10, {1, 2}};

std::string movement_list() {
  return "/v1/balance_transactions?limit=" + std::to_string(kMovementsPerPage) +
         "&expand[]=data.source&";
}

// `source`: the kind of object that has caused it. `is_income`: the balance grows.
std::string kind_of_movement(const std::string& source, bool is_income) {
  return source == "charge"     ? (is_income ? "charge" : "charge_failure")
         : source == "refund"   ? (is_income ? "refund_failure" : "refund")
         : source == "dispute"  ? (is_income ? "dispute_reversal" : "dispute")
         : source == "transfer" ? (is_income ? "payout_reversal" : "payout")
                                : source;
}

}  // namespace

std::string Stripe::state_of_dispute(const std::string& status) {
  const bool keeps_the_money =
      status == "won" || status == "warning_closed" || status == "prevented";
  return keeps_the_money ? "won" : status == "lost" ? "lost" : "open";
}

// The ledger puts the whole price on the balance when a refund fails. So the refund of what is left
// after a partial one counts as made. Its failure is a row that fits no payment, which has the
// right amount and which staff settle.
Standing Stripe::standing_of(const rpc::Json& object, std::int64_t price) {
  Standing standing = standing_of(object);
  if (standing.is == Standing::Is::failed && number(object, "amount") < price) {
    standing.is = Standing::Is::succeeded;
  }
  return standing;
}

env::awaitable<std::optional<Stripe::Owner>> Stripe::trace_owner(rpc::Json object) {
  const std::string kind = text(object, "object");
  const std::string intent = text(object, "payment_intent");
  Owner owner = owner_of(object);
  if (!owner.payment.empty() || intent.empty() || (kind != "dispute" && kind != "refund")) {
    co_return owner;
  }
  std::string target = "/v1/payment_intents/" + intent;
  const Said said = co_await get(std::move(target));
  if (said.status != 200 && said.status != 404) {
    co_return std::nullopt;
  }
  co_return owner_of(said.body);
}

// An event shows its object as it once was, so only outcomes count, which do not change.
env::awaitable<Heard> Stripe::hear(rpc::HttpRequest event) {
  const std::int64_t now_s = env::to_unix_us(env_.wall_now()) / 1'000'000;
  if (options_.event_secret.empty() ||
      !signature_.verify(event.header(kSignatureHeader), event.body, now_s)) {
    probe::hit<"stripe.event_refused">();
    ++refused_events_;
    complain(
        "an event is refused, because its signature is wrong or too old. Is whsec_... in the "
        "key file the secret of this webhook?",
        is_quiet_about_events_until_);
    co_return Heard{400};
  }
  refused_events_ = 0;
  const rpc::Json body = rpc::try_parse(event.body);
  const rpc::Json& object = member(body, "data.object");
  Heard heard;
  if (text(object, "object") == "dispute") {
    rpc::Json dispute = object;
    const std::optional<Owner> owner = co_await trace_owner(std::move(dispute));
    const std::string status = text(object, "status");
    heard.status = owner ? 200 : 503;
    if (owner && !owner->payment.empty()) {
      // An inquiry takes no money. If it becomes a chargeback, that is a new dispute to the ledger,
      // which blocks payouts whatever staff have decided before.
      const bool is_inquiry = status.starts_with("warning_");
      heard.fact = RecordDispute{
          owner->payment, owner->since_us, text(object, "id") + (is_inquiry ? "-inquiry" : ""),
          is_inquiry ? 0 : number(object, "amount"), state_of_dispute(status)};
    }
    co_return heard;
  }
  if (text(body, "type") == "payment_intent.created" &&
      text(object, "metadata.lottery") == options_.lottery &&
      !text(object, "metadata.restored").empty()) {
    heard.roll_call = text(object, "id");
  }
  const Owner owner = owner_of(object);
  Standing standing = standing_of(object);
  if (!owner.payment.empty() && text(object, "object") == "refund" &&
      standing.is == Standing::Is::failed) {
    std::string target = "/v1/payment_intents/" + text(object, "payment_intent");
    const Said intent = co_await get(std::move(target));
    if (intent.status != 200) {
      co_return Heard{intent.status == 404 ? 200 : 503};
    }
    standing = standing_of(object, number(intent.body, "amount"));
  }
  if (!owner.payment.empty() &&
      (standing.is == Standing::Is::succeeded || standing.is == Standing::Is::failed)) {
    heard.fact = fact_of(owner.payment, owner.since_us, standing);
  }
  co_return heard;
}

// The list begins with the newest row, so its last page has the oldest ones.
env::awaitable<Stripe::Said> Stripe::oldest_movements(std::int64_t since_us) {
  const std::string first = movement_list() + created_since(since_us);
  for (std::string target = first;;) {
    Said said = co_await get(std::move(target));
    const rpc::Json& rows = said.rows();
    if (member(said.body, "has_more") != true || rows.empty()) {
      co_return said;
    }
    target = first + "&starting_after=" + encoded(text(rows.back(), "id"));
  }
}

env::awaitable<std::optional<std::vector<RecordMovement>>> Stripe::movements(ProviderView read) {
  Said said;
  if (!read.cursor.empty()) {
    std::string target = movement_list() + "ending_before=" + encoded(read.cursor);
    said = co_await get(std::move(target));
  }
  // An account that does not know the cursor is another one, as after a change from test to live.
  if (read.cursor.empty() || text(said.body, "error.code") == "resource_missing") {
    said = co_await oldest_movements(read.since_us);
  }
  co_return co_await movements_in(std::move(said), std::move(read.cursor));
}

// Times are those of the rows, so the lottery's clock has no part in it.
env::awaitable<std::optional<LookBack>> Stripe::look_back(LookBack last) {
  std::string target = movement_list() + "starting_after=" + encoded(last.before);
  const Said said = co_await get(std::move(target));
  std::optional<std::vector<RecordMovement>> rows = co_await movements_in(said, std::string());
  const rpc::Json& page = said.rows();
  if (!rows || rows->size() != page.size()) {
    co_return std::nullopt;
  }
  if (last.from_s == 0 && !page.empty()) {
    last.from_s = number(page.front(), "created") - last.span_s;
  }
  const bool goes_on = member(said.body, "has_more") == true && !page.empty() &&
                       number(page.back(), "created") >= last.from_s;
  last.before = goes_on ? rows->front().movement : "";
  last.found.rows = std::move(*rows);
  co_return last;
}

env::awaitable<std::optional<std::vector<RecordMovement>>> Stripe::movements_in(Said said,
                                                                                std::string after) {
  std::vector<RecordMovement> rows;
  const rpc::Json& page = said.rows();
  for (auto row = page.rbegin(); row != page.rend(); ++row) {
    rpc::Json source = member(*row, "source");
    const std::string kind = text(source, "object");
    const std::string object = text(source, kind == "charge" ? "payment_intent" : "id");
    const std::optional<Owner> owner = co_await trace_owner(std::move(source));
    if (!owner) {
      break;
    }
    RecordMovement movement{rows.empty() ? after : rows.back().movement, text(*row, "id"), "other"};
    if (!owner->payment.empty()) {
      movement.kind = kind_of_movement(kind, number(*row, "amount") > 0);
      movement.payment = owner->payment;
      movement.since_us = owner->since_us;
      movement.object = object;
      // The row has the currency of the balance, which may be another one.
      movement.amount = number(*row, "source.amount");
      movement.fee = text(*row, "currency") == options_.currency ? number(*row, "fee") : 0;
    }
    rows.push_back(std::move(movement));
  }
  if (!said.is_list() || (rows.empty() && !page.empty())) {
    co_return std::nullopt;
  }
  co_return rows;
}

env::awaitable<std::vector<std::string>> Stripe::trail(PaymentView payment) {
  std::vector<std::string> lines;
  if (payment.kind != "charge" || payment.state != "SUCCEEDED" || payment.amount == 0) {
    co_return lines;
  }
  std::string target =
      "/v1/payment_intents/" + payment.intent + "?expand[]=latest_charge.balance_transaction";
  const Said intent = co_await get(std::move(target));
  const std::string charge = text(intent.body, "latest_charge.id");
  const rpc::Json& row = member(intent.body, "latest_charge.balance_transaction");
  if (!row.is_object()) {
    lines.emplace_back("The provider does not say now where the money is.");
    co_return lines;
  }
  lines.push_back("Intent " + payment.intent + " has the charge " + charge + ".");
  lines.push_back(text(row, "id") + " has brought " + money(number(row, "net")) + " " +
                  text(row, "currency") + " to the balance, after a fee of " +
                  money(number(row, "fee")) + ".");
  // A balance transaction does not name its payout, so those of the next days are asked for it.
  const std::int64_t from_s = number(row, "available_on");
  target = "/v1/payouts?limit=100&created[gte]=" + std::to_string(from_s) +
           "&created[lt]=" + std::to_string(from_s + 45 * kClocksDiffer_s);
  const Said payouts = co_await get(std::move(target));
  const rpc::Json& all = payouts.rows();
  for (auto payout = all.rbegin(); payout != all.rend() && payout - all.rbegin() < kPayoutsSearched;
       ++payout) {
    target = "/v1/balance_transactions?source=" + charge + "&payout=" + text(*payout, "id");
    const Said rows = co_await get(std::move(target));
    if (!rows.rows().empty()) {
      lines.push_back("It is part of the payout " + text(*payout, "id") + " of " +
                      money(number(*payout, "amount")) + " to the operator's bank, which is " +
                      text(*payout, "status") + ".");
      co_return lines;
    }
  }
  lines.emplace_back("No payout to the operator's bank was found that has it.");
  co_return lines;
}

}  // namespace lottery
