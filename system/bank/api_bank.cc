#include "system/bank/api_bank.h"

#include <openssl/evp.h>

#include <algorithm>
#include <utility>

#include "system/bank/events.h"
#include "system/bank/pages.h"
#include "system/bank/reading.h"
#include "system/bank/transient_errors.h"
#include "system/crypto/sha256.h"
#include "system/env/async.h"
#include "system/probe/probe.h"
#include "system/rpc/http_text.h"

namespace bank {
namespace {

constexpr env::Duration kSilence = std::chrono::minutes(10);
constexpr env::Duration kDeliveryTimeout = std::chrono::seconds(10);
constexpr env::Duration kDeliveredFor = std::chrono::days(3);
constexpr std::string_view kKeyHeader = "idempotency-key";
constexpr std::size_t kKeyLongest = 255;
constexpr std::int64_t kRowsToldAgain = 8;  // more than one transaction writes

rpc::HttpResponse response_of(const Answer& answer) {
  return rpc::json_response(answer.status, rpc::text_of(answer.body));
}

rpc::HttpResponse html_response(int status, std::string body) {
  return {
      status,
      {{"content-type", "text/html; charset=utf-8"},
       {"cache-control", "no-store"},
       {"content-security-policy", "default-src 'none'; style-src 'unsafe-inline'; img-src data:"}},
      std::move(body)};
}

Answer answer_of(const TransientError& error) {
  return error_answer(error.status, error.type, error.code, std::string(error.message));
}

Answer turned_away(Luck& luck) {
  probe::hit<"bank_api.turned_away">();
  return answer_of(kTurnAways.at(luck.below("payments.turned_away", kTurnAways.size())));
}

// As a bearer token, or as the user of basic authentication, as `curl -u` sends it.
std::string api_key_of(const rpc::HttpRequest& request) {
  const std::string header = request.header("authorization");
  const std::string value = header.substr(std::min(header.find(' '), header.size() - 1) + 1);
  if (!header.starts_with("Basic ")) {
    return value;
  }
  std::string plain(value.size() + 3, '\0');
  EVP_DecodeBlock(reinterpret_cast<unsigned char*>(plain.data()),
                  reinterpret_cast<const unsigned char*>(value.data()),
                  static_cast<int>(value.size()));
  return plain.substr(0, plain.find(':'));
}

std::string account_in(const rpc::HttpRequest& request) {
  std::string account = request.header("stripe-account");
  if (!account.empty() && (!account.starts_with("acct_") || has_word(account, "declined"))) {
    throw Invalid("account_invalid", "", "The key has no access to the account '" + account + "'.",
                  403);
  }
  return account;
}

}  // namespace

ApiBank::ApiBank(env::Env& env, BankOptions options)
    : env_(env),
      options_(std::move(options)),
      vault_(env,
             options_.is_durable ? env.database_file("payments.db")
                                 : env::DatabaseFile{":memory:", ""},
             options_.seed),
      journal_(vault_, options_.takes_instalments),
      luck_(env, options_.random, options_.later),
      account_(vault_, journal_, luck_,
               {options_.pages, !options_.listeners.empty(), options_.api_version, options_.funds,
                options_.has_brief_answers, options_.event_types}),
      signature_(options_.event_secret) {
  if (!options_.listeners.empty()) {
    merchant_.emplace(env, traffic::equals(options_.listeners));
  }
}

std::shared_ptr<ApiBank> ApiBank::start(env::Env& env, BankOptions options) {
  try {
    auto bank = std::make_shared<ApiBank>(env, std::move(options));
    // The process may have ended between a commit and its events.
    for (const JournalRow& row : bank->journal_.latest(kRowsToldAgain)) {
      bank->tell(row);
    }
    for (Task& task : bank->vault_.tasks()) {
      probe::hit<"bank_api.restarted_with_tasks">();
      env::spawn(env, bank->do_when_due(std::move(task)));
    }
    bank->server_ = rpc::serve_http_as_third_party(env, kHttpPort,
                                                   [raw = bank.get()](rpc::HttpRequest request) {
                                                     return raw->pass_gateway(std::move(request));
                                                   });
    return bank;
  } catch (const store::Error& failure) {
    env.fail_stop(failure.what());
    return nullptr;
  }
}

env::awaitable<void> ApiBank::drain(env::Instant deadline) { co_await server_->drain(deadline); }

// The request that follows an error is mostly the one that is to find out or to clean up.
env::awaitable<rpc::HttpResponse> ApiBank::pass_gateway(rpc::HttpRequest request) {
  constexpr env::Duration kRightAfter = std::chrono::milliseconds(100);
  if (!request.target.starts_with("/v1/")) {
    co_return co_await handle(std::move(request), true);
  }
  const bool fails_again = env_.now() < std::exchange(shaky_until_, {}) && luck_.strikes(kAgain);
  const bool is_dated = options_.dates_transfers && request.target.starts_with("/v1/transfers?");
  rpc::HttpResponse response;
  if (fails_again ? luck_.below("payments.again", 2) == 0 : luck_.strikes(kTurnedAway)) {
    response = response_of(turned_away(luck_));
  } else if (fails_again || luck_.strikes(kGateway)) {
    probe::hit<"bank_api.gateway_failed">();
    if (luck_.below("payments.gateway", 2) == 0) {
      co_await handle(std::move(request), false);
    }
    const int status =
        kGatewayStatuses.at(luck_.below("payments.gateway", kGatewayStatuses.size()));
    response = html_response(status, message_page("The bank cannot be reached"));
  } else {
    response = co_await handle(std::move(request), true);
  }
  if (response.status >= 400 && !fails_again) {
    shaky_until_ = env_.now() + kRightAfter;
  }
  if (!options_.has_brief_answers) {
    const std::string source =
        std::to_string(options_.seed) + " request " + std::to_string(++requests_);
    response.headers.emplace("request-id",
                             "req_" + crypto::hex_of(crypto::sha256(source)).substr(0, 14));
  }
  if (is_dated) {
    response.headers.emplace("date", rpc::http_date(env::to_unix_us(env_.wall_now()) / 1'000'000));
  }
  co_return response;
}

env::awaitable<rpc::HttpResponse> ApiBank::handle(rpc::HttpRequest request, bool is_heard) {
  const std::size_t query = std::min(request.target.find('?'), request.target.size());
  std::string path = request.target.substr(0, query);
  const bool is_api = path.starts_with("/v1/");
  try {
    if (!is_api) {
      co_return page(request, path);
    }
    if (const std::optional<Answer> refusal = refusal_of(request)) {
      co_return response_of(*refusal);
    }
    vault_.choose_account(account_in(request));
    const std::string form = request.target.substr(std::min(query + 1, request.target.size()));
    Parameters given(request.body.empty() ? form : request.body + "&" + form);
    if (api_key_of(request).starts_with("pk_")) {
      check_publishable(request.method, path, given);
    }
    if (request.method == "POST" && options_.on_unknown_parameter) {
      given.tolerate_unknown();
    }
    if (request.method == "POST" || request.method == "DELETE") {
      std::string key = request.method == "POST" ? request.header(kKeyHeader) : "";
      path.insert(0, request.method == "POST" ? "" : "DELETE ");
      co_return co_await post(std::move(path), std::move(given), std::move(key), is_heard);
    }
    if (request.method != "GET") {
      throw Invalid("", "", "Unrecognized request URL (" + request.method + ": " + path + ").",
                    404);
    }
    Answer answer{200, path == "/v1/balance"
                           ? (given.allow(""), account_.balance())
                           : read(vault_, path, given, env_.setting(kListLag, 0) * 1000)};
    expand(vault_, answer.body, given);
    rpc::HttpResponse response = response_of(answer);
    if (is_heard) {
      journal_.note_heard(response.body);
    }
    co_return response;
  } catch (const Invalid& invalid) {
    co_return is_api ? response_of(invalid.answer)
                     : html_response(invalid.answer.status, message_page(invalid.what()));
  } catch (const store::Error& failure) {
    env_.fail_stop(failure.what());
    co_return response_of(answer_of(kOutOfService));
  }
}

std::optional<Answer> ApiBank::refusal_of(const rpc::HttpRequest& request) {
  const std::string key = api_key_of(request);
  if (!key.starts_with("sk_test_") && !key.starts_with("rk_test_") &&
      !key.starts_with("pk_test_")) {
    return error_answer(401, "invalid_request_error", "",
                        "Expected the header Authorization: Bearer sk_test_ with any ending. Never "
                        "give this bank a live key.");
  }
  if (key.starts_with("rk_") && request.method != "GET") {
    return error_answer(403, "invalid_request_error", "", "A restricted key may only read here.");
  }
  if (env_.now() >= second_ends_) {
    second_ends_ = env_.now() + std::chrono::seconds(1);
    in_this_second_ = 0;
  }
  if ((options_.requests_per_s > 0 && ++in_this_second_ > options_.requests_per_s) ||
      luck_.strikes(kBusy)) {
    probe::hit<"bank_api.rate_limited">();
    return answer_of(kTooManyRequests);
  }
  return std::nullopt;
}

// A browser has this key. It may make a payment method, and read or confirm an intent whose client
// secret it knows.
void ApiBank::check_publishable(const std::string& method, const std::string& path,
                                const Parameters& given) {
  if (method == "POST" && path == "/v1/payment_methods") {
    return;
  }
  const std::string secret = given.text("client_secret");
  const Json intent = vault_.find(secret.substr(0, secret.find("_secret_")));
  const std::string own_path = "/v1/" + text_in(intent, "object") + "s/" + text_in(intent, "id");
  const bool confirms = method == "POST" && path == own_path + "/confirm" &&
                        text_in(intent, "confirmation_method") != "manual";
  if (secret.empty() || secret != text_in(intent, "client_secret") ||
      !(confirms || (method == "GET" && path == own_path))) {
    throw Invalid("secret_key_required", "",
                  "A publishable key can only create a payment method, and read or confirm an "
                  "intent with its client_secret. Manual confirmation needs the secret key.",
                  401);
  }
}

void ApiBank::note_tolerated(const Parameters& given) {
  constexpr std::size_t kMostNames = 100;
  for (const std::string& name : given.tolerated()) {
    if (tolerated_.size() < kMostNames && tolerated_.insert(name).second) {
      options_.on_unknown_parameter(name);
    }
  }
}

env::awaitable<rpc::HttpResponse> ApiBank::post(std::string path, Parameters given, std::string key,
                                                bool is_heard) {
  if (key.size() > kKeyLongest) {
    throw Invalid("", "", "An Idempotency-Key has at most 255 characters.");
  }
  const std::string account = vault_.account();
  const std::string own_key = account + "\n" + key;
  if (under_way_.contains(own_key)) {
    probe::hit<"bank_api.key_in_use">();
    co_return response_of(answer_of(kKeyInUse));
  }
  const std::string request = crypto::hex_of(crypto::sha256(path + "?" + given.canonical()));
  std::optional<KeptAnswer> answer =
      vault_.answer_under(key, options_.keys_kept / std::chrono::microseconds(1));
  const bool is_replay = answer.has_value();
  if (is_replay && answer->request != request) {
    co_return response_of(error_answer(
        400, "idempotency_error", "", "The key " + key + " was first used with other parameters."));
  }
  probe::hit_if<"bank_api.error_repeated_under_its_key">(is_replay && answer->status == 500);
  std::vector<JournalRow> rows;
  if (!is_replay) {
    if (!key.empty()) {
      under_way_.insert(own_key);
    }
    const bool is_slow = luck_.strikes(kSlow);
    const std::int64_t waits_since = is_slow ? journal_.last_sequence() : INT64_MAX;
    const std::chrono::microseconds takes(is_slow
                                              ? 1'000'000 + luck_.below("payments.slow", 11'000'000)
                                              : 5'000 + luck_.below("payments.latency", 95'000));
    co_await env::sleep_for(env_, takes);
    under_way_.erase(own_key);
    vault_.choose_account(account);
    journal_.note_wait(waits_since);
    answer = execute(path, given, key, request, rows);
  }
  const bool is_mute = luck_.strikes(kMute, !rows.empty());
  for (const JournalRow& row : rows) {
    if (is_mute || !is_heard || answer->status == 500) {
      journal_.note_unheard(row, !is_mute && is_heard);
    }
  }
  if (is_mute) {
    probe::hit<"bank_api.acted_and_was_mute">();
    co_await env::sleep_for(env_, kSilence);
  } else if (is_heard) {
    journal_.note_heard(answer->body);
  }
  rpc::HttpResponse response = rpc::json_response(answer->status, std::move(answer->body));
  if (is_replay) {
    response.headers.emplace("idempotent-replayed", "true");
  }
  if (response.status == 500) {
    response.headers.emplace("stripe-should-retry", "false");
  }
  co_return response;
}

KeptAnswer ApiBank::execute(const std::string& path, const Parameters& given,
                            const std::string& key, std::string request,
                            std::vector<JournalRow>& rows) {
  KeptAnswer kept{std::move(request), 0, {}};
  rows = commit([&] {
    const bool acts = !luck_.strikes(kErrorBefore);
    Answer answer =
        acts && !luck_.strikes(kRefused)
            ? account_.post(path, given, key)
            : error_answer(400, "invalid_request_error", "", "The account cannot do this now.");
    if (answer.status == 200) {
      expand(vault_, answer.body, given);
    }
    if (!acts || luck_.strikes(kErrorAfter, account_.has_moved())) {
      probe::hit_if<"bank_api.acted_and_answered_500">(acts);
      answer = error_answer(500, "api_error", "", "Something went wrong at the bank.");
    }
    kept.status = answer.status;
    kept.body = rpc::text_of(answer.body);
    if (!key.empty()) {
      vault_.keep(key, kept);
    }
  });
  note_tolerated(given);
  return kept;
}

rpc::HttpResponse ApiBank::page(const rpc::HttpRequest& request, const std::string& path) {
  if (path == "/") {
    return html_response(200, overview_page(journal_));
  }
  const bool pays = path.starts_with("/pay/");
  if (!pays && !path.starts_with("/confirm/")) {
    throw Invalid("", "", "There is nothing here", 404);
  }
  const std::string id = path.substr(path.rfind('/') + 1);
  vault_.choose_account(vault_.account_of(id));
  if (request.method != "POST") {
    return html_response(200, pays ? session_page(vault_, id) : confirmation_page(vault_, id));
  }
  const Parameters form(request.body);
  journal_.note_wait(INT64_MAX);
  std::string next;
  commit([&] {
    next = pays ? account_.pay_at(id, form.required("card"))
                : account_.authenticate(id, form.text("answer") == "yes");
  });
  return {303, {{"location", next}}, {}};
}

std::vector<JournalRow> ApiBank::commit(const std::function<void()>& work) {
  try {
    store::Transaction transaction(vault_.database());
    work();
    vault_.note_time();
    transaction.commit();
  } catch (...) {
    account_.take_effects();
    journal_.take_comparisons();
    throw;
  }
  Effects effects = account_.take_effects();
  for (const Comparison& comparison : journal_.take_comparisons()) {
    if (options_.on_comparison) {
      options_.on_comparison(comparison);
    }
  }
  for (const JournalRow& row : effects.rows) {
    tell(row);
    if (row.twin != 0 && options_.on_finding) {
      options_.on_finding(finding_of(journal_, row));
    }
  }
  for (Task& task : effects.tasks) {
    env::spawn(env_, do_when_due(std::move(task)));
  }
  return std::move(effects.rows);
}

void ApiBank::tell(const JournalRow& row) {
  if (row.kind == "closed") {
    env_.emit(BankDeclined{row.name, row.reference});
  } else {
    env_.emit(BankMoved{row.sequence, row.kind, row.name, row.reference, row.amount, 0,
                        row.movement, row.object});
  }
}

void ApiBank::count_undelivered(std::int64_t change) {
  if (change != 0 && options_.on_deliveries) {
    options_.on_deliveries(undelivered_ += change);
  }
}

env::awaitable<void> ApiBank::do_when_due(Task task) {
  const std::int64_t events = merchant_ && task.what == kDeliver ? 1 : 0;
  count_undelivered(events);
  const std::chrono::microseconds left(std::max<std::int64_t>(0, task.due_us - vault_.ran_us()));
  co_await env::sleep_for(env_, left);
  try {
    if (merchant_ && (task.what == kDeliver || task.what == kForge)) {
      Task delivery = task;
      co_await deliver(std::move(delivery));
    }
    count_undelivered(-events);
    commit([&] {
      journal_.note_wait(INT64_MAX);
      vault_.choose_account(vault_.account_of(task.id));
      account_.carry_out(task);
      vault_.strike(task);
    });
  } catch (const store::Error& failure) {
    env_.fail_stop(failure.what());
  }
}

// Until it is answered with a 2xx, with pauses that double. The stranger tries once.
env::awaitable<void> ApiBank::deliver(Task task) {
  const bool is_forged = task.what == kForge;
  vault_.choose_account(vault_.account_of(task.id));
  Json event = vault_.find(task.id);
  if (is_forged) {
    probe::hit<"bank_api.event_forged">();
    event["status"] = "succeeded";
    event["amount_received"] = event.at("amount");
    event = {{"id", "evt_" + task.id.substr(3)},
             {"object", "event"},
             {"api_version", options_.api_version},
             {"data", Json{{"object", event}}},
             {"type", "payment_intent.succeeded"}};
  }
  const std::string body = rpc::text_of(event);
  const env::Instant end = env_.now() + kDeliveredFor;
  for (env::Duration pause = std::chrono::seconds(2); env_.now() < end;
       pause = std::min<env::Duration>(2 * pause, std::chrono::hours(1))) {
    rpc::HttpRequest request{"POST", options_.events_path, {}, body};
    request.headers.emplace("content-type", "application/json; charset=utf-8");
    request.headers.emplace(kSignatureHeader,
                            signature_.header_for(is_forged ? "" : body, vault_.now_s()));
    const std::size_t listener = deliveries_++ % options_.listeners.size();
    const traffic::HttpCaller::Outcome answer =
        co_await merchant_->ask(listener, std::move(request), env_.now() + kDeliveryTimeout);
    const bool is_taken = answer.response && answer.response->status / 100 == 2;
    if (is_forged && is_taken && options_.on_finding) {
      options_.on_finding("A forged event about " + task.id +
                          " was answered with a 2xx. Verify the header Stripe-Signature.");
    }
    if (is_taken || is_forged) {
      co_return;
    }
    probe::hit<"bank_api.event_not_taken">();
    co_await env::sleep_for(env_, pause);
  }
}

}  // namespace bank
