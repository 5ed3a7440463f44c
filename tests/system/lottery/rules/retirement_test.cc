// What is over moves to files by month, and nobody can tell from the ledger's answers.
#include "system/lottery/rules/retirement.h"

#include <gtest/gtest.h>

#include <filesystem>

#include "system/lottery/rules/schema.h"
#include "system/store/gradual_copy.h"
#include "tests/support/folder.h"
#include "tests/system/lottery/rules/drawn.h"

namespace lottery_test {
namespace {

constexpr std::int64_t kOneDay_us = 86'400'000'000;

class RetirementTest : public testing::Test {
 protected:
  static constexpr int kBought = 250;

  RetirementTest() {
    ledger->run(opening_of("d", numbered({{"exact", 0, 5000, 0}})));
    for (int number = 0; number < kBought; ++number) {
      bought.push_back(buy(*ledger, "ann", "d", std::to_string(100'000 + number), 2).purchase);
      const JobView job = lease();
      ledger->run(CompleteJob{job.job, job.token, job.attempt, "receipt of " + job.payload});
    }
    sent = ledger->entries;
    ledger->now_us = kOneDay_us;
    publish(*ledger, "d");
  }

  JobView lease() {
    return rpc::decode<JobViews>(ledger->run(LeaseJobs{"w", 1, {}}).body).jobs.at(0);
  }
  void settle() {
    const JobView job = lease();
    ledger->run(RecordWins{job.job, job.token, job.attempt, 2 * kBought, {}});
    ASSERT_EQ(ledger->state.draw("d")->state, "SETTLED");
  }
  void wait_days(int days, int entries = 40) {
    ledger->now_us += days * kOneDay_us;
    for (int entry = 0; entry < entries; ++entry) {
      ledger->apply({});
    }
  }
  std::int64_t rows(const std::string& table) {
    return ledger->number("SELECT count(*) FROM " + table);
  }
  void start_again() { ledger.emplace(folder.file("books.db")); }

  // Everything that can be asked about the purchases.
  std::string answers(LedgerState& state) {
    std::string all =
        rpc::encode(state.tickets("d", 0, 1000)) + rpc::encode(state.tickets("d", 171, 99)) +
        rpc::encode(state.outbox(70, 100)) + rpc::encode(state.topic("user:ann", kBought - 100)) +
        rpc::encode(state.purchase_counts()) + rpc::encode(state.history("ann", 0).value());
    for (const std::string& id : bought) {
      all += rpc::encode(state.purchase(id).value());
    }
    for (const Entry& entry : sent) {
      if (const auto* pay = std::get_if<Pay>(&entry.commands.front())) {
        all += state.reply_to("ann", pay->key).value().body;
      }
    }
    return all;
  }

  const support::Folder folder;
  std::optional<LedgerDriver> ledger{std::in_place, folder.file("books.db")};
  std::vector<std::string> bought;
  std::vector<Entry> sent;
};

TEST_F(RetirementTest, RowsMoveAfterThirtyDaysAndAreStillRead) {
  settle();
  const std::string before = answers(ledger->state);
  wait_days(29);
  EXPECT_EQ(rows("purchases"), kBought);
  wait_days(2);
  for (const char* table : {"purchases", "tickets", "receipts"}) {
    EXPECT_EQ(rows(table), 0) << table;
  }
  for (const char* table : {"accounts", "transfers", "jobs", "outbox"}) {
    EXPECT_LT(rows(table), 10) << table;
  }
  EXPECT_LE(rows("idempotency"), 110);
  EXPECT_TRUE(std::filesystem::exists(folder.file("archive-1970-01")));
  EXPECT_EQ(answers(ledger->state), before);
  ledger->state.commit();
  start_again();
  EXPECT_EQ(answers(ledger->state), before);
  wait_days(1);
  ledger->run(OpenDraw{"e", "s", 1, 1, ledger->now_us + kOneDay_us, kTtl_us});
  ledger->run(CloseDraw{"e"});
  wait_days(31);
  EXPECT_TRUE(std::filesystem::exists(folder.file("archive-1970-02")));
}

TEST_F(RetirementTest, AReceiptAndItsJobComeBackUnchanged) {
  settle();
  std::vector<JobView> jobs;
  for (const std::string& id : bought) {
    jobs.push_back(Jobs(ledger->database).find("receipt:" + id).value());
  }
  wait_days(40);
  ASSERT_EQ(rows("receipts"), 0);
  for (const JobView& job : jobs) {  // a repeat succeeds only with the text that is stored
    const CompleteJob again{job.job, job.token, job.attempt, "receipt of " + job.payload};
    EXPECT_EQ(ledger->run(again).body, rpc::encode(job));
  }
}

TEST_F(RetirementTest, PurchasesWaitUntilTheirDrawIsSettled) {
  wait_days(40);
  EXPECT_EQ(rows("purchases"), kBought);
  settle();
  wait_days(0);
  EXPECT_EQ(rows("purchases"), 0);
}

TEST_F(RetirementTest, OldKeysAndLateRowsOfTheBankCount) {
  settle();
  wait_days(40);
  Hold first = std::get<Hold>(sent.at(1).commands.front());
  EXPECT_EQ(purchase_of(ledger->run(first)).purchase, bought[0]);
  first.count += 1;
  EXPECT_EQ(error_of(ledger->run(first)), "key_reused");
  for (const std::int64_t row : {1, 2}) {
    EXPECT_EQ(
        ledger->run(RecordSettlement{row, "charge", "charge-" + bought[7] + "-1", bought[7], 202})
            .status,
        200);
  }
  EXPECT_EQ(ledger->state.balance("ann").balance, 202) << "the bank has charged twice";
  EXPECT_EQ(ledger->state.tickets("d", 0, 1000).rows.size(), 2u * kBought);
  EXPECT_EQ(ledger->state.topic("user:ann", 0).rows.back().kind, "charged_too_often");
}

TEST_F(RetirementTest, OnlyItsOwnerBringsAPurchaseBack) {
  settle();
  wait_days(40);
  Pay again = std::get<Pay>(sent.at(2).commands.front());
  again.key = "again";
  again.user = "bob";
  EXPECT_EQ(ledger->run(again).status, 404);
  EXPECT_EQ(rows("purchases"), 0);
  again.user = "ann";
  EXPECT_NE(ledger->run(again).status, 404);
  EXPECT_EQ(rows("purchases"), 1);
}

TEST_F(RetirementTest, ACrashBetweenArchiveAndBooksLosesNothing) {
  settle();
  ledger->state.commit();
  const std::string before = answers(ledger->state);
  for (int entries = 1; entries < 40; entries += 3) {
    wait_days(40, entries);
    start_again();
    ASSERT_EQ(answers(ledger->state), before) << entries;
  }
  EXPECT_EQ(rows("purchases"), 0);
}

TEST_F(RetirementTest, ACheckpointBringsTheArchiveAlongAndShowsDamage) {
  settle();
  wait_days(40);
  ledger->state.commit();
  const support::Folder other;
  const env::DatabaseFile copy{other.file("arriving"), ""};
  ASSERT_TRUE(store::GradualCopy(ledger->database, copy).go_on(-1));
  store::PlainFile file(copy);
  const std::uint64_t books_bytes = file.size();
  for (const store::FilePart& part : store::Archive(ledger->database).files()) {
    file.write(file.size(), store::PlainFile(part.file).read(0, part.bytes));
  }
  for (std::uint64_t at = books_bytes - 100; at < books_bytes + 200; ++at) {
    const std::string byte = file.read(at, 1);
    file.write(at, std::string(1, static_cast<char>(byte[0] ^ (1 << at % 8))));
    EXPECT_FALSE(store::Archive::is_sound(copy)) << at;
    file.write(at, byte);
  }
  ASSERT_TRUE(store::Archive::is_sound(copy));
  store::Database books({other.file("books.db"), ""});
  create_schema(books);
  store::Archive(books).take_files_from(copy);
  books.replace_with(copy);
  LedgerState state(books);
  EXPECT_EQ(answers(state), answers(ledger->state));
  store::Archive(books).verify();
  std::filesystem::resize_file(other.file("archive-1970-01"), 4096);
  EXPECT_THROW(store::Archive(books).verify(), store::Error);
}

TEST(OldKeys, AreForgottenOneByOne) {
  constexpr std::int64_t kKeys = 20'000;
  const auto hash = [](std::int64_t row) { return KeyRows::hash(std::to_string(row)); };
  KeyRows rows;
  for (std::int64_t row = 0; row < kKeys; ++row) {
    rows.add(hash(row), row);
    if (row % 2 == 1) {
      rows.remove(hash(row / 2), row / 2);
    }
  }
  for (std::int64_t row = 0; row < kKeys; ++row) {
    ASSERT_EQ(rows.find(hash(row), [&](std::int64_t found) { return found == row; }).has_value(),
              row >= kKeys / 2)
        << row;
  }
}

}  // namespace
}  // namespace lottery_test
