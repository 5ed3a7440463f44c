#include "properties/lottery/reference/sentence.h"

#include <gtest/gtest.h>

namespace properties {
namespace {

using Numbers = std::set<std::int64_t>;

TEST(Sentence, KeepsWhatItsPartsMention) {
  const Sentence place = "node " + as_node(2) + " at entry " + as_entry(5);
  const Sentence sentence = sentence_of("{} has term {}, not {}, and row {} of {}", place,
                                        as_term(4), as_term(3), as_bank_row(7), 9);
  EXPECT_EQ(sentence.text, "node 2 at entry 5 has term 4, not 3, and row 7 of 9");
  EXPECT_EQ(sentence.mentions.nodes, Numbers{2});
  EXPECT_EQ(sentence.mentions.entries, Numbers{5});
  EXPECT_EQ(sentence.mentions.terms, (Numbers{3, 4}));
  EXPECT_EQ(sentence.mentions.bank_rows, Numbers{7});
}

}  // namespace
}  // namespace properties
