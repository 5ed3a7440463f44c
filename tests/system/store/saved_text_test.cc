// A text that is saved again and again, on a disk that loses power, refuses calls and rots.
#include "system/store/saved_text.h"

#include <gtest/gtest.h>

#include "tests/system/store/machine.h"

namespace store_tests {
namespace {

using store::SavedText;

std::string text_of(int version) {
  return std::string(static_cast<std::size_t>(version * 37 % 900), 'a') + std::to_string(version);
}

TEST(SavedText, ANewFileHasNone) {
  const Machine machine;
  EXPECT_EQ(SavedText(machine.file()).text(), std::nullopt);
}

TEST(SavedText, TheLastOneIsFoundAgain) {
  const Machine machine;
  for (int version = 1; version < 9; ++version) {
    SavedText(machine.file()).save(text_of(version));
    EXPECT_EQ(SavedText(machine.file()).text(), text_of(version));
  }
  SavedText(machine.file()).save("");
  EXPECT_EQ(SavedText(machine.file()).text(), "");
  SavedText(machine.file()).save(std::string(SavedText::kLongest_bytes, 'x'));
  EXPECT_EQ(SavedText(machine.file()).text()->size(), SavedText::kLongest_bytes);
  const std::string longer(SavedText::kLongest_bytes + 1, 'x');
  EXPECT_EQ(code_of([&] { SavedText(machine.file()).save(longer); }), SQLITE_TOOBIG);
}

// Saves texts until a disk call fails. Returns how many calls came back.
int save_until_failure(SavedText& saved) {
  int done = 0;
  const int code = code_of([&] {
    for (; done < 100; ++done) {
      saved.save(text_of(done + 1));
    }
  });
  EXPECT_NE(code, SQLITE_OK);
  return done;
}

TEST(SavedText, APowerLossLeavesTheLastOneOrTheOneUnderWay) {
  for (std::uint64_t call = 1; call < 30; ++call) {
    for (std::uint64_t seed = 0; seed < 8; ++seed) {
      Machine machine;
      std::optional<SavedText> saved(machine.file());
      machine.disk().cut_power_after(call);
      const int done = save_until_failure(*saved);
      saved.reset();
      machine.lose_power(seed);
      SavedText found(machine.file());
      const std::string text = found.text().value_or("");
      EXPECT_TRUE(text == (done == 0 ? "" : text_of(done)) || text == text_of(done + 1))
          << "cut at call " << call << ": " << text;
      found.save_again();
      machine.lose_power(seed + 1);
      EXPECT_EQ(SavedText(machine.file()).text().value_or(""), text);
    }
  }
}

TEST(SavedText, ANoteOutlivesTheProcessAndNeverCostsWhatWasSaved) {
  for (std::uint64_t seed = 0; seed < 32; ++seed) {
    Machine machine;
    SavedText(machine.file()).save("saved");
    {
      SavedText noted(machine.file());
      for (int version = 1; version < 4; ++version) {
        noted.note(text_of(version));
      }
    }
    EXPECT_EQ(SavedText(machine.file()).text(), text_of(3));
    machine.lose_power(seed);
    const std::optional<std::string> text = SavedText(machine.file()).text();
    EXPECT_TRUE(text == "saved" || text == text_of(1) || text == text_of(2) || text == text_of(3));
  }
}

TEST(SavedText, AByteThatRotsLeavesOneOfTheLastTwo) {
  const Machine machine;
  SavedText(machine.file()).save("one");
  SavedText(machine.file()).save("two");
  const std::string bytes = raw_bytes(machine.file());
  int olds = 0;
  for (std::size_t at = 0; at < bytes.size(); ++at) {
    std::string rotten = bytes;
    rotten[at] = static_cast<char>(rotten[at] ^ 16);
    set_raw_bytes(machine.file(), rotten);
    const SavedText saved(machine.file());
    ASSERT_TRUE(saved.text() == "one" || saved.text() == "two") << at;
    olds += saved.text() == "one" ? 1 : 0;
  }
  EXPECT_EQ(olds, 24 + 3);  // the label and the text
}

}  // namespace
}  // namespace store_tests
