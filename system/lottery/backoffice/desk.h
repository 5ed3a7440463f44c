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
//                            by operators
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

struct Trail {
  MoneyView money;
  std::vector<std::string> at_provider;  // sentences
};
BOOST_DESCRIBE_STRUCT(Trail, (), (money, at_provider))

struct CustomerView {
  bool has_account = false;
  BalanceView balance;
  ConductView conduct;
  PurchaseViews under_way;
  HistoryView history;
};
BOOST_DESCRIBE_STRUCT(CustomerView, (), (has_account, balance, conduct, under_way, history))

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

// A recovery code that replaces all others of the account. Nothing stores it.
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
  // Listens. Ownership: `provider` outlives the desk; null: the lottery has none.
  Desk(env::Env& env, const LedgerMembers& ledger, PaymentProvider* provider,
       std::function<PaymentHealth()> health);

  env::awaitable<void> drain(env::Instant deadline);
  // A request below kStaffPath whose header x-user is true, or one for the other two paths.
  env::awaitable<rpc::HttpResponse> answer(rpc::HttpRequest request);

 private:
  // Empty when he may ask for it; then the request has his name.
  env::awaitable<std::optional<rpc::HttpResponse>> refusal_of(rpc::HttpRequest* request);
  env::awaitable<rpc::HttpResponse> customer(std::string path);
  env::awaitable<rpc::HttpResponse> correct(Correction correction);
  env::awaitable<rpc::HttpResponse> reset(AccountReset reset);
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
  Reconciliation reconciliation_;
  rpc::ServerPtr server_;
};

}  // namespace lottery
