#include <filesystem>

#include "system/serve/data_folder.h"

#include <gtest/gtest.h>

#include "tests/support/folder.h"

namespace serve {
namespace {

// What the error says; empty when there is none.
template <class Action>
std::string complaint(Action action) {
  try {
    action();
  } catch (const StartError& error) {
    return error.what();
  }
  return {};
}

TEST(DataFolder, KeepsItsSecrets) {
  const support::Folder folder;
  Secrets secrets;
  secrets.site = new_secret();
  secrets.draw_every_s = 60;
  EXPECT_EQ(DataFolder(folder.path()).secrets(secrets).site, secrets.site);
  const DataFolder again(folder.path());
  EXPECT_EQ(again.secrets({}).site, secrets.site);
  EXPECT_EQ(again.secrets({}).draw_every_s, 60);
  const auto rights = std::filesystem::status(folder.file("secrets.json")).permissions();
  EXPECT_EQ(rights, std::filesystem::perms::owner_read | std::filesystem::perms::owner_write);
}

TEST(DataFolder, IsForOneProcess) {
  const support::Folder folder;
  const DataFolder first(folder.path());
  EXPECT_EQ(complaint([&] { DataFolder(folder.path()); }),
            folder.path() + ": another drawproof is running with this folder");
}

TEST(DataFolder, LeavesFoldersOfOtherVersionsAlone) {
  const support::Folder folder;
  { const DataFolder data(folder.path()); }
  { const DataFolder again(folder.path()); }
  folder.write("lock", "drawproof data, format 1\n");
  EXPECT_EQ(
      complaint([&] { DataFolder(folder.path()); }),
      folder.path() +
          ": another version of drawproof has written this folder (drawproof data, format 1). "
          "Nothing was changed; use that version");
}

TEST(DataFolder, LeavesFoldersOfOthersAlone) {
  const support::Folder folder;
  folder.write("thesis.tex", "two years of work");
  EXPECT_EQ(complaint([&] { DataFolder(folder.path()); }),
            folder.path() + ": the folder holds something else; choose a new one with --data");
  EXPECT_EQ(folder.list(), std::vector<std::string>{"thesis.tex"});
}

TEST(DataFolder, OpensWhatAPowerLossLeavesOfTheFirstReleasesFirstStart) {
  const support::Folder folder;
  std::filesystem::create_directory(folder.path() + "/app-1");
  folder.write("app-1/notes.txt", "of somebody else");
  EXPECT_NE(complaint([&] { DataFolder(folder.path()); }), "");
  std::filesystem::remove(folder.path() + "/app-1/notes.txt");
  EXPECT_EQ(DataFolder(folder.path()).format(), 3);
}

TEST(DataFolder, RefusesWhatItDoesNotKnow) {
  const support::Folder folder;
  const DataFolder data(folder.path());
  const std::string file = folder.write("secrets.json", "{\"format\":");
  EXPECT_TRUE(complaint([&] { data.secrets({}); }).starts_with(file + ": "));
  Secrets newer;
  newer.format = 2;
  std::filesystem::remove(file);
  data.secrets(newer);
  EXPECT_EQ(complaint([&] { data.secrets({}); }),
            file + ": format 2, and this program knows format 1 only, or 2 for one role");
}

TEST(DataFolder, MakesNoNewSecretsForAnOldLottery) {
  const support::Folder folder;
  const DataFolder data(folder.path());
  data.secrets({});
  data.folder_of("ledger-1");
  std::filesystem::remove(folder.file("secrets.json"));
  EXPECT_TRUE(complaint([&] { data.secrets({}); }).ends_with("restore it from a backup"));
}

// A power loss may leave any part of the mark, or zeros of its length.
TEST(DataFolder, ItsMarkMayBeTornByAPowerLoss) {
  const support::Folder folder;
  const std::string whole = "drawproof data, format 3\n";
  for (std::size_t written = 0; written < whole.size(); ++written) {
    for (const std::size_t zeros : {std::size_t{0}, whole.size() - written}) {
      folder.write("lock", whole.substr(0, written) + std::string(zeros, '\0'));
      EXPECT_EQ(complaint([&] { DataFolder(folder.path()); }), "") << written;
      EXPECT_EQ(read_file(folder.file("lock")), whole);
    }
  }
}

// A power loss under release 0.1.0 may leave this.
TEST(DataFolder, OneWithEmptyDirectoriesAndNoLockIsNew) {
  const support::Folder folder;
  std::filesystem::create_directory(folder.file("app-1"));
  EXPECT_EQ(complaint([&] { DataFolder(folder.path()); }), "");
}

// The releases that wrote format 2 do not understand what this one stores there.
TEST(DataFolder, AnOlderFolderIsMarkedForItsNewFormat) {
  const support::Folder folder;
  folder.write("lock", "drawproof data, format 2\n");
  EXPECT_EQ(complaint([&] { DataFolder(folder.path()); }), "");
  EXPECT_EQ(read_file(folder.file("lock")), "drawproof data, format 3\n");
}

TEST(DataFolder, ALedgerThatHasLostItsLogDoesNotBeginAgain) {
  const support::Folder folder;
  const DataFolder data(folder.path());
  const std::string ledger = data.folder_of("ledger-1");
  const std::string bank = data.folder_of("bank");
  const auto wrong = [&] { return complaint([&] { data.require_log("ledger-1"); }); };
  EXPECT_EQ(wrong(), "") << "nobody has stored anything";
  folder.write("bank/bank.db", "charges");
  EXPECT_TRUE(
      wrong().starts_with(ledger + ": the ledger's log is missing (log-1 and log-2), though bank "))
      << wrong();
  folder.write("ledger-1/log-1", "");
  EXPECT_NE(wrong(), "");
  folder.write("ledger-1/log-2", "entries");
  EXPECT_EQ(wrong(), "");
  std::filesystem::remove_all(ledger);
  EXPECT_NE(wrong(), "");
}

TEST(DataFolder, SaysWhyItCannotBeMade) {
  const support::Folder folder;
  const std::string file = folder.write("file", "");
  EXPECT_EQ(complaint([&] { DataFolder(file + "/data"); }),
            file + "/data: the folder cannot be made: Not a directory");
}

}  // namespace
}  // namespace serve
