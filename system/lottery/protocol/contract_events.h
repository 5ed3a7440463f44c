// What the contract test of the provider's client (simulated/staff/provider_contract.h) tells the
// oracle.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "system/rpc/event.h"

namespace lottery {

// The client is about to be called for this payment. Calls for one reference do not overlap.
struct ContractCallBegan {
  static constexpr std::string_view kEventName = "contract.call_began";
  std::string reference;
};
BOOST_DESCRIBE_STRUCT(ContractCallBegan, (), (reference))

// What that call has returned.
struct ContractCallEnded {
  static constexpr std::string_view kEventName = "contract.call_ended";
  std::string call;  // make, look, confirm, cancel or close_pages
  // These six are of the PaymentView that it was given.
  std::string kind;
  std::string key;
  std::int64_t since_us = 0;
  std::string reference;
  std::int64_t amount = 0;
  std::string stored_object;
  // These two are of the Standing.
  std::string standing;
  std::string object;
  bool is_answered = false;      // each of its requests got a result or a final refusal
  bool is_refused = false;       // one got a refusal that was not replayed under its key
  bool has_seen_intent = false;  // the last one got a refusal that came with the intent
};
BOOST_DESCRIBE_STRUCT(ContractCallEnded, (),
                      (call, kind, key, since_us, reference, amount, stored_object, standing,
                       object, is_answered, is_refused, has_seen_intent))

// The client has come to the end of the provider's list of balance transactions.
struct ContractListRead {
  static constexpr std::string_view kEventName = "contract.list_read";
  std::string direction;            // forwards or backwards
  std::vector<std::string> listed;  // by the provider, before the client began
  std::vector<std::string> found;   // by the client
};
BOOST_DESCRIBE_STRUCT(ContractListRead, (), (direction, listed, found))

using rpc::describe_event;
using rpc::encode_event;

}  // namespace lottery
