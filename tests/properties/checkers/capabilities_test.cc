// The table of docs/lottery/capabilities.md: everything that it names exists, and the
// planted bug of each row is one that its property catches in its scenario.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "faults/input.h"
#include "properties/lottery/oracle.h"
#include "properties/lottery/universe/shipped_scenarios.h"
#include "tests/support/directories.h"

namespace properties {
namespace {

const std::string kRoot = support::source_directory();

// The cells of a table's row, without blanks and back-ticks around them.
std::vector<std::string> cells_of(const std::string& line) {
  std::vector<std::string> cells;
  for (std::size_t start = 1; start < line.size();) {
    const std::size_t end = line.find('|', start);
    const std::size_t first = line.find_first_not_of(" `", start);
    const std::size_t last = line.find_last_not_of(" `", end - 1);
    cells.push_back(line.substr(first, last - first + 1));
    start = end + 1;
  }
  return cells;
}

TEST(Capabilities, EveryNameInTheTableExists) {
  std::map<std::string, faults::Json> bugs;
  const faults::Json catalogue = faults::read_json_file(kRoot + "/properties/bugs.json");
  for (const faults::Json& bug : catalogue.at("bugs")) {
    bugs.emplace(bug.at("id"), bug);
  }
  const Oracle oracle;
  std::ifstream readme(kRoot + "/docs/lottery/capabilities.md");
  std::size_t rows = 0;
  bool in_table = false;
  for (std::string line; std::getline(readme, line);) {
    in_table |= line.starts_with("| capability |");
    if (!in_table || !line.starts_with('|') || line.starts_with("| capability") ||
        line.starts_with("|---")) {
      continue;
    }
    ++rows;
    const std::vector<std::string> cells = cells_of(line);
    ASSERT_EQ(cells.size(), 5U) << line;
    EXPECT_TRUE(std::filesystem::exists(kRoot + "/" + cells[1])) << line;
    EXPECT_NO_THROW(oracle.property(cells[2])) << line;
    ASSERT_TRUE(bugs.contains(cells[3])) << line;
    const std::set<std::string> caught_by = bugs.at(cells[3]).at("caught_by");
    EXPECT_TRUE(caught_by.contains(cells[2])) << line;
    EXPECT_EQ(bugs.at(cells[3]).at("scenario"), cells[4]) << line;
    EXPECT_TRUE(shipped_scenarios().contains(cells[4])) << line;
  }
  EXPECT_EQ(rows, 34U);
}

}  // namespace
}  // namespace properties
