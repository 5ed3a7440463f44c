// Explanations by rows, of runs that are written call by call.
#include <gtest/gtest.h>

#include "system/input/format.h"
#include "tests/traces/explain/paper_run.h"
#include "traces/explain/row_comparison.h"
#include "traces/explain/stale_reads.h"

namespace run_diff_test {
namespace {

// A run in which each statement that changes a row says how.
class RunWithRows : public PaperRun {
 public:
  void write(const std::string& statement, const std::string& answer, std::size_t table,
             rows::Row before, rows::Row after) {
    change(statement, answer);
    writes_.emplace_back(statement, rows::Change{.table = table,
                                                 .before = std::move(before),
                                                 .after = std::move(after),
                                                 .connection = 1});
  }

  // Of the first call with each statement.
  rows::History history(const run_diff::RunWithCalls& run) const {
    rows::History history{.start = {{.name = "orders",
                                     .columns = {{.name = "id"}, {.name = "state"}},
                                     .key = {0},
                                     .rows = {{"7", "new"}}},
                                    {.name = "seen", .columns = {{.name = "id"}}, .key = {0}}},
                          .machines = {"db", "db"},
                          .changes = {},
                          .end = {}};
    for (auto [statement, change] : writes_) {
      change.at_us =
          std::ranges::find(run.calls, statement, &story::CallRow::request)->committed_us;
      history.changes.push_back(change);
    }
    return history;
  }

 private:
  std::vector<std::pair<std::string, rows::Change>> writes_;
};

class ByRows : public testing::Test {
 protected:
  static constexpr const char* kMark =
      "INSERT INTO seen VALUES ('evt_91c4') ON CONFLICT DO NOTHING";
  static constexpr const char* kPay = "UPDATE orders SET state = 'paid' WHERE id = 7";

  static void mark(RunWithRows& run) { run.write(kMark, "INSERT 0 1", 1, {}, {"evt_91c4"}); }
  static void pay(RunWithRows& run) { run.write(kPay, "UPDATE 1", 0, {"7", "new"}, {"7", "paid"}); }

  // The check prints only a sum.
  run_diff::Timeline timeline() {
    const run_diff::RunWithCalls written = failing_.finish();
    std::vector<story::CallRow> calls = written.calls;
    for (story::CallRow& call : calls) {
      call.committed_us = call.request == uncommitted_ ? story::kNever : call.committed_us;
    }
    const run_diff::RunWithCalls failing{.story = written.story, .calls = calls};
    const run_diff::RunWithCalls passing = passing_.finish();
    const run_diff::Histories histories{.failing = failing_.history(failing),
                                        .passing = passing_.history(passing)};
    story::Violation violation;
    violation.at_us = std::max(failing.story.end_us, passing.story.end_us);
    violation.what = "it is off by 1";
    return timeline_of(failing, violation, passing, 25, &histories);
  }

  static Texts lines_of(const run_diff::Timeline& timeline) {
    Texts found;
    for (const run_diff::Timeline::Row& row : timeline.rows) {
      found.push_back(sign_of(row.mark) + words_of(row));
    }
    return found;
  }

  RunWithRows failing_;
  RunWithRows passing_;
  std::string uncommitted_;  // a statement of the failing run
};

TEST_F(ByRows, ARetryThatItsFirstTryHasBlockedIsShownWithTheMissingWrite) {
  const auto begin = [](RunWithRows& run) {
    for (char table = 'a'; table <= 'z'; ++table) {
      run.change(std::string("UPDATE orders_") + table + " SET n = 1 WHERE id = 'ann1'");
    }
    mark(run);
  };
  passing_.request("/events/evt_91c4", [&] {
    begin(passing_);
    pay(passing_);
  });
  failing_.request(
      "/events/evt_91c4", [&] { begin(failing_); },
      "HTTP/1.1 503 Busy\r\nContent-Length: 0\r\n\r\n");
  failing_.request("/events/evt_91c4", [&] { failing_.change(kMark, "INSERT 0 0"); });
  const run_diff::Timeline found = timeline();
  EXPECT_EQ(found.wrong_rows, Texts{"orders 7: state is new instead of paid"});
  for (const std::string& line :
       {" " + std::string(kMark) + " → INSERT 0 1", "+" + std::string(kMark) + " → INSERT 0 0",
        "-" + std::string(kPay)}) {
    EXPECT_EQ(std::ranges::count(lines_of(found), line), 1) << line;
  }
}

TEST_F(ByRows, SoIsOneWhoseFirstTryHasNotCommittedThatWrite) {
  passing_.request("/events/evt_91c4", [&] {
    mark(passing_);
    pay(passing_);
  });
  failing_.request("/events/evt_91c4", [&] {
    mark(failing_);
    failing_.change(kPay);
  });
  failing_.request("/events/evt_91c4", [&] { failing_.change(kMark, "INSERT 0 0"); });
  uncommitted_ = kPay;
  EXPECT_EQ(std::ranges::count(lines_of(timeline()), "+" + std::string(kMark) + " → INSERT 0 0"),
            1);
}

TEST_F(ByRows, AReadThatHasSeenACommitIsNotStale) {
  const auto stale_reads_if_it_gives = [](const char* state) {
    RunWithRows paper;
    paper.request("/pay", [&] { pay(paper); });
    paper.request("/look", [&] {
      paper.select("SELECT state FROM orders WHERE id = 7 FOR UPDATE", state);
      paper.change(kMark, "INSERT 0 1");
    });
    const run_diff::RunWithCalls calls = paper.finish();
    rows::History history = paper.history(calls);
    const auto read =
        std::ranges::find(calls.calls, story::CallRow::Access::read, &story::CallRow::access);
    history.changes.front().at_us = read->answered_us + 1;
    std::vector<story::CallRow> late = calls.calls;
    std::ranges::find(late, kPay, &story::CallRow::request)->committed_us = read->answered_us + 1;
    const run_diff::Run run(calls.story, late);
    const rows::Renaming renaming(history.start);
    return stale_reads(run, run_diff::RowEffects(run, history, renaming)).size();
  };
  EXPECT_EQ(stale_reads_if_it_gives("new"), 1U);
  EXPECT_EQ(stale_reads_if_it_gives("paid"), 0U);
}

TEST_F(ByRows, AChangeThatATriggerHasMadeStandsAtItsStatement) {
  for (RunWithRows* const run : {&passing_, &failing_}) {
    run->request("/pay", [&] { pay(*run); });
  }
  failing_.request("/tidy",
                   [&] { failing_.write("DELETE FROM carts", "DELETE 1", 0, {"7", "paid"}, {}); });
  EXPECT_EQ(lines_of(timeline()).back(), "+DELETE FROM carts (with it, orders 7 is deleted)");
}

TEST_F(ByRows, ATriggerIsTakenForTheStatementWithItsColumn) {
  const std::string insert = "INSERT INTO events (state) VALUES ('paid')";
  failing_.request("/pay", [&] {
    failing_.write(insert, "INSERT 0 1", 0, {"7", "new"}, {"7", "paid"});
    failing_.change("UPDATE carts SET n = 0");
  });
  const run_diff::RunWithCalls calls = failing_.finish();
  const rows::History history = failing_.history(calls);
  std::vector<story::CallRow> together = calls.calls;
  together.back().committed_us = history.changes.front().at_us;
  together.back().sent_us = history.changes.front().at_us;
  const run_diff::Run run(calls.story, together);
  const rows::Renaming renaming(history.start);
  const run_diff::RowEffects effects(run, history, renaming);
  EXPECT_EQ(together.at(effects.all().front().call).request, insert);
}

TEST_F(ByRows, ATransactionThatALaterRequestInheritsIsPointedOut) {
  failing_.request("/pay/ann1", [&] {
    failing_.begin();
    pay(failing_);
  });
  failing_.request("/see/bob2", [&] {
    mark(failing_);
    failing_.commit();
  });
  const Texts lines = lines_of(timeline());
  const auto says_so = [](const std::string& it) {
    return it.find("transaction stays open") != std::string::npos;
  };
  ASSERT_EQ(std::ranges::count_if(lines, says_so), 1);
  EXPECT_NE(std::ranges::find_if(lines, says_so)->find(kPay), std::string::npos);
}

TEST_F(ByRows, AReadWithTheValueThatThePassingRunWritesIsShown) {
  const std::string read = "SELECT name FROM labels";
  for (const auto& [run, state] : {std::pair(&passing_, "sent"), std::pair(&failing_, "lost")}) {
    run->request("/label/ann1", [&] {
      run->select(read, "sent");
      run->write(fmt::format("UPDATE orders SET state = '{}' WHERE id = 7", state), "UPDATE 1", 0,
                 {"7", "new"}, {"7", state});
    });
  }
  EXPECT_EQ(std::ranges::count(lines_of(timeline()), " " + read + " → (sent)"), 1);
}

TEST_F(ByRows, AWriteOfOnlyOneRunIsNamedEvenWithoutRoom) {
  constexpr int kWrites = 40;
  for (int i = 0; i < kWrites; ++i) {
    const std::string id = std::to_string(i);
    failing_.request("/see/" + id, [&] {
      failing_.write("INSERT INTO seen VALUES (" + id + ")", "INSERT 0 1", 1, {}, {id});
    });
  }
  const run_diff::Timeline found = timeline();
  const auto shown = std::ranges::count_if(
      lines_of(found), [](const std::string& it) { return it.starts_with("+INSERT"); });
  EXPECT_LE(found.rows.size(), 25U);
  EXPECT_EQ(found.other_writes,
            "Also only in the failing run: INSERT seen ×" + std::to_string(kWrites - shown) + ".");
}

}  // namespace
}  // namespace run_diff_test
