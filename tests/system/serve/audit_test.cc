// What simulated users leave behind in a real lottery is judged as a simulated run is.
#include "properties/lottery/universe/audit.h"

#include <gtest/gtest.h>

#include "tests/system/serve/lotteries.h"

namespace serve {
namespace {

const properties::PropertyResult& result_of(const properties::Audit& audit, const char* id) {
  return *std::ranges::find(audit.report.properties, id, &properties::PropertyResult::id);
}

TEST(Audit, SeesADoubleChargeInTheBooksOfTheBank) {
  const support::Folder folder;
  trade(folder);
  const properties::Audit sound = properties::audit({folder.file("data")}, {});
  EXPECT_EQ(sound.report.verdict, properties::Verdict::holds);
  EXPECT_GT(result_of(sound, "S3").checks, 0u);
  EXPECT_GT(result_of(sound, "S5").checks, 100u);
  for (const char* wrong : {"- 3600000000", "+ 7200000000"}) {  // the bank's clock
    store::Database({folder.file("data/bank/bank.db"), "unix"})
        .execute((std::string("UPDATE journal SET at_us = at_us ") + wrong).c_str());
    EXPECT_EQ(properties::audit({folder.file("data")}, {}).report.verdict, sound.report.verdict);
  }
  {
    store::Database bank({folder.file("data/bank/bank.db"), "unix"});
    bank.execute(
        "INSERT INTO journal SELECT (SELECT max(sequence) + 1 FROM journal), kind, key || '-2',"
        " reference, amount, at_us, 0 FROM journal WHERE sequence = 1");
  }
  const properties::Audit twice = properties::audit({folder.file("data")}, {});
  EXPECT_EQ(twice.report.verdict, properties::Verdict::safety_violated);
  EXPECT_FALSE(result_of(twice, "S3").violations.empty());
}

TEST(Audit, SaysWhatIsMissing) {
  const support::Folder folder;
  const auto complaint = [](const std::string& path) -> std::string {
    try {
      properties::audit({path}, {});
    } catch (const properties::AuditError& error) {
      return error.what();
    }
    return {};
  };
  EXPECT_EQ(complaint(folder.file("nowhere")),
            folder.file("nowhere") + ": there is no such folder");
  EXPECT_EQ(complaint(folder.path()),
            folder.path() + ": there is no ledger in it (a folder with log-head and books.db)");
}

TEST(Audit, BeginsFromACheckpoint) {
  const support::Folder folder;
  const std::string data = folder.file("data");
  const std::string checkpoint = folder.file("checkpoint");
  trade(folder);
  const properties::Audit first = properties::audit({data}, {}, {"", checkpoint});
  trade(folder);
  const properties::Audit second = properties::audit({data}, {}, {checkpoint, ""});
  EXPECT_EQ(second.report.verdict, properties::Verdict::holds);
  EXPECT_EQ(second.trusted, first.entries);
  EXPECT_GT(second.report.tally.charges, first.report.tally.charges);
  EXPECT_THROW(properties::audit({data}, {}, {data + "/secrets.json", ""}), properties::AuditError);
  store::Database({data + "/ledger-1/books.db", "unix"})
      .execute("UPDATE accounts SET credits_posted = credits_posted + 1 WHERE id = 'HOUSE'");
  const properties::Audit forged = properties::audit({data}, {}, {checkpoint, folder.file("next")});
  EXPECT_FALSE(result_of(forged, "S5").violations.empty());
  EXPECT_FALSE(std::filesystem::exists(folder.file("next")));
}

TEST(Audit, SavesNoEntryThatALedgerLacks) {
  const support::Folder folder;
  const std::string data = folder.file("data");
  trade(folder);
  std::filesystem::copy(data + "/ledger-1", folder.file("behind"));
  trade(folder);
  std::filesystem::rename(folder.file("behind"), data + "/ledger-2");
  EXPECT_EQ(properties::audit({data}, {}, {}).report.verdict, properties::Verdict::holds);
  EXPECT_THROW(properties::audit({data}, {}, {"", folder.file("saved")}), properties::AuditError);
  EXPECT_FALSE(std::filesystem::exists(folder.file("saved")));
}

}  // namespace
}  // namespace serve
