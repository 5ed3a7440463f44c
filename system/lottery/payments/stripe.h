// A provider that speaks Stripe's API v1: Stripe itself, or `drawproof bank`. A charge is a
// Checkout Session when the customer chooses his card at the provider, and a PaymentIntent when he
// has named a token. A payout is a Transfer to the winner's connected account. Each object has the
// lottery, the payment and its time in its metadata. stripe.cc has the payments, stripe_news.cc the
// events and the list of what has moved, stripe_records.cc what a bootstrap or a restore asks.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "system/bank/event_signature.h"
#include "system/lottery/payments/payment_options.h"
#include "system/lottery/payments/payment_provider.h"
#include "system/lottery/worker/failure_streak.h"
#include "system/rpc/codec.h"
#include "system/traffic/callers.h"

namespace lottery {

class Stripe : public PaymentProvider {
 public:
  Stripe(env::Env& env, PaymentOptions options);

  env::awaitable<Standing> make(PaymentView payment) override;
  env::awaitable<Standing> look(PaymentView payment) override;
  env::awaitable<Standing> confirm(PaymentView payment) override;
  env::awaitable<Standing> cancel(PaymentView payment) override;
  env::awaitable<std::optional<std::vector<RecordMovement>>> movements(ProviderView read) override;
  env::awaitable<std::optional<LookBack>> look_back(LookBack last) override;
  env::awaitable<Heard> hear(rpc::HttpRequest event) override;
  env::awaitable<bool> answers() override;
  PaymentHealth health() const override { return {charges_.why(env_.now()), refused_events_}; }
  env::awaitable<std::optional<RecordsView>> records() override;
  env::awaitable<std::optional<std::vector<PayoutMade>>> payouts_since(
      std::int64_t unix_us) override;
  env::awaitable<bool> close_pages() override;
  env::awaitable<std::vector<std::string>> trail(PaymentView payment) override;
  env::awaitable<Standing> refund(PaymentView payment, std::int32_t spent_keys) override;
  env::awaitable<std::optional<MovementRows>> latest_charges(std::int64_t unix_us) override;
  env::awaitable<std::optional<bool>> call_the_roll(std::int64_t restore_us) override;
  env::awaitable<bool> answer_roll_call(std::string roll_call) override;

 protected:
  // One request to the provider. All else in this class is computed from the answers.
  virtual env::awaitable<env::Result<rpc::HttpResponse>> exchange(rpc::HttpRequest request);

 private:
  struct Said {
    int status = 0;  // 0: no answer
    rpc::Json body;
    bool is_repeated = false;                 // it was stored under the idempotency key
    std::optional<std::int64_t> date_s = {};  // by the provider's clock
    // It has understood the request and does not want it.
    bool is_refusal() const;
    bool is_list() const;
    const rpc::Json& rows() const;  // of a list; else none
  };
  // The payment that an object was made for; its key is empty if it is not the lottery's.
  struct Owner {
    std::string payment;
    std::int64_t since_us = 0;
  };

  static constexpr std::int64_t kClocksDiffer_s =
      86'400;  // at most, the provider's and the ledger's

  // The member at a path such as "error.code"; null, empty or 0 when it is missing.
  static const rpc::Json& member(const rpc::Json& object, std::string_view path);
  static std::string text(const rpc::Json& object, std::string_view path);
  static std::int64_t number(const rpc::Json& object, std::string_view path);
  static Standing standing_of(const rpc::Json& object);
  // Of a refund or a payout. `price`: of the whole payment.
  static Standing standing_of(const rpc::Json& object, std::int64_t price);
  static std::string state_of_dispute(const std::string& status);  // open, won or lost
  static std::string created_since(std::int64_t unix_us);          // a parameter of lists

  env::awaitable<Said> get(std::string target);
  env::awaitable<Said> post(std::string path, std::string form, std::string key);
  env::awaitable<Said> send(rpc::HttpRequest request);
  // Notes what an answer says about the provider, and about the lottery's key.
  void judge(const std::string& asked, const Said& said, const env::error_code& error);
  // Tells operators, at most once a minute for each `quiet_until`.
  void complain(const std::string& what, env::Instant& quiet_until);
  // Unique in the provider's account.
  std::string name_of(const PaymentView& payment) const;
  std::string key_for(const PaymentView& payment, std::string_view step) const;
  std::string metadata_for(const PaymentView& payment, const std::string& name) const;
  std::string page_for(const PaymentView& payment) const;
  Owner owner_of(const rpc::Json& object) const;
  // Also asks for its intent, if it has no metadata of ours. Null: there was no answer.
  env::awaitable<std::optional<Owner>> trace_owner(rpc::Json object);
  // Null: the key is spent.
  env::awaitable<std::optional<Standing>> refund_under(std::int32_t turn, PaymentView payment);
  // Null: the lottery has won it, so a refund can be made.
  env::awaitable<std::optional<Standing>> refund_in_dispute(PaymentView payment);
  env::awaitable<Standing> transfer(PaymentView payment);
  env::awaitable<Said> oldest_movements(std::int64_t since_us);
  // Of one page of the list, the oldest first. `after`: the row before them.
  env::awaitable<std::optional<std::vector<RecordMovement>>> movements_in(Said said,
                                                                          std::string after);
  // The objects of a list, the newest first. `list` ends with ? or &.
  env::awaitable<std::optional<std::vector<rpc::Json>>> all_of(std::string list,
                                                               int pages_max = INT32_MAX);

  env::Env& env_;
  const PaymentOptions options_;
  const bank::EventSignature signature_;
  traffic::HttpCaller provider_;
  env::Instant is_quiet_until_{};  // about troubles
  env::Instant is_quiet_about_events_until_{};
  bool is_well_ = false;  // by its latest answer
  env::Instant is_well_until_{};
  env::Instant may_probe_at_{};
  FailureStreak charges_;
  std::int64_t refused_events_ = 0;
};

}  // namespace lottery
