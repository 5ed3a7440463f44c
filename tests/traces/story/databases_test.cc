#include "traces/story/databases.h"

#include <gtest/gtest.h>

namespace databases_test {
namespace {

using namespace std::string_literals;

std::string message(char type, const std::string& body) {
  return type + "\0\0\0"s + static_cast<char>(body.size() + 4) + body;
}

std::string label_of(const std::string& bytes, bool request) {
  const std::optional<story::Dissected> found = story::dissect_database(bytes, request);
  return found ? found->label : "none";
}

TEST(DatabaseMessages, PostgresHasStatementsRowsAndErrors) {
  EXPECT_EQ(label_of(message('Q', "SELECT 1\0"s), true), "SELECT 1");
  EXPECT_EQ(
      label_of(message('P', "\0SELECT $1\0\0\0"s) + message('B', "\0\0\0\0\0\1\0\0\0\1"s + "7"),
               true),
      "SELECT $1 with (7)");
  EXPECT_EQ(
      label_of(message('D', "\0\2\0\0\0\1"s + "5\xFF\xFF\xFF\xFF") + message('C', "SELECT 1\0"s),
               false),
      "(5, NULL)");
  EXPECT_EQ(label_of(message('E', "SERROR\0Mdeadlock\0\0"s), false), "ERROR: deadlock");
}

TEST(DatabaseMessages, RedisHasCommands) {
  EXPECT_EQ(label_of("*2\r\n$3\r\nGET\r\n$1\r\nk\r\n", true), "GET k");
}

TEST(DatabaseMessages, APartOrOtherTextIsNone) {
  const std::string whole = message('Q', "SELECT 1\0"s);
  for (std::size_t bytes = 0; bytes < whole.size(); ++bytes) {
    EXPECT_EQ(label_of(whole.substr(0, bytes), true), "none");
  }
  EXPECT_EQ(label_of("QUIT now\r\n", true), "none");
}

}  // namespace
}  // namespace databases_test
