// The values of secrets stay out of all that `drawproof` prints and stores.
#ifdef __x86_64__
#include <filesystem>

#include "tests/traces/compose/compose_command.h"

namespace compose_command_test {
namespace {

class Secrets : public ComposeCommand {
 protected:
  static constexpr const char* kOutside = "outside w@rd/17";
  static constexpr const char* kInDotEnv = "dot-env-word";
  static constexpr const char* kInEnvFile = "env-file-word";
  static constexpr const char* kInUrl = "url-only-word";

  // A client prints each secret and sends it, in several ways, to a server that prints it too.
  void add_leaking_services() {
    folder_.write(".env", std::string("WORD=") + kInDotEnv + "\n");
    folder_.write("more.env", std::string("API_TOKEN=") + kInEnvFile +
                                  "\nDATABASE_URL=postgres://shop:" + kInUrl + "@db/shop\n");
    add("server", "exec /usr/bin/python3 -S -m http.server 80");
    add("a", R"sh(sleep 1; env
        for word in "$DB_PASSWORD" "$SIGNING_KEY" "$API_TOKEN" "$DATABASE_URL"; do
          curl -s -o /dev/null -u "shop:$word" -H "Idempotency-Key: $word" --get \
            --data-urlencode "word=$word" http://server/
          echo "{\"note\": \"$word\"}" >>$ANTITHESIS_OUTPUT_DIR/sdk.jsonl
        done
        echo "refused: $DB_PASSWORD $SIGNING_KEY $API_TOKEN $DATABASE_URL"; exit 1)sh",
        "environment: {DB_PASSWORD: '${DB_PASSWORD:?}', SIGNING_KEY: '${WORD}'}, "
        "env_file: more.env, x-drawproof: {role: client}");
  }

  static void expect_no_secret(const std::string& text, const std::string& where) {
    for (const char* const part :
         {"outside w", "outside+w", "outside%20w", "rd/17", kInDotEnv, kInEnvFile, kInUrl,
          "pkb3QtZW52LXdvcm"}) {  // the middle of "shop:dot-env-word" in base64
      EXPECT_FALSE(has(text, part)) << part << " in " << where;
    }
  }
  Ended expect_discreet(const std::vector<std::string>& words, int code,
                        const std::vector<std::string>& texts = {}) {
    const Ended ended = expect(words, code, texts);
    expect_no_secret(ended.out + ended.err, words.front());
    return ended;
  }
};

TEST_F(Secrets, NoOutputReportTraceOrDatabaseHasThem) {
  const Variable password("DB_PASSWORD", kOutside);
  add_leaking_services();
  expect_discreet(
      {"test", "compose.yaml", "--seed", "1", "--no-faults", "--live", "--save-trace", "t.json"}, 1,
      {"refused: ${DB_PASSWORD} ${WORD} ${API_TOKEN} "
       "postgres://shop:${password of DATABASE_URL}@db/shop"});
  expect_discreet({"fuzz", "compose.yaml", "--runs", "1", "--shrink", "0", "--junit", "j.xml",
                   "--sarif", "s.sarif", "--summary", "s.md", "--annotations"},
                  1, {"DB_PASSWORD=\"${DB_PASSWORD?}\" "});
  expect_discreet({"report", "campaign.db", "-o", "r.html"}, 0);
  expect_discreet({"campaign", "show", "campaign.db"}, 0);
  expect_discreet({"export", "t.json", "--format", "jsonl", "-o", "t.jsonl"}, 0);
  EXPECT_TRUE(has(read("t.jsonl"), "GET /?word=${DB_PASSWORD}"));
  EXPECT_TRUE(has(read("t.jsonl"), "Basic c2hvcDp${WORD}"));
  for (const auto& file : std::filesystem::recursive_directory_iterator(folder_.path())) {
    if (file.is_regular_file() && !file.path().string().ends_with(".env")) {
      expect_no_secret(input::read_text_file(file.path(), 1 << 26), file.path());
    }
  }
}

TEST_F(Secrets, OneCountsWhereverItIsWritten) {
  const Variable hook("ALERT_URL", "https://hooks.example.com/services/T000/B000/LEAK3madeup");
  folder_.write("settings.sh", "MAIL_PASSWORD=LEAK2madeup\n");
  folder_.write("compose.override.yaml",
                "services: {job: {environment: {PAYMENTS: sk_live_LEAK1madeup}}}");
  add("job", R"sh(. /app/settings.sh; echo "with $PAYMENTS and $MAIL_PASSWORD"
      echo "token ghp_$(echo KAEL | rev)4madeup, password=$(echo KAEL | rev)5"; exit 1)sh",
      "environment: [ALERT_URL], x-drawproof: {role: client}");
  std::string printed;
  for (const auto& [words, code] : std::vector<std::pair<std::vector<std::string>, int>>{
           {{"config"}, 0},
           {{"test", "--seed", "1", "--live"}, 1},
           {{"fuzz", ".", "--runs", "1", "--junit", "j.xml", "--sarif", "s.sarif", "--summary",
             "s.md"},
            1},
           {{"report", "campaign.db", "-o", "r.html"}, 0}}) {
    const Ended ended = expect(words, code);
    printed += ended.out + ended.err;
  }
  EXPECT_TRUE(has(printed, "with ${PAYMENTS} and ${MAIL_PASSWORD}")) << printed;
  EXPECT_FALSE(has(printed, "LEAK")) << printed;
  for (const auto& file : std::filesystem::recursive_directory_iterator(folder_.path())) {
    const std::string name = file.path().filename();
    if (file.is_regular_file() && name != "settings.sh" && name != "compose.override.yaml") {
      EXPECT_FALSE(has(input::read_text_file(file.path(), 1 << 26), "LEAK")) << name;
    }
  }
}

TEST_F(Secrets, TheUsualFormsOfSettingsAndCommandsAreKnown) {
  folder_.write("settings.txt", R"(HOOK = "https://hooks.example.com/services/T0/LEAK1madeup"
requirepass LEAK2madeup
define('DB_PASSWORD', 'LEAK3madeup');
{"user": "ada", "db_secret": "LEAK4$x{y", "api_key": "LEAK5madeup"}
MAIL_PASSWORD = os.environ.get('MAIL', 'LEAK9madeup')
<password>LEAK10madeup</password> <property name="password" value="LEAK11madeup"/>
pass: >-
  LEAK12madeup
password = read_from_vault
)");
  folder_.write(".pgpass", "db:5432:shop:ada:LEAK13madeup\n");
  folder_.write("api_key.txt", "LEAK14madeup\n");
  top_ = "configs: {inline: {content: 'password = LEAK15madeup'}}\n";
  services_ = R"(  job:
    configs: [inline]
    healthcheck: {test: 'true --password LEAK16madeup'}
    command: [sh, -c, 'cd /app; cat settings.txt .pgpass api_key.txt /inline; echo; echo "$$@" | tr " :=" "\n"', sh, -u, 'ada:LEAK6madeup',
              -H, 'Authorization: Bearer LEAK7madeupmadeup', --password=LEAK8madeup]
    volumes: [.:/app]
    x-drawproof: {role: client}
)";
  const Ended ended = expect_calm(0, {"ada", "password = read_from_vault"});
  EXPECT_FALSE(has(ended.out, "LEAK")) << ended.out;
  const std::string printed = expect({"config"}, 0).out;
  EXPECT_FALSE(has(printed, "LEAK")) << printed;
}

TEST_F(Secrets, DecodingAFormDoesNotRevealOne) {
  const Variable key("API_KEY", "first+second%41&third");
  add("server", "exec /usr/bin/python3 -S -m http.server 80");
  add("a", R"(sleep 1; curl -s -o /dev/null -d "key=$API_KEY&n=1" server; true)",
      "environment: [API_KEY], x-drawproof: {role: client}");
  const Ended ended = expect({"test", "compose.yaml", "--seed", "1", "--no-faults", "--calls"}, 0,
                             {"{key=${API_KEY}, n=1}"});
  EXPECT_FALSE(has(ended.out, "second"));
}

TEST_F(Secrets, AReplayTakesThemFromTheEnvironmentOrSaysThatItCannot) {
  add("a", "echo $(printf %s \"$DB_PASSWORD\" | wc -c) bytes; exit 1",
      "environment: {DB_PASSWORD: '${DB_PASSWORD:?}'}, x-drawproof: {role: client}");
  {
    const Variable password("DB_PASSWORD", kOutside);
    expect({"test", "compose.yaml", "--seed", "1", "--save-trace", "t.json"}, 1);
    EXPECT_EQ(expect({"replay", "--verify", "t.json"}, 1, {"15 bytes"}).err, "");
  }
  expect({"replay", "t.json"}, 1, {"DB_PASSWORD is a secret", "stand-in", "44 bytes"});
}

TEST_F(Secrets, AnOldTraceReplaysWithItsValueAndDoesNotShowIt) {
  add("a", "echo $DB_PASSWORD has $(printf %s \"$DB_PASSWORD\" | wc -c) bytes; exit 1",
      "environment: [DB_PASSWORD], x-drawproof: {role: client}");
  expect({"test", "compose.yaml", "--seed", "1", "--save-trace", "t.json"}, 1);
  auto trace = input::parse_json(read("t.json"), "t.json");
  trace["scenario"]["compose"]["variables"]["DB_PASSWORD"] = kInDotEnv;
  trace["scenario"]["compose"].erase("faults_from_ms");
  trace["verdict"]["message"] = std::string("a ends with code 1, after ") + kInDotEnv;
  trace["verdict"].erase("signature");
  folder_.write("t.json", trace.dump());
  expect_discreet({"replay", "t.json"}, 1, {"${DB_PASSWORD} has 12 bytes"});
  expect_discreet({"shrink", "t.json", "-o", "small.json"}, 0);
  expect_no_secret(read("small.json"), "small.json");
}

TEST_F(Secrets, TheFileCanSayWhatIsOneAndSwitchesAreNone) {
  const Variable pin("PIN", "4711");
  const Variable cache_key("CACHE_KEY", "orders");
  const Variable keep("KEEP_THE_KEY", "yes");
  top_ = "x-drawproof: {secrets: [PIN], not_secrets: [CACHE_KEY]}\n";
  add("a", "echo $PIN 147110 $CACHE_KEY $KEEP_THE_KEY",
      "environment: [PIN, CACHE_KEY, KEEP_THE_KEY], x-drawproof: {role: client}");
  expect_calm(0, {"${PIN} 147110 orders yes"});
}

TEST_F(Secrets, AMisspeltNameIsRefused) {
  top_ = "x-drawproof: {secrets: [MY_WROD]}\n";
  services_ = "  a: {command: 'true', environment: [MY_WORD]}\n";
  expect_calm(2, {"line 1", "MY_WORD"});
}

TEST_F(Secrets, PasswordsWithinValuesAreFoundAndOtherPartsStay) {
  folder_.write("more.env", R"(A=postgres://shop:dot-env-word/+=@db/shop
B=shop:env-file-word@tcp(db:3306)/shop
C='{"user": "ada", "password": "url-only-word"}'
D=https://db/find?api_key=one-more-word&page=2
E=https://db:8443/users/@ada
APP_KEY=base64:and-the-last-word
X_PASSWORD=begins$rd17tail
)");
  add("a", "env | sort; echo ${APP_KEY#base64:}",
      "env_file: more.env, x-drawproof: {role: client}");
  const Ended ended = expect_discreet(
      {"test", "compose.yaml", "--seed", "1", "--save-trace", "t.json"}, 0,
      {"line 7: a variable in this value is not set", "shop:${password of A}@db/shop",
       "shop:${password of B}@tcp", "\"ada\", \"password\": \"${password of C}\"",
       "api_key=${password of D}&page=2", "https://db:8443/users/@ada", "\"${APP_KEY}\""});
  EXPECT_FALSE(has(ended.out + ended.err + read("t.json"), "rd17tail"));
}

TEST_F(Secrets, ErrorsOfTheFileAndHealthChecksDoNotShowThem) {
  const Variable password("DB_PASSWORD", kInDotEnv + std::string(80, 'x'));
  services_ = "  a: {command: 'true', restart: '${DB_PASSWORD}'}\n";
  expect_discreet({"test", "compose.yaml"}, 2, {"got \"${DB_PASSWORD}\""});
  services_ = "  a: {command: '${DB_PASSWORD}'}\n";
  expect_discreet({"test", "compose.yaml"}, 2, {"no program ${DB_PASSWORD}"});
  top_ = "x-drawproof: {grace: 5s}\n";
  services_ = "  a: {command: sleep 999, healthcheck: {test: 'echo ${DB_PASSWORD}; false'}}\n";
  expect_discreet({"test", "compose.yaml"}, 1, {"its check ends with code 1: ${DB_PASSWORD}"});
}

TEST_F(Secrets, APasswordThatIsAlsoANameIsPublic) {
  folder_.write("more.env", "DATABASE_URL=postgres://shop:tickets@db/shop\nDB_PASSWORD=cashier\n");
  top_ = "name: tickets\n";
  add("cashier", "echo GET /tickets/1 by cashier",
      "env_file: more.env, x-drawproof: {role: client}");
  expect_calm(0, {"GET /tickets/1 by cashier"});
  EXPECT_FALSE(has(expect({"config"}, 0).out, "${password of"));
  top_ = "name: other\n";
  expect_calm(0, {"GET /${password of DATABASE_URL}/1"});
}

}  // namespace
}  // namespace compose_command_test
#endif
