// What simulated staff tell the oracle about a rehearsed restore (simulated/staff/lost_payments.h).
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "system/rpc/event.h"

namespace lottery {

// The ledger will never know this payment. A charge or payout is announced before the provider is
// asked for it, and a refund after the provider has made it.
struct PaymentLost {
  static constexpr std::string_view kEventName = "restore.payment_lost";
  std::string kind;
  std::string reference;
  std::string user;  // whom a payout's metadata names; may be empty
};
BOOST_DESCRIBE_STRUCT(PaymentLost, (), (kind, reference, user))

// Another lottery that shares the provider's account is about to make this payment.
struct NeighbourPays {
  static constexpr std::string_view kEventName = "restore.neighbour_pays";
  std::string reference;
  bool may_undo_it = false;  // that lottery may also cancel or refund it
};
BOOST_DESCRIBE_STRUCT(NeighbourPays, (), (reference, may_undo_it))

// A desk has answered that this very request has confirmed the restore.
struct RestoreEnded {
  static constexpr std::string_view kEventName = "restore.ended";
  std::vector<std::string> payouts;  // lost ones that the provider had made before the request
  std::int64_t open_pages = 0;       // lost checkouts at which somebody could still pay
};
BOOST_DESCRIBE_STRUCT(RestoreEnded, (), (payouts, open_pages))

using rpc::describe_event;
using rpc::encode_event;

}  // namespace lottery
