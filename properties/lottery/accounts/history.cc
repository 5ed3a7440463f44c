#include "properties/lottery/accounts/history.h"

#include <algorithm>

namespace properties {

std::string AccountRequest::name() const {
  return "request " + std::to_string(request) + " (" + deed + ")";
}

const AccountRequest* AccountCase::other(
    const std::function<bool(const AccountRequest&)>& fits) const {
  const auto found = std::ranges::find_if(
      all_, [&](const AccountRequest& one) { return &one != &request && fits(one); });
  return found == all_.end() ? nullptr : &*found;
}

std::int64_t AccountCase::count(const std::function<bool(const AccountRequest&)>& fits) const {
  return std::ranges::count_if(all_, fits);
}

bool AccountCase::issues(const AccountRequest& one, Credential credential) const {
  switch (credential) {
    case Credential::login:
      return !request.login.empty() && one.answer->login == request.login;
    case Credential::password:
      return !request.password.empty() && one.new_password == request.password;
    case Credential::recovery_code:
      return std::ranges::count(one.answer->recovery_codes, request.recovery_code) != 0;
    case Credential::factor:
      break;
  }
  return one.deed == "factor";
}

bool AccountCase::revokes(const AccountRequest& one, Credential credential) const {
  const bool sets_password = one.deed == "password" || one.deed == "recover";
  const bool changes_factor = one.deed == "factor" || one.deed == "no-factor";
  switch (credential) {
    case Credential::login:
      return sets_password || changes_factor || one.deed == "sign-out-all" ||
             (one.deed == "sign-out" && one.login == request.login);
    case Credential::password:
      return sets_password && one.new_password != request.password;
    case Credential::recovery_code:
      return one.deed == "password" || one.deed == "codes" || one.deed == "factor";
    case Credential::factor:
      break;
  }
  return changes_factor || one.deed == "recover";
}

const AccountRequest* AccountCase::issuer(Credential credential) const {
  const auto found = std::find_if(all_.rbegin(), all_.rend(), [&](const AccountRequest& one) {
    return one.is_accepted() && one.answered_at <= request.asked_at && issues(one, credential);
  });
  return found == all_.rend() ? nullptr : &*found;
}

// What was obtained with a password ends with that password, even if both requests overlap.
const AccountRequest* AccountCase::revoker(Credential credential, simnet::Duration grace) const {
  const AccountRequest* const origin = issuer(credential);
  const std::string obtained_with = credential == Credential::password ? request.password
                                    : origin != nullptr                ? origin->password
                                                                       : "";
  return other([&](const AccountRequest& one) {
    const bool is_later = (origin != nullptr && origin->precedes(one)) ||
                          (one.deed == "password" && one.password == obtained_with);
    return &one != origin && is_later && one.is_accepted() && revokes(one, credential) &&
           one.answered_at + grace < request.asked_at;
  });
}

bool AccountCase::is_surely_valid(Credential credential) const {
  const AccountRequest* const origin = issuer(credential);
  return origin != nullptr &&
         other([&](const AccountRequest& one) {
           // A new password undoes what was done to the account while it was being set.
           const bool may_undo =
               (one.deed == "password" || one.deed == "recover") && !origin->precedes(one);
           return &one != origin && one.may_have_acted() && !one.precedes(*origin) &&
                  (may_undo || revokes(one, credential));
         }) == nullptr;
}

void AccountProperty::on_event(simnet::Time at, const env::EventRef& event,
                               const Evidence& evidence) {
  if (const auto* asked = event.as<lottery::AccountAsked>()) {
    requests_[asked->user].push_back({*asked, at});
  } else if (const auto* answer = event.as<lottery::AccountAnswered>()) {
    std::vector<AccountRequest>& all = requests_[answer->user];
    AccountRequest& request = all.at(static_cast<std::size_t>(answer->request));
    request.answered_at = at;
    request.answer = *answer;
    judge({all, request}, *evidence.outside);
  }
}

void AccountProperty::require(bool good, const AccountCase& it, const char* although,
                              const AccountRequest* cause) {
  const AccountRequest& request = it.request;
  expect(good, request.answered_at, [&] {
    return request.name() + " of " + request.user +
           (request.is_accepted() ? " is accepted"
                                  : " has its " + request.answer->refused + " refused") +
           ", although " + although + (cause == nullptr ? "" : " " + cause->name());
  });
}

}  // namespace properties
