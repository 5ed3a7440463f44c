// Services that run from images, and `drawproof init`.
#include "tests/traces/compose/compose_command.h"
#include "tests/traces/compose/image_maker.h"

namespace compose_command_test {
namespace {

// Its image has this machine's shell, and nothing else.
class ImageService : public ComposeCommand {
 protected:
  ImageService() { std::filesystem::create_directory(folder_.file("drawproof-images")); }

  void save(const std::string& name, const image_maker::Layer& files, const faults::Json& config) {
    image_maker::Layer shell{{"etc/passwd", "root:x:0:0::/:\napp:x:77:78::/srv/app:\n"}};
    for (const std::string path :
         {"/bin/sh", "/lib64/ld-linux-x86-64.so.2", "/lib/x86_64-linux-gnu/libc.so.6"}) {
      shell.push_back({path, input::read_text_file(path, input::kInputLimit_bytes)});
    }
    const image_maker::Recipe recipe{.layers = {shell, files}, .config = config, .name = name};
    folder_.write("drawproof-images/a.tar", tar_of(recipe.saved()));
  }

  const Variable cache_{"DRAWPROOF_CACHE", folder_.file("cache")};
  const Variable engines_{"DRAWPROOF_ENGINES", "none"};
};

TEST_F(ImageService, TheImageSetsWhatTheFileLeavesOpen) {
  save("shop:1",
       {{"entry",
         "#!/bin/sh\necho \"$HOSTNAME: $* in $PWD, ${A-no A} $B, $HOME\"\n"
         "[ -O /own ] && [ ! -O /entry ] && [ ! -e /var/lib ]"},
        {"own", "", 'd', 0700, 77}},
       {{"Entrypoint", {"/entry"}},
        {"Cmd", {"usual"}},
        {"Env", {"A=a", "B=b"}},
        {"WorkingDir", "/desk"},
        {"User", "app"}});
  services_ =
      "  plain: {image: 'shop:1', x-drawproof: {role: client}}\n"
      "  other: {image: 'shop:1', command: mine, environment: [A, B=c], working_dir: /own,\n"
      "          depends_on: {plain: {condition: service_completed_successfully}}, x-drawproof: "
      "{role: client}}\n"
      "  entry: {image: 'shop:1', entrypoint: /entry, x-drawproof: {role: final}}\n";
  expect_calm(0, {"unpacking the image shop:1", "plain: usual in /desk, a b, /srv/app",
                  "other: mine in /own, no A c", "entry:  in /desk"});
  EXPECT_FALSE(has(expect_calm(0, {}).err, "unpacking"));
}

TEST_F(ImageService, ItsHealthCheckAndVolumesCount) {
  save("my-shop-web", {{"app/libs/one", "1"}},
       {{"Cmd", {"sh", "-c", "[ -e /app/libs/one ] && [ -e /app/compose.yaml ]"}},
        {"Volumes", {{"/app/libs", faults::Json::object()}}},
        {"Healthcheck", {{"Test", {"CMD-SHELL", "exit 3"}}}}});
  top_ = "name: my-shop\n";
  services_ = "  web: {build: ., volumes: [.:/app], x-drawproof: {role: client}}\n";
  expect_calm(0, {"the image my-shop-web is sha256:", "the exit code of web"});
  services_ =
      "  web: {build: ., volumes: [.:/app, /bin/sleep:/bin/sleep], command: sleep 99}\n"
      "  buyer: {command: 'true', depends_on: {web: {condition: service_healthy}}}\n";
  top_ += "x-drawproof: {grace: 5s, duration: 5s}\n";
  expect_calm(1, {"its check ends with code 3: no output from"});
}

TEST_F(ImageService, AProgramThatItLacksIsAnError) {
  save("shop:1", {}, {{"Cmd", {"/bin/sh"}}});
  services_ = "  job: {image: 'shop:1', command: [uname], x-drawproof: {role: client}}\n";
  expect_calm(2, {"there is no program uname"});
}

TEST_F(ImageService, TheCacheOfALaterReleaseIsRefusedAndKept) {
  save("shop:1", {}, {{"Cmd", {"/bin/sh", "-c", ":"}}});
  services_ = "  job: {image: 'shop:1', x-drawproof: {role: client}}\n";
  expect_calm(0, {});
  const std::filesystem::directory_iterator image(folder_.file("cache/images"));
  const std::string file = "cache/images/" + image->path().filename().string() + "/image.json";
  faults::Json stored = faults::Json::parse(read(file));
  EXPECT_EQ(stored.at("version"), 1);
  stored["version"] = 2;
  folder_.write(file, stored.dump());
  expect_calm(2, {"image.json: version: expected 1, got 2"});
  EXPECT_EQ(read(file), stored.dump());
}

TEST_F(ImageService, ATraceKnowsItsImage) {
  save("shop:1", {}, {{"Cmd", {"sh", "-c", "exit 1"}}});
  services_ = "  buyer: {image: 'shop:1', x-drawproof: {role: client}}\n";
  expect({"test", "--seed", "1", "--no-faults", "--save-trace", "t.json"}, 1);
  const faults::Json noted = faults::Json::parse(read("t.json"))["scenario"]["compose"];
  EXPECT_TRUE(noted["images"]["buyer"]["digest"].get<std::string>().starts_with("sha256:"));
  EXPECT_FALSE(has(noted.dump(), "cache"));
  std::filesystem::remove(folder_.file("drawproof-images/a.tar"));
  expect({"replay", "t.json", "--verify"}, 1);
  save("shop:1", {}, {{"Cmd", {"sh", "-c", "exit 0"}}});
  expect({"replay", "t.json"}, 0, {"changed since the trace was made: the image of buyer"});
}

TEST_F(ImageService, AMissingOneGetsItsCommand) {
  top_ = "name: shop\n";
  services_ = "  db: {image: 'postgres:17'}\n  web: {build: .}\n";
  expect({"test"}, 2,
         {"docker pull --platform linux/amd64 postgres:17",
          "docker save -o drawproof-images/postgres-17.tar postgres:17",
          "docker compose -f compose.yaml build web", "drawproof-images/shop-web.tar shop-web"});
  services_ = "  a: {image: debian, command: 'true', x-drawproof: {role: client}}\n";
  expect_calm(2, {"has debian", "docker pull", "remove `image` and `build`"});
}

TEST_F(ImageService, InitListsWhatIsMissingAndWritesAFileThatRuns) {
  top_ = "secrets: {word: {external: true}}\n";
  services_ =
      "  db: {image: postgres, ports: [5432]}\n"
      "  web: {command: sleep 999, ports: ['80:8000'], depends_on: [db], secrets: [word]}\n";
  expect({"init"}, 0,
         {"Missing   the image postgres, for db", "docker pull", "To fix", "external",
          "Wrote     compose.drawproof.yaml"});
  EXPECT_TRUE(has(read("compose.drawproof.yaml"), "http://web:8000/"));
  top_.clear();
  services_ = "  web: {command: /usr/bin/python3 -S -m http.server 8000}\n";
  accepted_.clear();
  expect({"test"}, 6, {"nothing checks the result", "the clients only read"});
  folder_.write("compose.drawproof.yaml", "services: {}\n");
  expect({"init"}, 0, {"Kept"});
  EXPECT_EQ(read("compose.drawproof.yaml"), "services: {}\n");
}

TEST_F(ImageService, InitListsEachProblemOfAService) {
  top_ = "secrets: {one: {external: true}, two: {file: ./two.txt}}\n";
  services_ =
      "  db: {image: postgres}\n"
      "  web: {image: shop, volumes_from: [db], restart: often, secrets: [one, two],\n"
      "        volumes: ['a:/a', 'b:/b'], env_file: web.env,\n"
      "        depends_on: {db: {condition: service_healthy}, cache: {}}}\n";
  const Ended ended = expect(
      {"init"}, 0,
      {"the image shop, for web", "volumes_from: not supported", "restart: expected one of",
       "a is not among the volumes", "b is not among the volumes", "only an engine has its content",
       "two.txt: No such file", "web.env: No such file", "there is no service cache"});
  EXPECT_FALSE(has(ended.out, "expected a healthcheck")) << "the missing image may have one";
  EXPECT_FALSE(has(ended.out, "ignored"));
}

TEST_F(ImageService, InitListsNoProblemThatOnlyFollowsFromAnother) {
  services_ =
      "  db: {command: x, healthcheck: {test: x, interval: 5}, one: 1, other: 2}\n"
      "  bank: {x-drawproof: {builtin: bank, rol: server}}\n"
      "  web: {image: shop, deploy: {replica: 2}, depends_on: {db: {condition: service_healthy}},\n"
      "        volumes: [";
  for (int i = 0; i < 40; ++i) {
    services_ += "'${NOT_SET:?}:/a', ";
  }
  services_ += "'${NOT_SET:-.}:/b']}\n";
  const Ended ended = expect({"init"}, 0,
                             {"the image shop, for web", "unknown key one", "unknown key other",
                              "such as 500ms", "unknown key rol", "unknown key replica"});
  for (const char* const text : {"expected a healthcheck", "expected a command", "expected ${"}) {
    EXPECT_FALSE(has(ended.out, text)) << ended.out;
  }
}

}  // namespace
}  // namespace compose_command_test
