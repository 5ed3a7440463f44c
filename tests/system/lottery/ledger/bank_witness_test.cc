// What a new ledger learns from the bank about the length of an earlier log.
#include "system/lottery/ledger/bank_witness.h"

#include <gtest/gtest.h>

#include <deque>

#include "tests/system/lottery/services_world.h"

namespace lottery_test {
namespace {

using LastEntry = std::optional<std::uint64_t>;

env::awaitable<rpc::HttpResponse> next_of(std::deque<rpc::HttpResponse>* answers) {
  const rpc::HttpResponse answer = answers->at(0);
  answers->pop_front();
  co_return answer;
}

env::awaitable<void> ask_witness(env::Env* env, LastEntry* result) {
  BankWitness witness(*env, {.host = "bank", .port = kHttpPort}, 0);
  *result = co_await witness.last_entry();
}

LastEntry last_entry_by(std::deque<rpc::HttpResponse> answers) {
  LastEntry result = UINT64_MAX;
  ServicesWorld world;
  world.add("bank", [&answers](env::Env& env) {
    return rpc::serve_http(env, kHttpPort,
                           [&answers](const rpc::HttpRequest&) { return next_of(&answers); });
  });
  world.run_for(seconds(1));
  env::spawn(world.probe(), ask_witness(&world.probe(), &result));
  world.run_for(seconds(5));
  return result;
}

rpc::HttpResponse file_with(std::int64_t sequence, const std::string& reference) {
  SettlementFile file;
  file.rows.push_back(
      {.sequence = sequence, .kind = "charge", .key = "k", .reference = reference, .amount = 1});
  return rpc::json_response(200, rpc::encode(file));
}

rpc::HttpResponse empty_file(int status) {
  return rpc::json_response(status, rpc::encode(SettlementFile()));
}

TEST(BankWitness, ReadsAllFiles) {
  EXPECT_EQ(last_entry_by({file_with(1, "p7.0"), file_with(2, "w12.0"), file_with(3, "p9.1"),
                           empty_file(200)}),
            12U);
}

TEST(BankWitness, AnErrorIsNoEmptyFile) {
  EXPECT_EQ(last_entry_by({file_with(1, "p7.0"), empty_file(500)}), std::nullopt);
}

}  // namespace
}  // namespace lottery_test
