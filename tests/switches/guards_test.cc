// tests/guards compiles and runs such copies.
#include "tests/switches/guards.h"
#include "tests/support/directories.h"

#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>

#include "tests/switches/guard.h"

bool switches::bug_is_on(std::string_view id) { return id == "forgotten" || id == kNoBug; }

namespace guards_test {
namespace {

constexpr const char* kTill = "void pay() {\n  if (is_paid || !is_open) return;\n}\n";

std::string error_of(const std::vector<switches::Guard>& guards) {
  try {
    switches::with_guards("till.cc", kTill, guards);
  } catch (const std::runtime_error& error) {
    return error.what();
  }
  return {};
}

TEST(Guards, EachConditionIsWrappedInItsLine) {
  EXPECT_EQ(
      switches::with_guards("till.cc", kTill,
                            {{"closed", "!@is_open@)", false}, {"paid", "(@is_paid@ ||", true}}),
      "#include \"tests/switches/guard.h\"\n#line 1 \"till.cc\"\nvoid pay() {\n"
      "  if (::switches::guard<\"guard.paid\">(static_cast<bool>(is_paid), true) || "
      "!::switches::guard<\"guard.closed\">(static_cast<bool>(is_open), false)) return;\n}\n");
}

TEST(Guards, EachCaseHasItsOwnSwitch) {
  const auto catalogue = nlohmann::json::parse(R"json({"guards": [
    {"id": "paid", "file": "till.cc", "code": "(@is_paid@ ||", "acts_if": true},
    {"id": "paid-open", "case_of": "paid", "file": "till.cc", "only_if": "is_open"},
    {"id": "lost-open", "case_of": "lost", "file": "safe.cc", "only_if": "is_open"}]})json");
  const std::string copy =
      switches::with_guards("till.cc", kTill, switches::guards_in(catalogue, "till.cc"));
  EXPECT_NE(copy.find("(is_paid), true, (::switches::bug_is_on(\"paid-open\") && (is_open))) ||"),
            std::string::npos)
      << copy;
  EXPECT_THROW(switches::guards_in(catalogue, "safe.cc"), std::runtime_error);
  EXPECT_FALSE(switches::guard<"guard.partly">(true, true, true));
  EXPECT_TRUE(switches::guard<"guard.partly">(true, true, false));
}

TEST(Guards, OneThatDoesNotFitIsRefusedByItsName) {
  EXPECT_EQ(error_of({{"a", "is_paid"}}), "guard a: expected two @ in its code");
  EXPECT_EQ(error_of({{"a", "@is_gone@"}}), "guard a: expected its code exactly once in till.cc");
  EXPECT_EQ(error_of({{"a", "@is_@"}}), "guard a: expected its code exactly once in till.cc");
  EXPECT_EQ(error_of({{"a", "@is_paid || !is_open@"}, {"b", "@is_open@"}}),
            "guard b: its condition overlaps another in till.cc");
}

TEST(Guards, OneThatIsOffNeverActsAndTheOthersAreCountedWhenTheyDo) {
  probe::Counts counts;
  const probe::Recording recording(counts);
  EXPECT_FALSE(switches::guard<"guard.forgotten">(true, true));
  EXPECT_TRUE(switches::guard<"guard.forgotten">(false, false));
  EXPECT_TRUE(switches::guard<"guard.kept">(true, false));
  EXPECT_FALSE(switches::guard<"guard.kept">(false, false));
  EXPECT_EQ(counts.by_name().at("guard.kept"), 1U);
}

// The program with these guards is built only by `tests/nightly --large`, so an edit that outdates
// the list would otherwise go unnoticed.
TEST(Guards, ThoseOfTheLotteryFitItsSources) {
  const std::string root = support::source_directory() + "/";
  const auto all = nlohmann::json::parse(std::ifstream(root + "properties/guards.json"));
  std::set<std::string> files;
  std::set<std::string> ids;
  for (const nlohmann::json& guard : all.at("guards")) {
    files.insert(guard.at("file").get<std::string>());
    EXPECT_TRUE(ids.insert(guard.at("id")).second) << guard;
  }
  for (const nlohmann::json& guard : all.at("guards")) {
    for (const nlohmann::json& other : guard.value("covered_by", nlohmann::json::array())) {
      EXPECT_TRUE(ids.contains(other)) << guard;
    }
  }
  for (const std::string& file : files) {
    std::ostringstream source;
    source << std::ifstream(root + file).rdbuf();
    EXPECT_NO_THROW(switches::with_guards(file, source.str(), switches::guards_in(all, file)))
        << file;
  }
}

}  // namespace
}  // namespace guards_test
