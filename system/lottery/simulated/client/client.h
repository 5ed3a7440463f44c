// A user and his browser. The user wants tickets, may lose patience, and may press a button twice;
// the browser runs the lottery's page (page.h), and may crash and restart. The page decides what is
// sent, when it is repeated, and what the user is told. intent.h holds what the user decides.
// Random numbers of the browser, such as keys and back-offs, are drawn per intent, so that removing
// one intent does not change another. The browser writes the key of each operation to local storage
// before it sends the request, and keeps it until there is a definite reply. So after a restart it
// repeats the same operation and never starts a new one.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "system/env/async.h"
#include "system/lottery/simulated/client/intent.h"
#include "system/lottery/simulated/client/page.h"
#include "system/lottery/protocol/events.h"
#include "system/store/saved_text.h"
#include "system/traffic/callers.h"

namespace lottery {

struct ClientOptions {
  std::string user;
  std::vector<traffic::Target> edges;  // the nearest ones in the lowest tier
  std::vector<std::string> draws;      // Intent::draw counts them from 1
  std::string sku;                     // what a buyer without a choice of his own asks for
  env::Duration arrives_after{};       // counted on the steady clock from its zero
  std::vector<Intent> intents;         // one after the other
  bool collects = false;               // after the draw he has his winnings paid out
  // For a lottery that runs for real: sent with each request, such as a cookie.
  rpc::Headers headers = {};
  // ... and called with each answer (null: there was none). May be empty.
  std::function<void(const std::string& target, const rpc::HttpResponse* answer,
                     env::Duration took)>
      on_answer = {};
  bool meets_provider = false;  // he may be sent to the page of a payment provider
  bool sets_limits = false;     // now and then he sets a limit or takes a break
  bool awaits_more = false;     // after the last intent, the user waits for Client::add()
};

// The content of local storage, stored as one row.
struct Progress {
  // rest, hold, choose, spend, pay, cancel, find_out, collect, withdraw, pay_out, post, done
  std::string stage = "rest";
  std::int64_t begun = 0;   // number of intents begun
  std::int64_t tried = 0;   // number of tries begun, of the current intent
  std::int64_t intent = 0;  // Intent::number of the current one
  std::int64_t draw = 0;    // for which he buys tickets, from 1
  std::int64_t count = 0;
  std::int64_t seen_available = 0;
  std::int64_t seen_version = 0;
  std::string purchase;
  std::string key;                // of the operation under way, once the page has asked to keep it
  std::string card;               // or the account for a payout
  std::string watermark;          // of the newest state of the ledger that the user has seen
  std::int64_t cart_version = 0;  // of the session, as last stored or seen
  std::int64_t keys_made = 0;     // for this intent
  std::int64_t tickets_of = 0;    // the last draw that he has tickets of; 0: none
  std::int64_t amount = 0;        // of the purchase or payout under way
  std::string place;              // in the waiting room
  std::string pass;               // into the sale
};
BOOST_DESCRIBE_STRUCT(Progress, (),
                      (stage, begun, tried, intent, draw, count, seen_available, seen_version,
                       purchase, key, card, watermark, cart_version, keys_made, tickets_of, amount,
                       place, pass))

class Client {
 public:
  // The returned object is the process's root.
  static std::shared_ptr<Client> start(env::Env& env, ClientOptions options);

  Client(env::Env& env, ClientOptions options);
  ~Client();
  Client(const Client&) = delete;
  Client& operator=(const Client&) = delete;

  // It follows the other intents. REQUIRES: ClientOptions::awaits_more.
  void add(Intent intent);

 private:
  // Passes an event to the page and does what it says. Returns what the page wants done for the
  // order that the event is about; empty: nothing.
  PageEffect happens(std::string type, std::string text = {});
  // Lets the page decide whether it shows the answer.
  void view(std::string target, const env::Result<rpc::HttpResponse>& response);
  // While he has tickets reserved (client_conduct.cc).
  env::awaitable<void> restrain();
  void wake_at(std::int64_t ms);
  env::awaitable<void> wake(env::Instant at);
  // Starts a task that the user does not wait for, but whose end the process waits for.
  void do_aside(env::awaitable<void> task);
  env::awaitable<void> run_aside(env::awaitable<void> task);
  // Stores the key of the operation that is about to begin.
  void keep(const std::string& key);
  // The key that was kept, or a new one.
  std::string key_for(std::string_view operation);
  env::awaitable<void> live();
  bool has_work() const;
  env::awaitable<void> step();
  env::awaitable<void> begin_intent();
  env::awaitable<void> hold();
  env::awaitable<void> choose();
  env::awaitable<void> spend();
  env::awaitable<void> pay();
  bool other_tab_may_succeed() const;
  env::awaitable<void> cancel();
  env::awaitable<void> find_out();
  // What follows the last intent: the user waits for the prizes, and has them paid out.
  env::awaitable<void> collect();
  void begin_payout(const Intent& next);
  env::awaitable<void> withdraw();
  // For a request that names no purchase.
  void begin_post();
  env::awaitable<void> post();
  const std::string& draw_id(std::int64_t draw) const;
  struct Shop {
    std::int64_t number = 0;  // of the draw, from 1
    DrawView draw;            // as the user saw it; empty when he saw none
  };
  // Waits until the page lets the user buy.
  env::awaitable<void> visit_shop(std::int64_t wanted);
  env::awaitable<void> look_at_shop(std::int64_t wanted);
  // The draw that the user wants, or the first later one that is still on sale.
  env::awaitable<Shop> find_draw(std::int64_t wanted);
  // `edition`: the text of the page's effect.
  env::awaitable<void> ask_for_balance(std::int64_t edition, env::Duration later);
  // The cart is a session in the ledger: what the user is about to buy, available through every app
  // server. It is stored while he goes on.
  void fill_cart();
  env::awaitable<void> send_cart(env::Duration later);
  env::awaitable<void> look_at_cart();
  std::string cart_target() const;

  // The user's decisions for the current intent and try.
  const Intent& intent() const;
  const Try& current_try() const;
  // Sends the request a second time after `later_ms`, if that is set. `key`: the key of the
  // operation.
  void press_twice(std::optional<std::int64_t> later_ms, std::string operation, std::string key,
                   rpc::HttpRequest request);
  env::awaitable<void> press_again(env::Duration later, std::string operation, std::string key,
                                   rpc::HttpRequest request);
  // Does what the page says until it has an outcome, and returns the last reply. That is a 202 only
  // when the user has lost his patience.
  env::awaitable<rpc::HttpResponse> insist(PageWish wish, rpc::HttpRequest request);
  env::awaitable<void> wait_for_outcome(std::string operation);
  // At a payment provider (client_provider.cc).
  std::string choose_card(const Try& next);
  env::awaitable<void> ask_where_to_pay();
  env::awaitable<void> visit_provider(std::string url, bool is_declined);
  // In the waiting room. Sets left_line_ when the user has had enough.
  env::awaitable<void> wait_in_line(std::string place);
  // Tries his pass under another name. It must not work.
  env::awaitable<void> lend_pass(rpc::HttpRequest request);
  // The state of the current purchase; empty when the read failed.
  env::awaitable<std::string> look_at_purchase();
  // GET. `level`: session or linear; see protocol.h.
  env::awaitable<env::Result<rpc::HttpResponse>> look(std::string target, std::string level);
  std::string level_of_look();
  static std::int64_t watermark_of(const rpc::HttpResponse& response);  // 0: it has none
  void see(const rpc::HttpResponse& response);
  void note_cart(const rpc::HttpResponse& response);
  void note_tickets(const rpc::HttpResponse& reply);  // to a payment
  void note(const std::string& operation, const std::string& key,
            const rpc::HttpResponse& response);

  // Asks the nearest edge, or the next one while that cannot be reached.
  env::awaitable<env::Result<rpc::HttpResponse>> ask(rpc::HttpRequest request,
                                                     env::Duration timeout);
  rpc::HttpRequest make_request(std::string method, std::string target, std::string body) const;
  // A random number from a stream of the current intent.
  std::uint64_t draw(std::string_view purpose);
  env::Duration back_off(int attempt);
  // A key that is unique for this user. Some browsers use random keys, others count.
  std::string new_key(std::string_view kind);
  bool counts_keys() const;
  void save();
  void load();

  env::Env& env_;
  const ClientOptions options_;
  std::deque<Intent> intents_{options_.intents.begin(), options_.intents.end()};  // and later ones
  const std::int64_t page_;   // in PageScript::shared()
  store::SavedText storage_;  // progress_
  traffic::HttpCaller edges_;
  Progress progress_;
  std::int64_t looks_ = 0;  // since the process started
  bool left_line_ = false;
  std::string visited_;  // the latest page of the provider
  // Whether the ledger may know the hold under way. Then the request must stay as it is.
  bool hold_may_have_arrived_ = false;
  std::map<std::string, std::string> unanswered_tabs_;  // the purchase of each, by its key
  env::Instant draw_seen_at_{};
  struct Cart {
    std::int64_t intent = 0;
    std::int64_t version = 0;
    std::string data;
  };
  Cart cart_;                            // as it is to be stored
  Shop shop_;                            // as the page showed it when it let him buy
  bool may_buy_ = false;                 // the page says so
  std::size_t aside_ = 0;                // tasks that he does not wait for
  env::Instant wakes_{};                 // when the page wants to hear of the time
  std::optional<std::int64_t> balance_;  // as the page shows it
  env::Condition changed_;               // one of the four above has changed, or intents_
};

}  // namespace lottery
