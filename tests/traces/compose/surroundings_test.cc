// What a service finds around it as under Docker: the date, names, and hosts outside.
#include <sstream>

#include "tests/traces/compose/compose_command.h"

namespace compose_command_test {
namespace {

using Surroundings = ComposeCommand;

TEST_F(Surroundings, TheDateCanBeSet) {
  client("a", "date -u +%FT%H:%M");
  expect_calm(0, {"2026-01-01T00:00"});
  for (const auto& [written, shown] : {std::pair("2028-02-29", "2028-02-29T00:00"),
                                       {"2027-03-01T12:30:00Z", "2027-03-01T12:30"},
                                       {"2027-03-01 00:30+02:00", "2027-02-28T22:30"}}) {
    top_ = std::string("x-drawproof: {date: '") + written + "'}\n";
    expect_calm(0, {shown});
  }
  for (const std::string wrong : {"2027-02-29", "2025-12-31", "2027-03-01T24:00", "today"}) {
    top_ = "x-drawproof: {date: '" + wrong + "'}\n";
    expect_calm(2, {"line 1", "date: expected a date from 2026 to 2035"});
  }
}

// The first run makes a certificate at a later date, and prints it.
TEST_F(Surroundings, AFailureThatMayComeFromTheDateNamesIt) {
  top_ = "x-drawproof: {date: 2027-03-01}\n";
  client("a",
         "openssl req -x509 -newkey ed25519 -nodes -subj /CN=a -keyout /key 2>/dev/null | "
         "sed 's/^/pem /'");
  std::istringstream printed(expect_calm(0, {"END CERTIFICATE"}).out);
  std::string certificate;
  for (std::string line; std::getline(printed, line);) {
    if (const std::size_t at = line.find("pem "); at != std::string::npos) {
      certificate += line.substr(at + 4, line.rfind('"') - at - 4) + "\n";
    }
  }
  folder_.write("cert.pem", certificate);
  folder_.write("a.sh", "openssl verify -CAfile /app/cert.pem /app/cert.pem");
  top_ = "x-drawproof: {date: 2027-02-01}\n";
  expect({"test", "--seed", "1", "--no-faults", "--save-trace", "t.json"}, 1,
         {"2027-02-01T00:00:00Z"});
  top_ = "x-drawproof: {date: 2027-03-02}\n";
  expect({"replay", "t.json"}, 0, {"the date, which was 2027-02-01T00:00:00Z"});
}

TEST_F(Surroundings, ServicesHaveTheNamesThatDockerGivesThem) {
  top_ = "name: shop\nnetworks: {back: {name: own}}\n";
  add("db", "sleep 99", "networks: [default, back]");
  add("web", "sleep 99", "deploy: {replicas: 2}");
  add("a",
      "set -e; at() { getent hosts $1 | cut -d ' ' -f 1; }\n"
      "for name in database shop-db-1 db.shop_default shop-db-1.own; do\n"
      "  [ $(at $name) = $(at db) ]; done\n"
      "[ $(at shop-web-2) = $(at web-2) ]; echo $(at legacy) $(at other)",
      "links: ['db:database'], x-drawproof: {role: client}, "
      "extra_hosts: ['legacy:127.0.0.1', 'other=192.0.2.7', 'host:host-gateway']");
  expect_calm(0, {"127.0.0.1 192.0.2.7"});
}

TEST_F(Surroundings, ARestartPolicyTakesThePlaceOfRestart) {
  add("shop", "echo >>/starts; echo start $(wc -l </starts); exit 1",
      "restart: 'no', deploy: {restart_policy: {condition: on-failure, max_attempts: 2}}");
  client("a", "sleep 20");
  const Ended ended = expect_calm(6, {"start 3"});
  EXPECT_FALSE(has(ended.out, "start 4"));
}

TEST_F(Surroundings, AKeyThatWouldChangeTheSystemIsRefused) {
  for (const std::string key : {"extra_hosts: ['db:192.0.2.7']", "pid: 'service:db'",
                                "devices: [/dev/fuse]", "pre_stop: [{command: 'true'}]"}) {
    services_.clear();
    add("db", "sleep 9");
    add("a", "true", key);
    expect_calm(2, {"line 3", key.substr(0, key.find(':')), "`!reset`"});
  }
}

TEST_F(Surroundings, ALimitOfResourcesIsNotCovered) {
  add("a", "true", "mem_limit: 64m, x-drawproof: {role: client}");
  expect_calm(0, {"PASS", "Not covered", "mem_limit"});
}

TEST_F(Surroundings, ACallBetweenSeparateNetworksIsAnError) {
  top_ = "networks: {back: }\n";
  add("db", "exec /usr/bin/python3 -S -m http.server 80", "networks: [back]");
  add("shop", "sleep 2; curl -s -o /dev/null db; sleep 999");
  client("a", "sleep 5");
  expect_calm(2, {"shop calls db, but they share no network"});
}

TEST_F(Surroundings, AServiceStandsInForAnOutsideHostUnderTls) {
  add("paypal", "exec /usr/bin/python3 -S -m http.server -d /app 8080",
      "networks: {default: {aliases: [api-m.paypal.com]}}");
  client("shop",
         "sleep 2; curl -sSf --cacert $NODE_EXTRA_CA_CERTS https://api-m.paypal.com/token.txt");
  folder_.write("token.txt", "granted\n");
  top_ = "x-drawproof: {retries: own}\n";
  expect({"test", "--seed", "1", "--no-faults", "--calls"}, 0, {"GET /token.txt", "granted"});
  expect({"test", "--aim", "30", "--seeds", "1..1"}, 1, {"shop → paypal"});
}

TEST_F(Surroundings, AServiceWithTlsOfItsOwnKeepsIt) {
  add("shop",
      "openssl req -x509 -newkey ed25519 -nodes -subj /CN=own -keyout /key -out /own.pem "
      "2>/dev/null\nexec openssl s_server -quiet -www -accept 443 -cert /own.pem -key /key",
      "hostname: shop.example.com");
  client("a", "sleep 2; curl -sSkv -o /dev/null https://shop.example.com/ 2>&1 | grep subject:");
  expect_calm(0, {"CN=own"});
}

}  // namespace
}  // namespace compose_command_test
