// What Stripe's account holds that the ledger may not know: before a bootstrap, and after a
// restore.
#include <algorithm>

#include "system/lottery/payments/stripe.h"
#include "system/lottery/web/forms.h"
#include "system/probe/threshold.h"

namespace lottery {
namespace {

const probe::Threshold<int> kObjectsPerPage{"cashier.objects_per_page", 100, {2, 4}};
constexpr int kPagesSearched =
    10;  // for the payments of a lottery; the account may be a busy shop's
constexpr env::Duration kRollCallLasts = std::chrono::seconds(5);

}  // namespace

std::string Stripe::created_since(std::int64_t unix_us) {
  return "created[gte]=" +
         std::to_string(std::max<std::int64_t>(0, unix_us / 1'000'000 - kClocksDiffer_s));
}

env::awaitable<std::optional<std::vector<rpc::Json>>> Stripe::all_of(std::string list,
                                                                     int pages_max) {
  list += "limit=" + std::to_string(kObjectsPerPage);
  std::vector<rpc::Json> all;
  for (int page = 0; page < pages_max; ++page) {
    std::string target =
        list + (all.empty() ? "" : "&starting_after=" + encoded(text(all.back(), "id")));
    const Said said = co_await get(std::move(target));
    if (!said.is_list()) {
      co_return std::nullopt;
    }
    all.insert(all.end(), said.rows().begin(), said.rows().end());
    if (member(said.body, "has_more") != true || said.rows().empty()) {
      break;
    }
  }
  co_return all;
}

env::awaitable<std::optional<RecordsView>> Stripe::records() {
  std::string list = "/v1/payment_intents?";
  const std::optional<std::vector<rpc::Json>> intents =
      co_await all_of(std::move(list), kPagesSearched);
  if (!intents) {
    co_return std::nullopt;
  }
  RecordsView held;
  for (const rpc::Json& intent : *intents) {
    const std::string lottery = text(intent, "metadata.lottery");
    (lottery == options_.lottery ? held.of_this_lottery : held.of_another) |= !lottery.empty();
  }
  co_return held;
}

env::awaitable<std::optional<std::vector<PayoutMade>>> Stripe::payouts_since(std::int64_t unix_us) {
  std::string list = "/v1/transfers?" + created_since(unix_us) + "&";
  const std::optional<std::vector<rpc::Json>> transfers = co_await all_of(std::move(list));
  if (!transfers) {
    co_return std::nullopt;
  }
  std::vector<PayoutMade> made;
  for (const rpc::Json& transfer : *transfers) {
    if (const Owner owner = owner_of(transfer); !owner.payment.empty()) {
      made.push_back({{text(transfer, "balance_transaction"), "payout", owner.payment,
                       text(transfer, "id"), number(transfer, "amount")},
                      text(transfer, "metadata.reference"),
                      owner.since_us,
                      text(transfer, "metadata.user")});
    }
  }
  co_return made;
}

env::awaitable<std::optional<MovementRows>> Stripe::latest_charges(std::int64_t unix_us) {
  std::string list = "/v1/charges?" + created_since(unix_us) + "&";
  const std::optional<std::vector<rpc::Json>> charges =
      co_await all_of(std::move(list), kPagesSearched);
  if (!charges) {
    co_return std::nullopt;
  }
  MovementRows made;
  for (const rpc::Json& charge : *charges) {
    const Owner owner = owner_of(charge);
    RecordMovement row{"", text(charge, "balance_transaction"), "charge"};
    if (!owner.payment.empty() && !row.movement.empty() && text(charge, "status") == "succeeded") {
      row.payment = owner.payment;
      row.since_us = owner.since_us;
      row.object = text(charge, "payment_intent");
      row.amount = number(charge, "amount");
      made.rows.push_back(std::move(row));
    }
  }
  co_return made;
}

// The object is an intent without a card, which moves no money. To cancel it is to respond.
env::awaitable<std::optional<bool>> Stripe::call_the_roll(std::int64_t restore_us) {
  const std::string time = std::to_string(restore_us);
  std::string path = "/v1/payment_intents";
  std::string form = "amount=100000&currency=" + options_.currency +
                     "&metadata[lottery]=" + options_.lottery + "&metadata[restored]=" + time;
  std::string key = options_.lottery + "-restored-" + time;
  Said said = co_await post(path, form, key);
  if (said.status == 500) {  // which the provider replays for as long as it knows the key
    key += "-" + std::to_string(env_.random("stripe.key"));
    said = co_await post(path, form, key);
  }
  path += "/" + text(said.body, "id");
  const env::Instant until = env_.now() + kRollCallLasts;
  while (said.status == 200 && text(said.body, "status") != "canceled" && env_.now() < until) {
    co_await env::sleep_for(env_, std::chrono::seconds(1));
    said = co_await get(path);
  }
  co_return said.status == 200 ? std::optional(text(said.body, "status") == "canceled")
                               : std::nullopt;
}

env::awaitable<bool> Stripe::answer_roll_call(std::string roll_call) {
  std::string path = "/v1/payment_intents/" + roll_call + "/cancel";
  std::string key = "roll-call-" + std::to_string(env_.random("stripe.key"));
  const Said said = co_await post(std::move(path), std::string(), std::move(key));
  co_return said.status == 200 || said.is_refusal();  // another server may have come first
}

env::awaitable<bool> Stripe::close_pages() {
  std::string list = "/v1/checkout/sessions?status=open&";
  const std::optional<std::vector<rpc::Json>> sessions = co_await all_of(std::move(list));
  bool are_closed = sessions.has_value();
  for (std::size_t i = 0; are_closed && i < sessions->size(); ++i) {
    const rpc::Json& session = (*sessions)[i];
    if (!owner_of(session).payment.empty()) {
      std::string path = "/v1/checkout/sessions/" + text(session, "id");
      std::string expiry = path + "/expire";
      std::string key = "close-" + std::to_string(env_.random("stripe.key"));
      Said said = co_await post(std::move(expiry), std::string(), std::move(key));
      if (said.is_refusal()) {  // it may have an outcome by now
        said = co_await get(std::move(path));
      }
      are_closed = said.status == 200 && text(said.body, "status") != "open";
    }
  }
  co_return are_closed;
}

}  // namespace lottery
