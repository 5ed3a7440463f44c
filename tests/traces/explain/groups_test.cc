// For which request a call is made.
#include <gtest/gtest.h>

#include "tests/traces/story/recorded_calls.h"
#include "traces/explain/run.h"

namespace call_groups_test {
namespace {

using namespace calls_test;

TEST(CallGroups, RequestsThatArriveTogetherAreToldApartByTheirValues) {
  for (const std::vector<std::string>& names :
       {std::vector<std::string>{"ann", "bob"}, {"bob", "ann"}}) {
    RecordedCalls recorded;
    for (const char* const name : {"user", "shop", "db"}) {
      recorded.add_host({name, "server", ""});
    }
    recorded.send({10, 0, 1}, {ask(post("/orders", R"({"who": "ann"})"))});
    recorded.send({11, 0, 1}, {ask(post("/orders", R"({"who": "bob"})"))});
    const auto on_both = [&](const std::function<Conversation(const std::string&)>& turns) {
      recorded.send({1, 1, 2}, turns(names[0]));
      recorded.send({2, 1, 2}, turns(names[1]));
    };
    const auto run = [](const std::string& sql, char status) {
      return Conversation{ask(pg::query(sql)), reply(pg::complete("OK") + pg::ready(status))};
    };
    on_both([](const std::string&) { return pg::login(); });
    on_both([&](const std::string&) { return run("BEGIN", 'T'); });
    on_both([&](const std::string& it) { return run("INSERT INTO t VALUES ('" + it + "')", 'T'); });
    on_both([&](const std::string&) { return run("COMMIT", 'I'); });
    recorded.send({10, 0, 1}, {reply(kHttpOk)});
    recorded.send({11, 0, 1}, {reply(kHttpOk)});

    const story::Story story = recorded.finish({});
    const run_diff::Calls calls = story::call_rows(story);
    const run_diff::Run told(story, calls);
    std::vector<std::string> served;
    for (std::size_t i = 0; i < calls.size(); ++i) {
      if (calls[i].operation == "BEGIN") {
        served.push_back(calls[told.group_of(i)].request_values.at(0).second);
      }
    }
    EXPECT_EQ(served, names);
  }
}

}  // namespace
}  // namespace call_groups_test
