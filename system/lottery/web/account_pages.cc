// Signing in and out, and what users do for their own safety: passwords, codes, limits and breaks.
#include <algorithm>
#include <utility>

#include "system/lottery/accounts/complaints.h"
#include "system/lottery/protocol/messages.h"
#include "system/lottery/protocol/protocol.h"
#include "system/lottery/protocol/routes.h"
#include "system/lottery/web/visit.h"
#include "system/rpc/parse.h"

namespace lottery {
namespace {

std::string complaint_in(const rpc::HttpResponse& response) {
  const rpc::Json body = rpc::try_parse(response.body);
  const bool is_the_registrys =
      response.status < 404 || response.body.find("signed in") != std::string::npos;
  return is_the_registrys && body.is_object() ? body.value("detail", "")
                                              : "Too much is going on now. Please try again.";
}

bool is_partly_done(const rpc::HttpResponse& response) {
  return response.body.find(kPartlyDone) != std::string::npos;
}

// The page that somebody wanted before signing in. A link must not lead people to another site.
std::string wanted_page(const Fields& fields) {
  const std::string next = field(fields, "next");
  const bool is_ours =
      next.starts_with('/') && !next.starts_with("//") &&
      std::ranges::all_of(next, [](char c) { return c > ' ' && c <= '~' && c != '\\'; });
  return is_ours ? next : "";
}

}  // namespace

using rpc::Json;

Website::Response Website::ask_registry(Visit* visit, std::string_view deed) {
  AccountWish wish;
  if (deed != "guard" && deed != "first-codes") {  // which follow forms that may have been refused
    const Fields& fields = visit->fields;
    wish = {field(fields, "name"), field(fields, "password"), field(fields, "new_password"),
            field(fields, "code"), field(fields, deed == "codes" ? "key" : "salt")};
  } else if (const std::string salt = field(visit->fields, "salt");
             salt.size() == kKey_bytes &&
             salt.find_first_not_of("0123456789abcdef") == std::string::npos) {
    wish.salt = salt;
  }
  return ask(visit, "POST", std::string(kAccountsPath).append(deed), rpc::encode(wish));
}

bool Website::may_try_a_password(const Visit& visit) {
  return sign_ins_.take(visitor_address(visit.request, options_.proxies), env_.now());
}

Website::Response Website::sign_in(Visit* visit, std::string deed) {
  visit->refusal = kTooManySignIns;
  const std::string next = wanted_page(visit->fields);
  const std::string numbers = number_in(field(visit->fields, "numbers")).substr(0, kDigits);
  if (may_try_a_password(*visit)) {
    const rpc::HttpResponse outcome = co_await ask_registry(visit, deed);
    if (outcome.status == 200) {
      const std::string login = rpc::decode_known<AccountView>(outcome.body).login;
      rpc::HttpResponse response =
          go_to(deed == "sign-up" ? with_parameter(with_number("/welcome", numbers), "next", next)
                : next.empty()    ? with_number("/", numbers)
                                  : next);
      if (deed == "recover") {
        signed_out_(login.substr(0, login.find('.')));
        response = go_to("/security", "You have a new password, and no second factor.", News::good);
      }
      response.headers.emplace("set-cookie", login_cookie(*visit, login));
      co_return response;
    }
    if (is_partly_done(outcome)) {
      signed_out_(plain_name(field(visit->fields, "name")));
    }
    visit->refusal = complaint_in(outcome);
  }
  Json view{
      {"page", deed == "recover" ? "recover" : "sign_in"}, {"next", next}, {"numbers", numbers}};
  co_return page(*visit, std::move(view));
}

Website::Response Website::welcome(Visit* visit) {
  const std::string wanted = wanted_page(visit->fields);
  const std::string next =
      !wanted.empty()
          ? wanted
          : with_number("/", number_in(field(visit->fields, "number")).substr(0, kDigits));
  const rpc::HttpResponse first = co_await ask_registry(visit, "first-codes");
  if (first.status >= 429) {
    co_return busy(*visit);
  }
  const auto account =
      first.status == 200 ? rpc::decode_known<AccountView>(first.body) : AccountView();
  if (account.codes.empty()) {
    co_return go_to(next, account.codes_left > 0
                              ? ""
                              : "Recovery codes are under Security, in your account. Make new "
                                "ones there if you have not kept any.");
  }
  Json view{{"page", "codes"}, {"codes", account.codes}, {"next", next}};
  co_return page(*visit, std::move(view));
}

Website::Response Website::sign_out(Visit* visit, std::string deed) {
  if (!visit->user.empty()) {
    const rpc::HttpResponse outcome = co_await ask_registry(visit, deed);
    const bool has_ended = outcome.status == 401;  // since it was recognised
    if (has_ended && deed != "sign-out") {
      co_return go_to("/sign-in");
    }
    if (outcome.status != 200 && !has_ended) {
      co_return problem(*visit, 503, "You are still signed in. Please sign out again");
    }
    signed_out_(visit->user);
  }
  rpc::HttpResponse response =
      go_to("/", deed == "sign-out" ? "" : "You are signed out in all browsers.", News::good);
  response.headers.emplace("set-cookie", cookie(*visit, session_cookie_, ""));
  co_return response;
}

Website::Response Website::security(Visit* visit) {
  const rpc::HttpResponse guard = co_await ask_registry(visit, "guard");
  if (guard.status != 200) {
    co_return busy(*visit);
  }
  Json view{{"page", "security"}, {"guard", rpc::parse(guard.body)}};
  co_return page(*visit, std::move(view));
}

Website::Response Website::secure(Visit* visit, std::string deed) {
  if (deed != "password" && deed != "codes" && deed != "factor" && deed != "no-factor") {
    co_return problem(*visit, 404, "There is nothing here");
  }
  if (!may_try_a_password(*visit)) {
    visit->refusal = kTooManySignIns;
    co_return co_await security(visit);
  }
  const rpc::HttpResponse outcome = co_await ask_registry(visit, deed);
  if (outcome.status != 200) {
    if (is_partly_done(outcome)) {
      signed_out_(visit->user);
    }
    visit->refusal = complaint_in(outcome);
    co_return co_await security(visit);
  }
  const auto done = rpc::decode_known<AccountView>(outcome.body);
  if (deed == "codes") {
    Json view{{"page", "codes"}, {"codes", done.codes}};
    co_return page(*visit, std::move(view));
  }
  signed_out_(visit->user);
  const std::string news = deed == "password" ? "You have a new password."
                           : deed == "factor" ? "Your second factor is on."
                                              : "Your second factor is off.";
  const char* const renew = deed == "no-factor" ? "" : " Please make new recovery codes.";
  rpc::HttpResponse response =
      go_to("/security", news + " All other browsers are signed out." + renew, News::good);
  response.headers.emplace("set-cookie", login_cookie(*visit, done.login));
  co_return response;
}

Website::Response Website::limits(Visit* visit) {
  Json conduct = co_await look(visit, "/v1/standing");
  if (!conduct.is_object()) {
    co_return busy(*visit);
  }
  Json view{{"page", "limits"}, {"conduct", std::move(conduct)}};
  co_return page(*visit, std::move(view));
}

// The page that follows says what holds. A break has a key for each form and content. A limit has a
// new key each time: setting it twice does no harm, and an old form must cancel a rise as well.
Website::Response Website::restrain(Visit* visit, std::string path) {
  const std::int64_t days = std::atoll(field(visit->fields, "days").substr(0, 9).c_str());
  const std::string typed = field(visit->fields, "amount");
  const std::optional<std::int64_t> amount =
      typed.empty() ? kNoLimit : amount_in(typed, options_.currency);
  if (!amount || (path == "/breaks" && field(visit->fields, "sure").empty())) {
    visit->refusal = !amount ? kHowToWriteAmounts
                             : "Please confirm that you know that a break cannot be ended early.";
    co_return co_await limits(visit);
  }
  const std::string body =
      path == "/breaks"
          ? request_body(TakeBreak{.days = days})
          : request_body(
                SetLimit{.kind = field(visit->fields, "kind"), .days = days, .amount = *amount});
  Response asking = ask(
      visit, "POST", "/v1" + path, body,
      path == "/limits" ? new_key() : signer_.sign("key " + field(visit->fields, "key") + body));
  const rpc::HttpResponse outcome = co_await std::move(asking);
  if (is_unanswered(outcome)) {
    co_return no_answer(*visit);
  }
  if (outcome.status >= 300) {
    note_refusal(visit, outcome);
    co_return co_await limits(visit);
  }
  const bool waits = path == "/limits" && rpc::decode_known<Limit>(outcome.body).next_from_us != 0;
  co_return go_to("/limits",
                  path == "/breaks" ? "Your break has begun."
                  : waits           ? "Your higher limit holds in 24 hours."
                                    : "Your limit holds from now on.",
                  News::good);
}

}  // namespace lottery
