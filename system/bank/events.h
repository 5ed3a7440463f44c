// The events that a bank emits about money.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "system/rpc/event.h"

namespace bank {

// The bank moved money and wrote this row to its own journal, which is the truth about charges.
// After a restart the bank emits the last row again, because the crash may have prevented its
// event. `kind` is "charge", "refund" or "payout", `reference` the purchase or payout that the
// caller named. A payment provider counts its own rows, and has more kinds.
struct BankMoved {
  static constexpr std::size_t kFirstMembers = 6;
  static constexpr std::string_view kEventName = "bank.moved";
  std::int64_t sequence = 0;
  std::string kind;
  std::string key;
  std::string reference;
  std::int64_t amount = 0;
  // 1: the bank did this before, and forgot the key sooner than it had promised.
  std::int64_t again = 0;
  std::string movement = {};  // of a provider: the id of its balance transaction
  std::string object = {};    // ... and of the intent, refund, transfer or dispute
};
BOOST_DESCRIBE_STRUCT(BankMoved, (),
                      (sequence, kind, key, reference, amount, again, movement, object))

// The bank definitely declined `key`; it will never capture under it.
struct BankDeclined {
  static constexpr std::string_view kEventName = "bank.declined";
  std::string key;
  std::string reference;
};
BOOST_DESCRIBE_STRUCT(BankDeclined, (), (key, reference))

using rpc::describe_event;
using rpc::encode_event;

}  // namespace bank
