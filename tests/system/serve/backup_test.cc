// Backups of a running lottery, and what is restored from them. tests/e2e/reality/backups does it
// under load.
#include "system/serve/backup/backup.h"

#include <gtest/gtest.h>

#include <future>

#include "properties/lottery/universe/audit.h"
#include "system/serve/backup/restore.h"
#include "tests/support/directories.h"
#include "tests/system/serve/lotteries.h"
#include "tests/system/serve/visitor.h"

namespace serve {
namespace {

class Backups : public testing::Test {
 protected:
  Backups() { std::filesystem::rename(released_lottery(folder), data); }

  void back_up(Visitor& running) const {
    auto made = std::async(std::launch::async, [this] {
      Office office(data);
      take_backup(office, backup);
    });
    while (made.wait_for(std::chrono::seconds(0)) != std::future_status::ready) {
      running.wait(std::chrono::milliseconds(10));
    }
    made.get();
  }
  void back_up() const {
    Visitor running(data, free_address());
    back_up(running);
  }
  static int sign_in(Visitor& ada) {
    return ada.post("/sign-in", "/sign-in", "name=ada&password=correct+horse").status;
  }
  static std::int64_t rows(const std::string& lottery, const std::string& kind) {
    return figure_in(lottery + "/bank/bank.db",
                     ("SELECT count(*) FROM journal WHERE kind = '" + kind + "'").c_str());
  }
  properties::Verdict verdict() const { return properties::audit({restored}, {}).report.verdict; }

  const support::Folder folder;
  const std::string data = folder.file("data");
  const std::string backup = folder.file("backup");
  const std::string restored = folder.file("restored");
};

TEST_F(Backups, BringBackEverythingUpToTheirMoment) {
  std::string cookie;
  {
    Visitor ada(data, free_address());
    sign_in(ada);
    cookie = ada.cookie();
    EXPECT_EQ(ada.send("GET", "/v1/balance").status, 200);
    back_up(ada);
  }
  trade(folder);
  const std::string report = restore(backup, restored, "");
  EXPECT_EQ(rows(restored, "charge"), 529);
  {
    Visitor ada(restored, free_address(), free_address());
    ada.set_cookie(cookie);
    EXPECT_NE(ada.send("GET", "/v1/balance").status, 200);
    EXPECT_EQ(sign_in(ada), 303);
    EXPECT_EQ(rpc::Json::parse(ada.send("GET", "/v1/balance").body).at("balance"), 640);
    EXPECT_NE(ada.ask_operators("/").body.find(report.substr(0, report.find('\n'))),
              std::string::npos);
  }
  EXPECT_EQ(verdict(), properties::Verdict::holds);
}

TEST_F(Backups, WhatWasPaidSinceIsRefunded) {
  back_up();
  trade(folder);
  const std::int64_t lost = rows(data, "charge") - 529;
  ASSERT_GT(lost, 0);
  const std::string report = restore(backup, restored, data + "/bank");
  EXPECT_NE(report.find("  " + std::to_string(lost) + " payment"), std::string::npos) << report;
  {
    Visitor visitor(restored, free_address(), free_address());
    for (int tries = 0;
         tries < 100 &&
         visitor.ask_operators("/v1/overview").body.find("REFUNDING") != std::string::npos;
         ++tries) {
      visitor.wait(std::chrono::milliseconds(300));
    }
  }
  EXPECT_EQ(rows(restored, "refund"), 1 + lost);
  EXPECT_EQ(verdict(), properties::Verdict::holds);
}

TEST_F(Backups, OneThatCannotBeWrittenDoesNotStopTheLottery) {
  Visitor ada(data, free_address());
  std::filesystem::create_directory(data + "/bank/backup-copy");
  EXPECT_THROW(back_up(ada), NoBackup);
  std::filesystem::remove(data + "/bank/backup-copy");
  ada.wait(std::chrono::milliseconds(100));
  back_up(ada);
  EXPECT_EQ(sign_in(ada), 303);
}

TEST_F(Backups, APayoutSinceIsNamed) {
  back_up();
  store::Database({data + "/bank/bank.db", "unix"})
      .execute(
          "INSERT INTO journal SELECT max(sequence) + 1, 'payout', 'payout-w9000.0', 'w9000.0', "
          "640, max(at_us), 0 FROM journal");
  EXPECT_NE(restore(backup, restored, data).find("payout w9000.0 of 6.40"), std::string::npos);
  const properties::Audit audit = properties::audit({restored}, {});
  EXPECT_EQ(audit.report.verdict, properties::Verdict::holds);
  EXPECT_EQ(audit.lost_payouts.size(), 1U);
}

// A restore that only named the lost payout has made this folder. Its balance was paid out again.
TEST_F(Backups, TheAuditFindsAPayoutThatWasMadeTwice) {
  const std::string command = "tar xzf '" + support::source_directory() +
                              "/tests/system/serve/paid-twice.tar.gz' -C '" + folder.path() + "'";
  ASSERT_EQ(std::system(command.c_str()), 0);  // NOLINT(cert-env33-c): our own words
  const properties::Audit audit = properties::audit({folder.file("paid-twice")}, {});
  EXPECT_EQ(audit.report.verdict, properties::Verdict::safety_violated);
  EXPECT_EQ(audit.corrected.unbooked_payouts.size(), 1U);
}

TEST_F(Backups, OneOfATimeThatWasGivenUpDoesNotFitTheBank) {
  back_up();
  const std::string first = folder.file("first");
  std::filesystem::rename(backup, first);
  trade(folder);
  back_up();
  restore(first, restored, data);
  EXPECT_NE(refusal_of([&] {
              restore(backup, folder.file("again"), restored);
            }).find("was restored from an earlier backup"),
            std::string::npos);
  EXPECT_EQ(refusal_of([&] { restore(first, folder.file("again"), restored); }), "");
  EXPECT_EQ(refusal_of([&] { restore(backup, folder.file("other"), data); }), "");
}

TEST_F(Backups, NothingIsMadeOfWhatDoesNotFit) {
  EXPECT_NE(refusal_of([&] {
              Office office(data);
              take_backup(office, backup);
            }).find("ledger-1: it does not run"),
            std::string::npos);
  EXPECT_FALSE(std::filesystem::exists(backup));
  std::filesystem::copy(data + "/bank", folder.file("old-bank"));
  trade(folder);
  back_up();
  const auto refusal = [&](const std::string& to, const std::string& bank) {
    return refusal_of([&] { restore(backup, to, bank); });
  };
  EXPECT_EQ(refusal(data, ""), data + ": expected a new or empty folder; nothing was changed");
  EXPECT_NE(refusal(restored, folder.file("old-bank")).find("it is older than the backup"),
            std::string::npos);
  std::ofstream(backup + "/bank/bank.db", std::ios::app) << 'x';
  EXPECT_EQ(refusal(restored, ""),
            backup + "/bank/bank.db: the file is not as it was written. Use another backup");
  folder.write(
      "backup/backup.json",
      R"({"format":1,"entry":1,"at_us":1,"files":[{"name":"../data/lock","bytes":1,"sha256":""}]})");
  EXPECT_NE(refusal(restored, "").find("expected a file of the backup"), std::string::npos);
  EXPECT_FALSE(std::filesystem::exists(restored));
}

}  // namespace
}  // namespace serve
