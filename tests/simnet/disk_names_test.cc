// Second names of files, and folders that are renamed.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "simnet/disk.h"
#include "simnet/random.h"

namespace simnet {
namespace {

using FileNames = std::vector<std::string>;

DiskHandle created(Disk& disk, std::string_view name) {
  DiskHandle file;
  EXPECT_EQ(disk.open(name, {.create = true}, file), DiskStatus::ok);
  return file;
}

// What power losses leave of the folder a/, with x and y in it, after `change`.
std::set<FileNames> fates_of_folder(bool ordered_names, const std::function<void(Disk&)>& change) {
  std::set<FileNames> fates;
  for (std::uint64_t seed = 0; seed < 40; ++seed) {
    Disk disk({.ordered_names = ordered_names});
    for (const char* name : {"a/", "a/x", "a/y"}) {
      created(disk, name);
    }
    disk.sync_names();
    change(disk);
    disk.power_loss([seed](std::string_view purpose, std::uint64_t a, std::uint64_t b) {
      return StreamKey(seed).child(purpose).child(a).at(b);
    });
    fates.insert(disk.files());
  }
  return fates;
}

TEST(DiskNames, AFolderIsRenamedWholeOrNotAtAll) {
  for (const bool ordered : {false, true}) {
    EXPECT_EQ(fates_of_folder(ordered, [](Disk& disk) { disk.rename_all("a/", "b/"); }),
              (std::set<FileNames>{{"a/", "a/x", "a/y"}, {"b/", "b/x", "b/y"}}));
  }
}

TEST(DiskNames, NoFileIsLeftInAFolderThatDoesNotExist) {
  for (const bool ordered : {false, true}) {
    for (const bool adds : {false, true}) {
      const auto change = [adds](Disk& disk) {
        disk.remove("a/y", false);
        disk.rename_all("a/", "b/");
        if (adds) {
          created(disk, "b/z");
        }
      };
      for (const FileNames& names : fates_of_folder(ordered, change)) {
        EXPECT_EQ(names.front(), names.back().substr(0, 2)) << ordered << adds;
      }
    }
  }
}

TEST(DiskNames, AFileAndAFolderNeverShareAName) {
  const auto file_after_folder = [](Disk& disk) {
    disk.rename_all("a/", "b/");
    created(disk, "a");
  };
  const auto folder_after_file = [](Disk& disk) {
    created(disk, "b");
    disk.sync_names();
    disk.remove("b", false);
    disk.rename_all("a/", "b/");
  };
  for (const auto change : {+file_after_folder, +folder_after_file}) {
    for (const FileNames& names : fates_of_folder(false, change)) {
      for (const std::string& name : names) {
        EXPECT_EQ(std::ranges::count(names, name + '/'), 0) << name;
      }
    }
  }
}

TEST(DiskNames, AFileThatIsLinkedAndUnlinkedKeepsAName) {
  const auto change = [](Disk& disk) {
    disk.link("a/x", "a/z");
    disk.remove("a/x", false);
  };
  for (const FileNames& names : fates_of_folder(false, change)) {
    EXPECT_GE(names.size(), 3U);
  }
}

TEST(DiskNames, ALinkIsTheSameFileAndNeedsASyncOfItsOwn) {
  Disk disk;
  const DiskHandle file = created(disk, "first");
  ASSERT_EQ(disk.link("first", "second"), DiskStatus::ok);
  EXPECT_EQ(disk.link("first", "second"), DiskStatus::exists);
  EXPECT_EQ(disk.link("none", "third"), DiskStatus::not_found);
  EXPECT_EQ(disk.image("second"), &file.image());
  EXPECT_EQ(file.names(), 2U);
  disk.remove("second", false);
  EXPECT_EQ(file.names(), 1U);
  EXPECT_EQ(file.name(), "first");
  EXPECT_EQ(fates_of_folder(false, [](Disk& other) { other.link("a/x", "a/z"); }),
            (std::set<FileNames>{{"a/", "a/x", "a/y"}, {"a/", "a/x", "a/y", "a/z"}}));
}

}  // namespace
}  // namespace simnet
