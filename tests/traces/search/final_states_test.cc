#include "properties/engine/search/orders/final_states.h"

#include <gtest/gtest.h>

namespace final_states_test {
namespace {

// An order, and a log that has a copy of it.
orders::Record run_with(const std::string& number, const std::string& amount) {
  const rows::Tables tables{
      {.name = "orders", .columns = {{.name = "number", .is_generated = true}}, .rows = {{number}}},
      {.name = "log",
       .columns = {{.name = "context"}},
       .rows = {{R"({"order": {"number": )" + number + R"(, "amount": )" + amount + "}}"}}}};
  return {.final_rows = rows::to_json(tables), .written_tables = {"orders", "log"}};
}

TEST(FinalStates, AGeneratedNumberDoesNotCountInJsonEither) {
  orders::FinalStates states;
  const std::size_t first = states.number_of(run_with("1", "5"));
  EXPECT_EQ(states.number_of(run_with("2", "5")), first);
  EXPECT_NE(states.number_of(run_with("1", "6")), first);
}

}  // namespace
}  // namespace final_states_test
