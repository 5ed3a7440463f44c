// Makes commands about the purchases, payouts and payments that a ledger has at this moment: what a
// bank, a provider, a user or a clerk might say of them. Each is right in all but at most one
// member, and comes in whatever state its subject is. So it gets as far as the guard for just that
// mistake, which a garbled command of the log seldom does.
#pragma once

#include <string>

#include "properties/lottery/reference/ledger.h"
#include "simnet/random.h"
#include "system/lottery/protocol/messages.h"

namespace properties {

class StrayFacts {
 public:
  explicit StrayFacts(simnet::StreamKey key) : random_(key) {}

  lottery::Command about(const ReferenceLedger& state);
  // A worker's report of winners with one mistake.
  lottery::RecordWins with_mistake(lottery::RecordWins report);

 private:
  lottery::Command about_purchase(const ReferenceLedger& state, const Purchase& purchase);
  lottery::Command about_payout(const ReferenceLedger& state, const Payout& payout);
  lottery::Command about_payment(const ReferenceLedger& state, const std::string& key,
                                 const Payment& payment);
  lottery::Command new_order(const ReferenceLedger& state);
  lottery::Command about_the_books(const ReferenceLedger& state);
  lottery::Command settlement(const ReferenceLedger& state, lottery::RecordSettlement row);
  // The value, or now and then another one. Only one call for each command changes anything.
  std::string nearly(std::string text);
  std::int64_t nearly(std::int64_t number);
  bool is_wrong();
  std::string new_id(const char* prefix) { return prefix + std::to_string(++made_); }
  std::string one_of(std::initializer_list<const char*> words);

  simnet::Random random_;
  std::int64_t right_members_ = 0;  // of this command, before the wrong one; negative: none is left
  std::int64_t made_ = 0;
};

}  // namespace properties
