// A team gates a merge on the exit code alone. So a broken shop and a test of nothing must not exit
// with 0, and a correct shop must. false_passes/verdicts has the cases that need a database server.
#ifdef __x86_64__
#include <filesystem>

#include "faults/input.h"
#include "tests/traces/compose/racing_shop.h"

namespace compose_command_test {
namespace {

class Lamp : public ComposeCommand {
 protected:
  Lamp() { copy("lamp"); }

  // A short search of compose.yaml, with these files laid over it.
  Ended search(int code, const std::vector<std::string>& texts,
               const std::vector<std::string>& files = {}) {
    std::vector<std::string> words{"test", "compose.yaml", "--aim", "12", "--seeds", "1..3"};
    for (const std::string& file : files) {
      words.insert(words.end(), {"-f", file});
    }
    return expect(words, code, texts);
  }
  // Writes a file to lay over it, and returns its name.
  std::string overlay(const std::string& text) {
    folder_.write("more.yaml", text);
    return "more.yaml";
  }
};

TEST_F(Lamp, TheCorrectShopPassesAndAcceptsNoGap) {
  const Ended ended = search(0, {"late effects for 3600 s", "Verdict        PASS"});
  EXPECT_FALSE(has(ended.out, "Accepted") || has(ended.out, "Because")) << ended.out;
}

TEST_F(Lamp, AResponseThatEndsWithItsConnectionIsASuccessfulWrite) {
  edit("app/shop.py", R"(self.send_header("Content-Length", "0"))", "");
  edit("compose.yaml",
       "  checks:\n    nothing is oversold: SELECT stock FROM lamps WHERE stock < 0",
       "  accept: [unchecked_rows]");
  expect({"test", "compose.yaml", "--seeds", "1..1", "--no-faults"}, 0);
}

TEST_F(Lamp, AShortRangeOfSeedsGoesOnUntilAFaultTakesEffect) {
  const std::string file = overlay("x-drawproof: {faults: [crash], linger: 0s}");
  std::int64_t most_seeds = 0;
  for (const char* const seeds : {"1..1", "2..2", "3..3"}) {
    const faults::Json json = faults::Json::parse(
        expect({"test", "compose.yaml", "-f", file, "--seeds", seeds, "--json"}, 0).out);
    EXPECT_GT(json.at("faults"), 0);
    most_seeds = std::max(most_seeds, json.at("seeds").get<std::int64_t>());
  }
  EXPECT_GT(most_seeds, 1);
}

TEST_F(Lamp, ADatabaseThatIsGoneAfterTheFaultsIsAFailure) {
  const Variable bug("CASE", "bad_recovery");
  const Variable restart("RESTART", "no");
  const std::string file = overlay("x-drawproof: {retries: requests}");
  expect({"test", "compose.yaml", "-f", "plain-curl.yaml", "-f", file, "--explain", "0"}, 1,
         {"the database survives the faults", "FAIL"});
}

TEST_F(Lamp, AServerThatFailsAtEachStartAfterTheFaultsIsAFailure) {
  edit("compose.yaml", "$$HOSTNAME'", "$$HOSTNAME || true'");
  edit("compose.yaml", "--retry 60", "--retry 3");
  const std::vector<std::string> words{"test", "--aim", "30", "--seeds", "1..3", "--explain", "0"};
  expect(words, 0, {"PASS"});
  const Variable bug("CASE", "no_second_start");
  expect(words, 1, {"every server recovers", "already exists", "at each start after the faults"});
}

TEST_F(Lamp, JobsThatEndWithAnErrorAfterASuccessfulStartAreNoCrashLoop) {
  const std::string file = overlay(R"(
x-drawproof: {linger: 0s}
services:
  early: {command: timeout 10 sleep 60, restart: always}
  late: {command: [sh, -c, "test -e /once || { touch /once; sync; sleep 5; }; timeout 10 sleep 60"], restart: always}
  buyer: {command: [sh, -c, "sleep 40; curl -s -X POST shop:8000/orders/$$HOSTNAME"]}
)");
  expect({"test", "compose.yaml", "-f", file, "--seeds", "1..1", "--no-faults"}, 0, {"PASS"});
}

TEST_F(Lamp, AWriteThatHangsWithoutAnyFaultIsAFailure) {
  edit("plain-curl.yaml", "sleep 2;",
       "sleep 2; for i in a b c; do curl -m 5 -X POST shop:8000/orders/$$i; done; exit 0;");
  search(0, {"PASS"}, {"plain-curl.yaml"});
  const Variable bug("CASE", "kept_lock");
  search(1, {"every request gets a response", "in a run without faults"}, {"plain-curl.yaml"});
}

TEST_F(Lamp, AJobThatOversellsMinutesLaterIsSeenWithoutAnyFault) {
  const Variable bug("CASE", "late_job");
  const Ended ended = search(1, {"Found by a run without faults", "nothing is oversold"});
  const std::string rest = cli_test::after(ended.out, "drawproof view ");
  expect({"replay", rest.substr(0, rest.find(' ')), "--verify", "--quiet"}, 1);
  search(0, {"PASS"}, {overlay("x-drawproof: {linger: 1m}")});
}

TEST_F(Lamp, TheRunLastsLongEnoughForRest) {
  const Variable bug("CASE", "late_job");
  const std::string file = overlay("x-drawproof: {rest: 3m, grace: 30s, linger: 0s}");
  expect({"test", "compose.yaml", "-f", file, "--seeds", "1..1", "--no-faults"}, 1,
         {"nothing is oversold"});
}

TEST_F(Lamp, TwoChargesOfOneOrderFailUnlessTheyAreInstalments) {
  const Variable bug("CASE", "two_charges");
  const std::vector<std::string> words{"test",    "compose.yaml", "-f",         "bank.yaml",
                                       "--seeds", "1..1",         "--no-faults"};
  expect(words, 1, {"nobody pays twice", "--instalments"});
  const Variable option("BANK_OPTION", "--instalments");
  expect(words, 0, {"PASS"});
}

TEST_F(Lamp, RequestsThatAllGet404TestNothingInAnyCommand) {
  const Variable bug("CASE", "oversell");
  search(1, {"nothing is oversold"});
  std::filesystem::remove_all(folder_.file("findings"));
  const Variable route("ROUTE", "order");
  const std::vector<std::string> texts{"INCONCLUSIVE", "no request changed anything", "404",
                                       "accept: [no_write]"};
  EXPECT_TRUE(has(expect({"test"}, 6, texts).out, "this set-up can test nothing"));
  expect({"test", "--seed", "1"}, 6, texts);
  expect({"prove", "."}, 6, texts);
  expect(
      {"fuzz", ".", "--runs", "50", "--junit", "j.xml", "--sarif", "s.sarif", "--summary", "s.md"},
      6, texts);
  EXPECT_TRUE(has(read("j.xml"), R"(<error type="inconclusive")"));
  EXPECT_TRUE(has(read("s.md"), "**Inconclusive** check: `nothing is oversold`"));
  const faults::Json sarif = faults::Json::parse(read("s.sarif"));
  EXPECT_EQ(sarif.at("runs").at(0).at("invocations").at(0).at("executionSuccessful"), false);
  expect({"report", "campaign.db", "-o", "r.html"}, 0, texts);
  EXPECT_FALSE(has(read("r.html"), "Passed"));
  const faults::Json json = faults::Json::parse(expect({"test", "--json"}, 6).out);
  EXPECT_EQ(json.at("conclusion").at("verdict"), "inconclusive");
  EXPECT_EQ(json.at("conclusion").at("gaps"), faults::Json::array({"no_write"}));
}

TEST_F(Lamp, ACheckOfATableThatNobodyWritesTestsNothing) {
  edit("app/shop.py", "    COMMIT;", "    CREATE TABLE IF NOT EXISTS old (stock);\n    COMMIT;");
  edit("compose.yaml", "FROM lamps", "FROM old");
  search(6, {"no commit changed a table that `checks` or `tables` name"});
}

TEST_F(Lamp, NorDoesOneThatJoinsATableWithoutRows) {
  edit("app/shop.py", "    COMMIT;", "    CREATE TABLE IF NOT EXISTS items (id);\n    COMMIT;");
  edit("compose.yaml", "FROM lamps", "FROM lamps JOIN items USING (id)");
  search(6, {"each check reads a table that has no row", "items", "accept: [empty_table]"});
  search(0, {"PASS"}, {overlay("x-drawproof: {checks: {b: SELECT 1 FROM lamps WHERE stock < 0}}")});
}

TEST_F(Lamp, RowsThatNothingChecksAreAGapUntilTheFileAcceptsIt) {
  edit("compose.yaml", "SELECT stock FROM lamps WHERE stock < 0", "SELECT 1 WHERE false");
  search(6, {"INCONCLUSIVE"});
  search(6, {"nothing checks them: lamps; orders", "accept: [unchecked_rows]"},
         {overlay("x-drawproof: {checks: !reset {}}")});
  search(0, {"PASS", "Accepted       the clients change rows"},
         {overlay("x-drawproof: {checks: !reset {}, accept: [unchecked_rows]}")});
  search(2, {"more.yaml: line 1", "unchecked_rows"}, {overlay("x-drawproof: {accept: [all]}")});
}

TEST_F(Lamp, AFinalServiceThatLooksAtNothingIsNoCheck) {
  const auto with_checker = [this](const std::string& keys) {
    return overlay(
        "x-drawproof: {checks: !reset {}}\nservices: {audit: {x-drawproof: {role: final}, " + keys +
        "}}");
  };
  search(6, {"nothing checks them"}, {with_checker("command: ls /app, volumes: [./app:/app]")});
  edit("compose.yaml", "\nvolumes:\n", "\nvolumes:\n  own:\n");
  search(6, {"nothing checks them"},
         {with_checker("command: touch /data/shop.db, volumes: [own:/data]")});
  search(0, {"PASS"}, {with_checker("command: test -s /data/shop.db, volumes: [data:/data]")});
}

TEST_F(Lamp, AcceptedRequestsThatCommitNothingTestNothing) {
  edit("app/shop.py", "send_response(404)", "send_response(303)");
  const Variable route("ROUTE", "login");
  search(6, {"no database has committed a change"});
}

TEST_F(Lamp, AWriteThatSucceedsDoesNotHideOneThatNeverDoes) {
  edit("plain-curl.yaml", "sleep 2;", "sleep 2; curl -s -X POST shop:8000/pay;");
  search(6, {"never succeeds", "POST /pay got 404", "accept: [failed_write]"}, {"plain-curl.yaml"});
}

TEST_F(Lamp, RemovingACheckFixesNothing) {
  const Variable bug("CASE", "oversell");
  std::filesystem::create_directory(folder_.file("drawproof-regressions"));
  expect({"test", "--seed", "1", "--no-faults", "--save-trace", "drawproof-regressions/t.json"}, 1);
  edit("compose.yaml", "nothing is oversold: SELECT stock FROM lamps WHERE stock < 0",
       "other: SELECT 1 FROM lamps WHERE id < 0");
  expect({"test", "--regressions", "drawproof-regressions", "--seeds", "1..1"}, 6,
         {"could not be reproduced", "no longer has the check \"nothing is oversold\""});
}

TEST_F(Lamp, ACampaignKeepsItsOwnGapsAndTakesNoOthers) {
  const std::vector<std::string> options{"--runs", "2", "--seed-base", "1"};
  const auto fuzz = [&](const std::string& text, int code) {
    std::vector<std::string> words{"fuzz", "compose.yaml", "-f", overlay(text)};
    words.insert(words.end(), options.begin(), options.end());
    expect(words, code);
  };
  fuzz("name: first\nx-drawproof: {faults: none}", 6);
  fuzz("name: first\nx-drawproof: {faults: none}", 6);
  fuzz("name: second\nx-drawproof: {faults: none, accept: [no_fault]}", 0);
  fuzz("name: third\nx-drawproof: {faults: none}", 6);
}

TEST_F(Lamp, AProjectWithoutClientsTestsNothing) {
  const std::string file = overlay("services: {buyer: !reset }\nx-drawproof: {checks: !reset {}}");
  search(6, {"nothing checks the result", "no service has the role `client`"}, {file});
}

TEST_F(Lamp, AMissingImageIsAnError) {
  const Variable engines("DRAWPROOF_ENGINES", "none");
  search(2, {"shop:release-7"}, {overlay("services: {shop: {image: 'shop:release-7'}}")});
}

TEST_F(Lamp, AKeyThatIsNotSimulatedIsRefused) {
  search(2, {"more.yaml: line 1", "network_mode", "is not simulated"},
         {overlay("services: {buyer: {network_mode: 'service:shop'}}")});
}

TEST_F(Lamp, AReadOnlyMountCannotBeWritten) {
  search(1, {"unable to open database file"},
         {overlay("services: {shop: {volumes: ['data:/data:ro']}}")});
}

TEST_F(Lamp, TheLotteryIsNotTestedInPlaceOfTheProject) {
  expect({"fuzz", "--runs", "1"}, 2, {"drawproof fuzz .", "drawproof fuzz --scenario"});
  expect({"prove"}, 2, {"drawproof prove .", "drawproof prove --scenario"});
  expect({"fuzz", "--runs", "1", "--scenario", "tiny"}, 0);
}

TEST_F(Lamp, ABuyerThatNeverRetriesIsNoFindingAboutTheShop) {
  search(0, {"PASS"}, {"plain-curl.yaml"});
  const Variable bug("CASE", "oversell");
  search(1, {"nothing is oversold"}, {"plain-curl.yaml"});
}

TEST_F(Lamp, NorIsItsComplaintAboutACorrectRefusal) {
  const Variable option("FAIL", "--fail");
  search(2, {"409 to POST /orders", "retries: requests"}, {"plain-curl.yaml"});
  search(0, {"PASS"}, {"plain-curl.yaml", overlay("x-drawproof: {retries: requests}")});
}

TEST_F(Lamp, RowsAreReadWithoutTheTemporaryDirectory) {
  const Variable bug("CASE", "oversell");
  const Ended ended =
      cli_test::run_program("/usr/bin/env", {"TMPDIR=/dev/full", cli_test::drawproof(), "test"}, 0,
                            {}, {folder_.path(), ""});
  EXPECT_EQ(ended.code, 1) << ended.out << ended.err;
  EXPECT_TRUE(has(ended.out, "nothing is oversold"));
}

TEST_F(Lamp, AQueryThatIsTooSlowIsNamed) {
  const std::string file = overlay(
      "x-drawproof: {checks: {a slow one: 'WITH RECURSIVE r(n) AS (SELECT 1 UNION ALL SELECT n "
      "FROM r) SELECT n FROM r, lamps WHERE n < 0'}}");
  expect({"test", "compose.yaml", "-f", file}, 2, {"more.yaml: line 1", "a slow one"});
}

TEST_F(Lamp, AProofSaysIfNobodyWasRefused) {
  const std::vector<std::string> words{"prove", ".", "--only", "orders"};
  edit("app/shop.py", "ThreadingHTTPServer((\"\", 8000), Shop).serve_forever()",
       "import http.server\nserver = http.server.HTTPServer(('', 8000), "
       "Shop)\nos.fork()\nserver.serve_forever()");
  EXPECT_FALSE(has(expect(words, 0, {"PROVED"}).out, "no request was refused"));
  const Variable stock("LAMPS", "100");
  expect(words, 0, {"PROVED", "Not covered", "no request was refused"});
}

using KeptLock = ComposeCommand;

TEST_F(KeptLock, ARequestThatHangsAfterTheFaultsIsAFailure) {
  copy("kept-lock");
  const std::vector<std::string> words{"test", "--aim", "20", "--seeds", "1..2", "--explain", "0"};
  expect(words, 1, {"every request gets a response", "POST /orders/1"});
  std::filesystem::remove_all(folder_.file("findings"));
  const Variable repaired("REPAIRED", "yes");
  expect(words, 0, {"PASS"});
}

using ProofScope = RacingShop;

TEST_F(ProofScope, InterleavingsArePartOfTheDefault) {
  add_shop(kCheckThenAct);
  expect({"prove", "."}, 1, {"2 sold"});
}

// The request that did not get the lock releases it, so a third one gets in.
TEST_F(ProofScope, ItNamesTheSizeOfTheGroups) {
  add_shop(R"py(def buy(name):
    if store('SETNX', 'lock', 1) and store('GET', 'sold') == 0: sell(name)
    store('SET', 'lock', 0))py",
           "apart('/buy/ann1', '/buy/bob2', '/buy/cyd3')");
  expect({"prove", ".", "--only", "orders"}, 0,
         {"interleaved in pairs", "races of more than 2", "--at-once 3", "PROVED"});
  expect({"prove", ".", "--only", "orders", "--at-once", "3"}, 1, {"2 sold"});
}

}  // namespace
}  // namespace compose_command_test
#endif
