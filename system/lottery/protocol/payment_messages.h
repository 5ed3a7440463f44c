// Money that moves through a payment provider. The ledger has one payment for each attempt to pay,
// each refund and each payout, under the key that a call to the bank within would have. The rules:
// docs/lottery/ledger-payments.md.
//
// The provider knows a payment by its key and the log time at which it began (`since_us`), because
// a ledger that was restored from a backup uses its keys again.
#pragma once

#include <boost/describe.hpp>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "system/bank/event_signature.h"
#include "system/probe/threshold.h"

namespace lottery {

// As the card of a Pay: the user chooses his card on the provider's page.
inline constexpr std::string_view kAtProvider = "provider";
inline constexpr std::string_view kPaymentEventsPath = "/v1/payment-events";
using bank::kSignatureHeader;
inline constexpr std::uint16_t kDeskPort = 7003;  // of app servers, for staff (payments/desk.h)

// The due time of the bank call of a purchase or payout that goes through the provider.
inline constexpr std::int64_t kNeverDue_us = INT64_MAX;
// An open payment is handed out again after a tenth of its age, within these bounds.
inline constexpr std::int64_t kLookAgainLeast_us = 10'000'000;
inline constexpr std::int64_t kLookAgainMost_us = 600'000'000;
// A refund that the provider has not made in so many leases is shown to staff.
inline constexpr std::int64_t kRefundTriesUnreported = 3;
inline constexpr std::size_t kMaxIdBytes = 255;
inline constexpr std::size_t kMaxUrlBytes = 4096;
inline constexpr std::int64_t kMaxMovement = 1'000'000'000'000'000;  // minor units

// From now on, every new attempt to pay and every new payout goes through the provider.
struct UseProvider {
  static constexpr std::string_view kType = "use_provider";
  static constexpr int kFormat = 3;
  std::int64_t confirm_within_us = 0;  // how long a customer may take
  std::int64_t keys_kept_us = 0;       // how long the provider keeps idempotency keys at least
};
BOOST_DESCRIBE_STRUCT(UseProvider, (), (confirm_within_us, keys_kept_us))

// A worker asks for open payments that are due. The reply is PaymentViews.
struct LeasePayments {
  static constexpr std::string_view kType = "lease_payments";
  static constexpr int kFormat = 3;
  std::string worker;
  std::int64_t limit = 0;
};
BOOST_DESCRIBE_STRUCT(LeasePayments, (), (worker, limit))

// What the provider says of an object that was made for this payment. `state`: open, succeeded,
// failed (no money can move under it any more) or, of a refund, disputed (the customer has won the
// money back in a dispute).
struct RecordPayment {
  static constexpr std::string_view kType = "record_payment";
  static constexpr int kFormat = 3;
  std::string payment;
  std::int64_t since_us = 0;
  std::string state;
  std::string object = {};  // the provider's id; empty: it has refused to make one
  std::string intent = {};  // of a charge that has succeeded: what a refund has to name
  std::string url = {};     // of an open charge: where the customer has to go
};
BOOST_DESCRIBE_STRUCT(RecordPayment, (), (payment, since_us, state, object, intent, url))

// The customer disputes the charge. `state`: open, won (by the lottery) or lost.
struct RecordDispute {
  static constexpr std::string_view kType = "record_dispute";
  static constexpr int kFormat = 3;
  std::string payment;
  std::int64_t since_us = 0;
  std::string dispute;
  std::int64_t amount = 0;
  std::string state;
};
BOOST_DESCRIBE_STRUCT(RecordDispute, (), (payment, since_us, dispute, amount, state))

// One row of the provider's list of what has moved. `kind`: charge, refund, refund_failure, payout,
// dispute, dispute_reversal, or other for what is not the lottery's.
struct RecordMovement {
  static constexpr std::string_view kType = "record_movement";
  static constexpr int kFormat = 3;
  std::string after;     // the row that the ledger must have read last; empty: none
  std::string movement;  // the provider's id of this one
  std::string kind;
  std::string payment = {};
  std::int64_t since_us = 0;
  std::string object = {};  // the intent, refund, transfer or dispute
  std::int64_t amount = 0;  // without a sign
  std::int64_t fee = 0;     // below 0: given back
};
BOOST_DESCRIBE_STRUCT(RecordMovement, (),
                      (after, movement, kind, payment, since_us, object, amount, fee))

// The read `unbooked` has these as its id, and replies with those that the books lack.
struct MovementRows {
  std::vector<RecordMovement> rows;
};
BOOST_DESCRIBE_STRUCT(MovementRows, (), (rows))

// Staff give the price of a CONFIRMED purchase back. Its tickets stay in the draw.
struct RefundPurchase {
  static constexpr std::string_view kType = "refund_purchase";
  static constexpr int kFormat = 3;
  static constexpr std::string_view kDeskPath = "/refund";
  std::string purchase;
  std::string staff = {};
  std::string reason = {};
};
BOOST_DESCRIBE_STRUCT(RefundPurchase, (), (purchase, staff, reason))

// Staff let a dispute block its user's payouts no longer.
struct DecideDispute {
  static constexpr std::string_view kType = "decide_dispute";
  static constexpr int kFormat = 3;
  static constexpr std::string_view kDeskPath = "/decide";
  std::string dispute;
  std::int64_t take_back = 0;  // from his balance; at most the disputed amount and what is there
  std::string staff = {};
  std::string reason = {};
};
BOOST_DESCRIBE_STRUCT(DecideDispute, (), (dispute, take_back, staff, reason))

// Staff have found that the provider has not made a payout that was in doubt.
struct ReturnPayout {
  static constexpr std::string_view kType = "return_payout";
  static constexpr int kFormat = 3;
  static constexpr std::string_view kDeskPath = "/return";
  std::string payout;
  std::string staff = {};
  std::string reason = {};
};
BOOST_DESCRIBE_STRUCT(ReturnPayout, (), (payout, staff, reason))

struct PaymentView {
  static constexpr std::size_t kFirstMembers = 12;
  std::string payment;  // the key
  std::int64_t since_us = 0;
  std::string kind;       // charge, refund or payout
  std::string reference;  // the purchase or payout
  std::int64_t amount = 0;
  std::string card;    // or the account that gets a payout
  std::string state;   // NEW, OPEN, SUCCEEDED, FAILED or DISPUTED
  std::string object;  // the only one of the provider's that may move this money
  std::string intent;  // of the charge, also in its refund
  std::string url;
  std::int64_t sends = 0;  // how often it was handed out
  bool is_wanted = false;  // the provider may still be asked to move the money
  std::string user = {};   // who gets a payout
};
BOOST_DESCRIBE_STRUCT(PaymentView, (),
                      (payment, since_us, kind, reference, amount, card, state, object, intent, url,
                       sends, is_wanted, user))

struct PaymentViews {
  std::vector<PaymentView> payments;
};
BOOST_DESCRIBE_STRUCT(PaymentViews, (), (payments))

struct DisputeView {
  std::string dispute;
  std::string purchase;
  std::string user;
  std::int64_t amount = 0;
  std::string state;
  std::string decision;  // "<staff>: <reason>"; empty: it blocks the user's payouts
};
BOOST_DESCRIBE_STRUCT(DisputeView, (), (dispute, purchase, user, amount, state, decision))

// What workers ask for in each round.
struct ProviderView {
  std::int64_t since_us = 0;  // 0: no provider is used
  std::int64_t confirm_within_us = 0;
  std::int64_t keys_kept_us = 0;
  std::string cursor;   // the last row of the provider's list that was read
  bool is_due = false;  // LeasePayments would find something
};
BOOST_DESCRIBE_STRUCT(ProviderView, (), (since_us, confirm_within_us, keys_kept_us, cursor, is_due))

// GET /v1/purchases/{id}/confirmation
struct ConfirmationView {
  std::string url;  // where the buyer has to go now; empty: nowhere
};
BOOST_DESCRIBE_STRUCT(ConfirmationView, (), (url))

// A movement in the lottery's name that fits none of its payments.
struct StrayView {
  std::string movement;
  std::string kind;
  std::string payment;
  std::string object;
  std::int64_t amount = 0;
};
BOOST_DESCRIBE_STRUCT(StrayView, (), (movement, kind, payment, object, amount))

inline const probe::Threshold<std::int64_t> kMattersAtOnce{"ledger.matters_per_read", 100, {1, 2}};

// What waits for staff: at most kMattersAtOnce of each.
struct MattersView {
  static constexpr std::size_t kFirstMembers = 3;
  std::vector<DisputeView> disputes;  // undecided
  // Without an outcome, although their keys may be forgotten; and refunds that are not made.
  std::vector<PaymentView> doubts;
  std::vector<StrayView> strays;  // the latest first
  std::int64_t restored_us = 0;   // as in RulesView
};
BOOST_DESCRIBE_STRUCT(MattersView, (), (disputes, doubts, strays, restored_us))

// The money of a purchase or payout, for staff.
struct MoneyView {
  static constexpr std::size_t kFirstMembers = 7;
  std::string reference;
  std::string user;
  std::string state;
  std::int64_t amount = 0;
  bool is_refunded_by_staff = false;
  std::vector<PaymentView> payments;
  std::vector<DisputeView> disputes;
  // Of a payout that was sent and has no outcome: from when on staff may return it.
  std::int64_t returnable_from_us = 0;
};
BOOST_DESCRIBE_STRUCT(MoneyView, (),
                      (reference, user, state, amount, is_refunded_by_staff, payments, disputes,
                       returnable_from_us))

// What an app server knows of payments, as the body at kProviderHealthPath.
struct PaymentHealth {
  static constexpr std::size_t kFirstMembers = 0;
  std::string failure = {};  // why its latest tries to charge have all failed; empty: they have not
  std::int64_t refused_events = 0;  // since the last one with a right signature
};
BOOST_DESCRIBE_STRUCT(PaymentHealth, (), (failure, refused_events))

// A worker is about to ask the provider to move money, or to stop that. `step`: make, confirm or
// cancel.
struct ProviderAsked {
  static constexpr std::string_view kEventName = "worker.provider_call";
  std::string step;
  std::string key;
  std::string purchase;  // or payout
  std::string object;
};
BOOST_DESCRIBE_STRUCT(ProviderAsked, (), (step, key, purchase, object))

}  // namespace lottery
