// The refusals that the ledger knows, and how its replies are built. The name of a refusal here is
// also the word in the reply. Each refusal has a fixed HTTP status and a fixed sentence for people,
// so equal refusals have equal bytes.
#pragma once

#include <boost/describe.hpp>
#include <stdexcept>
#include <string_view>

#include "system/lottery/protocol/messages.h"
#include "system/rpc/codec.h"

namespace lottery {

BOOST_DEFINE_ENUM_CLASS(Refusal, bad_request, not_found, unmatched, exists, key_reused, closed,
                        sold_out, expired, payment_in_progress, not_payable, not_cancellable,
                        declined, refunded, conflict, locked, not_holder, fenced, stale, changed,
                        superseded, seed_reused, mismatch, irreversible, no_funds, unsettled,
                        blocked, not_refundable, stopped, barred, on_a_break, unverified,
                        over_limit, restored)

struct RefusalWords {
  int status;
  std::string_view detail;
};

// Without a default, so that a refusal that is missing here does not compile.
constexpr RefusalWords words_of(Refusal refusal) {
  switch (refusal) {
    case Refusal::bad_request:
      return {400, "The request lacks something or holds a value out of range."};
    case Refusal::not_found:
      return {404, "There is nothing under this id for you."};
    case Refusal::unmatched:
      return {404, "No charge or refund of ours fits this row."};
    case Refusal::exists:
      return {409, "A draw with this id exists already."};
    case Refusal::key_reused:
      return {409, "This key was used for another request."};
    case Refusal::closed:
      return {409, "The draw has closed."};
    case Refusal::sold_out:
      return {409, "Fewer tickets are left than asked for."};
    case Refusal::expired:
      return {409, "The hold has run out."};
    case Refusal::payment_in_progress:
      return {409, "A payment of this purchase is under way."};
    case Refusal::not_payable:
      return {409, "The purchase cannot be paid any more."};
    case Refusal::not_cancellable:
      return {409, "The purchase cannot be cancelled any more."};
    case Refusal::declined:
      return {402, "The bank declined the payment."};
    case Refusal::refunded:
      return {409, "The purchase was given up; the payment went back."};
    case Refusal::conflict:
      return {409, "Another version was stored meanwhile."};
    case Refusal::locked:
      return {409, "Another owner holds the lock."};
    case Refusal::not_holder:
      return {409, "This is not the token of the live holder."};
    case Refusal::fenced:
      return {409, "The write carries another token than that of the live holder."};
    case Refusal::stale:
      return {409, "A plan of this or a later generation was stored before."};
    case Refusal::changed:
      return {409, "The draw is not the version that was seen."};
    case Refusal::superseded:
      return {409, "The job is not this attempt's any more."};
    case Refusal::seed_reused:
      return {409, "Another draw committed to this seed."};
    case Refusal::mismatch:
      return {409, "This is not what the ledger computes itself."};
    case Refusal::irreversible:
      return {409, "The draw is not in the state before this step."};
    case Refusal::no_funds:
      return {402, "The balance is smaller than the amount."};
    case Refusal::unsettled:
      return {409, "Earlier rows of the settlement file have not been recorded yet."};
    case Refusal::blocked:
      return {409, "You have disputed a payment. Payouts wait until our staff have looked at it."};
    case Refusal::not_refundable:
      return {409, "Only a purchase that is paid can be refunded."};
    case Refusal::stopped:
      return {409, "Sales are stopped for the moment. Nothing was charged."};
    case Refusal::barred:
      return {409, "Our staff have blocked your account. Please get in touch with us."};
    case Refusal::on_a_break:
      return {409, "You are taking a break from playing, and cannot buy until it is over."};
    case Refusal::unverified:
      return {409, "We have to check your age and identity before you can buy."};
    case Refusal::over_limit:
      return {409, "This would go beyond a limit that you have set. Nothing was charged."};
    case Refusal::restored:
      return {409, "Sales and payouts wait while we check our books after a failure."};
  }
  throw std::logic_error("there is no such refusal");
}

Reply refuse(Refusal refusal);

// The refusal with the current state that caused it: {"error":..,"detail":..,"current":..}.
Reply refuse_with_json(Refusal refusal, rpc::Json current);
template <class View>
Reply refuse_with(Refusal refusal, const View& current) {
  return refuse_with_json(refusal, rpc::to_json(current));
}

template <class View>
Reply reply_with(int status, const View& view) {
  return Reply{status, rpc::encode(view)};
}

// {"<name>":<count>}, status 200.
Reply reply_count(const char* name, std::int64_t count);

}  // namespace lottery
