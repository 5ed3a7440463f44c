// A model of the built-in bank (system/lottery/bank/bank.h), called by the worker's real decisions.
//
// The bank executes a call once for each key, with either outcome, and only before the call's
// deadline. Any request may get no answer or an error of kBankErrors, and a look-up may miss what
// has happened.
#include <algorithm>

#include "properties/lottery/purchases/payer.h"
#include "properties/lottery/purchases/provider_notes.h"
#include "properties/lottery/purchases/terms.h"
#include "system/lottery/protocol/bank_errors.h"
#include "system/lottery/protocol/bank_facts.h"
#include "system/lottery/worker/bank_steps.h"

namespace purchases {

// A worker that waits for the bank.
struct WorkerTask {
  lottery::BankCall call;
  bool looks_up = false;
};
BOOST_DESCRIBE_STRUCT(WorkerTask, (), (call, looks_up))

namespace {

constexpr const char* kLeaseTask = "lease";
// Of settlement files, by the bank's clock: before any deadline, and at one.
constexpr std::int64_t kLongAgo_us = kNow_us - 2'000'000;
constexpr std::int64_t kJustNow_us = kNow_us - 1'000'000;
constexpr std::int64_t kEndingIndex = 40;  // the key of a refund that begins anew has it

bool refuses(const std::string& outcome) { return outcome == "declined" || outcome == "rejected"; }

Answer definite(const std::string& outcome) {
  return {refuses(outcome) ? 402 : 200, rpc::encode(lottery::BankAnswer{outcome})};
}

// Stored paths name `out_of_service` and `not_found` by their status alone.
Effect effect_of(const lottery::BankError& error) {
  const std::string word(error.word);
  const bool is_plain = word == "out_of_service" || word == "not_found";
  return {std::to_string(error.status) + (is_plain ? "" : " " + word),
          {error.status, rpc::encode(lottery::ErrorView{word, ""})}};
}

// The deadline may pass at any step. A request that is too late may have been carried out before,
// under a key that the bank has forgotten since.
bool may_get(const lottery::BankError& error, const Request& request) {
  const bool looks_up = request.method == "GET";
  switch (error.when) {
    case lottery::BankError::When::any_request:
      return true;
    case lottery::BankError::When::payment:
      return !looks_up;
    case lottery::BankError::When::look_up:
      return looks_up;
    case lottery::BankError::When::late_payment:
      return !looks_up && rpc::decode<lottery::BankRequest>(request.body).not_after_us != 0;
    case lottery::BankError::When::wrong_request:
      break;
  }
  return false;
}

std::vector<Message> messages_for(const lottery::BankCall& call, const lottery::BankStep& step) {
  if (step.what == lottery::BankStep::Do::end) {
    const std::optional<lottery::Command> fact = lottery::fact_of(call, step.outcome);
    return fact ? std::vector{message_of({*fact})} : std::vector<Message>();
  }
  const rpc::HttpRequest http = lottery::request_of(call, step, 0);
  const Request request{http.method, http.target, http.header(lottery::kKeyHeader), http.body};
  const bool looks_up = step.what == lottery::BankStep::Do::look_up;
  return {{looks_up ? "a worker asks the bank about " + call.key
                    : "a worker sends " + request.key + " to the bank",
           {},
           request,
           rpc::pack(WorkerTask{call, looks_up})}};
}

// A worker reads the rows after `after` up to `last`, and the ledger gets what it makes of them.
Offer file_of(std::string words, const Outside& outside, std::int64_t after, std::int64_t last,
              std::int64_t as_of_us) {
  lottery::SettlementFile file{{}, as_of_us};
  for (std::int64_t sequence = after + 1; sequence <= last; ++sequence) {
    const Moved& row = outside.rows[static_cast<std::size_t>(sequence - 1)];
    file.rows.push_back({sequence, row.kind, row.key, row.reference, row.amount});
  }
  lottery::DueView due;
  due.settled_sequence = after;
  due.first_not_after_us = as_of_us;
  const lottery::Proposals facts = lottery::facts_of(std::move(file), due);
  Offer offer{facts.empty() ? Message() : message_of(facts)};
  offer.message.words = std::move(words) + ": " + offer.message.words;
  offer.message.entry.read = outside.read;
  offer.message.entry.index = as_of_us == 0 ? 0 : kEndingIndex;
  return offer;
}

Offer deadline_of(const Call& call, const Outside& outside) {
  Offer offer = file_of("the deadline of " + call.key + " passes at the bank", outside,
                        outside.read, std::ssize(outside.rows), kJustNow_us);
  offer.message.entry.shifts = {
      {call.table, "not_after_us", call.id, call.not_after_us - kJustNow_us}};
  offer.is_dependable = true;
  offer.keeps = [key = call.key](const Message& message) -> std::optional<Message> {
    if (message.request.method.empty() || rpc::unpack<WorkerTask>(message.task).call.key != key) {
      return message;
    }
    const auto sent = rpc::try_decode<lottery::BankRequest>(message.request.body);
    return sent && sent->not_after_us == 0 ? std::optional(message) : std::nullopt;
  };
  return offer;
}

class BuiltInBank final : public Payer {
 public:
  BuiltInBank(const Bounds& bounds, exhaustive::Parts& notes) : bounds_(bounds), notes_(notes) {}

  std::vector<Offer> offers(const Books& books, const Outside& outside) override {
    std::vector<Offer> offers;
    Offer old = file_of("an old settlement file comes", outside, 0, outside.read, kLongAgo_us);
    for (const Call& call : books.calls) {
      const lottery::Command lease = lottery::lease_of("worker", 1, {kKeysKept_us}, 0);
      offers.push_back({{"a worker leases " + call.key,
                         {packed({lease}), {{call.table, "call_due_us", call.id, 1}}},
                         {},
                         kLeaseTask},
                        true});
      if (call.not_after_us > 0) {
        offers.push_back(deadline_of(call, outside));
        // By the ledger's clock, the deadline has passed.
        old.message.entry.shifts.push_back(
            {call.table, "not_after_us", call.id, call.not_after_us - kNow_us});
      }
    }
    if (!books.calls.empty() || outside.read > 0) {
      offers.push_back(std::move(old));
    }
    if (outside.read < std::ssize(outside.rows)) {
      offers.push_back(file_of("a worker reads the settlement file", outside, outside.read,
                               outside.read + 1, 0));
      offers.back().is_dependable = true;
    }
    for (const Kept& kept : outside.kept) {
      add_offers_of(kept, outside, offers);
    }
    return offers;
  }

  std::vector<Effect> effects(const Outside& outside, const Request& request) override {
    std::vector<Effect> effects{{"no answer"}, {"the breaker is open", {Answer::kNotAsked}}};
    const bool looks_up = request.method == "GET";
    const std::string key =
        looks_up ? request.target.substr(request.target.rfind('/') + 1) : request.key;
    for (const lottery::BankError& error : lottery::kBankErrors) {
      if (may_get(error, request)) {
        effects.push_back(effect_of(error));
      }
    }
    if (const Kept* const kept = outside.under(key)) {
      effects.push_back({kept->outcome + " before", definite(kept->outcome)});
    } else if (!looks_up) {
      const std::string kind = request.target.substr(4, request.target.size() - 5);
      const bool is_charge = kind == "charge";
      effects.push_back(executed(outside, request, kind,
                                 is_charge          ? "captured"
                                 : kind == "payout" ? "paid"
                                                    : "refunded"));
      if (kind != "refund" && std::ranges::count(outside.rows, key, &Moved::key) == 0) {
        effects.push_back(executed(outside, request, kind, is_charge ? "declined" : "rejected"));
      }
    }
    return effects;
  }

  std::vector<Message> resume(const Message& message, const Answer& answer) override {
    if (message.task != kLeaseTask) {
      notes_.put(kind_of_status("bank", answer.status));
      const auto task = rpc::unpack<WorkerTask>(message.task);
      using Do = lottery::BankStep::Do;
      const lottery::BankReply reply{answer.status != Answer::kNotAsked, std::max(answer.status, 0),
                                     answer.body};
      return messages_for(
          task.call,
          lottery::next_step(task.call, {task.looks_up ? Do::look_up : Do::send}, reply));
    }
    std::vector<Message> sent;
    const auto leased = rpc::try_decode<lottery::BankCalls>(answer.body);
    for (const lottery::BankCall& call : leased.value_or(lottery::BankCalls()).calls) {
      std::ranges::copy(messages_for(call, lottery::first_step(call)), std::back_inserter(sent));
    }
    return sent;
  }

 private:
  Effect executed(Outside outside, const Request& request, const std::string& kind,
                  const std::string& outcome) {
    notes_.put("bank " + kind + " " + outcome);
    const auto call = rpc::decode<lottery::BankRequest>(request.body);
    const bool is_outlived = call.not_after_us == 0 || call.not_after_us > kNow_us + kKeysKept_us;
    outside.keep({request.key, 200, outcome, is_outlived});
    if (!refuses(outcome)) {
      const bool is_again = std::ranges::count(outside.rows, request.key, &Moved::key) != 0;
      outside.rows.push_back(
          {kind, request.key, call.reference, call.amount, is_again && !is_outlived});
    }
    return {outcome, definite(outcome), std::move(outside)};
  }

  void add_offers_of(const Kept& kept, const Outside& outside, std::vector<Offer>& offers) const {
    offers.push_back({{"the bank sends an event about " + kept.key}});
    offers.back().sent = {message_of({lottery::fact_of(event_of(kept))})};
    const bool breaks_promise = bounds_.has(kForgetfulBank) && kept.outcome == "captured" &&
                                std::ranges::none_of(outside.rows, &Moved::is_again);
    if (kept.is_outlived || breaks_promise) {
      Outside later = outside;
      std::erase_if(later.kept, [&](const Kept& each) { return each.key == kept.key; });
      offers.push_back({{"the bank forgets " + kept.key +
                         (kept.is_outlived ? ", as agreed" : ", against its promise")},
                        false,
                        std::move(later)});
    }
  }

  // A key begins with its kind and the id of its purchase or payout.
  static lottery::BankEvent event_of(const Kept& kept) {
    const std::size_t id = kept.key.find('-') + 1;
    return {kept.key.substr(0, id - 1), kept.key, kept.key.substr(id, kept.key.find('-', id) - id),
            kept.outcome};
  }

  const Bounds& bounds_;
  exhaustive::Parts& notes_;
};

}  // namespace

std::unique_ptr<Payer> built_in_bank(const Bounds& bounds, exhaustive::Parts& notes) {
  return std::make_unique<BuiltInBank>(bounds, notes);
}

}  // namespace purchases
