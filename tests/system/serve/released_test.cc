// The data folder of a lottery that an earlier release has run: this one opens it, with everything
// that was bought, and goes on. What each folder holds stands in tests/e2e/released/data.
#include <gtest/gtest.h>

#include <filesystem>
#include <map>
#include <string>

#include "properties/lottery/universe/audit.h"
#include "system/rpc/codec.h"
#include "system/store/database.h"
#include "tests/support/directories.h"
#include "tests/support/folder.h"
#include "tests/system/serve/lotteries.h"
#include "tests/system/serve/visitor.h"

namespace serve {
namespace {

using rpc::Json;

std::map<std::string, std::int64_t> purchases_of(Visitor& visitor) {
  std::map<std::string, std::int64_t> counts;
  const Json overview = Json::parse(visitor.ask_operators("/v1/overview").body);
  for (const Json& row : overview.at("purchases")) {
    counts[row.at("state")] = row.at("purchases");
  }
  return counts;
}

// The draw of the ticket with this number, or nothing.
std::string draw_of(Visitor& visitor, const std::string& number) {
  const Json history = Json::parse(visitor.send("GET", "/v1/history").body);
  for (const Json& row : history.at("rows")) {
    const Json what = Json::parse(row.at("payload").get<std::string>());
    if (row.at("kind") == "confirmed" && what.at("sku") == number) {
      return what.at("draw");
    }
  }
  return {};
}

std::string state_of(Visitor& visitor, const std::string& draw) {
  return Json::parse(visitor.send("GET", "/v1/draws/" + draw).body).value("state", "");
}

TEST(Released, TheLotteryOf9597489GoesOn) {
  const support::Folder folder;
  const std::string data = released_lottery(folder);
  {
    Visitor visitor(data, free_address(), free_address());
    std::map<std::string, std::int64_t> purchases = purchases_of(visitor);
    EXPECT_EQ(purchases["CONFIRMED"], 528);
    EXPECT_EQ(purchases["REFUNDED"], 1);
    EXPECT_EQ(purchases["EXPIRED"] + purchases["HELD"], 62) << "one runs out about now";
    EXPECT_EQ(visitor.post("/sign-in", "/sign-in", "name=ada&password=correct+horse").status, 303);
    EXPECT_EQ(Json::parse(visitor.send("GET", "/v1/balance").body).at("balance"), 640);
    const std::string account = visitor.send("GET", "/account").body;
    EXPECT_NE(account.find("Won"), std::string::npos);
    for (int number = 123450; number < 123460; ++number) {
      EXPECT_NE(draw_of(visitor, std::to_string(number)), "") << number;
    }
    const std::string last = draw_of(visitor, "123459");
    for (int tries = 0; tries < 60 && (state_of(visitor, last) != "SETTLED" ||
                                       purchases_of(visitor).contains("HELD"));
         ++tries) {
      visitor.wait(std::chrono::seconds(1));
    }
    EXPECT_EQ(state_of(visitor, last), "SETTLED");
    EXPECT_EQ(purchases_of(visitor)["EXPIRED"], 62);
  }
  EXPECT_EQ(figure_in(data + "/bank/bank.db", "SELECT count(*) FROM journal WHERE kind = 'charge'"),
            529);
  EXPECT_EQ(properties::audit({data}, {}).report.verdict, properties::Verdict::holds);
}

TEST(Released, TheClusterOf9597489IsUnderstood) {
  const std::string stored = support::source_directory() + "/tests/e2e/released/9597489/cluster";
  const Plan plan = plan_cluster(stored + "/deployment.json", stored, {"ledger-1"});
  EXPECT_EQ(plan.sites.size(), 12u);
  EXPECT_EQ(plan.gates.at("ledger-3").port, 7111);
  EXPECT_EQ(plan.secrets.draw_every_s, 300);
}

}  // namespace
}  // namespace serve
