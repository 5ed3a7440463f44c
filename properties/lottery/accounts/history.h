// The requests about each account and their answers, as its holder saw them, and what follows from
// them for a credential: a sign-in, a password, a recovery code or a second factor.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/player_events.h"

namespace properties {

struct AccountRequest : lottery::AccountAsked {
  simnet::Time asked_at;
  simnet::Time answered_at = simnet::Time::max();
  std::optional<lottery::AccountAnswered> answer = {};

  bool is_accepted() const { return answer && answer->refused.empty(); }
  bool may_have_acted() const { return !answer || is_accepted(); }
  bool precedes(const AccountRequest& later) const { return answered_at < later.asked_at; }
  std::string name() const;  // "request 7 (sign-in)"
};

enum class Credential : std::uint8_t { login, password, recovery_code, factor };

// Questions about the credentials of one request, which has just been answered.
class AccountCase {
 public:
  AccountCase(const std::vector<AccountRequest>& all, const AccountRequest& request)
      : request(request), all_(all) {}

  // The first other request of the account that fits; null: there is none.
  const AccountRequest* other(const std::function<bool(const AccountRequest&)>& fits) const;
  std::int64_t count(const std::function<bool(const AccountRequest&)>& fits) const;

  // The accepted request that gave the credential. For a second factor: the latest that turned one
  // on before this request, whichever code this one has.
  const AccountRequest* issuer(Credential credential) const;
  // A request that revoked it, and was confirmed more than `grace` before this one was sent.
  const AccountRequest* revoker(Credential credential, simnet::Duration grace = {}) const;
  // Whether it was valid during all of this request, whatever came of those without an answer.
  bool is_surely_valid(Credential credential) const;

  const AccountRequest& request;

 private:
  bool issues(const AccountRequest& one, Credential credential) const;
  bool revokes(const AccountRequest& one, Credential credential) const;

  const std::vector<AccountRequest>& all_;
};

// The base class of the properties that judge each answer about an account.
class AccountProperty : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) final;

 protected:
  virtual void judge(const AccountCase& it, const Outside& outside) = 0;
  // One check. `although` ends the sentence "... is accepted, although", and the name of `cause`
  // follows.
  void require(bool good, const AccountCase& it, const char* although,
               const AccountRequest* cause = nullptr);

 private:
  std::map<std::string, std::vector<AccountRequest>> requests_;  // by user
};

}  // namespace properties
