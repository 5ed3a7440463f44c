// Mutants of small sources: what each rule changes, and what no rule touches.
#include "traces/lottery/bugs/mutants.h"

#include <gtest/gtest.h>

#include <set>

namespace traces {
namespace {

// The changed line of each mutant of a function with this one line.
std::set<std::string> changes_of(const std::string& line) {
  std::set<std::string> changes;
  const std::string text = "void f() {\n" + line + "\n}\n";
  for (const Mutant& mutant : mutants_of("f.cc", text)) {
    EXPECT_EQ(mutant.line, 2u);
    EXPECT_EQ(mutant.search, line + "\n");
    changes.insert(mutant.replace.substr(0, mutant.replace.size() - 1));
  }
  return changes;
}

using Changes = std::set<std::string>;

TEST(Mutants, EachRuleMakesOneSmallChange) {
  EXPECT_EQ(changes_of("  if (a == b) {"), Changes{"  if (!(a == b)) {"});
  EXPECT_EQ(changes_of("  } else if (is_it(a)) {"), Changes{"  } else if (!(is_it(a))) {"});
  EXPECT_EQ(changes_of("  return a < b;"), Changes{"  return a <= b;"});
  EXPECT_EQ(changes_of("  return a >= b;"), Changes{"  return a > b;"});
  EXPECT_EQ(changes_of("  return a + 1;"), Changes{"  return a;"});
  EXPECT_EQ(changes_of("  rows_.clear();"), Changes{"  ;"});
  EXPECT_EQ(changes_of("  ++count_;"), Changes{"  ;"});
  EXPECT_EQ(changes_of("  total += part;"), Changes{"  ;"});
  EXPECT_EQ(changes_of("  return f(a.x, b);"), Changes{"  return f(b, a.x);"});
  EXPECT_EQ(changes_of("  return std::max(a, b);"),
            (Changes{"  return std::min(a, b);", "  return std::max(b, a);"}));
  EXPECT_EQ(changes_of("  return a && b;"), Changes{"  return a || b;"});
}

TEST(Mutants, DeclarationsTextsCommentsAndProbesStay) {
  for (const char* line :
       {"  const int a = b;", "  Row row(a);", "  // if (a < b) {", "  fail(\"a < b\");",
        "  probe::hit_if<\"x.y\">(a < b);", "  std::vector<int> all;", "  return;"}) {
    EXPECT_EQ(changes_of(line), Changes{}) << line;
  }
}

TEST(Mutants, EqualLinesAreToldApartByTheLinesBefore) {
  const std::string text = "void f() {\n  a();\n  b();\n}\nvoid g() {\n  b();\n}\n";
  const std::vector<Mutant> mutants = mutants_of("f.cc", text);
  ASSERT_EQ(mutants.size(), 3u);
  EXPECT_EQ(mutants[1].search, "  a();\n  b();\n");
  EXPECT_EQ(mutants[1].replace, "  a();\n  ;\n");
  EXPECT_EQ(mutants[2].search, "void g() {\n  b();\n");
}

TEST(Mutants, TheSeedChooses) {
  std::string text = "void f() {\n";
  for (int i = 0; i < 50; ++i) {
    text += "  a" + std::to_string(i) + "();\n";
  }
  const std::vector<Mutant> all = mutants_of("f.cc", text + "}\n");
  EXPECT_EQ(all.size(), 50u);
  EXPECT_EQ(choose(all, 10, 1), choose(all, 10, 1));
  EXPECT_NE(choose(all, 10, 1), choose(all, 10, 2));
  EXPECT_EQ(choose(all, 99, 1).size(), 50u);
}

}  // namespace
}  // namespace traces
