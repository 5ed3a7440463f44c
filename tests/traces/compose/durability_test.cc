// What a power loss can take from a service, and what it cannot.
#ifdef __x86_64__
#include "tests/traces/compose/compose_command.h"

namespace compose_command_test {
namespace {

class Durability : public ComposeCommand {
 protected:
  // The server runs `write` once, `after_s` into the run, and `check` at each later start. The
  // client starts after `client_after_s`, and the faults with it.
  void add_services(const std::string& write, const std::string& check, int after_s,
                    int client_after_s) {
    services_.clear();
    add("server",
        "if [ -e /begun ]; then\n" + check + "\nelse echo old >/file; : >/begun; sync; sleep " +
            std::to_string(after_s) + "\n" + write + "\nfi; sleep 9999",
        "healthcheck: {test: 'true'}");
    add("delay", "sleep " + std::to_string(client_after_s), "x-drawproof: {faults: none}");
    add("client", "sleep 10",
        "depends_on: {delay: {condition: service_completed_successfully}}, "
        "x-drawproof: {role: client}");
  }

  // Replays one power loss of the server at this time with each of some seeds, and returns how
  // many of them fail.
  int failures_with_power_loss_at(int at_s, int seeds = 12) {
    top_ = "x-drawproof: {duration: 100s, faults: [power_loss]}\n";
    expect(
        {"test", "compose.yaml", "--seed", "1", "--no-faults", "--save-trace", "t.json", "--force"},
        0);
    auto trace = input::parse_json(read("t.json"), "t.json");
    trace["plan"]["faults"] = {
        {{"kind", "power_loss"}, {"at_ms", at_s * 1000}, {"for_ms", 500}, {"hosts", {"server"}}}};
    int failures = 0;
    for (int seed = 1; seed <= seeds; ++seed) {
      trace["seed"] = seed;
      const Ended ended =
          cli_test::run_drawproof({"replay", "--quiet", folder_.write("t.json", trace.dump())});
      EXPECT_LE(ended.code, 1) << ended.err;
      failures += ended.code;
    }
    return failures;
  }

  static constexpr const char* kAppend = "echo new >>/file";
  static constexpr const char* kCheck = "grep -q new /file || { echo it is lost; exit 1; }";
};

TEST_F(Durability, AWriteIsAtRiskForHalfAMinute) {
  add_services(kAppend, kCheck, 12, 0);
  EXPECT_GT(failures_with_power_loss_at(12 + 29), 0);
  EXPECT_EQ(failures_with_power_loss_at(12 + 36), 0);
}

TEST_F(Durability, SoIsARenameWithoutASyncOfItsFolder) {
  add_services("echo new >/new; sync /new; mv /new /file", kCheck, 12, 0);
  EXPECT_GT(failures_with_power_loss_at(12 + 29), 0);
  EXPECT_EQ(failures_with_power_loss_at(12 + 36), 0);
}

TEST_F(Durability, SoIsAStoreThroughAMapping) {
  add_services(R"sh(/usr/bin/python3 -S -c 'import mmap, os, time
file = mmap.mmap(os.open("/file", os.O_RDWR), 0); file[:3] = b"new"; time.sleep(999)')sh",
               kCheck, 12, 0);
  EXPECT_GT(failures_with_power_loss_at(12 + 29), 0);
  EXPECT_EQ(failures_with_power_loss_at(12 + 36), 0);
}

// As PostgreSQL overwrites pg_control.
TEST_F(Durability, ASectorThatIsOverwrittenIsOldOrNew) {
  const std::string overwrite = R"sh(printf %0512d 0 | tr 0 o >/block; sync
      printf %0512d 0 | tr 0 n | dd of=/block conv=notrunc status=none)sh";
  add_services(overwrite, "grep -qxE 'o+|n+' /block || { echo it is torn; exit 1; }", 12, 0);
  EXPECT_EQ(failures_with_power_loss_at(20, 40), 0);
  add_services(overwrite, "grep -q n /block || { echo it is lost; exit 1; }", 12, 0);
  EXPECT_GT(failures_with_power_loss_at(20), 0);
}

TEST_F(Durability, WhatIsWrittenBeforeTheFaultsBeginIsDurable) {
  top_ = "x-drawproof: {faults: [power_loss]}\n";
  add_services(kAppend, kCheck, 1, 2);
  EXPECT_FALSE(has(expect_of_seeds(0).out, " 0 faults"));
  add_services(kAppend, kCheck, 3, 2);
  EXPECT_GT(failures_with_power_loss_at(5), 0);
}

TEST_F(Durability, TheSameHoldsBeforeTheSetupIsReported) {
  top_ = "x-drawproof: {duration: 10s, faults: [power_loss]}\n";
  add("server", std::string("if [ -e /begun ]; then ") + kCheck + R"sh(
        else : >/begun; sync; sleep 2; echo new >/file
        echo '{"antithesis_setup": {}}' >>$ANTITHESIS_OUTPUT_DIR/sdk.jsonl; fi; sleep 999)sh",
      "healthcheck: {test: 'true'}");
  EXPECT_FALSE(has(expect_of_seeds(0).out, " 0 faults"));
}

TEST_F(Durability, BytecodeIsNotTornUnlessTheFileAsksForThat) {
  std::string module;
  for (int i = 0; i < 50; ++i) {
    module += "def price" + std::to_string(i) + "(n): return n + " + std::to_string(i) + "\n";
  }
  folder_.write("prices.py", module);
  add("shop", "cd /app; /usr/bin/python3 -S -c 'import prices' && sleep 999",
      "healthcheck: {test: 'true'}");
  const std::vector<std::string> words{
      "test", "compose.yaml", "--seeds", "1..30", "--stop-at-first", "--explain", "0"};
  top_ = "x-drawproof: {duration: 10s, faults: [power_loss], caches: none}\n";
  expect(words, 1, {"every server recovers"});
  top_ = "x-drawproof: {duration: 10s, faults: [power_loss]}\n";
  expect(words, 0);
  top_ = "x-drawproof: {caches: [app]}\n";
  expect(words, 2, {"line 1", "expected default, none, or a pattern"});
}

}  // namespace
}  // namespace compose_command_test
#endif
