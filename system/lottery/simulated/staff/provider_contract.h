// A contract test of the provider's client, inside a universe. It makes payments in the name of
// another lottery, without a ledger, so a run has hundreds of calls. It calls the client as late
// and rival cashiers would: again, in any order, and beside refunds by hand. S85 compares what the
// client reports with the provider's journal.
#pragma once

#include <string>
#include <vector>

#include "system/env/task_group.h"
#include "system/lottery/payments/payment_options.h"
#include "system/lottery/payments/payment_provider.h"

namespace lottery {

class ProviderContract {
 public:
  // It begins to work. The object is the process's root.
  // REQUIRES: the provider keeps its keys for ten minutes, so that repeating a request is safe.
  ProviderContract(env::Env& env, PaymentOptions options, env::Duration begins_after);

 private:
  class Client;

  env::awaitable<void> try_charge(bool is_refunded);
  env::awaitable<void> try_refund(Client* client, PaymentView charge);
  env::awaitable<void> try_payout();
  env::awaitable<void> try_checkout();
  env::awaitable<void> read_forwards(std::string cursor);
  env::awaitable<void> read_backwards();

  PaymentView announce(const std::string& kind);
  // `spent_keys` is for the call `make` of a refund.
  env::awaitable<Standing> call(Client* client, const char* name, PaymentView payment,
                                std::int32_t spent_keys = 0);
  env::awaitable<void> refund_by_hand(Client* client, PaymentView refund, std::int64_t amount);
  // Without the client's code. The newest comes first.
  env::awaitable<std::vector<std::string>> list_rows(Client* client);
  env::awaitable<void> pause(env::Duration at_most);
  bool one_in(std::uint64_t count);
  bool may_go_on() const { return env_.now() < ends_at_; }

  env::Env& env_;
  PaymentOptions options_;
  const env::Instant begins_at_;
  const env::Instant ends_at_;
  env::TaskGroup work_;
};

}  // namespace lottery
