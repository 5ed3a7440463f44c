// Commands of the ledger and calls to the bank in few words. They keep the members on which a
// decision about money may rest, and of a list the items of the subject.
#pragma once

#include <string>

#include "simnet/calls/call.h"
#include "traces/lottery/trail/entries.h"
#include "traces/lottery/trail/subject.h"

namespace trail {

class Phrases {
 public:
  // Ownership: `subject` outlives it. `epoch_us`: the time of day at which the run begins.
  Phrases(const Subject& subject, std::int64_t epoch_us) : subject_(subject), epoch_us_(epoch_us) {}

  // "record_payment charge-p6.0-1 {state=failed}"
  std::string request_of(const Command& command) const;
  // "FAILED", "409 too_late"
  std::string reply_of(const Command& command) const;
  // "POST /v1/refunds, key refund-p6.0 {amount=499}"
  std::string request_of(const calls::Call& call) const;
  // "read money p6.0 → 200 {state=CONFIRMED}". REQUIRES: it is a read of the ledger.
  std::string read_of(const calls::Call& call) const;
  // "200 {id=re_60fc, status=pending}"
  std::string answer_of(const calls::Request& request, const calls::Answer& answer) const;

 private:
  using Filter = bool (*)(const std::string& name, const faults::Json& value);

  std::string members_of(const faults::Json& object, Filter is_shown) const;
  std::string value_of(const std::string& name, const faults::Json& value, Filter is_shown) const;

  const Subject& subject_;
  const std::int64_t epoch_us_;
};

// "pi_5cc3" for each id of the provider, and six digits for the key of a user. A key at the
// provider loses the lottery's name, and all but the last digits of the time at which its payment
// began.
std::string with_short_ids(const std::string& text);

}  // namespace trail
