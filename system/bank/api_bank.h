// A stand-in for a payment provider, which speaks a part of Stripe's API v1
// (docs/how-to/test-a-checkout.md). This file has what lies around the account: HTTP, API keys,
// idempotency keys, the limit of rate, the troubles of requests, and the delivery of events.
//
// Decisions:
// - Keys and tasks age while the bank runs, whatever its clock shows. So a key is kept at least as
//   long as promised.
// - On the command line each fault strikes at its first chance. A test with one purchase would
//   otherwise mostly pass by luck.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "system/bank/account.h"
#include "system/bank/event_signature.h"
#include "system/rpc/http.h"
#include "system/traffic/callers.h"

namespace bank {

inline constexpr std::uint16_t kHttpPort = 80;

struct BankOptions {
  std::string pages;  // how customers reach the bank, such as http://127.0.0.1:12111
  std::vector<env::Endpoint> listeners = {};  // take the events in turn; empty: none are sent
  std::string events_path = {};
  std::string event_secret = "whsec_test";
  env::Duration keys_kept = std::chrono::hours(24);
  env::Duration later = std::chrono::seconds(20);  // see Luck
  std::int64_t requests_per_s = 0;                 // more get a 429; 0: no limit
  bool is_durable = true;                          // false: it has no file
  std::uint64_t seed = 0;                          // of the ids
  Random random = {};                              // empty: that of the Env
  std::string api_version = "2026-12-16.endive";   // of events
  // What the merchant keeps in the account for transfers, in each currency. Null: always enough.
  std::optional<std::int64_t> funds = {};
  // Adds the header Date to lists of transfers. A simulated HTTP server sends none by itself.
  bool dates_transfers = false;
  // Called with a line when something looks paid twice, or a forged event is accepted.
  std::function<void(const std::string& line)> on_finding = {};
  // True: no header Request-Id, and a charge has only its main members.
  bool has_brief_answers = true;
  // The types of the events that are sent; one may end in *. Empty: all.
  std::vector<std::string> event_types = {};
  std::function<void(const Comparison&)> on_comparison = {};
  // Called with the number of events that are yet to be delivered, when it changes.
  std::function<void(std::int64_t)> on_deliveries = {};
  // Called once with the name of each parameter that is stored without an effect. Empty: a request
  // with a parameter that the bank does not implement is refused.
  std::function<void(const std::string& name)> on_unknown_parameter = {};
  bool takes_instalments = false;  // different charges of one order are then no double charge
};

class ApiBank {
 public:
  // Opens its database and listens at kHttpPort. The returned object is the process's root; null:
  // the process has to end.
  static std::shared_ptr<ApiBank> start(env::Env& env, BankOptions options);

  ApiBank(env::Env& env, BankOptions options);

  env::awaitable<void> drain(env::Instant deadline);
  Journal& journal() { return journal_; }

 private:
  env::awaitable<rpc::HttpResponse> pass_gateway(rpc::HttpRequest request);
  env::awaitable<rpc::HttpResponse> handle(rpc::HttpRequest request, bool is_heard);
  env::awaitable<rpc::HttpResponse> post(std::string path, Parameters given, std::string key,
                                         bool is_heard);
  std::optional<Answer> refusal_of(const rpc::HttpRequest& request);
  void check_publishable(const std::string& method, const std::string& path,
                         const Parameters& given);
  void note_tolerated(const Parameters& given);
  // Carries the request out, and keeps its answer under the key. `rows`: what it has moved.
  KeptAnswer execute(const std::string& path, const Parameters& given, const std::string& key,
                     std::string request, std::vector<JournalRow>& rows);
  rpc::HttpResponse page(const rpc::HttpRequest& request, const std::string& path);
  // Runs `work` in a transaction, and then starts what it has caused.
  std::vector<JournalRow> commit(const std::function<void()>& work);
  void tell(const JournalRow& row);
  void count_undelivered(std::int64_t change);
  env::awaitable<void> do_when_due(Task task);
  env::awaitable<void> deliver(Task task);

  env::Env& env_;
  const BankOptions options_;
  Vault vault_;
  Journal journal_;
  Luck luck_;
  Account account_;
  const EventSignature signature_;
  std::optional<traffic::HttpCaller> merchant_;
  std::size_t deliveries_ = 0;
  std::int64_t undelivered_ = 0;  // events
  std::uint64_t requests_ = 0;
  std::set<std::string> under_way_;  // idempotency keys
  std::set<std::string> tolerated_;  // names of parameters
  env::Instant shaky_until_{};       // see kAgain
  env::Instant second_ends_{};
  std::int64_t in_this_second_ = 0;  // requests
  rpc::ServerPtr server_;
};

}  // namespace bank
