// What a power loss takes from a disk becomes part of the story.
#include "traces/story/losses.h"

#include <gtest/gtest.h>

#include <set>

#include "simnet/random.h"

namespace story {
namespace {

// The details of the spans for a power loss after `change`, under many draws. The file "a" has
// 1,024 synced bytes.
std::set<std::string> losses_after(
    const std::function<void(simnet::Disk&, simnet::DiskHandle&)>& change) {
  std::set<std::string> found;
  for (std::uint64_t seed = 0; seed < 40; ++seed) {
    Losses losses;
    simnet::DiskHooks hooks;
    hooks.on_change = [&](std::string_view file) { losses.note_change({5, 1}, 0, file); };
    simnet::Disk disk({}, hooks);
    simnet::DiskHandle file;
    disk.open("a", {.create = true}, file);
    file.write(0, std::vector(1024, std::byte{1}));
    file.sync();
    change(disk, file);
    losses.before_power_loss(disk);
    disk.power_loss([seed](std::string_view purpose, std::uint64_t a, std::uint64_t b) {
      return simnet::StreamKey(seed).child(purpose).child(a).at(b);
    });
    std::vector<Span> spans;
    losses.after_power_loss({9, 2}, 0, disk, spans);
    std::string text;
    for (const Span& span : spans) {
      text += std::to_string(span.from_us) + " " + span.detail + "; ";
    }
    found.insert(text);
  }
  return found;
}

TEST(Losses, AWriteWithoutASync) {
  const auto found = losses_after(
      [](simnet::Disk&, simnet::DiskHandle& file) { file.write(0, std::vector(1, std::byte{2})); });
  EXPECT_EQ(found, (std::set<std::string>{"",
                                          "5 writes a, and no sync of it follows; 9 LOSES POWER, "
                                          "and 1 unsynced byte of a with it; "}));
}

TEST(Losses, ASyncedWriteIsNone) {
  const auto found = losses_after([](simnet::Disk&, simnet::DiskHandle& file) {
    file.write(0, std::vector(2000, std::byte{2}));
    file.sync();
  });
  EXPECT_EQ(found, std::set<std::string>{""});
}

TEST(Losses, ARemovalACutAndANewName) {
  EXPECT_TRUE(
      losses_after([](simnet::Disk& disk, simnet::DiskHandle&) { disk.remove("a", false); })
          .contains(
              "5 removes a, and no sync of its folder follows; 9 LOSES POWER, and a is back; "));
  EXPECT_TRUE(
      losses_after([](simnet::Disk&, simnet::DiskHandle& file) { file.truncate(0); })
          .contains(
              "5 cuts a, and no sync of it follows; 9 LOSES POWER, and the end of a is back; "));
  EXPECT_TRUE(
      losses_after([](simnet::Disk& disk, simnet::DiskHandle& file) {
        disk.open("b", {.create = true}, file);
      }).contains("5 makes b, and no sync of its name follows; 9 LOSES POWER, and b is gone; "));
}

}  // namespace
}  // namespace story
