// Which sign-ins, passwords and codes the website accepts.
//
// Oracle: what the holders of accounts have sent and got (history.h). Blind: what follows from a
// request without an answer; a sign-in that has ended, for as long as a server that cannot reach
// the ledger may believe it; times, once a fault has struck a clock.
//
// These properties accept a lockout at any time, and an ended sign-in for
// `accounts.trust_in_silence_s`. S78 and S79 judge both exactly.
#pragma once

#include "properties/accounts/history.h"

namespace properties {

// S54: what was never valid, has run out or was revoked is refused. A password is replaced once at
// most, and while a second factor is on, a password alone is not enough.
class RevokedIsRefused final : public AccountProperty {
 private:
  void judge(const AccountCase& it, const Outside& outside) override;
};

// S55: a code of a second factor works once, and only near its time. A recovery code sets one
// password.
class CodeWorksOnce final : public AccountProperty {
 private:
  void judge(const AccountCase& it, const Outside& outside) override;
};

// S57: the other direction, without which a website that refuses everybody would pass.
class ValidIsAccepted final : public AccountProperty {
 private:
  void judge(const AccountCase& it, const Outside& outside) override;
};

}  // namespace properties
