// Which sign-ins, passwords and codes the website accepts.
//
// Oracle: what the holders of accounts have sent and got (history.h). Blind: what follows from a
// request without an answer; a sign-in that has ended, for as long as a server that cannot reach
// the ledger may believe it; times, once a fault has struck a clock.
//
// These properties accept a lockout at any time, and an ended sign-in for
// `accounts.trust_in_silence_s`. S78 and S79 judge both exactly.
#include "properties/lottery/accounts/history.h"
#include "system/probe/threshold.h"

namespace properties {
namespace {

std::chrono::seconds seconds_of(const char* threshold) {
  return std::chrono::seconds(probe::thresholds().at(threshold).value);
}

// The steps of RFC 6238 in which a request was sent and answered.
std::pair<std::int64_t, std::int64_t> steps_of(const AccountRequest& request,
                                               const Outside& outside) {
  constexpr std::int64_t kStep_us = 30'000'000;
  const auto took =
      std::chrono::ceil<std::chrono::microseconds>(request.answered_at - request.asked_at);
  return {(outside.true_time_us() - took.count()) / kStep_us, outside.true_time_us() / kStep_us};
}

// Whether the request had to bring a code, and has one that follows from the right key.
bool uses_the_factor(const AccountCase& it) {
  return it.is_surely_valid(Credential::factor) &&
         it.issuer(Credential::factor)->factor == it.request.factor;
}

bool is_wrong_code(const AccountRequest& one) {
  return one.answer && one.answer->refused == "one-time code" && !one.factor.empty() &&
         one.deed != "factor";
}

// The last of so many wrong codes in a row that no server may try another yet; else null.
const AccountRequest* locking_guess(const AccountCase& it) {
  const auto is_in_the_row = [&](const AccountRequest& guess) {
    return is_wrong_code(guess) && guess.precedes(it.request) &&
           it.other([&](const AccountRequest& one) {
             return one.may_have_acted() && !one.precedes(guess) &&
                    (!one.password.empty() || one.deed == "recover");
           }) == nullptr;
  };
  const auto wait = seconds_of("accounts.lockout_s") - std::chrono::seconds(1);
  const bool are_too_many =
      it.count(is_in_the_row) >= probe::thresholds().at("accounts.wrong_passwords").value;
  return it.other([&](const AccountRequest& guess) {
    return are_too_many && is_in_the_row(guess) && it.request.answered_at < guess.asked_at + wait;
  });
}

}  // namespace

// S54: what was never valid, has run out or was revoked is refused. A password is replaced once at
// most, and while a second factor is on, a password alone is not enough.
class RevokedIsRefused final : public AccountProperty {
 private:
  void judge(const AccountCase& it, const Outside& outside) override {
    const AccountRequest& request = it.request;
    if (!request.is_accepted() || request.deed == "sign-out") {  // which succeeds for anybody
      return;
    }
    if (request.deed == "recover") {
      const AccountRequest* const revoker = it.revoker(Credential::recovery_code);
      require(revoker == nullptr, it, "its recovery code was made void by", revoker);
    } else if (request.deed != "sign-in" && request.deed != "sign-up") {
      const int slowest = outside.has_struck(faults::Kind::clock_drift) ? 2 : 1;
      const AccountRequest* const revoker =
          it.revoker(Credential::login, slowest * seconds_of("accounts.trust_in_silence_s"));
      // A server by whose clock a sign-in has run out confirms a sign-out without storing it.
      const bool may_be_unstored =
          revoker != nullptr && revoker->deed == "sign-out" && outside.clocks_may_be_wrong();
      require(revoker == nullptr || may_be_unstored, it, "its sign-in was ended by", revoker);
      const AccountRequest* const issuer = it.issuer(Credential::login);
      require(issuer != nullptr &&
                  (outside.clocks_may_be_wrong() ||
                   request.asked_at < issuer->answered_at + seconds_of("accounts.signed_in_s")),
              it, "it has no sign-in, or one that has run out");
    }
    if (request.password.empty()) {
      return;
    }
    const AccountRequest* const revoker =
        request.deed != "password" ? nullptr : it.other([&](const AccountRequest& one) {
          return one.deed == "password" && one.is_accepted() && one.password == request.password &&
                 one.new_password != request.new_password;
        });
    for (const AccountRequest* const one : {revoker, it.revoker(Credential::password)}) {
      require(one == nullptr, it, "its password was replaced by", one);
    }
    require(it.count([&](const AccountRequest& one) {
      return one.may_have_acted() && one.new_password == request.password;
    }) > 0,
            it, "its password was never set");
    require(request.deed == "factor"
                ? !request.factor.empty()
                : !it.is_surely_valid(Credential::factor) || uses_the_factor(it),
            it, "it lacks the code of the second factor");
  }
};

// S55: a code of a second factor works once, and only near its time. A recovery code sets one
// password.
class CodeWorksOnce final : public AccountProperty {
 private:
  void judge(const AccountCase& it, const Outside& outside) override {
    const AccountRequest& request = it.request;
    if (is_wrong_code(request) && !outside.clocks_may_be_wrong()) {
      const AccountRequest* const guess = locking_guess(it);
      require(guess == nullptr, it, "no code may be tried so soon after", guess);
    }
    if (!request.is_accepted()) {
      return;
    }
    if (request.deed == "recover") {
      const AccountRequest* const first = it.other([&](const AccountRequest& one) {
        return one.is_accepted() && one.recovery_code == request.recovery_code &&
               (one.precedes(request) || one.new_password != request.new_password);
      });
      require(first == nullptr, it, "its recovery code was used by", first);
    } else if (uses_the_factor(it)) {
      const AccountRequest* const issuer = it.issuer(Credential::factor);
      const AccountRequest* const first = it.other([&](const AccountRequest& one) {
        return one.is_accepted() && one.factor == request.factor &&
               one.code_step == request.code_step &&
               (&one == issuer ||
                (issuer->precedes(one) && (request.deed != "no-factor" || one.precedes(request))));
      });
      require(first == nullptr, it, "its one-time code was used by", first);
      const auto [sent, answered] = steps_of(request, outside);
      require(outside.clocks_may_be_wrong() ||
                  (request.code_step >= sent - 1 && request.code_step <= answered + 1),
              it, "its one-time code is for another time");
    }
  }
};

// S57: the other direction, without which a website that refuses everybody would pass.
class ValidIsAccepted final : public AccountProperty {
 private:
  void judge(const AccountCase& it, const Outside& outside) override {
    const AccountRequest& request = it.request;
    const std::string& refused = request.answer->refused;
    if (refused == "sign-in" && !outside.clocks_may_be_wrong()) {
      const AccountRequest* const issuer = it.issuer(Credential::login);
      const auto lasts = seconds_of("accounts.signed_in_s") - std::chrono::seconds(1);
      require(
          !it.is_surely_valid(Credential::login) || request.answered_at >= issuer->asked_at + lasts,
          it, "nothing has ended it since", issuer);
    } else if (refused == "password") {
      require(!it.is_surely_valid(Credential::password), it, "it was set by",
              it.issuer(Credential::password));
    } else if (refused == "recovery code") {
      const bool may_be_used = it.other([&](const AccountRequest& one) {
        return one.may_have_acted() && one.recovery_code == request.recovery_code;
      }) != nullptr;
      require(may_be_used || !it.is_surely_valid(Credential::recovery_code), it,
              "it is unused since", it.issuer(Credential::recovery_code));
    } else if (refused == "one-time code") {
      const auto [sent, answered] = steps_of(request, outside);
      const bool is_fresh = !outside.clocks_may_be_wrong() && request.code_step >= answered - 1 &&
                            request.code_step <= sent + 1 &&
                            it.other([&](const AccountRequest& one) {
                              return one.code_step >= request.code_step;
                            }) == nullptr;
      const bool never_had_one = it.other([](const AccountRequest& one) {
        return one.deed == "factor" && one.may_have_acted();
      }) == nullptr;
      require(request.deed == "factor" ? !(never_had_one && is_fresh)
                                       : !never_had_one && !(is_fresh && uses_the_factor(it)),
              it, "it is right, or none is needed");
    } else if (refused == "attempt") {
      const std::int64_t failures = it.count(
          [](const AccountRequest& one) { return !one.password.empty() && !one.is_accepted(); });
      require(failures > probe::thresholds().at("accounts.wrong_passwords").value, it,
              "too few attempts have failed for a lockout");
    }
  }
};

template Checker make_property<RevokedIsRefused>(const SharedEvidence&);
template Checker make_property<CodeWorksOnce>(const SharedEvidence&);
template Checker make_property<ValidIsAccepted>(const SharedEvidence&);

}  // namespace properties
