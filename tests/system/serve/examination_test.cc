// What `drawproof doctor` finds, and whether its advice helps.
#include "system/serve/backup/examination.h"

#include <gtest/gtest.h>

#include "properties/lottery/universe/audit.h"
#include "tests/system/serve/lotteries.h"

namespace serve {
namespace {

void damage_middle(const std::string& file) {
  std::fstream stream(file, std::ios::in | std::ios::out | std::ios::binary);
  stream.seekp(static_cast<std::streamoff>(std::filesystem::file_size(file) / 2));
  stream << std::string(5000, 'x');
}

// Each on a line of its own.
std::string problems_of(const std::string& data) {
  std::string text;
  for (const std::string& problem : examine(data, Depth::whole).problems) {
    text += problem + "\n";
  }
  return text;
}

TEST(Examination, LeavesAFolderOfTheFirstReleaseItsFormats) {
  const support::Folder folder;
  const std::string data = released_lottery(folder);
  const auto files = [&] {
    return read_file(data + "/lock") + read_file(data + "/ledger-1/log-1") +
           read_file(data + "/ledger-1/log-head");
  };
  const std::string before = files();
  const Examination found = examine(data, Depth::whole);
  EXPECT_EQ(found.problems, std::vector<std::string>());
  EXPECT_EQ(std::ranges::count(found.facts, data + "/bank/bank.db: version 0, 530 payments"), 1);
  EXPECT_TRUE(files() == before);
  EXPECT_EQ(figure_in(data + "/ledger-1/books.db", "PRAGMA user_version"), 8);
}

TEST(Examination, NamesEachDamagedFile) {
  for (const char* file :
       {"bank/bank.db", "auditor/journal.db", "ledger-1/log-1", "secrets.json"}) {
    const support::Folder folder;
    const std::string data = released_lottery(folder);
    damage_middle(data + "/" + file);
    EXPECT_TRUE(problems_of(data).starts_with(data + "/" + file + ": "))
        << file << problems_of(data);
  }
}

TEST(Examination, DamagedBooksAreBuiltAgainAsItSays) {
  const support::Folder folder;
  const std::string data = folder.file("data");
  trade(folder);
  EXPECT_EQ(problems_of(data), "");
  damage_middle(data + "/ledger-1/books.db");
  EXPECT_NE(problems_of(data).find("Move books.db and archive-* away"), std::string::npos)
      << problems_of(data);
  std::filesystem::remove(data + "/ledger-1/books.db");
  std::filesystem::remove(data + "/auditor/journal.db");
  trade(folder);
  EXPECT_EQ(problems_of(data), "");
  EXPECT_EQ(properties::audit({data}, {}).report.verdict, properties::Verdict::holds);
}

TEST(Examination, NamesEachMissingFile) {
  for (const char* file : {"auditor/journal.db", "ledger-1/log-2"}) {
    const support::Folder folder;
    const std::string data = released_lottery(folder);
    std::filesystem::remove(data + "/" + file);
    EXPECT_TRUE(problems_of(data).starts_with(data + "/" + file + ": the file is missing"))
        << problems_of(data);
  }
}

TEST(Examination, SendsToTheReleaseThatHasWrittenAFile) {
  const support::Folder folder;
  const std::string data = released_lottery(folder);
  store::Database({data + "/bank/bank.db", "unix"}).execute("PRAGMA user_version = 77");
  EXPECT_TRUE(problems_of(data).ends_with("Use the release that has written it\n"))
      << problems_of(data);
}

}  // namespace
}  // namespace serve
