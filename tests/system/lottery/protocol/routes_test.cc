#include "system/lottery/protocol/routes.h"

#include <gtest/gtest.h>

#include "system/lottery/protocol/entry_codec.h"

namespace lottery {
namespace {

std::string posted_by_ann(std::string_view path, std::string_view body) {
  const std::optional<Command> command = user_command_at(path, body, "ann", "k");
  return command ? command_to_json(*command).dump() : "no route";
}

TEST(Routes, MembersComeFromHeadersPathAndBody) {
  EXPECT_EQ(posted_by_ann("/v1/purchases/p3.0/pay", R"({"card": "tok"})"),
            R"({"type":"pay","user":"ann","key":"k","purchase":"p3.0","card":"tok"})");
  EXPECT_EQ(posted_by_ann("/v1/purchases/p3.0/cancel", "not read"),
            R"({"type":"cancel","user":"ann","key":"k","purchase":"p3.0"})");
  EXPECT_EQ(request_body(Pay{.user = "ann", .key = "k", .purchase = "p3.0", .card = "tok"}),
            R"({"card":"tok"})");
}

TEST(Routes, ABodyCannotNameAnotherUserKeyOrPurchase) {
  for (const char* body : {R"({"card": "tok", "user": "bob"})", R"({"card": "tok", "key": "x"})",
                           R"({"card": "tok", "purchase": "p1.0"})", "{}", ""}) {
    EXPECT_THROW(posted_by_ann("/v1/purchases/p3.0/pay", body), rpc::CodecError) << body;
  }
}

TEST(Routes, APathHasOneSpelling) {
  for (const char* path :
       {"/v1/holds/", "/v1/holds?now", "/v1//holds", "/v1/purchases/pay", "/v1/purchases/a/b/pay",
        "/v1/purchases/a?/pay", "/v1/purchases/a/pay/", "/v1/purchases/", "/refund", ""}) {
    EXPECT_EQ(posted_by_ann(path, "{}"), "no route") << path;
    EXPECT_EQ(command_type_at(path), "") << path;
  }
  EXPECT_EQ(command_type_at(path_for(std::string(Spend::kPath), "p3.0")), "spend");
}

TEST(Routes, StaffCannotPostTheCommandsOfUsers) {
  EXPECT_FALSE(staff_command_at("/v1/breaks", R"({"user": "ann", "key": "k", "days": 1})"));
  EXPECT_TRUE(staff_command_at("/refund", R"({"purchase": "p", "staff": "s", "reason": "r"})"));
}

}  // namespace
}  // namespace lottery
