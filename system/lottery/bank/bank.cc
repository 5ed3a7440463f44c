#include "system/lottery/bank/bank.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "system/env/async.h"
#include "system/lottery/protocol/bank_errors.h"
#include "system/lottery/protocol/messages.h"
#include "system/probe/probe.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr std::int64_t kFastest_us = 20'000;
constexpr std::int64_t kSpread_us = 180'000;
// While so many calls are under way, their outcomes are stored together.
constexpr std::size_t kBusy = 32;
constexpr env::Duration kBusyWait = std::chrono::milliseconds(20);
constexpr env::Duration kMute = std::chrono::minutes(10);
constexpr std::string_view kOutcomes = "/v1/outcomes/";
constexpr env::Duration kEventTimeout = std::chrono::seconds(3);
constexpr std::uint64_t kEventDelay_ms = 9000;
constexpr std::uint64_t kEventsLost = 4;   // one in so many
constexpr std::uint64_t kEventsTwice = 3;  // the same

rpc::HttpResponse error(BankError listed) {
  const ErrorView view{std::string(listed.word), ""};
  return rpc::json_response(listed.status, rpc::encode(view));
}

rpc::HttpResponse definite(const std::string& outcome) {
  const BankAnswer view{outcome};
  const bool refused = outcome == "declined" || outcome == "rejected";
  return rpc::json_response(refused ? 402 : 200, rpc::encode(view));
}

// Marks the key as being processed, and removes the mark however the processing ends.
class InProgress {
 public:
  InProgress(std::set<std::string>& keys, const std::string& key) : keys_(keys), key_(key) {
    keys_.insert(key);
  }
  ~InProgress() { keys_.erase(key_); }
  InProgress(const InProgress&) = delete;
  InProgress& operator=(const InProgress&) = delete;

 private:
  std::set<std::string>& keys_;
  const std::string key_;
};

}  // namespace

Bank::Bank(env::Env& env, BankTerms terms, std::vector<env::Endpoint> listeners)
    : env_(env), books_(env, terms) {
  if (!listeners.empty()) {
    merchant_.emplace(env, traffic::equals(std::move(listeners)));
  }
}

std::shared_ptr<Bank> Bank::start(env::Env& env, BankTerms terms,
                                  std::vector<env::Endpoint> listeners) {
  try {
    auto bank = std::make_shared<Bank>(env, terms, std::move(listeners));
    bank->books_.tell_last_decisions_again();
    bank->server_ = rpc::serve_http_as_third_party(
        env, kHttpPort,
        [raw = bank.get()](rpc::HttpRequest request) { return raw->handle(std::move(request)); });
    return bank;
  } catch (const store::Error& failure) {
    env.fail_stop(failure.what());
    return nullptr;
  }
}

env::awaitable<void> Bank::drain(env::Instant deadline) { co_await server_->drain(deadline); }

env::awaitable<rpc::HttpResponse> Bank::handle(rpc::HttpRequest request) {
  constexpr std::string_view kSettlement = "/v1/settlement?after=";
  if (request.method == "POST" && request.target == "/v1/charges") {
    co_return co_await act("charge", std::move(request));
  }
  if (request.method == "POST" && request.target == "/v1/refunds") {
    co_return co_await act("refund", std::move(request));
  }
  if (request.method == "POST" && request.target == "/v1/payouts") {
    co_return co_await act("payout", std::move(request));
  }
  if (request.method == "GET" && request.target.starts_with(kSettlement)) {
    std::int64_t after = 0;
    const char* end = request.target.data() + request.target.size();
    std::from_chars(request.target.data() + kSettlement.size(), end, after);
    co_return has_rows_up_to(after) ? settlement(after) : error(bank_error("out_of_service"));
  }
  if (request.method == "GET" && request.target.starts_with(kOutcomes)) {
    co_return outcome_of(request.target.substr(kOutcomes.size()));
  }
  if (request.method == "GET" && request.target == kRecordsPath) {
    const std::optional<bool> has = from_books([&] { return books_.has_records(); });
    co_return has ? rpc::json_response(200, rpc::encode(RecordsView{*has}))
                  : error(bank_error("out_of_service"));
  }
  co_return error(bank_error("no_such_route"));
}

// A bank that has lost rows would carry out their keys again, and its new rows would never be read.
bool Bank::has_rows_up_to(std::int64_t settled) {
  if (settled > rows_seen_) {
    rows_seen_ = from_books([&] { return books_.last_row(); }).value_or(0);
  }
  const bool is_behind = guards_journal_ && settled > rows_seen_;
  if (is_behind) {
    env_.fail_stop("its folder is empty or old: it ends with payment " +
                   std::to_string(rows_seen_) + ", and the ledger knows of payment " +
                   std::to_string(settled) + ". Mount or put back its latest folder");
  }
  return !is_behind;
}

rpc::HttpResponse Bank::outcome_of(const std::string& key) {
  const std::int64_t lag_us = env_.setting("bank.query_lag_ms", 0) * 1000;
  const std::optional<std::string> outcome =
      from_books([&] { return books_.outcome(key, lag_us); });
  if (!outcome) {
    return error(bank_error("out_of_service"));
  }
  return outcome->empty() ? error(bank_error("not_found")) : definite(*outcome);
}

bool Bank::chance(std::string_view setting) {
  const std::int64_t ppm = env_.setting(setting, 0);
  return static_cast<std::int64_t>(env_.random(setting) % 1'000'000) < ppm;
}

env::awaitable<rpc::HttpResponse> Bank::act(std::string kind, rpc::HttpRequest request) {
  const std::string key = request.header(kKeyHeader);
  const auto body = rpc::try_decode<BankRequest>(request.body);
  if (key.empty() || !body || body->amount < 0) {
    co_return error(bank_error("bad_request"));
  }
  if (!has_rows_up_to(std::atoll(request.header(kSettledHeader).substr(0, 18).c_str()))) {
    co_return error(bank_error("out_of_service"));
  }
  if (chance("bank.refuse_ppm")) {
    probe::hit<"bank.overloaded">();
    co_return error(bank_error("overloaded"));
  }
  const std::int64_t calls_max = env_.setting("bank.calls_max", 0);
  if (calls_max > 0 && static_cast<std::int64_t>(in_progress_.size()) >= calls_max) {
    probe::hit<"bank.too_many_calls">();
    co_return error(bank_error("too_many_calls"));
  }
  if (in_progress_.contains(key)) {
    probe::hit<"bank.duplicate_met_in_flight">();
    co_return error(bank_error("in_progress"));
  }
  std::optional<std::string> outcome = from_books([&] { return books_.outcome(key); });
  if (!outcome) {
    co_return error(bank_error("out_of_service"));
  }
  probe::hit_if<"bank.duplicate_met_after_the_end">(!outcome->empty());
  if (outcome->empty()) {
    const InProgress working(in_progress_, key);
    const auto spread = static_cast<std::int64_t>(env_.random("bank.latency") % kSpread_us);
    const std::int64_t wait_us = kFastest_us + spread + env_.setting("bank.latency_ms", 0) * 1000;
    co_await env::sleep_for(env_, std::chrono::microseconds(wait_us));
    MoneyCall call{kind, key, *body};
    outcome = co_await decide(std::move(call));
    if (!outcome) {
      probe::hit<"bank.disk_failed_at_commit">();
      co_return error(bank_error("out_of_service"));
    }
    if (outcome->empty()) {
      co_return error(bank_error("too_late"));
    }
  }
  BankEvent event{kind, key, body->reference, *outcome};
  co_return co_await answer_badly_or(definite(*outcome), std::move(event));
}

env::awaitable<rpc::HttpResponse> Bank::answer_badly_or(rpc::HttpResponse response,
                                                        BankEvent event) {
  if (chance("bank.fail_after_ppm")) {
    probe::hit<"bank.moved_money_and_answered_an_error">();
    env::spawn(env_, tell_later(std::move(event)));
    co_return error(bank_error("internal"));
  }
  if (chance("bank.mute_ppm")) {
    probe::hit<"bank.moved_money_and_was_mute">();
    env::spawn(env_, tell_later(std::move(event)));
    co_await env::sleep_for(env_, kMute);
  }
  co_return response;
}

// As with real banks, some events are lost, some come twice, and none in order.
env::awaitable<void> Bank::tell_later(BankEvent event) {
  if (!merchant_ || env_.random("bank.event_lost") % kEventsLost == 0) {
    co_return;
  }
  const int times = env_.random("bank.event_twice") % kEventsTwice == 0 ? 2 : 1;
  for (int i = 0; i < times; ++i) {
    const std::chrono::milliseconds delay(env_.random("bank.event_delay") % kEventDelay_ms);
    co_await env::sleep_for(env_, delay);
    rpc::HttpRequest request{"POST", "/v1/bank-events", {}, rpc::encode(event)};
    co_await merchant_->ask(0, std::move(request), env_.now() + kEventTimeout);
  }
}

env::awaitable<std::optional<std::string>> Bank::decide(MoneyCall call) {
  const auto outcome = std::make_shared<env::Waiter<std::optional<std::string>>>(env_);
  undecided_.push_back({std::move(call), outcome});
  if (undecided_.size() == 1) {
    env::spawn(env_, decide_what_waits());
  }
  co_await outcome->wait();
  co_return *outcome->value();
}

// Only the keys of charges are forgotten too soon. A bank that refunds twice has nobody to ask for
// the money.
void Bank::decide_some() {
  const std::size_t count = std::min(undecided_.size(), BankBooks::kTogether);
  std::vector<MoneyCall> calls;
  for (std::size_t i = 0; i < count; ++i) {
    calls.push_back(undecided_[i].call);
  }
  const auto outcomes = from_books([&] {
    std::vector<std::string> decided = books_.decide(calls);
    for (std::size_t i = 0; i < count; ++i) {
      if (decided[i] == "captured" && chance("bank.forget_ppm")) {
        probe::hit<"bank.key_forgotten">();
        books_.forget(calls[i].key);
      }
    }
    return decided;
  });
  for (std::size_t i = 0; i < count; ++i) {
    undecided_.front().outcome->finish(outcomes ? std::optional((*outcomes)[i]) : std::nullopt);
    undecided_.pop_front();
  }
}

env::awaitable<void> Bank::decide_what_waits() {
  while (!undecided_.empty()) {
    // Lets the calls that have come meanwhile join.
    const bool busy = in_progress_.size() >= kBusy;
    co_await env::sleep_for(env_, busy ? kBusyWait : env::Duration::zero());
    decide_some();
  }
}

// Null: the disk failed, and the process ends.
template <class Ask>
auto Bank::from_books(Ask ask) -> std::optional<decltype(ask())> {
  try {
    return ask();
  } catch (const store::Error& failure) {
    env_.fail_stop(failure.what());
    return std::nullopt;
  }
}

rpc::HttpResponse Bank::settlement(std::int64_t after) {
  const std::int64_t lag_us = env_.setting("bank.settlement_lag_ms", 0) * 1000;
  const std::optional<SettlementFile> file =
      from_books([&] { return books_.settlement(after, lag_us); });
  return file ? rpc::json_response(200, rpc::encode(*file))
              : error(bank_error("out_of_service"));
}

}  // namespace lottery
