// What `drawproof init` makes of a repository.
#include <ctime>

#include "tests/traces/compose/compose_command.h"

namespace compose_command_test {
namespace {

class Init : public ComposeCommand {
 protected:
  Init() {
    services_ =
        "  db: {image: 'mariadb:10', expose: [3306]}\n"
        "  admin: {image: adminer, ports: ['8081:8080'], depends_on: [db]}\n"
        "  shop: {image: 'shop:1', ports: ['443:443', '8080:80']}\n";
  }

  void expect_written(const std::vector<std::string>& parts) {
    const std::string text = read("compose.drawproof.yaml");
    for (const std::string& part : parts) {
      EXPECT_TRUE(has(text, part)) << part << " in " << text;
    }
    expect({"init"}, 0, {"Kept"});
    EXPECT_FALSE(has(expect({"init"}, 0).out, "To fix"));
  }

  const Variable engines_{"DRAWPROOF_ENGINES", "none"};
};

TEST_F(Init, WithoutAScriptTheBuyersCallTheWebPort) {
  expect({"init"}, 0, {"no script was found"});
  expect_written({"http://shop:80/", "retries: requests", "date: 20"});
  EXPECT_FALSE(has(read("compose.drawproof.yaml"), "|| true"));
}

TEST_F(Init, AScriptForK6GetsTheAddressOfTheShop) {
  folder_.write("browse.js", "import http from 'k6/http';\nexport default () => http.get('/');");
  folder_.write("my $buy.js",
                "\xEF\xBB\xBFimport http from \"k6/http\";\r\n"
                "export default function () { http.post(`${__ENV.BASE_URL}/cart`); }");
  expect({"init"}, 0, {"my $buy.js (k6), at http://shop:80", "takes another: browse.js"});
  expect_written({"entrypoint: k6", "--no-thresholds", R"("--vus", "4")", R"("./my $$buy.js")",
                  R"("BASE_URL": "http://shop:80")"});
  expect({"init", "--force", "--script", "browse.js"}, 0, {"browse.js (k6)"});
  expect({"init", "--force", "--script", "compose.yaml"}, 2, {"--script compose.yaml: expected"});
}

TEST_F(Init, ItNamesAnImportThatTheSimulationCannotLoad) {
  folder_.write("buy.js",
                "import http from 'k6/http';\nimport {id} from 'https://lib.example.org/id.js';\n"
                "export default () => http.post('/orders/' + id());");
  expect({"init"}, 0, {"To fix", "buy.js imports https://lib.example.org/id.js"});
}

TEST_F(Init, OnlySmallScenariosOfK6StayAsTheyAre) {
  const auto is_reduced = [this](const std::string& scenario, const std::string& said = "(k6)") {
    folder_.write("buy.js",
                  "import http from 'k6/http';\nexport const options = {scenarios: {a: {" +
                      scenario + "}}};\nexport default () => http.post('/buy');");
    expect({"init", "--force"}, 0, {said});
    return has(read("compose.drawproof.yaml"), "--vus");
  };
  EXPECT_FALSE(is_reduced("executor: 'per-vu-iterations', vus: 7, iterations: 1"));
  EXPECT_TRUE(is_reduced("executor: 'shared-iterations', vus: 1000, iterations: 10000"));
  EXPECT_TRUE(is_reduced("executor: 'constant-vus', vus: 5, duration: '10m'"));
  EXPECT_FALSE(is_reduced("executor: 'constant-vus', exec: 'buy'", "reduce them to a few users"));
}

TEST_F(Init, ItSaysIfItsBuyersLackCurl) {
  EXPECT_FALSE(has(expect({"init"}, 0).out, "the program curl"));
  const Variable path("PATH", folder_.file("empty"));
  expect({"init", "--force"}, 0, {"the program curl"});
}

TEST_F(Init, LocustAndPostmanAreFound) {
  folder_.write("api.json", R"({"info": {"schema":
      "https://schema.getpostman.com/json/collection/v2.1.0/collection.json"},
      "item": [{"request": {"method": "POST", "url": "{{baseUrl}}/orders"}}]})");
  expect({"init"}, 0, {"api.json (Postman)"});
  expect_written(
      {"entrypoint: newman", "--suppress-exit-code", R"("--env-var", "baseUrl=http://shop:80")"});
  folder_.write("locustfile.py", "from locust import HttpUser\nself.client.post('/orders')");
  expect({"init", "--force"}, 0, {"locustfile.py (Locust)"});
  expect_written(
      {"entrypoint: locust", R"("--exit-code-on-error", "0")", R"("--host", "http://shop:80")"});
}

TEST_F(Init, AProjectWithClientsKeepsThem) {
  services_.clear();
  client("own", "[ $(date +%s) -ge " + std::to_string(std::time(nullptr)) + " ]");
  expect({"init"}, 0, {"Wrote"});
  expect({"test", "--seed", "1", "--no-faults"}, 0, {"Checked        the exit code of own;"});
}

TEST_F(Init, AShellScriptForLocalhostRunsAsItIs) {
  services_ = "  shop: {command: /usr/bin/python3 -S -m http.server 80, ports: ['8080:80']}\n";
  folder_.write("install.sh", "curl http://localhost:1/");
  folder_.write("smoke-test.sh", "#!/bin/sh\ncurl -sSf -o /dev/null localhost:8080/ && echo done");
  expect({"init"}, 0, {"smoke-test.sh (shell), at the published ports"});
  expect({"test", "--seed", "1", "--no-faults"}, 0, {"done"});
}

}  // namespace
}  // namespace compose_command_test
