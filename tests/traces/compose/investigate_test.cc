// Looking at a run of programs: the calls in `replay`, `exec` and `watch` in `debug`, and the
// places of findings in reports.
#include "tests/traces/compose/racing_shop.h"

namespace compose_command_test {
namespace {

class ShopRun : public RacingShop {
 protected:
  void SetUp() override {
    add_shop(
        "def buy(name):\n    print('selling to', name); sell(name); open('/owner', "
        "'w').write(name)");
    expect({"test", "compose.yaml", "--seed", "1", "--no-faults", "--save-trace", "t.json"}, 1);
  }

  std::string replayed(std::vector<std::string> options, const std::vector<std::string>& texts) {
    options.insert(options.begin(), {"replay", "t.json"});
    return expect(options, 1, texts).out;
  }
  std::string debugged(const std::string& script, int code, const std::vector<std::string>& texts) {
    folder_.write("script", script);
    return expect({"debug", "t.json", "-x", "script"}, code, texts).out;
  }
};

TEST_F(ShopRun, ReplayPrintsCallsBetweenLogLines) {
  replayed({}, {"buyers → shop  POST /buy/ann1 → 200", "prints \"selling to ann1\"",
                "shop → store  INCR sold → (1)  [for POST /buy/ann1]", "POST /buy/barbara2",
                "VIOLATED"});
  EXPECT_FALSE(has(replayed({"--no-calls"}, {"selling to ann1"}), "INCR"));
  EXPECT_FALSE(has(replayed({"--json"}, {}), "\"call\""));
  replayed({"--json", "--calls"}, {R"("type":"call")", R"("type":"end")"});
}

TEST_F(ShopRun, ReplayFiltersByRequestSiteServiceAndWord) {
  EXPECT_FALSE(
      has(replayed({"--request", "barbara2"}, {"selling to barbara2", "INCR sold → (2)"}), "ann1"));
  EXPECT_FALSE(
      has(replayed({"--site", "shop -> store INCR, for POST /buy"}, {"(1)", "(2)"}), "SET owner"));
  EXPECT_FALSE(has(replayed({"--service", "store"}, {"SET owner 4"}), "buyers → shop"));
  EXPECT_FALSE(has(replayed({"--follow", "owner"}, {"SET owner 4", "GET owner"}), "INCR"));
  replayed({"--request", "POST /nobody"}, {"No call matches the filters."});
  expect({"replay", "t.json", "--service", "stroe"}, 2,
         {"--service: expected", "did you mean store"});
}

TEST_F(ShopRun, ExecSeesTheStateAtTheCursorAndChangesNothing) {
  const std::string ask = "exec shop cat /owner; echo\n";
  debugged("go end\n" + ask + "exec shop rm /owner\n" + ask +
               "back call asks POST /buy/barbara2\n" + ask +
               "back call asks POST /buy/ann1\nexec shop cat /owner\n",
           0, {"\nbarbara2\n", "\nbarbara2\n", "\nann1\n", "No such file", "exit code 1"});
}

TEST_F(ShopRun, ARequestOnItsWayDoesNotArriveWhileACommandRuns) {
  debugged("step call asks POST /buy/barbara2\nexec shop sleep 1; cat /owner; echo\n", 0,
           {"\nann1\n"});
}

TEST_F(ShopRun, ACommandThatWaitsForInputGetsTheNextLines) {
  debugged("go 2\nexec shop sh\ncd /app\npwd\nexit 3\nhosts\nexec shop wc -l\none\n", 0,
           {"shop> pwd\n/app\n", "exit code 3", "(debug) hosts", "shop> one\n1\n"});
}

TEST_F(ShopRun, WatchGoesToTheFirstChangeOfTheOutput) {
  debugged("go 2\nwatch shop cat /owner; echo\nwatch exec shop cat /owner; echo\n", 0,
           {"Before\nann1\nNow\nbarbara2\n>    2.4", "stays the same to the end"});
}

TEST_F(ShopRun, TasksShowsWhereThreadsStand) {
  debugged("go 2\ntasks shop\n", 0, {"python3 (1)", "1 thread in accept4()"});
}

TEST_F(ShopRun, ACommandThatCannotRunIsAnError) {
  debugged("go 2\nexec shop\nexec audit ls\nexec shop sleep 100\nexec shpo ls\nexec shop echo on\n",
           2,
           {"expected SERVICE COMMAND", "audit does not run at the cursor", "60 virtual seconds",
            "did you mean shop", "\non\n"});
}

using Explained = ComposeCommand;

TEST_F(Explained, TheStackTraceOfAServerIsShownWhole) {
  folder_.write("shop.py",
                "import socketserver as s\nclass Order(s.StreamRequestHandler):\n"
                "    def handle(self): {}[self.rfile.readline().decode().strip()]\n"
                "s.TCPServer(('', 8000), Order).serve_forever()");
  folder_.write(
      "ask.py",
      "import socket, time\ntime.sleep(1)\nlink = socket.create_connection((b'shop', 8000))\n"
      "link.sendall(b'balcony\\n')\nassert link.recv(99), 'no price'");
  add("shop", "exec /usr/bin/python3 -S /app/shop.py");
  client("visitor", "exec /usr/bin/python3 -S /app/ask.py");
  expect({"test", "compose.yaml"}, 1,
         {"\"balcony\" (it gets no answer)", "Stack trace    of shop", "Traceback",
          "/app/shop.py\", line 3", "KeyError: 'balcony'", "Stack trace    of visitor"});
}

TEST_F(Explained, WithoutASuspectItSaysSo) {
  client("visitor", "echo one; echo two; exit 1");
  expect({"test", "compose.yaml"}, 1, {"prints \"one\"", "Nothing stands out"});
}

class Places : public ComposeCommand {
 protected:
  std::string place_in_sarif() {
    expect({"fuzz", "compose.yaml", "--runs", "1", "--sarif", "s.json", "--annotations"}, 1,
           {",file="});
    const input::Json run = input::Json::parse(read("s.json")).at("runs").at(0);
    EXPECT_TRUE(run.at("tool").at("driver").at("version").get<std::string>().starts_with("0."));
    const input::Json& place = run.at("results").at(0).at("locations").at(0).at("physicalLocation");
    return place.at("artifactLocation").at("uri").get<std::string>() + ":" +
           place.at("region").at("startLine").dump();
  }
};

TEST_F(Places, AFailedServiceIsItsLineInTheFile) {
  client("good", "true");
  client("bad", "exit 1");
  EXPECT_EQ(place_in_sarif(), "compose.yaml:3");
}

TEST_F(Places, AFailedAssertionIsItsLineInTheMountedSource) {
  client("check",
         asserts("always",
                 R"("condition": false, "location": {"file": "/app/check.sh", "begin_line": 7})"));
  EXPECT_EQ(place_in_sarif(), "check.sh:7");
}

}  // namespace
}  // namespace compose_command_test
