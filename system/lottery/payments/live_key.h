// A live key moves real money, so a lottery keeps to one kind of key: else it would pay out what
// was won with play money. The ledger notes the kind, so this applies to every server of a cluster,
// and after a restore.
#pragma once

#include <string_view>

#include "system/lottery/ledger/ledger_client.h"
#include "system/lottery/payments/payment_options.h"

namespace lottery {

inline constexpr std::string_view kKeyNote = "payment-key/";  // a session of kLedgerItself
inline constexpr std::string_view kLiveKey = "live";          // its data, or else "test"

inline constexpr const char* kNeedsPublicBeacon =
    "with a live payment key, draws need a public beacon: the operator knows the values of the "
    "lottery's own. Give --beacon quicknet";

inline constexpr const char* kHasPlayMoney =
    "this lottery may have run without a live key, and would pay out for real what was won with "
    "play money. Begin a new lottery, or say --keep-play-money once. A cluster that has had its "
    "live key since release 0.5.0 or earlier needs that too";
inline constexpr const char* kHasRealMoney =
    "this lottery has run with a live key, so it takes no test key: what was won with play money "
    "would be paid out for real";

// Notes the key in the ledger, and waits until that answers. False: the lottery has run with the
// other kind. Ownership: both outlive the call.
env::awaitable<bool> admit_key(env::Env* env, LedgerClient* ledger, KeyTerms key);

}  // namespace lottery
