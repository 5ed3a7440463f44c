// A whole simulated lottery that a test drives step by step:
//
//   Lottery lottery({.tickets = 1});
//   Buyer& ada = lottery.add_buyer();
//   lottery.drop_next_response(Call::charge);
//   ada.buy(1);
//   lottery.crash(lottery.leader());
//   lottery.run_until_idle();
//   EXPECT_EQ(lottery.bank().charges_of(ada).size(), 1);
//
// All servers run their real code. A step takes 1 ms of virtual time, unless it says that it waits.
// All properties are checked in the background. When the lottery is destroyed, it runs until it is
// idle, and each violation fails the test. Amounts are in minor units. Only one Lottery may exist
// at a time. docs/lottery/write-a-test.md is the guide.
#pragma once

#include <gtest/gtest.h>

#include <boost/describe.hpp>
#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "tests/driver/request.h"

namespace driver {

using namespace std::chrono_literals;  // NOLINT(google-build-using-namespace): tests write 2s
using Duration = std::chrono::milliseconds;

enum class Game : std::uint8_t {
  special,   // the first eight tickets that are drawn win
  numbered,  // all buyers want the same number, of which there are `tickets` copies
  pick,      // ten numbers out of twelve, so most tickets win
};
BOOST_DESCRIBE_ENUM(Game, special, numbered, pick)

struct Options {
  std::int64_t tickets = 10;  // in each draw
  std::int64_t price = 499;
  std::int64_t balance = 0;  // what staff give each new buyer
  bool provider = false;     // payments go through the payment provider, and not the built-in bank
  bool on_page = false;      // buyers pay on the provider's page, and do not send a card's token
  Game game = Game::special;
  std::int64_t draws = 1;
  // From the start to the close of the first draw, and on to that of the next.
  std::int64_t sale_s = 300;
  std::int64_t replicas = 3;  // of the ledger
  // How long the built-in bank keeps idempotency keys; 0: for ever.
  std::int64_t bank_keys_kept_s = 0;
  bool archive = false;        // what is over moves to the archive after a second
  bool small_batches = false;  // the pages, batches and caches of ledger, workers and bank are tiny
  std::int64_t seed = 1;       // decides latencies, keys and the winning numbers
};
BOOST_DESCRIBE_STRUCT(Options, (),
                      (tickets, price, balance, provider, on_page, game, draws, sale_s, replicas,
                       bank_keys_kept_s, archive, small_batches, seed))

enum class Call : std::uint8_t {
  // From an app server to the bank or provider.
  charge,
  refund,
  payout,
  look_up,  // asks what has become of a charge
  // From an app server to the ledger.
  record,  // the outcome of a charge
  // A buyer's request, on its way from the edge to an app server.
  hold,
  pay,
  spend,
  withdraw,
};
BOOST_DESCRIBE_ENUM(Call, charge, refund, payout, look_up, record, hold, pay, spend, withdraw)

// Of the app servers.
enum class Calls : std::uint8_t { ledger_reads, ledger_writes, bank_reads, bank_writes };
BOOST_DESCRIBE_ENUM(Calls, ledger_reads, ledger_writes, bank_reads, bank_writes)

// A buyer whose payment is declined tries again with a good card, twice at most.
enum class Pay : std::uint8_t {
  card,
  declined_card,
  balance,                // and by card if the balance is too small
  declined_then_balance,  // as `balance`, after a declined card
  impatiently,            // by card, but cancels if the first response has no outcome
  slowly,                 // by card, after 3 s
  at_the_last_moment,     // by card, as the reservation expires
  cancel,                 // gives the reserved tickets back
  never,                  // lets the reservation expire
};
BOOST_DESCRIBE_ENUM(Pay, card, declined_card, balance, declined_then_balance, impatiently, slowly,
                    at_the_last_moment, cancel, never)

enum class Twice : std::uint8_t {
  same_key,      // the reservation and the payment are each sent twice
  two_tabs,      // the second payment has an idempotency key of its own
  from_balance,  // as the first, but paid from the balance
  other_cart,    // the second reservation has the same key, but asks for something else
};
BOOST_DESCRIBE_ENUM(Twice, same_key, two_tabs, from_balance, other_cart)

enum class Payout : std::uint8_t { plain, sent_twice, wrong_account };
BOOST_DESCRIBE_ENUM(Payout, plain, sent_twice, wrong_account)

enum class Trouble : std::uint8_t {
  late_news,     // lists and settlement files lag by 30 s, and webhooks are lost
  no_responses,  // to requests that it carries out
  errors,        // a 5xx for requests that it carries out
  slow,
  overloaded,  // it refuses most requests
  erratic,     // each trouble that it can have strikes one request in five
  // Only the built-in bank.
  forgotten_keys,  // so it carries out a repeated charge again
  // Only the provider.
  failing_refunds,
  disputes,
  processing,  // payments stay open for a while, and some then fail
  no_funds,    // for payouts
};
BOOST_DESCRIBE_ENUM(Trouble, late_news, no_responses, errors, slow, overloaded, erratic,
                    forgotten_keys, failing_refunds, disputes, processing, no_funds)

class Session;

// A machine that faults can hit.
struct Host {
  std::string name;
  std::string code;  // the C++ expression that gives it
};

// A buyer does one thing after the other, so these calls return at once. As a Host, it is the
// buyer's browser.
class Buyer : public Host {
 public:
  Buyer(Session& session, Host browser) : Host(std::move(browser)), session_(&session) {}

  // In the first draw that is on sale.
  void buy(std::int64_t tickets, Pay pay = Pay::card);
  void submit_twice(std::int64_t tickets, Twice how = Twice::same_key);
  void withdraw(std::int64_t amount, Payout how = Payout::plain);
  // Any other command of users, such as lottery::TakeBreak{.days = 1}.
  void post(const UserRequest& request);
  // Reserves the tickets and posts a command about that purchase, such as lottery::Spend{}. The
  // buyer pays by card if the tickets are still held then.
  void buy(std::int64_t tickets, const UserRequest& request);

  std::size_t orders() const { return orders_; }  // calls of buy() and submit_twice()
  // By the ledger's database.
  std::int64_t tickets() const;
  std::int64_t balance() const;
  // What the ledger has told the buyer about each command with this kType, in order: "ok", or the
  // word of a refusal. A request that was repeated under its key counts once.
  std::vector<std::string> outcomes_of(std::string_view type) const;

 private:
  Session* session_;
  std::size_t orders_ = 0;
};

// Each call waits until the lottery has accepted or refused it. After 30 s it returns, and the
// staff keep trying.
class Staff {
 public:
  explicit Staff(Session& session) : session_(&session) {}

  void refund(const Buyer& buyer);  // the latest confirmed purchase
  void correct_balance(const Buyer& buyer, std::int64_t amount);
  void decide_disputes(const Buyer& buyer, std::int64_t take_back);
  // Of the first draw that is on sale.
  void change_price(std::int64_t price);
  void close_sale();
  // Any other command of staff, such as lottery::SetRule{.rule = "sales_stopped", .value = 1}.
  void post(const StaffRequest& request);

 private:
  Session* session_;
};

// The built-in bank, or the provider.
class Bank : public Host {
 public:
  Bank(Session& session, Host host) : Host(std::move(host)), session_(&session) {}

  // The test fails unless the trouble is among troubles().
  void misbehave(Trouble trouble, Duration duration = 30s);
  std::vector<Trouble> troubles() const;

  // The amounts in its own journal, without the charges that it has repeated because it forgot
  // their keys.
  std::vector<std::int64_t> charges_of(const Buyer& buyer) const;
  std::vector<std::int64_t> refunds_of(const Buyer& buyer) const;
  std::vector<std::int64_t> payouts_of(const Buyer& buyer) const;
  // How many of those charges each purchase has.
  std::map<std::string, std::int64_t> charges_by_purchase() const;

 private:
  Session* session_;
};

class Lottery {
 public:
  // Gets each step as a C++ statement, before the step is taken.
  using Transcript = std::function<void(const std::string& statement)>;

  // Runs until the sale has begun. Errors: faults::InputError for an option that is out of range.
  explicit Lottery(const Options& options = {}, Transcript transcript = {});
  // Calls finish(). If the test has failed, it saves a trace for `drawproof explain`.
  ~Lottery();
  Lottery(const Lottery&) = delete;
  Lottery& operator=(const Lottery&) = delete;

  const Options& options() const;
  Buyer& add_buyer();  // 12 at most
  std::deque<Buyer>& buyers() { return buyers_; }
  Staff& staff() { return staff_; }
  Bank& bank() { return bank_; }
  std::int64_t tickets_sold() const;  // in all draws
  std::map<std::string, std::int64_t> tickets_sold_by_draw() const;

  Host leader() const;         // of the ledger: the replica that was elected last
  Host follower() const;       // with one replica, the leader
  Host app(int number) const;  // 1 or 2
  Host edge() const;
  Host caller() const;  // the app server of the call that the test has waited for last

  // The process starts again after `down`. A power cut also loses all that was not synced.
  void crash(const Host& host, Duration down = 1s);
  void cut_power(const Host& host, Duration down = 1s);
  void pause(const Host& host, Duration duration);
  // Cuts the host off from all others, until heal().
  void partition(const Host& host);
  void heal();
  // Nine in ten such calls lose their responses, so retries fail too.
  void fail_most(Calls calls, Duration duration);

  // These wait for the next such call. After a dropped message, the connection is silent for a
  // second, and is then reset.
  void drop_next_request(Call call);
  void drop_next_response(Call call);
  void delay_next_request(Call call, Duration delay);
  void delay_next_response(Call call, Duration delay);
  // These strike when the response to the next such call has just been sent.
  void crash_caller_after(Call call, Duration down = 1s);
  void crash_callee_after(Call call, Duration down = 1s);
  void cut_off_callee_after(Call call, Duration duration);  // from all such callers
  // How many of all these faults still wait.
  std::size_t waiting_faults() const;

  void wait(Duration duration);
  // They return when the message has just left its sender. False: the lottery has become idle
  // without one, or 15 s have passed.
  bool run_until_request(Call call);
  bool run_until_response(Call call);
  // Heals, and waits until all buyers are done, and all money is settled. The test fails if that
  // takes five minutes.
  void run_until_idle();
  // The same, after the next draw has paid its prizes.
  void run_until_drawn();

  // Runs until the lottery is idle, and fails the test for each violated property. No step
  // may follow.
  void finish();
  // The faults that have taken effect. REQUIRES: after finish().
  std::size_t faults_injected() const;
  // Prints where the trace is. REQUIRES: after finish().
  void save_trace();

 private:
  std::unique_ptr<Session> session_;
  std::deque<Buyer> buyers_;
  Staff staff_;
  Bank bank_;
};

}  // namespace driver
