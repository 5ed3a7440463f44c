// What staff see and do about money, at the port kDeskPort of app servers. No route of an edge
// leads there. It takes a certificate of the cluster, or the data folder of a lottery in one
// process.
//
//   GET  /matters?skip={n}      MattersView, without the first n of each list
//   GET  /money/{id}            Trail of a purchase or payout
//   POST /refund                RefundPurchase
//   POST /decide                DecideDispute
//   POST /return                ReturnPayout; refused unless the provider says that it has none
//
// The answers are the ledger's. 503: it or the provider has not answered; the request may be
// repeated.
#pragma once

#include <string>
#include <vector>

#include "system/lottery/ledger/ledger_client.h"
#include "system/lottery/payments/payment_provider.h"

namespace lottery {

struct Trail {
  MoneyView money;
  std::vector<std::string> at_provider;  // sentences
};
BOOST_DESCRIBE_STRUCT(Trail, (), (money, at_provider))

class Desk {
 public:
  // Listens. Ownership: `provider` outlives the desk; null: the lottery has none.
  Desk(env::Env& env, const LedgerMembers& ledger, PaymentProvider* provider);

  env::awaitable<void> drain(env::Instant deadline);

 private:
  env::awaitable<rpc::HttpResponse> handle(rpc::HttpRequest request);
  env::awaitable<rpc::HttpResponse> trail_of(std::string reference);
  env::awaitable<rpc::HttpResponse> return_payout(ReturnPayout command);

  LedgerClient ledger_;
  PaymentProvider* const provider_;
  rpc::ServerPtr server_;
};

}  // namespace lottery
