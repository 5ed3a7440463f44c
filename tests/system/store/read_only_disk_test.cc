
#include <gtest/gtest.h>

#include <filesystem>
#include <random>

#include "system/store/plain_file.h"
#include "system/store/read_only_disk.h"
#include "tests/support/folder.h"

namespace store {
namespace {

TEST(ReadOnlyDisk, ActsLikeADiskAndChangesNoFile) {
  const support::Folder folder;
  std::mt19937 random(1);  // NOLINT(cert-msc32-c,cert-msc51-cpp): the same cases in every run
  const auto bytes = [&](std::size_t most) {
    return std::string(random() % most, static_cast<char>('a' + random() % 26));
  };
  for (int round = 0; round < 50; ++round) {
    const std::string stored = bytes(9000) + bytes(9000);
    folder.write("file", stored);
    std::string model = stored;
    const ReadOnlyDisk disk;
    for (int step = 0; step < 20; ++step) {
      PlainFile file(disk.file(folder.file("file")));
      const std::size_t at = random() % 20'000;
      if (random() % 3 == 0) {
        file.truncate(at);
        model.resize(at);
      } else {
        const std::string more = bytes(6000) + "!";
        file.write(at, more);
        model.resize(std::max(model.size(), at + more.size()));
        model.replace(at, more.size(), more);
      }
      const std::size_t from = random() % (model.size() + 1);
      ASSERT_EQ(file.read(from, 30'000), model.substr(from)) << round << ", " << step;
    }
    PlainFile(disk.file(folder.file("new"))).write(0, "x");
    EXPECT_EQ(PlainFile({folder.file("file"), "unix"}).read(0, 30'000), stored);
    EXPECT_FALSE(std::filesystem::exists(folder.file("new")));
  }
}

}  // namespace
}  // namespace store
