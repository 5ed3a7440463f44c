// The search for late rows, with a scripted ledger and a provider that has one such row.
#include "system/lottery/payments/late_rows.h"

#include <gtest/gtest.h>

#include <stdexcept>

#include "system/lottery/protocol/ledger_call.h"
#include "system/rpc/codec.h"
#include "system/rpc/frame.h"
#include "tests/system/lottery/services_world.h"

namespace lottery_test {
namespace {

class ProviderWithALateRow final : public PaymentProvider {
 public:
  env::awaitable<std::optional<LookBack>> look_back(LookBack /*last*/) override {
    LookBack end;
    end.found.rows.push_back({"", "txn_late", "other"});
    co_return end;
  }

 private:
  [[noreturn]] static void unexpected() { throw std::logic_error("the search only looks back"); }
  template <class T>
  using Maybe = env::awaitable<std::optional<T>>;

  env::awaitable<Standing> make(PaymentView /*payment*/) override { unexpected(); }
  env::awaitable<Standing> look(PaymentView /*payment*/) override { unexpected(); }
  env::awaitable<Standing> confirm(PaymentView /*payment*/) override { unexpected(); }
  env::awaitable<Standing> cancel(PaymentView /*payment*/) override { unexpected(); }
  Maybe<std::vector<RecordMovement>> movements(ProviderView /*read*/) override { unexpected(); }
  env::awaitable<Heard> hear(rpc::HttpRequest /*event*/) override { unexpected(); }
  env::awaitable<bool> answers() override { unexpected(); }
  PaymentHealth health() const override { unexpected(); }
  Maybe<RecordsView> records() override { unexpected(); }
  Maybe<std::vector<PayoutMade>> payouts_since(std::int64_t /*unix_us*/) override { unexpected(); }
  env::awaitable<bool> close_pages() override { unexpected(); }
  env::awaitable<std::vector<std::string>> trail(PaymentView /*payment*/) override { unexpected(); }
};

// Shows the cursor "txn_9" until it is asked for unbooked rows, and `later_cursor` from then on.
struct ScriptedLedger {
  std::string later_cursor;
  bool was_asked_for_rows = false;
  Proposals proposed = {};
};

env::awaitable<std::string> answer_as(ScriptedLedger* ledger, std::string request) {
  const LedgerCall call = decode_call(request);
  if (const auto* commands = std::get_if<Proposals>(&call)) {
    ledger->proposed.insert(ledger->proposed.end(), commands->begin(), commands->end());
    co_return rpc::pack(LedgerAnswers(commands->size(), {200, "{}", 1}));
  }
  const auto& query = std::get<LedgerQuery>(call);
  std::string body = query.id;  // "unbooked": all the rows that it is asked about
  if (query.operation == "provider") {
    ProviderView view;
    view.cursor = ledger->was_asked_for_rows ? ledger->later_cursor : "txn_9";
    body = rpc::encode(view);
  } else {
    ledger->was_asked_for_rows = true;
  }
  co_return rpc::pack(LedgerAnswers(1, {200, body, 1}));
}

class LateRowSearch {
 public:
  explicit LateRowSearch(env::Env& env)
      : ledger_(env, LedgerMembers{{1, "ledger", false}}), rows_(env, ledger_, provider_, {}) {
    env::spawn(env, rows_.watch());
  }

 private:
  LedgerClient ledger_;
  ProviderWithALateRow provider_;
  LateRows rows_;
};

// Runs the first search, which comes after five minutes.
void search_once(ScriptedLedger& ledger) {
  ServicesWorld world;
  world.add("ledger", [&ledger](env::Env& env) {
    return rpc::serve_frames(env, kLedgerPort, [&ledger](std::string request, env::Instant) {
      return answer_as(&ledger, std::move(request));
    });
  });
  world.add("worker", [](env::Env& env) { return std::make_shared<LateRowSearch>(env); });
  world.run_for(std::chrono::minutes(6));
}

TEST(LateRows, ARowIsRecordedAtTheCursorWhichIsThenPutBack) {
  ScriptedLedger ledger{"txn_10"};
  search_once(ledger);
  ASSERT_EQ(ledger.proposed.size(), 2U);
  EXPECT_EQ(std::get<RecordMovement>(ledger.proposed[0]).after, "txn_10");
  EXPECT_EQ(std::get<RecordMovement>(ledger.proposed[0]).movement, "txn_late");
  EXPECT_EQ(std::get<RecordMovement>(ledger.proposed[1]).after, "txn_late");
  EXPECT_EQ(std::get<RecordMovement>(ledger.proposed[1]).movement, "txn_10");
}

TEST(LateRows, NothingIsProposedWhenALaggingReplicaHasNoCursorYet) {
  ScriptedLedger ledger{""};
  search_once(ledger);
  EXPECT_TRUE(ledger.was_asked_for_rows);
  EXPECT_TRUE(ledger.proposed.empty());
}

}  // namespace
}  // namespace lottery_test
