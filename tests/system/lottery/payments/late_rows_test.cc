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
  explicit ProviderWithALateRow(std::vector<std::int64_t>& spans_s) : spans_s_(spans_s) {}

  env::awaitable<std::optional<LookBack>> look_back(LookBack last) override {
    spans_s_.push_back(last.span_s);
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

  std::vector<std::int64_t>& spans_s_;
};

// Shows the cursor "txn_9" until it is asked for unbooked rows, and `later_cursor` from then on.
struct ScriptedLedger {
  std::string later_cursor;
  int status = 200;  // of commands
  bool was_asked_for_rows = false;
  Proposals proposed = {};
};

env::awaitable<std::string> answer_as(ScriptedLedger* ledger, std::string request) {
  const LedgerCall call = decode_call(request);
  if (const auto* commands = std::get_if<Proposals>(&call)) {
    ledger->proposed.insert(ledger->proposed.end(), commands->begin(), commands->end());
    co_return rpc::pack(LedgerAnswers(commands->size(), {ledger->status, "{}", 1}));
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
  LateRowSearch(env::Env& env, std::vector<std::int64_t>& spans_s)
      : ledger_(env, LedgerMembers{{1, "ledger", false}}),
        provider_(spans_s),
        rows_(env, ledger_, provider_, {}) {
    env::spawn(env, rows_.watch());
  }

 private:
  LedgerClient ledger_;
  ProviderWithALateRow provider_;
  LateRows rows_;
};

// A search comes every five minutes. Returns how far each has gone back.
std::vector<std::int64_t> search(ScriptedLedger& ledger, int times) {
  std::vector<std::int64_t> spans_s;
  ServicesWorld world;
  world.add("ledger", [&ledger](env::Env& env) {
    return rpc::serve_frames(env, kLedgerPort, [&ledger](std::string request, env::Instant) {
      return answer_as(&ledger, std::move(request));
    });
  });
  world.add("worker", [&](env::Env& env) { return std::make_shared<LateRowSearch>(env, spans_s); });
  world.run_for(std::chrono::minutes((5 * times) + 1));
  return spans_s;
}

TEST(LateRows, ARowIsRecordedAtTheCursorWhichIsThenPutBack) {
  ScriptedLedger ledger{"txn_10"};
  search(ledger, 1);
  ASSERT_EQ(ledger.proposed.size(), 2U);
  EXPECT_EQ(std::get<RecordMovement>(ledger.proposed[0]).after, "txn_10");
  EXPECT_EQ(std::get<RecordMovement>(ledger.proposed[0]).movement, "txn_late");
  EXPECT_EQ(std::get<RecordMovement>(ledger.proposed[1]).after, "txn_late");
  EXPECT_EQ(std::get<RecordMovement>(ledger.proposed[1]).movement, "txn_10");
}

TEST(LateRows, NothingIsProposedWhenALaggingReplicaHasNoCursorYet) {
  ScriptedLedger ledger{""};
  search(ledger, 1);
  EXPECT_TRUE(ledger.was_asked_for_rows);
  EXPECT_TRUE(ledger.proposed.empty());
}

TEST(LateRows, ASearchWhoseRowIsRefusedIsRepeatedAsFarBack) {
  ScriptedLedger taking{"txn_9"};
  const std::vector<std::int64_t> usual_s = search(taking, 4);
  EXPECT_LT(usual_s.at(1), usual_s.at(0));
  ScriptedLedger refusing{"txn_9", 409};
  EXPECT_EQ(search(refusing, 4).at(1), usual_s.at(0));
}

}  // namespace
}  // namespace lottery_test
