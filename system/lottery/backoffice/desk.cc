#include "system/lottery/backoffice/desk.h"

#include <algorithm>
#include <charconv>
#include <iterator>
#include <utility>

#include "system/lottery/accounts/guard.h"
#include "system/lottery/protocol/events.h"
#include "system/lottery/protocol/routes.h"
#include "system/lottery/protocol/sha256.h"
#include "system/lottery/web/forms.h"
#include "system/probe/probe.h"
#include "system/rpc/event.h"
#include "system/rpc/parse.h"

namespace lottery {
namespace {

rpc::HttpResponse desk_error(int status, const char* word, std::string detail) {
  return rpc::json_response(status, rpc::encode(ErrorView{word, std::move(detail)}));
}

rpc::HttpResponse passed_on(const env::Result<LedgerReply>& reply) {
  return reply ? rpc::json_response(reply->status, reply->body)
               : unavailable_response(reply.error(),
                                      "The ledger has not answered. Please try again.");
}

rpc::HttpResponse ledger_is_silent() {
  return desk_error(503, "unavailable", "The ledger has not answered. Please try again.");
}

rpc::HttpResponse lacks_a_reason() {
  return desk_error(400, "bad_request", "Expected a reason of 1 to 200 bytes.");
}

// The ledger refuses a name or a reason that is empty, but not one of spaces.
bool is_signed_with_blanks(const std::string& text) {
  const rpc::Json body = rpc::try_parse(text);
  const auto is_blank = [&body](const char* member) {
    const rpc::Json given = body.value(member, rpc::Json());
    const std::string words = given.is_string() ? given.get<std::string>() : "";
    return !words.empty() && words.find_first_not_of(" \t\r\n") == std::string::npos;
  };
  return body.is_object() && (is_blank("staff") || is_blank("reason"));
}

}  // namespace

Desk::Desk(env::Env& env, const LedgerMembers& ledger, PaymentProvider* provider,
           std::function<PaymentHealth()> health, std::string secret)
    : env_(env),
      ledger_(env, ledger),
      provider_(provider),
      health_(std::move(health)),
      secret_(std::move(secret)),
      reconciliation_(env, ledger_, provider),
      aside_(env),
      server_(rpc::serve_http(env, kDeskPort, [this](rpc::HttpRequest request) {
        return handle(std::move(request));
      })) {
  if (provider_ != nullptr) {
    aside_.spawn(close_payment_pages());  // the desk that has stopped sales may have failed
  }
}

env::awaitable<void> Desk::drain(env::Instant deadline) {
  co_await server_->drain(deadline);
  aside_.cancel();
}

env::awaitable<rpc::HttpResponse> Desk::handle(rpc::HttpRequest request) {
  constexpr std::string_view kMoney = "/money/";
  const std::string asked = request.method + " " + request.target;
  if (constexpr std::string_view kMatters = "GET /matters?skip="; asked.starts_with(kMatters)) {
    std::int64_t skip = 0;
    std::from_chars(asked.data() + kMatters.size(), asked.data() + asked.size(), skip);
    co_return passed_on(co_await ledger_.matters(skip));
  }
  if (request.method == "GET" && request.target.starts_with(kMoney)) {
    std::string reference = request.target.substr(kMoney.size());
    co_return co_await trail_of(std::move(reference));
  }
  if (constexpr std::string_view kCustomers = "GET /customers/"; asked.starts_with(kCustomers)) {
    std::string name = asked.substr(kCustomers.size());
    co_return co_await customer(std::move(name));
  }
  if (is_signed_with_blanks(request.body)) {
    co_return desk_error(400, "bad_request", "Please give a name and a reason, in words.");
  }
  std::optional<Command> command;
  std::optional<Correction> correction;
  std::optional<AccountReset> resetting;
  try {
    if (asked == "POST /correct") {
      correction = rpc::decode<Correction>(request.body);
    } else if (asked == "POST /reset") {
      resetting = rpc::decode<AccountReset>(request.body);
    } else if (request.method == "POST") {
      command = staff_command_at(request.target, request.body);
    }
  } catch (const rpc::CodecError& error) {
    co_return desk_error(400, "bad_request", error.what());
  }
  if (correction) {
    co_return co_await correct(std::move(*correction));
  }
  if (resetting) {
    std::string key = request.header(kKeyHeader);
    co_return co_await reset(std::move(*resetting), std::move(key));
  }
  if (!command) {
    co_return desk_error(404, "no_such_route", "There is nothing at this path for this method.");
  }
  co_return co_await carry_out(std::move(*command));
}

env::awaitable<rpc::HttpResponse> Desk::carry_out(Command command) {
  if (auto* payout = std::get_if<ReturnPayout>(&command)) {
    co_return co_await return_payout(std::move(*payout));
  }
  if (const auto* mark = std::get_if<MarkAccount>(&command);
      mark != nullptr && mark->mark == "blocked" && mark->value == "yes") {
    std::string customer = mark->customer;
    const env::Result<LedgerReply> reply =
        co_await ledger_.restrain(std::move(command), std::move(customer));
    co_return passed_on(reply);
  }
  const auto* const settling = std::get_if<SettleStray>(&command);
  const auto* const confirming = std::get_if<ConfirmRestore>(&command);
  if (settling == nullptr && confirming == nullptr) {
    const env::Result<LedgerReply> reply = co_await ledger_.propose(command);
    if (reply && reply->status == 200) {
      co_await follow_up(std::move(command), reply->body);
    }
    co_return passed_on(reply);
  }
  // These move money before the ledger sees their signature.
  if (settling != nullptr ? !is_signed(settling->staff, settling->reason)
                          : !is_signed(confirming->staff, confirming->reason)) {
    co_return lacks_a_reason();
  }
  env::awaitable<Reply> work = settling != nullptr ? reconciliation_.settle(*settling)
                                                   : reconciliation_.confirm(*confirming);
  const Reply reply = co_await std::move(work);
  if (settling != nullptr && reply.status == 200 &&
      rpc::decode_known<SettledStray>(reply.body).customer != settling->customer) {
    co_return desk_error(
        409, "conflict",
        "This was settled before, with another balance. Correct the balances instead.");
  }
  co_return rpc::json_response(reply.status, reply.body);
}

env::awaitable<rpc::HttpResponse> Desk::tell_about_the_provider(std::string path) {
  if (path == kProviderHealthPath) {
    int status = 404;
    if (provider_ != nullptr) {
      const bool answers = co_await provider_->answers();
      status = answers ? 200 : 503;
    }
    co_return rpc::json_response(status, rpc::encode(health_()));
  }
  std::optional<RecordsView> held = RecordsView();
  if (provider_ != nullptr) {
    held = co_await provider_->records();
  }
  co_return held ? rpc::json_response(200, rpc::encode(*held))
                 : desk_error(503, "unavailable", "The provider has not answered.");
}

env::awaitable<rpc::HttpResponse> Desk::answer(rpc::HttpRequest request) {
  if (!request.target.starts_with(kStaffPath)) {
    co_return co_await tell_about_the_provider(std::move(request.target));
  }
  request.target.erase(0, kStaffPath.size() - 1);
  StaffAsked asked{request.header(kUserHeader), request.target};
  std::optional<rpc::HttpResponse> response = co_await refusal_of(&request);
  if (!response) {
    response = co_await handle(std::move(request));
  }
  asked.status = response->status;
  env_.emit(asked);
  co_return std::move(*response);
}

env::awaitable<std::optional<rpc::HttpResponse>> Desk::refusal_of(rpc::HttpRequest* request) {
  const std::string staff = request->header(kUserHeader);
  Freshness linear{std::string(kLinear), 0};
  const env::Result<LedgerReply> known = co_await ledger_.conduct(staff, std::move(linear));
  if (!known || known->status != 200) {
    co_return passed_on(known);
  }
  const StandingView own = rpc::decode_known<ConductView>(known->body).standing;
  const std::string& role = own.role;
  const bool is_small =
      request->method == "GET" || request->target == "/refund" || request->target == "/mark";
  if (staff.empty() || role.empty() || (role != "manager" && !is_small)) {
    co_return desk_error(403, "forbidden", "Your role does not allow this.");
  }
  if (!own.blocked.empty()) {
    co_return desk_error(403, "forbidden", "Your account is blocked.");
  }
  if (request->method == "GET") {
    co_return std::nullopt;
  }
  rpc::Json body = rpc::try_parse(request->body);
  if (!body.is_object()) {
    co_return desk_error(400, "bad_request", "Expected a JSON object.");
  }
  bool is_for_operators = body.value("mark", rpc::Json()) == "role" ||
                          body.value("rule", rpc::Json()) == "day_s" ||
                          request->target == "/confirm-restore";
  // Else a manager could act in the name of a colleague.
  if (const rpc::Json name = body.value("customer", rpc::Json());
      request->target == "/reset" && name.is_string()) {
    std::string customer = name.get<std::string>();
    const std::optional<StandingView> other = co_await standing_of(std::move(customer));
    if (!other) {
      co_return ledger_is_silent();
    }
    is_for_operators = !other->role.empty();
  }
  if (is_for_operators) {
    co_return desk_error(403, "forbidden", "Only operators may change this.");
  }
  bool is_own = body.value("customer", rpc::Json()) == staff;
  const rpc::Json dispute = body.value("dispute", rpc::Json());
  for (std::int64_t skip = 0; dispute.is_string(); skip += kMattersAtOnce) {
    const env::Result<LedgerReply> matters = co_await ledger_.matters(skip);
    if (!matters || matters->status != 200) {
      co_return passed_on(matters);
    }
    const std::vector<DisputeView> open = rpc::decode_known<MattersView>(matters->body).disputes;
    is_own = is_own || std::ranges::any_of(open, [&](const DisputeView& each) {
               return dispute == each.dispute && each.user == staff;
             });
    if (std::ssize(open) < kMattersAtOnce) {
      break;
    }
  }
  const char* const member = request->target == "/return" ? "payout" : "purchase";
  if (const rpc::Json reference = body.value(member, rpc::Json()); reference.is_string()) {
    std::string id = reference.get<std::string>();
    const env::Result<LedgerReply> money = co_await ledger_.money(std::move(id));
    if (!money || money->status != 200) {
      co_return passed_on(money);
    }
    is_own = is_own || rpc::decode_known<MoneyView>(money->body).user == staff;
  }
  if (is_own) {
    co_return desk_error(403, "forbidden", "This concerns yourself. Please ask a colleague.");
  }
  if (const rpc::Json name = body.value("customer", rpc::Json());
      role != "manager" && request->target == "/mark" && name.is_string()) {
    std::string customer = name.get<std::string>();
    const bool is_about_block = body.value("mark", rpc::Json()) == "blocked";
    std::optional<rpc::HttpResponse> refusal =
        co_await refusal_to_support(std::move(customer), is_about_block);
    if (refusal) {
      co_return refusal;
    }
  }
  body["staff"] = staff;
  request->body = rpc::text_of(body);
  co_return std::nullopt;
}

env::awaitable<std::optional<rpc::HttpResponse>> Desk::refusal_to_support(std::string customer,
                                                                          bool is_about_block) {
  const std::optional<StandingView> marked = co_await standing_of(std::move(customer));
  if (!marked) {
    co_return ledger_is_silent();
  }
  if (!marked->role.empty()) {
    co_return desk_error(403, "forbidden", "Only a manager may do this to one of the staff.");
  }
  if (!is_about_block || marked->blocked.empty()) {
    co_return std::nullopt;
  }
  std::string name = marked->blocked.substr(0, marked->blocked.find(':'));
  const std::optional<StandingView> blocker = co_await standing_of(std::move(name));
  if (!blocker) {
    co_return ledger_is_silent();
  }
  if (blocker->role != "support") {
    co_return desk_error(403, "forbidden", "Only a manager may change this block.");
  }
  co_return std::nullopt;
}

env::awaitable<rpc::HttpResponse> Desk::customer(std::string path) {
  const std::size_t slash = std::min(path.find('/'), path.size());
  const std::string name = percent_decoded(path.substr(0, slash));
  const std::int64_t earlier =
      std::atoll(path.substr(std::min(slash + 1, path.size()), 18).c_str());
  Freshness freshness{std::string(kLinear), 0};
  const env::Result<LedgerReply> conduct = co_await ledger_.conduct(name, freshness);
  if (!conduct || conduct->status != 200) {
    co_return passed_on(conduct);
  }
  freshness = {std::string(kSession), conduct->index};
  const std::string registrar(kRegistrar);
  const std::string note = std::string(kAccountNote) + name;
  const env::Result<LedgerReply> account = co_await ledger_.session(registrar, note, freshness);
  const env::Result<LedgerReply> balance = co_await ledger_.balance(name, freshness);
  const env::Result<LedgerReply> under_way = co_await ledger_.under_way(name, freshness);
  const env::Result<LedgerReply> history = co_await ledger_.history(name, freshness, earlier);
  for (const auto* part : {&account, &balance, &under_way, &history}) {
    if (!*part || (part != &account && (*part)->status != 200)) {
      co_return passed_on(*part);
    }
  }
  CustomerView view{account->status == 200, rpc::decode_known<BalanceView>(balance->body),
                    rpc::decode_known<ConductView>(conduct->body),
                    rpc::decode_known<PurchaseViews>(under_way->body),
                    rpc::decode_known<HistoryView>(history->body)};
  view.acts = co_await acts_of(name);
  co_return rpc::json_response(200, rpc::encode(view));
}

env::awaitable<env::Result<LedgerReply>> Desk::sign(std::string kind, std::string staff,
                                                    std::string reason, std::string act) {
  if (!is_signed(staff, reason)) {
    co_return LedgerReply{{400, lacks_a_reason().body}};
  }
  const std::string id =
      kind + "/" + std::to_string(env::to_unix_us(env_.wall_now())) + "-" + staff;
  Command note = SessionPut{std::string(kLedgerItself), id, 1, std::move(act)};
  co_return co_await ledger_.propose(std::move(note));
}

// Password and second factor stay until the code is used, so nobody is locked out by a mistake.
env::awaitable<rpc::HttpResponse> Desk::reset(AccountReset reset, std::string key) {
  env::awaitable<env::Result<LedgerReply>> signing =
      sign("reset", reset.staff, reset.reason, rpc::encode(reset));
  env::Result<LedgerReply> reply = co_await std::move(signing);
  const std::string registrar(kRegistrar);
  const std::string note = std::string(kGuardNote) + reset.customer;
  const auto code_of = [this](Guard& guard) {
    clear_recovery_codes(guard);
    return ResetCode{
        add_recovery_code(guard, hex_of(sha256("reset " + secret_ + guard.first_salt)))};
  };
  // The second try meets what the other half of a double click has stored.
  for (int tries = 0; tries < 2 && reply && (reply->status == 200 || reply->status == 409);
       ++tries) {
    const std::optional<SessionView> stored = co_await session(kRegistrar, note);
    if (!stored) {
      co_return ledger_is_silent();
    }
    Guard guard = guard_in(*stored);
    const std::vector<std::string> codes = guard.codes;
    if (const ResetCode again = code_of(guard);
        !key.empty() && guard.codes_key == key && guard.codes == codes) {
      co_return rpc::json_response(200, rpc::encode(again));
    }
    guard.codes_key = key;
    guard.first_salt = random_digits(env_);
    const ResetCode made = code_of(guard);
    Command keeping = SessionPut{registrar, note, guard.version + 1, rpc::encode(guard)};
    reply = co_await ledger_.propose(std::move(keeping));
    if (reply && reply->status == 200) {
      co_return rpc::json_response(200, rpc::encode(made));
    }
  }
  co_return passed_on(reply);
}

env::awaitable<rpc::HttpResponse> Desk::correct(Correction correction) {
  env::awaitable<env::Result<LedgerReply>> signing =
      sign("correction", correction.staff, correction.reason, rpc::encode(correction));
  env::Result<LedgerReply> reply = co_await std::move(signing);
  if (reply && reply->status == 200) {
    Command command = CorrectResult{correction.draw, correction.notice};
    reply = co_await ledger_.propose(std::move(command));
  }
  co_return passed_on(reply);
}

env::awaitable<rpc::HttpResponse> Desk::trail_of(std::string reference) {
  const env::Result<LedgerReply> reply = co_await ledger_.money(std::move(reference));
  if (!reply || reply->status != 200) {
    co_return passed_on(reply);
  }
  Trail trail{rpc::decode_known<MoneyView>(reply->body), {}};
  if (trail.money.reference.starts_with('p')) {
    Freshness as_read{std::string(kSession), reply->index};
    const env::Result<LedgerReply> ticket =
        co_await ledger_.purchase(trail.money.user, trail.money.reference, std::move(as_read));
    if (!ticket || ticket->status != 200) {
      co_return passed_on(ticket);
    }
    const auto purchase = rpc::decode_known<PurchaseView>(ticket->body);
    trail.draw = purchase.draw;
    trail.number = purchase.sku;
  }
  if (trail.money.is_refunded_by_staff) {
    trail.acts = co_await acts_of(trail.money.user);
  }
  for (std::size_t i = 0; provider_ != nullptr && i < trail.money.payments.size(); ++i) {
    PaymentView payment = trail.money.payments[i];
    std::vector<std::string> lines = co_await provider_->trail(std::move(payment));
    std::ranges::move(lines, std::back_inserter(trail.at_provider));
  }
  co_return rpc::json_response(200, rpc::encode(trail));
}

// The provider is asked after the last moment at which the payout could be sent, not before it.
env::awaitable<rpc::HttpResponse> Desk::return_payout(ReturnPayout command) {
  std::string reference = command.payout;
  const env::Result<LedgerReply> known = co_await ledger_.money(std::move(reference));
  if (!known || known->status != 200) {
    co_return passed_on(known);
  }
  MoneyView view = rpc::decode_known<MoneyView>(known->body);
  if (view.state != "PAYING" || view.payments.empty() || view.payments.front().is_wanted ||
      provider_ == nullptr) {
    co_return desk_error(409, "not_in_doubt", "This is no payout that is in doubt.");
  }
  const Standing standing = co_await provider_->look(std::move(view.payments.front()));
  if (standing.is == Standing::Is::unknown) {
    co_return desk_error(503, "unavailable", "The provider has not answered. Please try again.");
  }
  if (standing.is != Standing::Is::absent) {
    co_return desk_error(409, "paid", "The provider has made this payout: " + standing.object);
  }
  // The ledger checks this too, but by its own clocks, which may have jumped ahead.
  if (standing.as_of_s && *standing.as_of_s * 1'000'000 < view.returnable_from_us) {
    probe::hit<"desk.payout_may_be_on_its_way">();
    co_return desk_error(409, "payment_in_progress",
                         "By the provider's clock, this payout may still be on its way.");
  }
  Command returning = std::move(command);
  const env::Result<LedgerReply> reply = co_await ledger_.propose(std::move(returning));
  co_return passed_on(reply);
}

}  // namespace lottery
