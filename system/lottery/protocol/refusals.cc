#include "system/lottery/protocol/refusals.h"

#include <stdexcept>
#include <string_view>
#include <utility>

namespace lottery {
namespace {

struct Words {
  int status;
  std::string_view detail;
};

// Without a default, so that a refusal that is missing here does not compile.
Words words_of(Refusal refusal) {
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

ErrorView view_of(Refusal refusal, const Words& words) {
  return {boost::describe::enum_to_string(refusal, ""), std::string(words.detail)};
}

}  // namespace

Reply refuse(Refusal refusal) {
  const Words words = words_of(refusal);
  return reply_with(words.status, view_of(refusal, words));
}

Reply refuse_with_json(Refusal refusal, rpc::Json current) {
  const Words words = words_of(refusal);
  rpc::Json json = rpc::to_json(view_of(refusal, words));
  json["current"] = std::move(current);
  return Reply{words.status, json.dump(-1, ' ', false, rpc::Json::error_handler_t::replace)};
}

Reply reply_count(const char* name, std::int64_t count) {
  rpc::Json json = rpc::Json::object();
  json[name] = count;
  return Reply{200, json.dump()};
}

}  // namespace lottery
