// `drawproof check` as a user runs it.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/support/directories.h"
#include "tests/traces/program.h"

namespace cli_test {
namespace {

const std::string kExamples =
    support::source_directory() + "/tests/properties/linearizability/examples/";

Ended check(const std::string& file, std::vector<std::string> more = {}) {
  std::vector<std::string> arguments{"check", file};
  more.insert(more.begin(), {"--model", "register"});
  arguments.insert(arguments.end(), more.begin(), more.end());
  return run_drawproof(arguments);
}

TEST(Check, AStaleReadIsOneWithItsWitness) {
  const Ended ended = check(kExamples + "stale_read.jsonl");
  EXPECT_EQ(ended.code, 1) << ended.err;
  EXPECT_EQ(last_line(ended.out), "Verdict        NOT LINEARIZABLE");
  EXPECT_NE(ended.out.find("Key \"x\", line 9: process 3, read -> 1:"), std::string::npos)
      << ended.out;
  EXPECT_NE(ended.out.find("  process 3                              [ read -> 1 ]"),
            std::string::npos)
      << ended.out;
}

TEST(Check, EdnOfJepsenHolds) {
  const Ended ended = check(kExamples + "register.edn", {"--key-independent"});
  EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
  EXPECT_EQ(last_line(ended.out), "Verdict        LINEARIZABLE");
}

// A write, and a read after it whose completion is `got`.
std::string write_and_read(const std::string& write, const std::string& read,
                           const std::string& got) {
  return "{:process 0 :type :invoke " + write + "}\n{:process 0 :type :ok " + write +
         "}\n{:process 1 :type :invoke " + read + "}\n{:process 1 :type :ok " + got + "}\n";
}

// Jepsen writes nil for what it does not know, and for an empty object.
TEST(Check, ALostFirstWriteInEdnIsNoSuccess) {
  struct Row {
    std::string model, write, read;
  };
  const Folder folder;
  for (const auto& [model, write, read] :
       {Row{"register", ":f :write :value 1", ":f :read :value nil"},
        Row{"kv", ":f :put :value \"a\"", ":f :get :value nil"},
        Row{"list", ":f :append :value 1", ":f :read :value nil"},
        Row{"set", ":f :add :value 1", ":f :read :value nil"},
        Row{"multi-register", ":f :txn :value [[:w :x 1]]", ":f :txn :value [[:r :x nil]]"}}) {
    const std::string file = folder.write(model + ".edn", write_and_read(write, read, read));
    const Ended ended = run_drawproof({"check", "--model", model, file});
    EXPECT_EQ(ended.code, 6) << ended.out << ended.err;
    EXPECT_NE(ended.out.find("With --nil-reads value it is wrong"), std::string::npos) << ended.out;
    EXPECT_EQ(run_drawproof({"check", "--model", model, file, "--nil-reads", "value"}).code, 1);
    EXPECT_EQ(run_drawproof({"check", "--model", model, file, "--nil-reads", "unknown"}).code, 0);
  }
}

TEST(Check, AReadOfJepsenWithoutAResultIsNoFalseAlarm) {
  const Folder folder;
  const Ended ended =
      check(folder.write("unread.edn", write_and_read(":f :write :value 1", ":f :read", ":f :read")));
  EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
  EXPECT_NE(ended.out.find("0 failed; 1 reads have no result"), std::string::npos) << ended.out;
  const std::string nil = ":f :read :value nil";
  const std::string stock = folder.write("stock.edn", write_and_read(":f :sell :value 1", nil, nil));
  EXPECT_EQ(run_drawproof({"check", "--model", "stock", "--initial", "3", stock}).code, 0);
}

TEST(Check, NullInJsonIsAValueUnlessTheOptionSaysOtherwise) {
  const Folder folder;
  const std::string file = folder.write("lost.jsonl", R"(
    {"process": 0, "type": "invoke", "f": "write", "value": 1}
    {"process": 0, "type": "ok", "f": "write", "value": 1}
    {"process": 1, "type": "invoke", "f": "read", "value": null}
    {"process": 1, "type": "ok", "f": "read", "value": null})");
  EXPECT_EQ(check(file).code, 1);
  EXPECT_EQ(check(file, {"--nil-reads", "unknown"}).code, 0);
}

TEST(Check, HistoriesOfPorcupineElleAndJepsen) {
  struct Row {
    std::string model, level, file;
    int code;
    std::string says;
  };
  const std::string strict = "strict-serializable";
  for (const Row& row : std::vector<Row>{
           {"kv", strict, "kv-good.txt", 0, "LINEARIZABLE"},
           {"kv", strict, "kv-bad.txt", 1, "line 16: process 2"},
           {"list", "read-committed", "list-no-f.edn", 1, "Anomalies      G1c\n"},
           {"list", "read-committed", "list-no-process.edn", 0, "VALID at read-committed"},
           {"list", "snapshot-isolation", "list-no-process.edn", 1, "Anomalies      G-single\n"},
           {"list", "read-committed", "aborted-read.edn", 1, "Anomalies      G1a\n"},
           {"rw-register", strict, "rw-good.edn", 0, "LINEARIZABLE"},
           {"rw-register", "serializable", "rw-cycle.edn", 1, "Anomalies      G1c\n"},
           {"set", strict, "set-good.edn", 0, "1 with an unknown outcome; 1 failed"},
           {"set", strict, "set-lost.edn", 1, "Lost: 42."},
           {"list", "snapshot-isolation", "write-skew.edn", 0, "VALID at snapshot-isolation"},
           {"list", "serializable", "write-skew.edn", 1, "Anomalies      G2-item\n"},
           {"list", "serializable", "not-strict.edn", 0, "VALID at serializable"},
           {"list", strict, "not-strict.edn", 1, "Anomalies      G-single-realtime\n"},
           {"list", "snapshot-isolation", "hidden-g0.edn", 1, "Anomalies      G0\n"},
           {"list", "serializable", "hidden-g0.edn", 1, "Anomalies      G0, G2-item\n"}}) {
    const Ended ended =
        run_drawproof({"check", "--model", row.model, "--level", row.level, kExamples + row.file});
    EXPECT_EQ(ended.code, row.code) << row.file << ended.err;
    EXPECT_NE(ended.out.find(row.says), std::string::npos) << ended.out;
  }
}

TEST(Check, AWrongTotalIsNamedWithTheTransfersUnderWay) {
  const Ended ended =
      run_drawproof({"check", "--model", "bank", "--initial", "40", kExamples + "bank-total.edn"});
  EXPECT_EQ(ended.code, 1);
  for (const char* text : {"the total is 127, not 120", ":amount 7", ":amount 4"}) {
    EXPECT_NE(ended.out.find(text), std::string::npos) << ended.out;
  }
}

TEST(Check, ALevelIsOnlyForTransactions) {
  const Ended ended = check(kExamples + "register.edn", {"--level", "serializable"});
  EXPECT_EQ(ended.code, 2);
  EXPECT_NE(ended.err.find("--level: expected strict-serializable"), std::string::npos) << ended.err;
}

TEST(Check, WhatIsTooLargeIsRefused) {
  const Folder folder;
  const std::string sparse = folder.write("large.edn", "");
  std::filesystem::resize_file(sparse, (std::size_t{1} << 30) + 1);
  std::string values(10'000'002, ' ');
  for (std::size_t i = 0; i < values.size(); i += 2) {
    values[i] = '1';
  }
  for (const auto& [file, says] : {std::pair(sparse, "larger than 1073741824 bytes"),
                                   {folder.write("wide.edn", "{:value [" + values + "]}"),
                                    "line 1: expected at most 5000000 values in an event"}}) {
    const Ended ended = check(file);
    EXPECT_EQ(ended.code, 2);
    EXPECT_NE(ended.err.find(says), std::string::npos) << ended.err;
  }
}

TEST(Check, SeveralHistoriesAreCheckedInOneCall) {
  const std::string right = kExamples + "register.edn";
  const std::string wrong = kExamples + "stale_read.jsonl";
  const Ended ended = check(wrong, {wrong});
  EXPECT_EQ(ended.code, 1);
  EXPECT_EQ(last_line(ended.out), "2 histories, 2 of them not linearizable");
  const Ended json = check(right, {right, "--key-independent", "--json"});
  EXPECT_EQ(json.code, 0) << json.err;
  const auto reports = nlohmann::json::parse(json.out, nullptr, false);
  ASSERT_EQ(reports.size(), 2u) << json.out;
  EXPECT_EQ(reports[1]["file"], right);
}

TEST(Check, JsonIsOneDocument) {
  const Ended ended = check(kExamples + "stale_read.jsonl", {"--json"});
  EXPECT_EQ(ended.code, 1);
  const auto json = nlohmann::json::parse(ended.out, nullptr, false);
  ASSERT_FALSE(json.is_discarded()) << ended.out;
  EXPECT_EQ(json["verdict"], "not_linearizable");
  EXPECT_EQ(json["keys"], 2);
  EXPECT_EQ(json["witness"]["operations"].size(), 4u);
  EXPECT_EQ(json["witness"]["operations"][1]["returned_line"], nullptr);
}

TEST(Check, BadInputIsTwoAndOneLine) {
  const Folder folder;
  const auto refused = [&](const std::string& file, const std::vector<std::string>& more,
                           const std::string& expected) {
    const Ended ended = check(file, more);
    EXPECT_EQ(ended.code, 2) << ended.out;
    EXPECT_EQ(ended.out, "");
    EXPECT_EQ(lines_in(ended.err), 1u) << ended.err;
    EXPECT_NE(ended.err.find(expected), std::string::npos) << ended.err;
  };
  refused(folder.path() + "/none.edn", {}, "none.edn: cannot be read");
  refused(folder.path(), {}, "it is a directory");
  refused(folder.write("a.jsonl", "{\"process\":0}"), {}, "a.jsonl: line 1: type: expected invoke");
  refused(folder.write("b", "{:process 0 :type :ok :f :read}"), {}, "b: line 1: type: expected");
  refused(folder.write("c.edn", "{:a \"\x01"), {}, "c.edn: line 1: expected \"");
  const std::string good = kExamples + "stale_read.jsonl";
  refused(good, {"--initial", "{"}, "--initial: expected a value in JSON or EDN, got \"{\"");
  refused(good, {"--configurations", "0"}, "--configurations: expected an integer from 1");
  refused(good, {"--allow-negative"}, "--allow-negative: expected with --model bank only");
  refused(good, {"--format", "edn"}, "stale_read.jsonl: line 1: ");
  EXPECT_EQ(run_drawproof({"check", good, "--model", "list", "--initial", "5"}).code, 2);
  EXPECT_EQ(run_drawproof({"check", good}).code, 2);
  EXPECT_EQ(run_drawproof({"check", good, "--model", "queue"}).code, 2);
}

TEST(Check, AListThatLostAnAppend) {
  const Ended ended = run_drawproof({"check", "--model", "list", kExamples + "lost_append.jsonl"});
  EXPECT_EQ(ended.code, 1) << ended.err;
  EXPECT_NE(ended.out.find("1 was appended before 2 was, but the read that has 2 lacks it."),
            std::string::npos)
      << ended.out;
}

TEST(Check, NothingIsNotLinearizable) {
  const Folder folder;
  const std::string began = R"({"process":0,"type":"invoke","f":"write","value":6})";
  const std::string failed = began + "\n" + R"({"process":0,"type":"fail","f":"write"})";
  for (const std::string& file : {std::string("-"), folder.write("a", ""), folder.write("b", began),
                                  folder.write("c", failed)}) {
    const Ended ended = check(file);  // standard input is empty here
    EXPECT_EQ(ended.code, 6) << ended.out << ended.err;
    EXPECT_NE(ended.out.find("no operation has a result"), std::string::npos) << ended.out;
    EXPECT_EQ(last_line(ended.out), "Verdict        UNDECIDED");
  }
}

TEST(Check, ProcessesMayHaveNames) {
  const Folder folder;
  const std::string events = R"({"process":"client-1","type":"invoke","f":"write","value":6}
{"process":"client-1","type":"ok","f":"write","value":6}
{"process":"client-2","type":"invoke","f":"read","value":null}
{"process":"client-2","type":"ok","f":"read","value":7}
)";
  const Ended ended = check(folder.write("names.jsonl", events));
  EXPECT_EQ(ended.code, 1) << ended.out << ended.err;
  EXPECT_NE(ended.out.find("process \"client-2\", read -> 7"), std::string::npos) << ended.out;
}

}  // namespace
}  // namespace cli_test
