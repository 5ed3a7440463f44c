#include "system/lottery/accounts/registry.h"

#include <algorithm>
#include <utility>

#include "system/lottery/accounts/answers.h"
#include "system/lottery/accounts/complaints.h"
#include "system/lottery/accounts/one_time_code.h"
#include "system/lottery/accounts/tracepoints.h"
#include "system/lottery/protocol/messages.h"
#include "system/lottery/protocol/protocol.h"
#include "system/lottery/protocol/sha256.h"
#include "system/rpc/codec.h"
#include "system/rpc/parse.h"

namespace lottery {
namespace {

using Done = Accounts::Outcome;

constexpr std::size_t kWish_bytes = 8000;
constexpr std::string_view kWithFactor = "-twice";  // at the end of a sign-in
constexpr std::string_view kFromSignUp = "-new";    // before that

rpc::HttpResponse too_many_tries() {
  return registry_error(400, "too_many",
                        "Too many wrong passwords for this name. Please wait five minutes.");
}
rpc::HttpResponse too_many_codes(std::int64_t left_s) {
  return registry_error(400, "too_many",
                        "Too many wrong codes. Please wait " + std::to_string(left_s / 60 + 1) +
                            " min, or use a recovery code.");
}

// It is the same for everybody, or proves itself.
bool needs_no_user(std::string_view target) {
  return target.starts_with("/v1/draws/") || target.starts_with("/v1/results/") ||
         target == "/v1/sales" || target == kPaymentEventsPath;
}

// People copy codes with spaces and hyphens, and in capitals.
std::string plain_code(const std::string& typed) {
  std::string code = plain_name(typed);
  std::erase_if(code, [](char c) { return c == ' ' || c == '-'; });
  return code;
}

bool names_a_customer(const rpc::HttpRequest& request) {
  const std::string deed = request.target.substr(kStaffPath.size());
  if (deed != "settle") {
    return deed == "mark" || deed == "balance" || deed == "reset";
  }
  const rpc::Json body = rpc::try_parse(request.body);
  return body.is_object() && body.value("customer", rpc::Json()) != "";
}

// A mark or a balance without an account would wait for whoever takes the name.
env::awaitable<rpc::HttpResponse> mark_existing(rpc::HttpRequest request, rpc::HttpHandler api) {
  const rpc::Json body = rpc::try_parse(request.body);
  const rpc::Json name = body.is_object() ? body.value("customer", rpc::Json()) : rpc::Json();
  std::optional<std::int64_t> version = 0;
  if (name.is_string() && complaint_about_name(name.get<std::string>()).empty()) {
    std::string customer = name.get<std::string>();
    version = co_await Accounts::version(std::move(customer), api);
  }
  if (version.value_or(0) == 0) {
    co_return version ? registry_error(404, "not_found", "There is no account with this name.")
                      : not_now();
  }
  co_return co_await api(std::move(request));
}

}  // namespace

Registry::Registry(env::Env& env, const RegistryOptions& options, Passwords& passwords)
    : env_(env),
      trusts_callers_(options.trusts_callers),
      logins_signer_(options.login_secret),
      factors_signer_(options.factor_secret),
      accounts_(passwords),
      logins_(env) {}

std::string Registry::nonce() { return random_digits(env_); }

std::int64_t Registry::now_s() const { return env::to_unix_us(env_.wall_now()) / 1'000'000; }

bool Registry::is_fresh(const std::string& login) const {
  return now_s() < std::stoll(login.substr(login.find('.') + 1)) - kSignedIn_s + kFresh_s;
}

std::string Registry::secret_of(const std::string& name, const std::string& salt) const {
  const Digest digest = sha256(factors_signer_.sign("factor " + name + " " + salt));
  return std::string(bytes_of(digest).substr(0, 20));
}

rpc::HttpResponse Registry::welcome(const Asked& asked, std::int64_t generation, bool has_factor) {
  const std::string until_s = std::to_string(now_s() + kSignedIn_s);
  std::string text = asked.wish.name + "." + until_s + "-" + nonce() + "-g";
  text.append(std::to_string(generation)).append(asked.deed == "sign-up" ? kFromSignUp : "");
  text.append(has_factor ? kWithFactor : "");
  return with_view({text + "." + logins_signer_.sign("session " + text)});
}

// Sign-ins of 0.1.0 have only the user and the time.
std::string Registry::login_in(const rpc::HttpRequest& request) const {
  const std::string cookie = request.header(kLoginHeader);
  const std::string user = request.header(kUserHeader) + ".";
  const std::string text = cookie.substr(0, std::min(cookie.rfind('.'), cookie.size()));
  if (user.find('.') + 1 != user.size() || !text.starts_with(user) ||
      text.size() == cookie.size() ||
      !logins_signer_.verify("session " + text, cookie.substr(text.size() + 1))) {
    return {};
  }
  return now_s() < std::stoll(text.substr(user.size())) ? text : "";
}

env::awaitable<rpc::HttpResponse> Registry::answer(rpc::HttpRequest request, rpc::HttpHandler api) {
  if (!request.target.starts_with('/')) {
    co_return registry_error(404, "no_such_route", "There is nothing at this path.");
  }
  const bool is_ours = request.target.starts_with(kAccountsPath);
  const std::string user = request.header(kUserHeader);
  const bool is_trusted = trusts_callers_ && !request.headers.contains(kLoginHeader);
  Asked asked{
      is_ours ? request.target.substr(kAccountsPath.size()) : "", {}, login_in(request), api};
  request.headers.erase(std::string(kLoginHeader));
  if (!is_ours && (user.empty() || is_trusted || needs_no_user(request.target))) {
    co_return co_await api(std::move(request));
  }
  if (is_ours) {
    try {
      asked.wish = rpc::decode<AccountWish>(request.body.size() <= kWish_bytes ? request.body : "");
    } catch (const rpc::CodecError&) {
      co_return refused_because("This is too long, or has characters that cannot be read.");
    }
    asked.wish.name = plain_name(asked.wish.name);
    if (asked.deed == "sign-up" || asked.deed == "sign-in" || asked.deed == "recover") {
      std::string wrong = asked.deed == "sign-up" ? complaint_about_new_name(asked.wish.name)
                                                  : complaint_about_name(asked.wish.name);
      if (!wrong.empty()) {
        co_return refused_because(std::move(wrong));
      }
      Response next = asked.deed == "sign-up"   ? sign_up(asked)
                      : asked.deed == "sign-in" ? sign_in(asked)
                                                : recover(asked);
      co_return co_await std::move(next);
    }
  }
  Logins::State state = Logins::State::ended;
  if (!asked.login.empty()) {
    state = co_await logins_.state(asked.login, api);
  }
  if (state != Logins::State::open) {
    co_return state == Logins::State::unknown ? not_now() : signed_out();
  }
  if (is_ours) {
    asked.wish.name = user;
    co_return co_await look_after(std::move(asked));
  }
  if (request.target.starts_with(kStaffPath) && !asked.login.ends_with(kWithFactor)) {
    co_return registry_error(403, "factor_needed",
                             "Staff need a second factor. Set one up under Security.");
  }
  if (request.target.starts_with(kStaffPath) && names_a_customer(request)) {
    co_return co_await mark_existing(std::move(request), std::move(api));
  }
  if (request.method == "POST" && request.target.starts_with("/v1/payouts")) {
    asked.wish.name = user;
    co_return co_await pay_out(std::move(asked), std::move(request));
  }
  if (request.target.starts_with("/v1/sessions/") &&
      request.target.substr(0, request.target.find('?')) != "/v1/sessions/cart-" + user) {
    co_return registry_error(403, "forbidden", "This is not yours.");
  }
  co_return co_await api(std::move(request));
}

Registry::Response Registry::sign_up(Asked asked) {
  const AccountWish& wish = asked.wish;
  if (std::string wrong = complaint_about_password(wish.password, wish.name); !wrong.empty()) {
    co_return refused_because(std::move(wrong));
  }
  const Done made = co_await accounts_.create(wish.name, wish.password, asked.api);
  if (made == Done::done) {
    co_await make_first_codes(asked);
  }
  if (made != Done::taken) {
    co_return made == Done::done ? welcome(asked, 0, false) : not_now();
  }
  // Also for somebody who has pressed "Create an account" twice: he has it already.
  const rpc::HttpResponse again = co_await sign_in(asked);
  co_return again.status == 400 ? refused_because("Somebody has this name already.") : again;
}

// The generation is read first. Else he who has just been locked out by a new password could get a
// sign-in of the next one.
Registry::Response Registry::sign_in(Asked asked) {
  const std::optional<std::int64_t> generation =
      co_await Logins::generation(asked.wish.name, asked.api);
  if (!generation) {
    co_return not_now();
  }
  Guard guard;
  std::int64_t version = 0;
  const rpc::HttpResponse proof = co_await prove(asked, &guard, &version);
  if (proof.status == 401) {  // read_guard() has ended the generation
    co_return co_await sign_in(std::move(asked));
  }
  if (proof.status == 200 && asked.deed == "sign-up" && guard.version == 0) {
    co_await make_first_codes(asked);
  }
  co_return proof.status == 200 ? welcome(asked, *generation, !guard.salt.empty()) : proof;
}

// The guard is read before the password: see shut_out_old_password().
Registry::Response Registry::prove(Asked asked, Guard* guard, std::int64_t* version) {
  const AccountWish& wish = asked.wish;
  if (!attempts_.may_try(wish.name, env_.now())) {
    co_return too_many_tries();
  }
  const rpc::HttpResponse read = co_await read_guard(asked, guard);
  if (read.status == 401) {
    co_return read;
  }
  const Done checked = co_await accounts_.check(wish.name, wish.password, asked.api, version);
  if (checked == Done::refused) {
    probe::tracepoint(ProofJudged{wish.name, false});
    attempts_.note(wish.name, false, env_.now());
    co_return refused_because("Name and password do not fit together.");
  }
  if (checked != Done::done || read.status != 200) {
    co_return not_now();
  }
  follow_password(*guard, *version);
  if (!attempts_.may_try(wish.name, env_.now())) {  // many may have tried at once
    co_return too_many_tries();
  }
  if (now_s() < guard->locked_until_s) {
    co_return too_many_codes(guard->locked_until_s - now_s());
  }
  const bool is_right = guard->salt.empty() || takes_code(wish, *guard);
  // Nobody learns whether a code was right until it is counted, so tries at once gain nothing.
  if (!guard->salt.empty() && !wish.code.empty()) {
    count_code(*guard, is_right);
    const Done kept = co_await keep(asked, *guard);
    if (kept != Done::done) {
      co_return not_now();
    }
    ++guard->version;
  }
  probe::tracepoint(ProofJudged{wish.name, is_right});
  attempts_.note(wish.name, is_right, env_.now());
  co_return is_right
      ? with_view({})
      : refused_because("Please enter the code that your app shows now. Each code works once.");
}

// Each wrong code beyond the allowed ones doubles the wait, which leaves about 26 guesses a year.
void Registry::count_code(Guard& guard, bool is_right) const {
  guard.wrong_codes = is_right ? 0 : guard.wrong_codes + 1;
  const std::int64_t beyond = std::min<std::int64_t>(guard.wrong_codes - Attempts::kWrong, 20);
  guard.locked_until_s = beyond < 0 ? 0 : now_s() + (Attempts::kWait.get().count() << beyond);
}

bool Registry::takes_code(const AccountWish& wish, Guard& guard) const {
  const std::int64_t now = now_s() / kCodeStep_s;
  for (std::int64_t step = std::max(now - 1, guard.used_step + 1); step <= now + 1; ++step) {
    if (one_time_code(secret_of(wish.name, guard.salt), step) == plain_code(wish.code)) {
      guard.used_step = step;
      return true;
    }
  }
  return false;
}

// A code has 80 random bits, so tries need not be counted, and nobody can lock its owner out.
Registry::Response Registry::recover(Asked asked) {
  const AccountWish& wish = asked.wish;
  if (std::string wrong = complaint_about_password(wish.new_password, wish.name); !wrong.empty()) {
    co_return refused_because(std::move(wrong));
  }
  // In this order, or a repeat of this request that is held up could replace a later password.
  const std::optional<StoredPassword> old = co_await Accounts::password(wish.name, asked.api);
  std::optional<Guard> guard = co_await Accounts::guard(wish.name, asked.api);
  if (!old || !guard) {
    co_return not_now();
  }
  // The code is first bound to this password, and used up last. So of those who use it at once only
  // one sets a password, and he can try again when something fails.
  const std::string bound =
      factors_signer_.sign("recovery " + plain_code(wish.code) + " " + wish.new_password);
  const auto unused = std::ranges::find(guard->codes, hex_of(sha256(plain_code(wish.code))));
  if (unused != guard->codes.end()) {
    *unused = bound;
  }
  if (std::ranges::count(guard->codes, bound) == 0 || !are_codes_valid(*guard, *old)) {
    co_return refused_because("Name and code do not fit together. Each code works once.");
  }
  StoredPassword next{old->version + 1, {}};
  next.hash = co_await accounts_.hash(wish.new_password);
  Done done = next.hash.empty() ? Done::unavailable : Done::done;
  if (done == Done::done) {
    follow_password(*guard, old->version);
    extend_codes_to(*guard, next);
    guard->next_password = next.version;
    guard->next_salt.clear();
    done = co_await keep(asked, *guard);
  }
  if (done == Done::done) {
    done = co_await Accounts::store(wish.name, next, asked.api);
  }
  if (done != Done::done) {
    co_return refused_because(
        "That has not worked. Please try again, with the same code and the same new password.");
  }
  probe::tracepoint(ProofJudged{wish.name, true});
  attempts_.note(wish.name, true, env_.now());
  std::erase(guard->codes, bound);
  guard->salt.clear();
  co_return co_await shut_out_old_password(std::move(asked), next.version, std::move(*guard));
}

// Whoever replaces the password after it is read here ends the new sign-in, too.
Registry::Response Registry::begin_anew(Asked asked, std::int64_t version, bool has_factor) {
  const std::optional<std::int64_t> generation =
      co_await logins_.end_all(asked.wish.name, asked.api);
  if (!generation) {
    co_return registry_error(503, "unavailable",
                             "That has worked, but other browsers may still be signed "
                             "in. Please sign out everywhere.");
  }
  const std::optional<std::int64_t> latest = co_await Accounts::version(asked.wish.name, asked.api);
  co_return latest == version
      ? welcome(asked, *generation, has_factor)
      : registry_error(401, kPartlyDone, "That has worked. Please sign in again.");
}

// Until the password was replaced, a thief could still use it to make recovery codes, to change the
// second factor or to name an account for payouts. Those codes are void already (guard.h), and the
// rest is undone. The write also fails each request that has proved the old password and has yet to
// store the guard.
Registry::Response Registry::shut_out_old_password(Asked asked, std::int64_t version,
                                                   Guard wanted) {
  constexpr int kTries = 3;
  // First, because the guard no longer shows afterwards that anything is left to do.
  const std::optional<std::int64_t> ended = co_await logins_.end_all(asked.wish.name, asked.api);
  Done stored = Done::unavailable;
  for (int tries = 0; ended && tries < kTries && stored != Done::done; ++tries) {
    std::optional<Guard> guard = co_await Accounts::guard(asked.wish.name, asked.api);
    if (guard) {
      follow_password(*guard, version);
      guard->salt = wanted.salt;
      guard->destinations.clear();
      count_code(*guard, true);
      guard->used_step = std::max(guard->used_step, wanted.used_step);
      std::erase_if(guard->codes, [&wanted](const std::string& code) {
        return std::ranges::count(wanted.codes, code) == 0;
      });
      stored = co_await keep(asked, *guard);
    }
  }
  const rpc::HttpResponse outcome = co_await begin_anew(asked, version, !wanted.salt.empty());
  co_return stored == Done::done
      ? outcome
      : registry_error(400, kPartlyDone,
                       asked.deed == "recover"
                           ? "That has worked only in part. Please try again, with the same code "
                             "and the same new password."
                           : "You have a new password, but earlier recovery codes and sign-ins may "
                             "still work. Please change it once more.");
}

// The server that has replaced the password may have failed before it could shut the old one out.
// Then this request does that, which also ends its own sign-in: it may be the thief's.
Registry::Response Registry::read_guard(Asked asked, Guard* guard) {
  const std::optional<Guard> stored = co_await Accounts::guard(asked.wish.name, asked.api);
  std::optional<std::int64_t> version = 0;
  if (stored && stored->next_password != 0) {
    version = co_await Accounts::version(asked.wish.name, asked.api);
  }
  if (!stored || !version) {
    co_return not_now();
  }
  *guard = *stored;
  if (guard->next_password == 0 || *version < guard->next_password) {
    co_return with_view({});
  }
  const std::optional<std::int64_t> ended = co_await logins_.end_all(asked.wish.name, asked.api);
  if (!ended) {
    co_return not_now();
  }
  follow_password(*guard, *version);
  const Done kept = co_await keep(asked, *guard);
  co_return kept == Done::done ? signed_out() : not_now();
}

Registry::Response Registry::look_after(Asked asked) {
  const std::string& name = asked.wish.name;
  if (asked.deed == "who") {
    co_return with_view({});
  }
  if (asked.deed == "sign-out") {
    const bool has_ended = co_await logins_.end(asked.login, asked.api);
    co_return has_ended ? with_view({}) : not_now();
  }
  if (asked.deed == "sign-out-all") {
    const std::optional<std::int64_t> generation = co_await logins_.end_all(name, asked.api);
    co_return generation ? with_view({}) : not_now();
  }
  if (asked.deed == "first-codes") {
    const bool may_see = asked.login.find(kFromSignUp, name.size()) != std::string::npos;
    if (!may_see || !is_fresh(asked.login)) {
      co_return with_view({});
    }
    co_return co_await show_first_codes(std::move(asked));
  }
  if (asked.deed == "guard") {
    Guard guard;
    const rpc::HttpResponse read = co_await read_guard(asked, &guard);
    if (read.status != 200) {
      co_return read;
    }
    // The offer of a refused form is in the user's app already. That of a factor in use is secret.
    const bool is_renewed = guard.salt.empty() && !asked.wish.salt.empty();
    const std::string salt = is_renewed ? asked.wish.salt : nonce();
    co_return with_view({"",
                         !guard.salt.empty(),
                         std::ssize(guard.codes),
                         {},
                         salt,
                         base32_of(secret_of(name, salt))});
  }
  if (asked.deed == "password" || asked.deed == "codes" || asked.deed == "factor" ||
      asked.deed == "no-factor") {
    co_return co_await change(std::move(asked));
  }
  co_return registry_error(404, "no_such_route", "There is nothing at this path.");
}

Registry::Response Registry::change(Asked asked) {
  const AccountWish& wish = asked.wish;
  if (std::string wrong = complaint_about_password(wish.new_password, wish.name);
      asked.deed == "password" && !wrong.empty()) {
    co_return refused_because(std::move(wrong));
  }
  Guard guard;
  std::int64_t version = 0;
  const rpc::HttpResponse proof = co_await prove(asked, &guard, &version);
  if (proof.status != 200) {
    co_return proof;
  }
  if (asked.deed == "codes") {
    co_return co_await renew_codes(std::move(asked), std::move(guard), version);
  }
  if (asked.deed != "no-factor") {
    clear_recovery_codes(guard);  // a thief who knew the password may have made them
  }
  if (asked.deed == "password") {
    guard.next_password = version + 1;
    guard.next_salt = guard.salt;
  } else if (asked.deed == "no-factor") {
    guard.salt.clear();
  } else if (asked.deed == "factor") {
    guard.salt = wish.salt;
    guard.used_step = 0;
    if (wish.salt.size() != 32 || !takes_code(wish, guard)) {
      co_return refused_because(
          "This is not the code for this key. Please add the key to your app again.");
    }
  }
  const Done stored = co_await keep(asked, guard);
  if (stored == Done::done && asked.deed == "password") {
    const Done changed =
        co_await accounts_.change(wish.name, wish.new_password, version, asked.api);
    if (changed != Done::done) {
      co_return not_now();
    }
    co_return co_await shut_out_old_password(std::move(asked), version + 1, std::move(guard));
  }
  if (stored != Done::done) {
    co_return not_now();
  }
  co_return co_await begin_anew(std::move(asked), version, !guard.salt.empty());
}

}  // namespace lottery
