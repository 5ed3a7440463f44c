// Reading Compose files.
#include "traces/compose/project/project.h"

#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <algorithm>

#include "faults/input.h"
#include "tests/support/folder.h"

namespace compose_project_test {
namespace {

using compose::Words;

class ComposeFile : public testing::Test {
 protected:
  compose::Project read(const std::string& text) {
    return compose::read_project(
        folder_.write("compose.yaml", text), [this](const std::string& name) {
          return outside_.contains(name) ? std::optional(outside_.at(name)) : std::nullopt;
        });
  }
  // `keys`: the members of a flow map.
  compose::Service service(const std::string& keys) {
    return read("services:\n  a: {" + keys + "}\nvolumes: {disk: }\n").services.at(0);
  }
  // Null: it is not set.
  static std::optional<std::string> variable(const compose::Service& of, const std::string& name) {
    for (const std::string& entry : of.program.environment.value_or(Words())) {
      if (entry.starts_with(name + "=")) {
        return entry.substr(name.size() + 1);
      }
    }
    return std::nullopt;
  }
  void expect_refused(const std::string& text, const std::string& expected) {
    try {
      read(text);
      ADD_FAILURE() << "it is accepted: " << text;
    } catch (const faults::InputError& error) {
      EXPECT_TRUE(std::string(error.what()).starts_with(folder_.path())) << error.what();
      EXPECT_NE(std::string(error.what()).find(expected), std::string::npos) << error.what();
    }
  }

  support::Folder folder_;
  compose::Values outside_;
};

TEST_F(ComposeFile, ReadsAlikeHoweverItIsSaved) {
  const compose::Service clean = service("command: [sh, -c, echo é], environment: {A: 1, B: x=y}");
  for (const char* const text : {
           "\xEF\xBB\xBFversion: '3.8'\r\nservices:\r\n  a:\r\n    command: sh -c 'echo é'\r\n    "
           "environment:\r\n      - A=1\r\n      - B=x=y\r\n",
           "---\nservices:\n  a:\n    entrypoint: sh -c\n    command: >\n      \"echo é\"\n    "
           "environment: {B: \"x=y\", A: '1'}\n...",
           "{\"services\": {\"a\": {\"command\": [\"sh\", \"-c\", \"echo "
           "\\u00e9\"],\n\t\"environment\": [\"A=1\", \"B=x=y\"]}}}",
           "x-b: &b {command: other, environment: [A=1, B=x=y]}\nservices:\n  a:\n    <<: *b\n    "
           "command: [sh, -c, echo é]",
       }) {
    const guests::Program program = read(text).services.at(0).program;
    EXPECT_EQ(program.file, "sh") << text;
    EXPECT_EQ(program.arguments, (Words{"-c", "echo é"})) << text;
    EXPECT_EQ(program.environment, clean.program.environment) << text;
  }
}

TEST_F(ComposeFile, VariablesComeFromOutsideThenFromDotEnv) {
  outside_ = {{"SET", "out"}, {"EMPTY", ""}};
  folder_.write(".env", "SET=file\nFILE=file\n");
  EXPECT_EQ(service("command: [x, $SET, '${FILE}', '${EMPTY:-a}', '${EMPTY-b}', '${NO:-${SET}}', "
                    "'${SET:+c}', $$SET, '${NO}']")
                .program.arguments,
            (Words{"out", "file", "a", "", "out", "c", "$SET", ""}));
  expect_refused("services: {a: {command: '${NO:?say it}'}}", "NO must be set: say it");
  expect_refused("services: {a: {command: '${NO'}}", "expected }");
}

TEST_F(ComposeFile, AValueOfAVariableStaysText) {
  outside_ = {{"A", "x\nimage: $B, [y]"}};
  EXPECT_EQ(service("command: [x, $A]").program.arguments, Words{outside_["A"]});
}

TEST_F(ComposeFile, EnvironmentWinsOverEnvFile) {
  outside_ = {{"PASSED", "on"}, {"SECRET", "no"}};
  folder_.write(
      "a.env",
      "\xEF\xBB\xBF# note\r\nexport A=1\r\nB = 'two $A' # note\r\nC=\"$A\\n\"\r\nD=file\r\n");
  const compose::Service a = service(
      "command: x, env_file: [a.env, {path: none, required: false}], environment: [D=own, PASSED, "
      "UNSET]");
  EXPECT_EQ(variable(a, "A"), "1");
  EXPECT_EQ(variable(a, "B"), "two $A");
  EXPECT_EQ(variable(a, "C"), "1\n");
  EXPECT_EQ(variable(a, "D"), "own");
  EXPECT_EQ(variable(a, "PASSED"), "on");
  EXPECT_EQ(variable(a, "UNSET"), std::nullopt);
  EXPECT_EQ(variable(a, "SECRET"), std::nullopt);
}

TEST_F(ComposeFile, ReadsReplicasUsersAndVolumes) {
  EXPECT_EQ(service("command: x, deploy: {replicas: 2}").machines, (Words{"a-1", "a-2"}));
  const guests::Program program = service(
                                      "command: x, user: '7:8', volumes: ['.:/app/:ro', {type: "
                                      "volume, source: disk, target: /data}]")
                                      .program;
  EXPECT_EQ(program.user, 7U);
  EXPECT_EQ(program.group, 8U);
  EXPECT_EQ(program.mounts.at("/app"), std::filesystem::canonical(folder_.path()));
  EXPECT_EQ(program.mounts.at("/data"), "");
}

TEST_F(ComposeFile, ClientsMeetOnlyFaultsOfTheNetworkUnlessTheyAsk) {
  const auto crashes = [this](const std::string& keys) {
    return std::ranges::count(service("command: x, x-drawproof: {" + keys + "}").faults,
                              faults::Kind::crash) != 0;
  };
  EXPECT_TRUE(crashes(""));
  EXPECT_FALSE(crashes("faults: network"));
  EXPECT_FALSE(crashes("role: client"));
  EXPECT_TRUE(crashes("role: client, faults: all"));
  EXPECT_EQ(service("command: x, x-drawproof: {faults: none}").faults, compose::Kinds());
}

TEST_F(ComposeFile, WhatDoesNotMatterGetsOneNote) {
  EXPECT_EQ(read("x-drawproof: {root: /}\nservices:\n  a: {command: x, image: a, ports: ['1:1'], "
                 "networks: [n]}\n"
                 "  b: {command: x, ports: ['2:2']}\nnetworks: {n: }\n")
                .notes,
            (Words{"image and build are ignored for a service that has a `root` or is built in",
                   "ignored in the simulation: ports"}));
}

TEST_F(ComposeFile, EachDocumentOfAFileIsLaidOverThoseBeforeIt) {
  const compose::Project project = read(
      "---\nservices: {a: {command: x, environment: [A=1, B=1]}}\n"
      "---\nname: second\nservices: {a: {environment: [B=2]}}\n---\n");
  EXPECT_EQ(project.name, "second");
  EXPECT_EQ(variable(project.services.at(0), "A"), "1");
  EXPECT_EQ(variable(project.services.at(0), "B"), "2");
  std::string many;
  for (int i = 0; i < 65; ++i) {
    many += "--- {}\n";
  }
  expect_refused(many, "line 65, column 5: expected at most 64 documents");
  folder_.write("base.yaml", "services: {b: {command: x}}\n--- {}\n");
  expect_refused("services: {a: {extends: {file: base.yaml, service: b}}}", "one YAML document");
}

TEST_F(ComposeFile, AMistakeIsNamedWithItsPlace) {
  expect_refused("services:\n  a:\n    comand: x\n", "line 3, column 5: unknown key comand");
  expect_refused("", "got an empty file");
  expect_refused("include: [compose.yaml]",
                 "line 1, column 11: include: it leads to files that include each other");
  expect_refused("services: {a: {command: x, secrets: [s]}}\nsecrets: {s: {external: true}}",
                 "external: only an engine has its content");
  expect_refused("services:\n\ta: {}\n", "line 2, column 1: not YAML");
  for (const auto& [keys, expected] : std::map<std::string, std::string>{
           {"image: redis", "docker pull --platform linux/amd64 redis && mkdir -p"},
           {"image: redis, x-drawproof: {root: /}", "its image is not read"},
           {"image: -x", "expected the name of an image"},
           {"command: x, command: y", "given twice"},
           {"command: x, x-drawprof: {}", "x-drawproof"},
           {"command: x, x-drawproof: {role: klient}", "one of server, client, final"},
           {"command: x, x-drawproof: {faults: [crush]}", "one of none, network, all, crash"},
           {"command: x, depends_on: [b]", "there is no service b"},
           {"command: x, depends_on: [a]", "wait for each other"},
           {"command: x, depends_on: {a: {condition: service_healthy}}", "expected a healthcheck"},
           {"command: x, volumes: [{type: bind, source: ./none, target: /app}]", "No such file"},
           {"command: x, volumes: [data:/app]", "not among the volumes"},
           {"command: x, healthcheck: {test: x, interval: 5}", "such as 500ms"},
           {"command: x, deploy: {replicas: 65}", "from 0 to 64"},
           {"command: x, secrets: [s]", "s is not among the secrets"},
           {"command: x, volumes_from: [a]", "not supported"},
           {"command: x, extends: a", "extend each other"},
           {"command: x, extends: b", "there is no service b"},
           {"command: !other x", "expected !reset or !override"},
           {"command: sh -c 'x", "expected a closing '"}}) {
    expect_refused("services: {a: {" + keys + "}}", expected);
  }
}

TEST_F(ComposeFile, ABombIsRefused) {
  std::string bomb = "x-0: &a0 lol\n";
  for (int i = 1; i < 30; ++i) {
    const std::string before = "*a" + std::to_string(i - 1) + ", ";
    bomb += "x-" + std::to_string(i) + ": &a" + std::to_string(i) + " [";
    for (int copy = 0; copy < 9; ++copy) {
      bomb += before;
    }
    bomb += "]\n";
  }
  expect_refused(bomb, "at most 4 MiB");
  expect_refused(std::string(100'000, '['), "at most 32 levels");
  expect_refused("a: &a [*a]", "no anchor");
  expect_refused(std::string(2 << 20, ' '), "larger than");
}

TEST_F(ComposeFile, ADamagedOneIsReadOrRefused) {
  const std::string whole =
      "x-a: &a {restart: always, user: '1:2'}\nx-drawproof: {duration: 1m, history: {file: /h, "
      "model: set}}\n"
      "services:\n  a:\n    <<: *a\n    command: sh -c \"${X:-x}\"\n    healthcheck: {test: [CMD, "
      "x], timeout: 1s}\n"
      "    volumes: [.:/app, d:/d]\n    networks: {n: {aliases: [c]}}\n"
      "  b: {command: [x], environment: [A=1], depends_on: {a: {condition: "
      "service_healthy}}}\nvolumes: {d: }\n";
  ASSERT_EQ(read(whole).services.size(), 2U);
  EXPECT_TRUE(rc::check([&] {
    std::string text = whole;
    const auto at = *rc::gen::resize(100, rc::gen::inRange<std::size_t>(0, text.size()));
    text.replace(
        at, *rc::gen::inRange<std::size_t>(0, 12),
        *rc::gen::element<std::string>("", "[]", "{}", "~", "$", ": ", "*a", "\n", "\xFF"));
    try {
      RC_ASSERT(!read(text).services.empty());
    } catch (const faults::InputError& error) {
      RC_ASSERT(std::string(error.what()).starts_with(folder_.path()));
    }
  }));
}

}  // namespace
}  // namespace compose_project_test
