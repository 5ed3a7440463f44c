#include "system/input/utf8.h"

#include <gtest/gtest.h>

namespace {

TEST(Utf8, AnInvalidByteIsOneCharacter) {
  EXPECT_EQ(input::count_characters("aé€😀"), 4U);
  EXPECT_EQ(input::count_characters("a\x80\x80\xe2"), 4U);
}

TEST(Utf8, TheStartOfACharacterIsFoundFromEachOfItsBytes) {
  const std::string text = "a😀\x80";
  const std::vector<std::size_t> starts = {0, 1, 1, 1, 1, 5, 6, 6};
  for (std::size_t at = 0; at < starts.size(); ++at) {
    EXPECT_EQ(input::start_of_character(text, at), starts[at]) << at;
  }
}

TEST(Utf8, MaskingKeepsInvalidBytes) {
  EXPECT_EQ(input::masked("é\xc2-\u0085", [](char32_t c) { return c == 0x85 || c == 0xc2; }),
            "é\xc2-?");
  EXPECT_EQ(input::utf8_of(0x20ac), "€");
}

}  // namespace
