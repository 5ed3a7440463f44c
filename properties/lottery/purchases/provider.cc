// The cashier's real decisions and the real client for Stripe, against the model of the provider.
#include <algorithm>
#include <array>

#include "properties/lottery/purchases/adapter.h"
#include "properties/lottery/purchases/payer.h"
#include "properties/lottery/purchases/provider_notes.h"
#include "properties/lottery/purchases/stripe_api.h"
#include "properties/lottery/purchases/terms.h"

namespace purchases {

// A cashier that waits for the provider or the ledger.
struct CashierTask {
  std::string leased;   // the PaymentView as JSON: as it was handed out,
  std::string payment;  // and as it is known now
  int what = 0;         // PaymentStep::Do
  int is = 0;           // these four are the Standing of the step
  std::string object;
  std::string intent;
  std::string url;
  std::vector<Answer> answers;  // within the step
  bool is_old = false;          // it has stood still for a day
};
BOOST_DESCRIBE_STRUCT(CashierTask, (),
                      (leased, payment, what, is, object, intent, url, answers, is_old))

namespace {

using Do = lottery::PaymentStep::Do;

constexpr const char* kPaymentLease = "lease";

lottery::PaymentStep step_of(const CashierTask& task) {
  return {static_cast<Do>(task.what),
          rpc::decode<lottery::PaymentView>(task.payment),
          {static_cast<lottery::Standing::Is>(task.is), task.object, task.intent, task.url}};
}

CashierTask at_step(const CashierTask& task, const lottery::PaymentStep& step) {
  const lottery::Standing& standing = step.standing;
  return {task.leased,
          rpc::encode(step.payment),
          static_cast<int>(step.what),
          static_cast<int>(standing.is),
          standing.object,
          standing.intent,
          standing.url,
          {},
          task.is_old};
}

Message fact_message(const lottery::Command& command) {
  Message message = message_of({command});
  const auto* const fact = std::get_if<lottery::RecordPayment>(&command);
  if (fact != nullptr && fact->payment.starts_with("charge")) {
    message.charge = fact->payment;
    message.is_twin = is_second_object(fact->object);
  }
  return message;
}

// A day passes for this payment, and the provider forgets its keys. No request is under way for so
// long, but a cashier may stand still: during its look, or when it has just found nothing.
Offer day_of(const std::string& payment, Outside outside) {
  std::erase_if(outside.kept,
                [&](const Kept& kept) { return kept.key.find(payment) != std::string::npos; });
  const auto keeps = [payment](const Message& message) -> std::optional<Message> {
    if (message.request.method.empty()) {
      return message;
    }
    auto task = rpc::unpack<CashierTask>(message.task);
    const lottery::PaymentStep step = step_of(task);
    if (step.payment.payment != payment) {
      return message;
    }
    const lottery::PaymentStep woken =
        lottery::after_answer({Do::look, step.payment}, {lottery::Standing::Is::absent},
                              std::chrono::microseconds(kKeysKept_us));
    if (step.what != Do::look && (woken.what != step.what || !task.answers.empty())) {
      return std::nullopt;
    }
    task.is_old = true;
    Message old = message;
    old.task = rpc::pack(task);
    return old;
  };
  return {{"a day passes, and the provider forgets the keys of " + payment},
          true,
          std::move(outside),
          {},
          keeps};
}

Offer lease_of(const Payment& payment, std::int64_t late_by_us) {
  Entry entry{packed({lottery::LeasePayments{"cashier", 1}}),
              {{"payments", "due_us", payment.key, 1}}};
  if (late_by_us > 0) {
    entry.shifts.push_back({"payments", "until_us", payment.key, late_by_us});
  }
  return {{"a cashier leases " + payment.key + (late_by_us > 0 ? " after its deadline" : ""),
           std::move(entry),
           {},
           kPaymentLease},
          true};
}

// Staff return a payout only if the provider has not made it.
void add_offers_of_payout(const Payment& payout, const Outside& outside,
                          std::vector<Offer>& offers) {
  const std::int64_t late_by_us = outside.is_day_over ? kKeysKept_us : kKeysKept_us / 2;
  offers.push_back(lease_of(payout, late_by_us));
  if (outside.sum("payout") == 0) {
    const std::string id = payout.key.substr(payout.key.find('-') + 1);
    offers.push_back({{"staff return " + id,
                       {packed({lottery::ReturnPayout{id, "staff", "not made"}}),
                        {{"payments", "until_us", payout.key, late_by_us}}}},
                      true});
  }
  if (!outside.is_day_over) {
    Outside later = outside;
    later.is_day_over = true;
    offers.push_back(day_of(payout.key, std::move(later)));
  }
}

class Provider final : public Payer {
 public:
  Provider(const Bounds& bounds, exhaustive::Parts& notes) : bounds_(bounds), notes_(notes) {}

  std::vector<Offer> offers(const Books& books, const Outside& outside) override {
    std::vector<Offer> offers = stripe_offers(books, outside, bounds_);
    for (const Payment& payment : books.payments) {
      const bool is_payout = payment.key.starts_with("payout");
      if (payment.is_open && !(is_payout && outside.is_day_over)) {
        offers.push_back(lease_of(payment, 0));
      }
      if (payment.key.starts_with("refund") && bounds_.has(kFailedRefunds)) {
        offers.push_back(day_of(payment.key, outside));
        offers.back().is_dependable = false;
      }
      if (payment.is_open && payment.until_us > 0 && is_payout) {
        add_offers_of_payout(payment, outside, offers);
      } else if (payment.is_open && payment.until_us > 0) {
        offers.push_back(lease_of(payment, kConfirmWithin_us));
        add_event({first_object_of(payment.key, bounds_), "succeeded"}, true, outside, offers);
      }
    }
    for (const Object& object : outside.objects) {
      add_event(object, false, outside, offers);
    }
    add_movements(outside, offers);
    return offers;
  }

  std::vector<Effect> effects(const Outside& outside, const Request& request) override {
    return stripe_effects(outside, request, bounds_);
  }

  std::vector<Message> resume(const Message& message, const Answer& answer) override {
    std::vector<Message> sent;
    if (message.task == kPaymentLease) {
      const auto leased = rpc::try_decode<lottery::PaymentViews>(answer.body);
      for (const lottery::PaymentView& payment :
           leased.value_or(lottery::PaymentViews()).payments) {
        CashierTask task;
        task.leased = rpc::encode(payment);
        begin(task, lottery::first_step(payment), sent);
      }
      return sent;
    }
    auto task = rpc::unpack<CashierTask>(message.task);
    if (static_cast<Do>(task.what) == Do::store) {
      const auto stored = rpc::try_decode<lottery::PaymentView>(answer.body);
      begin(task, lottery::after_store(step_of(task), answer.status == 200 ? stored : std::nullopt),
            sent);
    } else {
      notes_.put(kind_of_status("payments", answer.status));
      task.answers.push_back(answer);
      go_on(task, sent);
    }
    return sent;
  }

 private:
  // NOLINTNEXTLINE(misc-no-recursion): a payment has few steps
  void begin(const CashierTask& before, const lottery::PaymentStep& step,
             std::vector<Message>& sent) {
    const CashierTask task = at_step(before, step);
    const auto leased = rpc::decode<lottery::PaymentView>(task.leased);
    if (step.what != Do::store && step.what != Do::end) {
      go_on(task, sent);
    } else if (step.what == Do::store || lottery::is_news(leased, step.standing)) {
      if (const std::optional<lottery::RecordStray> matter = matter_of(leased, step.standing)) {
        sent.push_back(message_of({*matter}));
      }
      sent.push_back(
          fact_message(lottery::fact_of(leased.payment, leased.since_us, step.standing)));
      sent.back().task = step.what == Do::store ? rpc::pack(task) : "";
    }
  }

  // NOLINTNEXTLINE(misc-no-recursion)
  void go_on(const CashierTask& task, std::vector<Message>& sent) {
    const lottery::PaymentStep step = step_of(task);
    const Progress progress = progress_of(step, task.answers);
    if (progress.next) {
      const Request& request = *progress.next;
      const bool is_keyed = request.target == "/v1/refunds" || request.target == "/v1/transfers";
      sent.push_back(
          {"a cashier sends " + request.method + " " +
               request.target.substr(0, request.target.find('?')) +
               (is_keyed ? " under the key " + request.key : " for " + step.payment.payment),
           {},
           request,
           rpc::pack(task)});
      return;
    }
    notes_.put(kind_of(step.payment.kind, lottery::name_of(step.what), progress.standing));
    const std::chrono::microseconds taken(task.is_old ? kKeysKept_us : 0);
    begin(task, lottery::after_answer(step, progress.standing, taken), sent);
  }

  Responder truth(const Outside& outside) const {
    return [this, &outside](const Request& request) {
      return stripe_effects(outside, request, bounds_).front().answer;
    };
  }

  void add_event(const Object& object, bool is_forged, const Outside& outside,
                 std::vector<Offer>& offers) {
    const auto [known, is_new] =
        heard_.try_emplace(rpc::pack(object) + (is_forged ? "forged" : ""));
    for (const rpc::Json& json : is_new ? shown(object) : std::vector<rpc::Json>()) {
      if (const std::optional<lottery::Command> fact = hear(json, is_forged, truth(outside))) {
        known->second.push_back(fact_message(*fact));
      }
    }
    if (!known->second.empty()) {
      offers.push_back({{std::string(is_forged ? "a forged" : "a") + " webhook says that " +
                         object.id + " is " + object.status}});
      offers.back().sent = known->second;
    }
  }

  // The next row, and all those that the ledger has, from a cashier that is behind.
  void add_movements(const Outside& outside, std::vector<Offer>& offers) {
    if (outside.rows.empty()) {
      return;
    }
    const auto [known, is_new] = listed_.try_emplace(rpc::pack(outside.rows));
    if (is_new) {
      std::ranges::copy(movements(0, truth(outside)), std::back_inserter(known->second));
    }
    const lottery::Proposals& all = known->second;
    const auto next = all.begin() + std::min(outside.read, std::ssize(all));
    const auto add = [&](const char* words, const lottery::Proposals& rows, bool is_dependable) {
      offers.push_back({message_of(rows), is_dependable});
      offers.back().message.words.insert(0, words);
      offers.back().message.entry.read = outside.read;
    };
    if (next != all.begin()) {
      add("an old list of movements comes: ", {all.begin(), next}, false);
    }
    if (next != all.end()) {
      add("a cashier reads the list of movements: ", {*next}, true);
    }
  }

  const Bounds& bounds_;
  exhaustive::Parts& notes_;
  std::map<std::string, std::vector<Message>> heard_;
  std::map<std::string, lottery::Proposals> listed_;
};

}  // namespace

std::unique_ptr<Payer> provider(const Bounds& bounds, exhaustive::Parts& notes) {
  return std::make_unique<Provider>(bounds, notes);
}

}  // namespace purchases
