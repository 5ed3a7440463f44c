// page_model.js: what the page shows, whatever order messages come in.
#include "system/lottery/simulated/client/page.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "system/lottery/page/assets.h"
#include "system/lottery/protocol/push.h"
#include "system/rpc/codec.h"

namespace lottery_test {
namespace {

using namespace lottery;

class PageTest : public testing::Test {
 protected:
  PageStep happens(const std::string& type, const std::string& text = {}, std::int64_t random = 7) {
    const PageStep step = script.step(page, {type, now_ms, random, text});
    for (const PageEffect& effect : step.effects) {
      if (effect.type == "show") {
        shown += (effect.anew == 1 ? "=" : "+") + std::to_string(effect.offset) + effect.text + " ";
      } else {
        done.push_back(effect.type);
      }
    }
    return step;
  }
  void message(const std::string& epoch, std::int64_t offset, const std::string& kind) {
    happens("message", rpc::encode(Pushed{"draw:d", epoch, offset, kind, kind.substr(0, 1)}));
  }
  void connect() {
    now_ms = happens("started").wake_ms;
    happens("time");
    happens("connected");
  }

  PageScript script;
  const std::int64_t page = script.open({"draw:d", "here"});
  std::int64_t now_ms = 1000;
  std::string shown;
  std::vector<std::string> done;
};

TEST_F(PageTest, ConnectsAndAsksForEverything) {
  EXPECT_EQ(happens("started", {}, 3000).wake_ms, 4001);
  now_ms = 4000;
  happens("time");
  EXPECT_TRUE(done.empty());
  now_ms = 4001;
  EXPECT_EQ(happens("time").wake_ms, 0);
  EXPECT_EQ(done, std::vector<std::string>{"connect"});
  const PageStep step = happens("connected");
  ASSERT_EQ(step.effects.size(), 1U);
  EXPECT_EQ(step.effects[0].text, R"({"topics":[{"topic":"draw:d","epoch":"","offset":0},)"
                                  R"({"topic":"here","epoch":"","offset":0}]})");
}

TEST_F(PageTest, ShowsMessagesInTheirOrderOnly) {
  connect();
  message("ledger", 3, "closed");  // overtook what the page has asked for
  EXPECT_EQ(shown, "");
  message("ledger", 2, "state");
  EXPECT_EQ(shown, "=2s +3c ");
  message("ledger", 6, "published");
  message("ledger", 5, "drawn");
  message("ledger", 5, "drawn");
  EXPECT_EQ(shown, "=2s +3c ");
  message("ledger", 4, "corrected");
  EXPECT_EQ(shown, "=2s +3c +4c +5d +6p ");
}

TEST_F(PageTest, AsksAgainWhenSomethingIsMissing) {
  connect();
  message("ledger", 1, "state");
  message("ledger", 1, "position");
  done.clear();
  message("ledger", 3, "published");
  EXPECT_EQ(done, std::vector<std::string>{"send"});
  message("ledger", 4, "settled");  // the answer is on its way
  EXPECT_EQ(done.size(), 1U);
  message("ledger", 2, "drawn");
  EXPECT_EQ(shown, "=1s +2d +3p +4s ");
}

TEST_F(PageTest, AnotherEpochBeginsAnew) {
  connect();
  message("one", 7, "state");
  message("two", 8, "published");  // looks as if it came next
  EXPECT_EQ(shown, "=7s ");
  message("two", 2, "state");
  message("two", 3, "published");
  EXPECT_EQ(shown, "=7s =2s +3p ");
}

TEST_F(PageTest, AnEdgeThatIsBehindChangesNothing) {
  connect();
  message("ledger", 4, "state");
  message("ledger", 3, "state");
  message("ledger", 2, "drawn");
  EXPECT_EQ(shown, "=4s ");
}

TEST_F(PageTest, GivesUpAConnectionThatIsSilent) {
  connect();
  done.clear();
  now_ms += 44'999;
  happens("time");
  EXPECT_TRUE(done.empty());
  now_ms += 1;
  happens("time");
  EXPECT_EQ(done, std::vector<std::string>{"disconnect"});
}

// Users return within five seconds, and within twice the time after each failure.
TEST_F(PageTest, ReturnsAtARandomTimeWithinLimits) {
  connect();
  EXPECT_EQ(happens("disconnected", {}, 4999).wake_ms, now_ms + 5000);
  EXPECT_EQ(happens("disconnected", {}, 4999).wake_ms, now_ms + 5000);
  EXPECT_EQ(happens("disconnected", {}, 19'999).wake_ms, now_ms + 20'000);
  EXPECT_EQ(happens("disconnected", {}, 29'999).wake_ms, now_ms + 30'000);
  EXPECT_EQ(happens("disconnected", {}, 30'000).wake_ms, now_ms + 1);
}

class OrderTest : public testing::Test {
 protected:
  // Returns what the page says, and what it wants next.
  std::string happens(const std::string& type, const std::string& text = {}) {
    const PageStep step = script.step(page, {type, now_ms, 150, text});
    wake_ms = step.wake_ms;
    std::string result;
    for (const PageEffect& effect : step.effects) {
      if (effect.type == "status") {
        result += (effect.epoch.empty() ? effect.topic + ":" : "") + effect.text + " ";
      } else if (effect.type == "balance") {
        result += "balance" + std::to_string(effect.offset) + " ";
      } else {
        result += effect.type + effect.text + " ";
      }
    }
    return result;
  }
  std::string press(const std::string& key, std::int64_t patience = 0, std::int64_t amount = 0) {
    return happens("pressed", rpc::encode(PageWish{"pay", key, patience, amount}));
  }
  std::string answer(const std::string& key, std::int64_t status, bool ledger, bool waits = false) {
    return happens("answered", rpc::encode(PageAnswer{key, status, ledger, waits}));
  }
  std::string told(std::int64_t edition, std::int64_t index, std::int64_t amount) {
    return happens("balance_told", rpc::encode(PageBalance{edition, index, amount}));
  }

  PageScript script;
  const std::int64_t page = script.open({});
  std::int64_t now_ms = 1000;
  std::int64_t wake_ms = 0;
};

TEST_F(OrderTest, KeepsTheKeyBeforeItSendsAnything) {
  EXPECT_EQ(press("k1"), "pending keepk1 requestk1 ");
  EXPECT_EQ(answer("k1", 0, false), "pause ");
  EXPECT_EQ(happens("go_on", "k1"), "requestk1 ");
  EXPECT_EQ(answer("k1", 502, false), "pause ");
  EXPECT_EQ(happens("go_on", "k1"), "requestk1 ");
  EXPECT_EQ(answer("k1", 200, true), "confirmed finished ");
}

TEST_F(OrderTest, OnlyTheLedgerRefuses) {
  press("k1");
  EXPECT_EQ(answer("k1", 404, false), "pause ");
  happens("go_on", "k1");
  EXPECT_EQ(answer("k1", 402, true), "rejected finished ");
}

TEST_F(OrderTest, TooManyPurchasesAreNoFinalRefusal) {
  press("k1");
  EXPECT_EQ(answer("k1", 429, true), "not_now finished ");
}

TEST_F(OrderTest, LooksUntilThereIsAnOutcomeOrNoPatience) {
  press("k1", 2);
  EXPECT_EQ(answer("k1", 202, true), "look ");
  happens("go_on", "k1");
  EXPECT_EQ(answer("k1", 202, true), "given_up finished ");
}

TEST_F(OrderTest, WaitsInFrontOfTheSale) {
  press("k1");
  EXPECT_EQ(answer("k1", 429, false, true), "waiting line ");
  EXPECT_EQ(happens("left", "k1"), "given_up finished ");
}

TEST_F(OrderTest, SeveralOrdersDoNotDisturbEachOther) {
  press("k1", 2);
  press("k2");
  EXPECT_EQ(answer("k1", 202, true), "look ");
  EXPECT_EQ(answer("k2", 202, true), "look ");
  EXPECT_EQ(answer("k2", 200, true), "confirmed finished ");
  EXPECT_EQ(answer("k1", 202, true), "given_up finished ");
}

TEST_F(OrderTest, TheShopOpensWithoutCarts) {
  EXPECT_EQ(happens("visited"), "shop:loading sale:loading ");
  EXPECT_EQ(happens("shop_answered", "ok"), "shop:ready sale:ready buy cart:loading cart ");
  EXPECT_EQ(happens("cart_answered"), "cart ");
  EXPECT_EQ(happens("cart_answered"), "cart ");
  EXPECT_EQ(happens("cart_answered"), "cart ");
  EXPECT_EQ(happens("cart_answered"), "cart:error ");
  EXPECT_EQ(happens("cart_answered"), "");  // to an older try; there is no further one
  happens("visited");
  EXPECT_EQ(happens("shop_answered"), "shop:error sale:ready buy cart:loading cart ");
  EXPECT_EQ(happens("cart_answered", "ok"), "cart:ready ");
}

TEST_F(OrderTest, NothingLoadsForEver) {
  happens("visited");
  EXPECT_EQ(wake_ms, 6000);
  now_ms = 5999;
  EXPECT_EQ(happens("time"), "");
  now_ms = 6000;
  EXPECT_EQ(happens("time"), "shop:error sale:ready buy cart:loading cart ");
  EXPECT_EQ(wake_ms, 11'000);
  EXPECT_EQ(happens("shop_answered", "ok"), "shop:ready ");
  now_ms = 11'000;
  EXPECT_EQ(happens("time"), "cart:error ");
  EXPECT_EQ(wake_ms, 0);
  EXPECT_EQ(happens("cart_answered", "ok"), "cart:ready ");
}

TEST_F(OrderTest, TheBalanceIsWhatTheLedgerSaidLessWhatIsUnderWay) {
  EXPECT_EQ(happens("account"), "refresh0 ");
  EXPECT_EQ(told(0, 5, 100), "balance100 ");
  EXPECT_EQ(press("k1", 0, 30), "pending balance70 keepk1 requestk1 ");
  EXPECT_EQ(press("k2", 0, 50), "pending balance20 keepk2 requestk2 ");
  EXPECT_EQ(happens("account"), "");  // nobody could tell what the answer contains
  EXPECT_EQ(answer("k1", 200, true), "confirmed finished ");
  EXPECT_EQ(answer("k2", 402, true), "balance70 refresh2 rejected finished ");
  EXPECT_EQ(told(2, 9, 70), "balance70 ");
}

TEST_F(OrderTest, AnOrderThatIsTooLargeShowsNoDebt) {
  happens("account");
  EXPECT_EQ(told(0, 5, 20), "balance20 ");
  EXPECT_EQ(press("k1", 0, 30), "pending balance0 keepk1 requestk1 ");
  EXPECT_EQ(answer("k1", 402, true), "balance20 refresh1 rejected finished ");
}

TEST_F(OrderTest, AnOldBalanceReplacesNothing) {
  happens("account");
  happens("account");
  EXPECT_EQ(told(0, 7, 90), "balance90 ");
  EXPECT_EQ(told(0, 6, 100), "");  // overtaken on its way
  happens("account");
  press("k1", 0, 30);
  answer("k1", 200, true);
  EXPECT_EQ(told(0, 8, 90), "");          // asked for before he spent anything
  EXPECT_EQ(told(1, 0, 0), "refresh1 ");  // no answer: once more
  EXPECT_EQ(told(1, 9, 60), "balance60 ");
}

TEST_F(PageTest, TheEngineHasNoClockAndNoChance) {
  EXPECT_EQ(page_model().find("Date"), std::string_view::npos);
  EXPECT_EQ(page_model().find("Math.random"), std::string_view::npos);
}

TEST_F(PageTest, AnErrorNamesTheScriptAndTheLine) {
  try {
    happens("no such event");
    FAIL() << "nothing was thrown";
  } catch (const std::runtime_error& error) {
    EXPECT_NE(std::string(error.what()).find("page_model.js:"), std::string::npos) << error.what();
  }
}

}  // namespace
}  // namespace lottery_test
