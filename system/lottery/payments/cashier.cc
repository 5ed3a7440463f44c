#include "system/lottery/payments/cashier.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "system/lottery/payments/live_key.h"
#include "system/lottery/payments/tracepoints.h"
#include "system/lottery/protocol/events.h"
#include "system/probe/invariant.h"
#include "system/probe/probe.h"
#include "system/probe/threshold.h"

namespace lottery {
namespace {

constexpr env::Duration kCashierRound = std::chrono::milliseconds(800);
const probe::Threshold<int> kFactTries{"cashier.record_tries", 3, {1, 2}};

using Is = Standing::Is;

// From half of the time to one and a half, so that two cashiers do not do the same work twice.
env::Instant after_about(env::Env& env, env::Duration time) {
  const auto more = env.random("cashier.round") % static_cast<std::uint64_t>(time.count());
  return env.now() + time / 2 + env::Duration(static_cast<std::int64_t>(more));
}

std::string keys_note_of(const PaymentView& refund) {
  return "spent-keys/" + refund.payment + "-" + std::to_string(refund.since_us);
}

std::int32_t spent_keys_in(const SessionView& note) {
  std::int32_t count = 0;
  std::from_chars(note.data.data(), note.data.data() + note.data.size(), count);
  return count;
}

}  // namespace

Cashier::Cashier(env::Env& env, const LedgerMembers& ledger, PaymentProvider& provider,
                 const PaymentOptions& options)
    : env_(env),
      ledger_(env, ledger),
      provider_(provider),
      terms_(options.terms),
      key_(options.key),
      list_every_(options.list_every),
      list_pace_(env.now(), options.idle_list_every),
      late_rows_(env, ledger_, provider, options),
      changed_(env),
      has_room_(env),
      rounds_(env),
      work_(env) {}

void Cashier::start() {
  if (key_) {
    rounds_.spawn(start_if_admitted(*key_));
  } else {
    start_loops();
  }
}

env::awaitable<void> Cashier::start_if_admitted(KeyTerms key) {
  const bool is_admitted = co_await admit_key(&env_, &ledger_, key);
  if (!is_admitted) {
    env_.fail_stop(key.is_live ? kHasPlayMoney : kHasRealMoney);
  } else if (!is_draining_) {
    start_loops();
  }
}

void Cashier::start_loops() {
  rounds_.spawn(lease_loop());
  rounds_.spawn(list_loop());
  rounds_.spawn(late_rows_.watch());
}

env::awaitable<void> Cashier::drain(env::Instant deadline) {
  probe::tracepoint(DrainBegan{true});
  is_draining_ = true;
  late_rows_.stop();
  changed_.notify_all();
  has_room_.notify_all();
  co_await rounds_.join(deadline);
  co_await work_.join(deadline);
  probe::tracepoint(DrainEnded{true, env_.now() < deadline});
}

env::awaitable<bool> Cashier::is_ready(env::Instant deadline) {
  while (!is_ready_ && env_.now() < deadline) {
    co_await changed_.wait_until(deadline);
  }
  co_return is_ready_;
}

env::awaitable<void> Cashier::lease_loop() {
  while (!is_draining_) {
    const env::Result<ProviderView> used = co_await ledger_.provider();
    if (used && !is_ready_) {
      is_ready_ = used->confirm_within_us == terms_.confirm_within_us &&
                  used->keys_kept_us == terms_.keys_kept_us;
      if (!is_ready_) {
        Command use = terms_;
        const env::Result<LedgerReply> reply = co_await ledger_.propose(std::move(use));
        is_ready_ = reply && reply->status == 200;
      }
      changed_.notify_all();
    }
    const std::int64_t free = std::min(free_calls(), kMaxCallsPerLease);
    if (used && used->is_due && free > 0) {
      Command lease = LeasePayments{std::string(env_.host_name()), free};
      const env::Instant asked = env_.now();
      const env::Result<LedgerReply> reply = co_await ledger_.propose(std::move(lease));
      const auto taken = static_cast<std::int64_t>(take(reply, asked));
      payments_wait_ = taken == free;
      probe::tracepoint(slots(SlotStep::Kind::leased, free - taken));
    }
    const env::Duration pause = is_ready_ ? kCashierRound : kCashierRound / 4;
    probe::tracepoint(LoopPaused{Loop::payments, pause});
    if (!is_draining_) {
      co_await has_room_.wait_until(after_about(env_, pause));
    }
    probe::tracepoint(LoopResumed{Loop::payments});
  }
}

env::awaitable<void> Cashier::list_loop() {
  bool has_more = false;
  while (!is_draining_) {
    probe::tracepoint(LoopPaused{Loop::movements, list_every_});
    const env::Instant next = after_about(env_, has_more ? kCashierRound : list_every_);
    while (env_.now() < next && !is_draining_) {
      co_await changed_.wait_until(next);
    }
    probe::tracepoint(LoopResumed{Loop::movements});
    has_more = false;
    env::Result<ProviderView> used = co_await ledger_.provider();
    if (!used || used->since_us == 0 || is_draining_ ||
        !list_pace_.is_due(env_.now(), used->cursor)) {
      continue;
    }
    const std::optional<std::vector<RecordMovement>> rows =
        co_await provider_.movements(std::move(*used));
    probe::tracepoint(LoopFetched{Loop::movements, rows ? std::ssize(*rows) : 0});
    if (rows && rows->empty()) {
      list_pace_.has_read(env_.now());
    } else if (rows) {
      has_more = true;
      Proposals facts(rows->begin(), rows->end());
      co_await ledger_.propose(std::move(facts));
    }
  }
}

std::int64_t Cashier::free_calls() const {
  if (is_draining_ || breaker_.pauses(env_.now())) {
    return 0;
  }
  return std::max<std::int64_t>(0, (breaker_.closed() ? calls_.free() : 1) - leases_);
}

SlotStep Cashier::slots(SlotStep::Kind kind, std::int64_t unused) const {
  return {true,           kind,  free_calls(), calls_.limit(), is_draining_, breaker_.closed(),
          payments_wait_, unused};
}

std::optional<Command> Cashier::lease() {
  if (free_calls() == 0) {
    payments_wait_ = true;
    probe::tracepoint(slots(SlotStep::Kind::denied));
    return std::nullopt;
  }
  ++leases_;
  probe::tracepoint(slots(SlotStep::Kind::reserved));
  return LeasePayments{std::string(env_.host_name()), 1};
}

void Cashier::take_leased(const env::Result<LedgerReply>& reply, env::Instant asked) {
  invariant(leases_ > 0, "each lease is taken once");
  --leases_;
  probe::tracepoint(slots(SlotStep::Kind::released));
  take(reply, asked);
}

std::size_t Cashier::take(const env::Result<LedgerReply>& reply, env::Instant asked) {
  if (!reply || reply->status != 200) {
    return 0;
  }
  PaymentViews leased = rpc::decode_known<PaymentViews>(reply->body);
  for (PaymentView& payment : leased.payments) {
    if (breaker_.allows(env_.now())) {  // else it is handed out again
      calls_.begin();
      probe::tracepoint(slots(SlotStep::Kind::began));
      if (payment.kind == "charge" && payment.object.empty()) {
        beginning_.insert(payment.reference);
      }
      work_.spawn(resolve(std::move(payment), asked));
    }
  }
  return leased.payments.size();
}

env::awaitable<void> Cashier::resolve(PaymentView payment, env::Instant asked) {
  std::optional<SessionView> note = SessionView();
  if (payment.kind == "refund" && payment.object.empty() && payment.sends > 1) {
    note = co_await keys_note(payment);
  }
  const std::int32_t spent_keys = note ? spent_keys_in(*note) : 0;
  Standing standing{Is::absent};
  if (note) {  // else it is handed out again
    probe::tracepoint(PaymentTaken{payment});
    standing = co_await advance(payment, asked, spent_keys);
  }
  const bool is_answered = standing.is != Is::unknown;
  probe::hit_if<"cashier.outcome_unknown">(!is_answered);
  calls_.end(is_answered);
  probe::hit_if<"cashier.leaves_the_provider_alone">(breaker_.ended(is_answered, env_.now()));
  if (payments_wait_ && free_calls() >= std::max<std::int64_t>(1, calls_.limit() / 4)) {
    payments_wait_ = false;
    has_room_.notify_all();
  }
  probe::tracepoint(slots(SlotStep::Kind::ended));
  if (payment.object.empty()) {
    beginning_.erase(payment.reference);
  }
  if (!note) {
    co_return;
  }
  co_await report(payment, standing);
  if (standing.spent_keys > spent_keys && standing.object.empty()) {
    Command spent = SessionPut{std::string(kLedgerItself), keys_note_of(payment), note->version + 1,
                               std::to_string(standing.spent_keys)};
    co_await ledger_.propose(std::move(spent));  // if that fails, the next try finds it out again
  }
}

// All cashiers must begin at the same key, also when the provider has forgotten the earlier ones.
env::awaitable<std::optional<SessionView>> Cashier::keys_note(PaymentView refund) {
  std::string owner(kLedgerItself);
  std::string id = keys_note_of(refund);
  Freshness linear{std::string(kLinear), 0};
  const env::Result<LedgerReply> note =
      co_await ledger_.session(std::move(owner), std::move(id), std::move(linear));
  if (!note) {
    co_return std::nullopt;
  }
  co_return note->status == 200 ? rpc::decode_known<SessionView>(note->body) : SessionView();
}

void Cashier::begin_checkout(std::string purchase) {
  if (beginning_.insert(purchase).second) {
    waiting_checkouts_.push_back(std::move(purchase));
    start_checkouts();
  }
}

// What is dropped here is still due in the ledger.
void Cashier::start_checkouts() {
  while (!waiting_checkouts_.empty() && checkouts_.free() > 0) {
    std::string purchase = std::move(waiting_checkouts_.front());
    waiting_checkouts_.pop_front();
    if (is_draining_ || checkout_breaker_.pauses(env_.now())) {
      beginning_.erase(purchase);
    } else {
      checkouts_.begin();
      work_.spawn(check_out(std::move(purchase)));
    }
  }
}

env::awaitable<void> Cashier::check_out(std::string purchase) {
  invariant(!purchase.empty(), "a checkout is for a purchase");
  const env::Result<LedgerReply> known = co_await ledger_.money(purchase);
  const MoneyView money =
      known && known->status == 200 ? rpc::decode_known<MoneyView>(known->body) : MoneyView();
  const auto payment = std::ranges::find_if(money.payments, [](const PaymentView& each) {
    return each.kind == "charge" && each.is_wanted && each.object.empty();
  });
  const bool begins = payment != money.payments.end() && checkout_breaker_.allows(env_.now());
  Standing standing{Is::absent};
  if (begins) {
    probe::hit<"cashier.checkout_without_a_lease">();
    probe::tracepoint(PaymentTaken{*payment});
    standing = co_await advance(*payment, env_.now());
    checkout_breaker_.ended(standing.is != Is::unknown, env_.now());
  }
  checkouts_.end(standing.is != Is::unknown);
  beginning_.erase(purchase);
  start_checkouts();
  if (begins) {
    co_await report(*payment, std::move(standing));
  }
}

env::awaitable<void> Cashier::report(PaymentView payment, Standing standing) {
  list_pace_.saw_activity(env_.now());
  if (is_news(payment, standing)) {
    co_await record(std::move(payment), std::move(standing));
  } else {
    probe::tracepoint(PaymentLeft{});
  }
}

env::awaitable<Standing> Cashier::advance(PaymentView payment, env::Instant asked,
                                          std::int32_t spent_keys) {
  PaymentStep step = first_step(std::move(payment));
  while (step.what != PaymentStep::Do::end) {
    if (step.what == PaymentStep::Do::store) {
      const std::optional<PaymentView> stored = co_await record(step.payment, step.standing);
      probe::tracepoint(ObjectRecorded{step.standing, stored});
      probe::hit_if<"cashier.id_was_not_stored">(!stored || stored->object != step.standing.object);
      step = after_store(std::move(step), stored);
    } else {
      const Standing answer = co_await ask(step, asked, spent_keys);
      probe::hit_if<"cashier.payout_is_sent_no_more">(answer.is == Is::absent &&
                                                      !step.payment.is_wanted);
      step = after_answer(std::move(step), answer, env_.now() - asked);
    }
  }
  co_return std::move(step.standing);
}

env::awaitable<std::optional<PaymentView>> Cashier::record(PaymentView payment, Standing standing) {
  probe::tracepoint(PaymentStepBegan{"record", payment});
  if (std::optional<RecordStray> stray = matter_of(payment, standing)) {
    probe::hit<"cashier.payout_was_unfunded">();
    Command matter = std::move(*stray);
    if (!co_await ledger_.propose(std::move(matter))) {
      co_return std::nullopt;
    }
  }
  for (int attempt = 0; attempt < kFactTries; ++attempt) {
    probe::tracepoint(TryBegan{&payment, attempt == 0});
    Command fact = fact_of(payment.payment, payment.since_us, standing);
    const env::Result<LedgerReply> reply = co_await ledger_.propose(std::move(fact));
    probe::tracepoint(TryEnded{&payment, TryEnded::Of::cashier, reply && reply->status == 200});
    if (reply && reply->status == 200) {
      co_return rpc::decode_known<PaymentView>(reply->body);
    }
    co_await env::sleep_for(env_, std::chrono::milliseconds(300));
  }
  co_return std::nullopt;
}

env::awaitable<Standing> Cashier::ask(PaymentStep step, env::Instant asked,
                                      std::int32_t spent_keys) {
  const PaymentView& payment = step.payment;
  const std::string_view name = name_of(step.what);
  if (step.what != PaymentStep::Do::look) {
    env_.emit(ProviderAsked{std::string(name), payment.payment, payment.reference, payment.object});
  }
  probe::tracepoint(PaymentStepBegan{name, payment});
  env::awaitable<Standing> asking = lottery::ask(provider_, step, spent_keys);
  Standing standing = co_await std::move(asking);
  probe::tracepoint(ProviderAnswered{name, payment, standing, env_.now() - asked});
  co_return standing;
}

// A copy that waits for its confirmation does not respond: the roll call may be its own.
env::awaitable<bool> Cashier::answer_roll_call(std::string roll_call) {
  Freshness linear{std::string(kLinear), 0};
  std::string nobody;
  const env::Result<LedgerReply> reply =
      co_await ledger_.conduct(std::move(nobody), std::move(linear));
  if (!reply || reply->status != 200) {
    co_return false;
  }
  if (rpc::decode_known<ConductView>(reply->body).rules.restored_us != 0) {
    co_return true;
  }
  co_return co_await provider_.answer_roll_call(std::move(roll_call));
}

// The provider sends the event again until it gets a 2xx.
env::awaitable<rpc::HttpResponse> Cashier::hear(rpc::HttpRequest event) {
  Heard heard = co_await provider_.hear(event);
  int ledger_status = 0;
  if (heard.fact) {
    probe::hit<"cashier.told_by_an_event">();
    list_pace_.saw_activity(env_.now());
    const env::Result<LedgerReply> reply =
        co_await ledger_.propose(std::move(*heard.fact), event.deadline);
    ledger_status = reply ? reply->status : 503;
    heard.status = ledger_status < 500 ? heard.status : 503;
  }
  if (!heard.roll_call.empty()) {
    const bool is_done = co_await answer_roll_call(heard.roll_call);
    heard.status = is_done ? 200 : 503;
  }
  probe::tracepoint(WebhookAnswered{event.body, ledger_status, heard.status});
  const ErrorView error = heard.status == 400
                              ? ErrorView{"bad_signature", "The signature is wrong or too old."}
                              : ErrorView{"unavailable", "Please send the event again."};
  co_return rpc::json_response(heard.status, heard.status == 200 ? "{}" : rpc::encode(error));
}

}  // namespace lottery
