// S45: a buyer's page says what is going on. It marks an order as pending and a part as loading
// before it tells their outcome. It says that the user waits when an edge has put him in the queue,
// and only then. It gives an order up only when the user does. It repeats a request after a pause
// that may double each time, up to five seconds, and a cart four times at most. It shows no balance
// before it has asked for one, and no money that an order has taken. Until a fault strikes or an
// edge is overloaded, no part of it fails.
//
// Oracle: what the user decides, what the edges and the ledger answer, and the wallets of the
// reference. Blind: audits; a few pauses that are too short.
#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/money.h"
#include "system/lottery/protocol/page_events.h"
#include "system/traffic/events.h"

namespace properties {
namespace {

constexpr std::int64_t kFirstPause_ms = 200;  // at most
constexpr std::int64_t kLongestPause_ms = 5000;
constexpr int kCartRepeats = 3;                    // for each visit of the shop
constexpr int kUnlikely_bits = 30;                 // one chance in a billion
constexpr auto kToOpen = std::chrono::seconds(5);  // the first draw, in a ledger that is new

}  // namespace

class Manners final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    if (evidence.is_audit()) {
      return;
    }
    if (const auto* started = event.as<lottery::ClientStarted>()) {
      pages_.erase(started->user);
    } else if (const auto* said = event.as<lottery::PageStatus>()) {
      on_status(at, *said, *evidence.outside);
      if (said->status == "confirmed" && (said->what == "spend" || said->what == "withdraw")) {
        judge_balance(at, said->user, evidence.reference);
      }
    } else if (const auto* showed = event.as<lottery::PageShowedBalance>()) {
      Page& page = pages_[showed->user];
      page.balance = showed->amount;
      expect(page.has_asked_for_balance, at,
             [&] { return showed->user + "'s page shows a balance before it has asked for one"; });
    } else if (const auto* looked = event.as<lottery::ClientLooked>()) {
      if (looked->target == "/v1/balance") {
        pages_[looked->user].has_asked_for_balance = true;
      }
    } else if (const auto* cart = event.as<lottery::CartSent>()) {
      expect(--pages_[cart->user].cart_tries_left >= 0, at,
             [&] { return cart->user + "'s page tries more than four times to store a cart"; });
    } else if (const auto* repeated = event.as<lottery::UserRepeated>()) {
      on_retry(at, *repeated);
    } else if (const auto* queued = event.as<lottery::UserQueued>()) {
      queued_.insert(queued->user);
    } else if (const auto* left = event.as<lottery::UserLeftQueue>()) {
      Page& page = pages_[left->user];
      page.has_left_the_queue = true;
      expect(page.was_told_to_wait, at,
             [&] { return left->user + "'s page does not say that they are in the queue"; });
    } else if (event.as<traffic::RequestRefused>() != nullptr) {
      was_overloaded_ = true;
    }
  }

 private:
  // Of one run of a browser.
  struct Page {
    std::set<std::pair<std::string, std::string>> begun;  // what, and its key
    std::map<std::string, int> retries;                   // by key
    std::optional<std::int64_t> balance;
    int cart_tries_left = 0;
    int haste_bits = 0;  // how unlikely the latest row of short pauses is
    bool has_asked_for_balance = false;
    bool has_left_the_queue = false;
    bool was_told_to_wait = false;
  };

  void on_status(simnet::Time at, const lottery::PageStatus& said, const Outside& outside) {
    Page& page = pages_[said.user];
    const auto complain = [&](const char* why) {
      return [&, why] {
        return said.user + "'s page says that " + said.what + (said.key.empty() ? "" : " ") +
               said.key + " is " + said.status + ", " + why;
      };
    };
    if (said.status == "pending" || said.status == "loading") {
      page.begun.emplace(said.what, said.key);
      page.cart_tries_left += said.what == "cart" ? 1 : 0;
      page.cart_tries_left += said.what == "shop" ? kCartRepeats : 0;
      return;
    }
    expect(page.begun.contains({said.what, said.key}), at,
           complain("and has not said that it is under way"));
    if (said.status == "waiting") {
      page.was_told_to_wait = true;
      expect(queued_.contains(said.user), at, complain("and no edge has put them in the queue"));
    } else if (said.status == "given_up") {
      expect(said.what == "pay" || page.has_left_the_queue, at, complain("and they still want it"));
    } else if (said.status == "error") {
      expect(!outside.is_untouched() || outside.setup().is_slow || was_overloaded_ ||
                 at < simnet::Time(kToOpen),
             at, complain("although nothing is broken"));
    }
  }

  void on_retry(simnet::Time at, const lottery::UserRepeated& repeated) {
    if (repeated.why != "retry") {
      return;
    }
    Page& page = pages_[repeated.user];
    const int before = page.retries[repeated.key]++;
    const std::int64_t most = std::min(kLongestPause_ms, kFirstPause_ms << std::min(before, 8));
    expect(repeated.paused_ms <= most, at,
           "{}'s page waits {} ms before repetition number {} of {}", repeated.user,
           repeated.paused_ms, before + 1, repeated.key);
    // Each doubling halves the chance of a pause that is as short as a first one. Only the pauses
    // of one page are independent: pages that fail at the same moment repeat in the order of their
    // pauses.
    page.haste_bits =
        repeated.paused_ms <= kFirstPause_ms ? page.haste_bits + std::min(before, 4) : 0;
    expect(page.haste_bits < kUnlikely_bits, at,
           [&] { return repeated.user + "'s page does not wait longer after each failure"; });
  }

  void judge_balance(simnet::Time at, const std::string& user, const Reference& reference) {
    const std::int64_t shown = pages_[user].balance.value_or(0);
    const std::int64_t has = reference.state().books().account(account::wallet(user)).free();
    expect(shown <= has, at, [&] {
      return user + "'s page still shows a balance of " + lottery::money(shown) +
             " after their order, and they have " + lottery::money(has);
    });
  }

  std::map<std::string, Page> pages_;  // by user
  std::set<std::string> queued_;       // users
  bool was_overloaded_ = false;
};

template Checker make_property<Manners>(const SharedEvidence&);

}  // namespace properties
