// All that the lottery needs of a payment provider. stripe.h implements it; another provider needs
// another implementation, and no change elsewhere.
//
// Decisions:
// - Payouts are transfers at the provider, and no file for the operator's bank. The money is there
//   already, the provider knows who the winner is, and no person has to upload a file exactly once.
//   So a universe can judge the whole way.
// - The card is entered on a page of the provider, and not in a frame. That works without scripts,
//   and our pages load nothing of the provider's. Their content security policy only lets a form
//   lead there.
// - The built-in bank keeps its own simple protocol. It moves no real money, and with it a lottery
//   can still be upgraded server by server, go back, and be restored together with its bank.
// - The choice of a provider is in the ledger, so that a server that was started without
//   `--payments` cannot give tickets for play money.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "system/lottery/protocol/messages.h"
#include "system/lottery/protocol/protocol.h"
#include "system/rpc/http.h"

namespace lottery {

// What the provider says of the object of a payment: an intent or a page, a refund, a transfer.
struct Standing {
  enum class Is : std::uint8_t {
    unknown,  // no answer, or one that says nothing about the money
    absent,   // of a refund or payout: there is none yet, but one may be on its way
    unconfirmed,
    waiting,     // for the customer, at `url`
    declined,    // it could still be paid, with another try
    processing,  // it cannot be canceled, and has no outcome yet
    succeeded,
    failed,    // no money can move under it any more
    disputed,  // of a refund: the customer has won the money back
  };
  Is is = Is::unknown;
  std::string object = {};
  std::string intent = {};
  std::string url = {};
  std::string movement = {};  // of a refund: its row in the list of what has moved
  bool is_unfunded = false;   // a payout has failed because the operator's balance is too low
  // Of a refund that was asked for: under so many of its first keys none was made, or will be.
  std::int32_t spent_keys = 0;
  // With `absent`: the provider's Unix time of the answer, if the answer has one.
  std::optional<std::int64_t> as_of_s = {};
  // Of a refund that was looked for: the sum of the smaller ones that were made by hand.
  std::int64_t refunded_in_parts = 0;
};

// The same as a fact for the ledger. REQUIRES: it is neither unknown nor absent.
inline RecordPayment fact_of(std::string payment, std::int64_t since_us, const Standing& standing) {
  using enum Standing::Is;
  const char* const state = standing.is == succeeded  ? "succeeded"
                            : standing.is == failed   ? "failed"
                            : standing.is == disputed ? "disputed"
                                                      : "open";
  return {std::move(payment), since_us, state, standing.object, standing.intent, standing.url};
}

// What a request to kPaymentEventsPath means.
struct Heard {
  int status = 200;  // to answer with, once the ledger has the fact
  std::optional<Command> fact = {};
  std::string roll_call = {};  // see PaymentProvider::call_the_roll()
};

// A step backwards through the list of what has moved.
struct LookBack {
  std::string before;       // the row at which it goes on; empty: it has ended
  std::int64_t span_s = 0;  // how far it goes, from the first row that it finds
  std::int64_t from_s = 0;  // the provider's time at which it ends; 0: not known yet
  MovementRows found = {};  // by the last step, the oldest first
};

// A payout that the provider has made for this lottery.
struct PayoutMade {
  RecordStray row;
  std::string reference;
  std::int64_t since_us = 0;
  std::string user;  // empty: an earlier release has made it
};

// Null, everywhere: the provider has not answered.
class PaymentProvider {
 public:
  virtual ~PaymentProvider() = default;

  // For a charge: makes an object that moves no money yet, and may make another one each time. For
  // a refund: refunds the charge once at most, also if that refund fails. For a payout: pays, under
  // a key that is the same each time.
  virtual env::awaitable<Standing> make(PaymentView payment) = 0;
  // Finds a charge by its stored id; a refund or payout also without one.
  virtual env::awaitable<Standing> look(PaymentView payment) = 0;
  // Both are for a charge whose id is stored, and may be repeated at any time.
  virtual env::awaitable<Standing> confirm(PaymentView payment) = 0;
  virtual env::awaitable<Standing> cancel(PaymentView payment) = 0;

  // The next rows of the list of what has moved, the oldest first.
  virtual env::awaitable<std::optional<std::vector<RecordMovement>>> movements(
      ProviderView read) = 0;
  virtual env::awaitable<std::optional<LookBack>> look_back(LookBack last) = 0;
  // Verifies that the event is the provider's.
  virtual env::awaitable<Heard> hear(rpc::HttpRequest event) = 0;

  // For operators: whether it answers, and accepts the lottery's key. While it does, this costs
  // none of the reads that the provider allows.
  virtual env::awaitable<bool> answers() = 0;
  virtual PaymentHealth health() const = 0;

  // Whose payments the account has.
  virtual env::awaitable<std::optional<RecordsView>> records() = 0;
  // All since this time, at once; the list of what has moved may lag.
  virtual env::awaitable<std::optional<std::vector<PayoutMade>>> payouts_since(
      std::int64_t unix_us) = 0;
  // Ends all of the lottery's pages on which somebody could still pay. False: some may be left.
  virtual env::awaitable<bool> close_pages() = 0;
  // For staff: sentences about where the money of a payment is, up to the operator's own bank.
  virtual env::awaitable<std::vector<std::string>> trail(PaymentView payment) = 0;

  // As make(), for a refund of which an earlier Standing has told `spent_keys`.
  virtual env::awaitable<Standing> refund(PaymentView payment, std::int32_t /*spent_keys*/) {
    return make(std::move(payment));
  }
  // The latest successful charges since this time, also those that movements() does not list yet.
  // A provider whose list never lags need not override it.
  virtual env::awaitable<std::optional<MovementRows>> latest_charges(std::int64_t /*unix_us*/) {
    co_return MovementRows();
  }
  // Whether another copy of this lottery is running. The copy that was restored at this time leaves
  // an object at the provider, and a running one responds when it hears of it.
  virtual env::awaitable<std::optional<bool>> call_the_roll(std::int64_t /*restore_us*/) {
    co_return false;
  }
  // `roll_call`: of Heard. False: the provider has not answered.
  virtual env::awaitable<bool> answer_roll_call(std::string /*roll_call*/) { co_return true; }
};

// The provider refuses the lottery's key or request, or cannot be reached. For operators.
struct ProviderTrouble {
  static constexpr std::string_view kEventName = "worker.provider_trouble";
  std::string what;
};
BOOST_DESCRIBE_STRUCT(ProviderTrouble, (), (what))

}  // namespace lottery
