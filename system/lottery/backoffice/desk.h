// What staff see and do, on app servers. Operators reach all of it at the port kDeskPort, with
// their certificate or through the data folder of a lottery in one process. Staff who have signed
// in reach it below kStaffPath, as far as their role allows, and their own name goes into the log.
//
//                                                                                 least role
//   GET  /matters?skip={n}   MattersView, without the first n of each list        support
//   GET  /money/{id}         Trail of a purchase or payout                        support
//   GET  /customers/{name}   CustomerView; /{earlier} behind it pages the history  support
//   POST /refund             RefundPurchase, not of his own purchase              support
//   POST /mark               MarkAccount, not of his own account; a role only     support
//                            by operators; staff, and blocks that support
//                            has not made, only by a manager
//   POST /rule               SetRule; day_s only by operators                     manager
//   POST /correct            Correction                                           manager
//   POST /decide             DecideDispute, not of his own                        manager
//   POST /return             ReturnPayout, not of his own; refused unless the     manager
//                            provider has none, and its clock says that
//                            none can still be on its way
//   POST /balance            CorrectBalance, not of his own                       manager
//   POST /settle             SettleStray, not to his own balance                  manager
//   POST /reset              AccountReset, not of the staff; answers a ResetCode  manager
//   POST /confirm-restore    ConfirmRestore; answers a RestoreConfirmed           operators only
//   POST the kDeskPath of any other command (protocol/routes.h)                   manager
//
// Staff whose own account is blocked may do nothing.
//
// The answers are the ledger's. 503: it or the provider has not answered; the request may be
// repeated. kProviderHealthPath gives a PaymentHealth: with 200 if the provider answers, 503 if
// not, and 404 without one. kRecordsPath gives what the provider holds.
#pragma once

#include <string>
#include <vector>

#include "system/lottery/backoffice/reconciliation.h"
#include "system/lottery/ledger/ledger_client.h"
#include "system/lottery/payments/payment_provider.h"

namespace lottery {

// A refund or a correction of a balance, and who has made it.
struct StaffAct {
  std::string id;  // of the purchase or the correction
  std::int64_t amount = 0;
  bool is_refund = false;
  std::string staff;
  std::string reason;
  std::int64_t at_us = 0;

  bool operator==(const StaffAct&) const = default;
};
BOOST_DESCRIBE_STRUCT(StaffAct, (), (id, amount, is_refund, staff, reason, at_us))

// The latest of one customer, as many as fit into a session. The log has all.
struct StaffActs {
  std::vector<StaffAct> acts;
};
BOOST_DESCRIBE_STRUCT(StaffActs, (), (acts))

struct Trail {
  static constexpr std::size_t kFirstMembers = 2;
  MoneyView money;
  std::vector<std::string> at_provider;  // sentences
  std::vector<StaffAct> acts = {};       // of its customer
  std::string draw = {};                 // of a purchase
  std::string number = {};
};
BOOST_DESCRIBE_STRUCT(Trail, (), (money, at_provider, acts, draw, number))

struct CustomerView {
  static constexpr std::size_t kFirstMembers = 5;
  bool has_account = false;
  BalanceView balance;
  ConductView conduct;
  PurchaseViews under_way;
  HistoryView history;
  std::vector<StaffAct> acts = {};
};
BOOST_DESCRIBE_STRUCT(CustomerView, (), (has_account, balance, conduct, under_way, history, acts))

// A CorrectResult, with who has asked for it and why.
struct Correction {
  std::string draw;
  std::string notice;
  std::string staff;
  std::string reason;
};
BOOST_DESCRIBE_STRUCT(Correction, (), (draw, notice, staff, reason))

// Staff have made sure who somebody is that has neither password nor recovery code.
struct AccountReset {
  std::string customer;
  std::string staff;
  std::string reason;
};
BOOST_DESCRIBE_STRUCT(AccountReset, (), (customer, staff, reason))

// A recovery code that replaces all others of the account. Nothing stores it. A request
// that is repeated under its idempotency key gets the same one.
struct ResetCode {
  std::string code;
};
BOOST_DESCRIBE_STRUCT(ResetCode, (), (code))

// Somebody has asked for something at kStaffPath. What he changes is in the ledger's log as well.
struct StaffAsked {
  static constexpr std::string_view kEventName = "staff.asked";
  std::string staff;
  std::string target;
  std::int64_t status = 0;
};
BOOST_DESCRIBE_STRUCT(StaffAsked, (), (staff, target, status))

class Desk {
 public:
  // Listens. Ownership: `provider` outlives the desk; null: the lottery has none. Recovery codes
  // follow from `secret`.
  Desk(env::Env& env, const LedgerMembers& ledger, PaymentProvider* provider,
       std::function<PaymentHealth()> health, std::string secret);

  env::awaitable<void> drain(env::Instant deadline);
  // A request below kStaffPath whose header x-user is true, or one for the other two paths.
  env::awaitable<rpc::HttpResponse> answer(rpc::HttpRequest request);

 private:
  // Empty when he may ask for it; then the request has his name.
  env::awaitable<std::optional<rpc::HttpResponse>> refusal_of(rpc::HttpRequest* request);
  env::awaitable<rpc::HttpResponse> customer(std::string path);
  env::awaitable<rpc::HttpResponse> correct(Correction correction);
  env::awaitable<rpc::HttpResponse> reset(AccountReset reset, std::string key);
  // Null: the ledger has not answered.
  env::awaitable<std::optional<StandingView>> standing_of(std::string user);
  env::awaitable<std::optional<rpc::HttpResponse>> refusal_to_support(std::string customer,
                                                                      bool is_about_block);
  env::awaitable<std::optional<SessionView>> session(std::string_view owner, std::string id);
  env::awaitable<std::vector<StaffAct>> acts_of(std::string customer);
  env::awaitable<void> note_act(std::string customer, StaffAct act);
  env::awaitable<void> close_payment_pages();
  env::awaitable<void> follow_up(Command command, std::string reply);
  // Writes who has done something and why into the log, for commands that have no place for it.
  env::awaitable<env::Result<LedgerReply>> sign(std::string kind, std::string staff,
                                                std::string reason, std::string act);
  env::awaitable<rpc::HttpResponse> carry_out(Command command);
  env::awaitable<rpc::HttpResponse> tell_about_the_provider(std::string path);
  env::awaitable<rpc::HttpResponse> handle(rpc::HttpRequest request);
  env::awaitable<rpc::HttpResponse> trail_of(std::string reference);
  env::awaitable<rpc::HttpResponse> return_payout(ReturnPayout command);

  env::Env& env_;
  LedgerClient ledger_;
  PaymentProvider* const provider_;
  const std::function<PaymentHealth()> health_;
  const std::string secret_;
  Reconciliation reconciliation_;
  env::TaskGroup aside_;
  rpc::ServerPtr server_;
};

}  // namespace lottery
