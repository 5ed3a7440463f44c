// Histories as text: what is read, and what is refused with file, line and field.
#include <gtest/gtest.h>

#include "properties/linearizability/files/edn.h"
#include "properties/linearizability/input_error.h"
#include "properties/linearizability/files/jsonl.h"

namespace linearizability_test {
namespace {

using namespace linearizability;

template <class Read>
std::string refusal(Read read) {
  try {
    read();
  } catch (const InputError& error) {
    return error.what();
  }
  return "accepted";
}

std::string jsonl_refusal(const std::string& text, bool keyed = false) {
  return refusal([&] { read_jsonl(text, {"h", keyed}); });
}
std::string edn_refusal(const std::string& text, bool keyed = false) {
  return refusal([&] { read_edn(text, {"h", keyed}); });
}

const std::string kInvoke = R"({"process":0,"type":"invoke","f":"read","key":"x"})";

TEST(Jsonl, PairsEvents) {
  const History history = read_jsonl(kInvoke + "\n\n" +
                                         R"({"process":1,"type":"invoke","f":"write","value":5}
{"process":0,"type":"ok","f":"read","value":4}
{"process":1,"type":"info","f":"write"}
{"process":2,"type":"invoke","f":"write","value":6}
{"process":2,"type":"fail","f":"write"}
{"process":3,"type":"invoke","f":"write","value":7})",
                                     {"h", false});
  ASSERT_EQ(history.operations.size(), 3u);
  EXPECT_EQ(history.failed, 1u);
  const Operation& read = history.operations[0];
  EXPECT_EQ(to_string(read.key), "\"x\"");
  EXPECT_EQ(read.result, Value::integer(4));
  EXPECT_EQ(read.invoked_line, 1u);
  EXPECT_EQ(read.returned_line, 4u);
  EXPECT_LT(history.operations[1].invoked, read.returned);
  EXPECT_FALSE(history.operations[1].known());
  EXPECT_FALSE(history.operations[2].known()) << "it never completed";
}

TEST(Jsonl, AllEventsMayStandInAList) {
  const std::string ok = R"({"process":0,"type":"ok","f":"read","value":"],[\"{"})";
  for (const std::string& text :
       {"[" + kInvoke + "," + ok + "]", " [\n" + kInvoke + " ,\n" + ok + "\n]\n"}) {
    const History history = read_jsonl(text, {"h", false});
    ASSERT_EQ(history.operations.size(), 1u);
    EXPECT_EQ(history.operations[0].result.text, "],[\"{");
  }
  EXPECT_EQ(read_jsonl("[]", {"h", false}).operations.size(), 0u);
  EXPECT_EQ(jsonl_refusal("[\n" + kInvoke + ",\n{\"process\": }]"),
            "h: line 3: not JSON: unexpected } in column 13");
  EXPECT_EQ(jsonl_refusal("[" + kInvoke),
            "h: line 1: expected the ] of the list, and nothing more");
  EXPECT_EQ(jsonl_refusal("[" + kInvoke + "] 1"),
            "h: line 1: expected the ] of the list, and nothing more");
}

TEST(Jsonl, OneNumberMayBeSpelledInSeveralWays) {
  const auto spelled = [](const char* text) { return to_string(parse_json(text, "")); };
  for (const char* text : {"0.1", "0.10", "1e-1", "0.01E+1"}) {
    EXPECT_EQ(spelled(text), "0.1") << text;
  }
  for (const char* text : {"-20", "-20.0", "-2e1"}) {
    EXPECT_EQ(parse_json(text, ""), Value::integer(-20)) << text;
  }
  EXPECT_EQ(parse_json("-0.0", ""), Value::integer(0));
  EXPECT_EQ(spelled("12.50"), "12.5");
  EXPECT_EQ(spelled("0.001"), "0.001");
  EXPECT_EQ(spelled("18446744073709551615"), "18446744073709551615");
  EXPECT_EQ(spelled("1.5e300"), "15e299");
  EXPECT_NE(parse_json("0.10000000000000000001", ""), parse_json("0.1", ""));
}

TEST(Jsonl, RefusalsNameLineAndField) {
  EXPECT_EQ(jsonl_refusal("[" + kInvoke + ",\n]"),
            "h: line 2: expected an event behind the comma, got the end of the list");
  EXPECT_EQ(jsonl_refusal("5"),
            "h: line 1: expected an event, a map with type, process, f and value, got 5");
  EXPECT_EQ(jsonl_refusal(kInvoke + "\nnot json"),
            "h: line 2: not JSON: unexpected not json in column 1");
  EXPECT_EQ(jsonl_refusal(kInvoke + "\n" + kInvoke),
            "h: line 2: process: expected a process without an operation under way; 0 invoked one "
            "in line 1");
  EXPECT_EQ(jsonl_refusal(R"({"process":0,"type":"ok","f":"read","value":1})"),
            "h: line 1: type: expected invoke, because process 0 has no operation under way, got "
            "ok");
  EXPECT_EQ(jsonl_refusal(R"({"process":0,"type":"done","f":"read"})"),
            "h: line 1: type: expected invoke, ok, fail or info, got \"done\"");
  EXPECT_EQ(jsonl_refusal(R"({"type":"ok","f":"read"})"),
            "h: line 1: process: expected an integer or a name, got nothing");
  EXPECT_EQ(jsonl_refusal(R"({"process":0,"type":"invoke","f":3})"),
            "h: line 1: f: expected the name of an operation, got 3");
  EXPECT_EQ(jsonl_refusal(kInvoke + "\n" + R"({"process":0,"type":"ok","f":"write"})"),
            "h: line 2: f: expected read, as in line 1, got write");
  EXPECT_EQ(jsonl_refusal(kInvoke + "\n" + R"({"process":0,"type":"ok","f":"read","key":"y"})"),
            "h: line 2: key: expected \"x\", as in line 1, got \"y\"");
  EXPECT_EQ(jsonl_refusal(R"({"process":0,"type":"invoke","f":"read","index":5}
{"process":0,"type":"ok","f":"read","index":4})"),
            "h: line 2: index: expected more than 5, that of the event before, got 4");
  EXPECT_EQ(jsonl_refusal(kInvoke, true),
            "h: line 1: value: expected a pair [key value], because of --key-independent, got nil");
  EXPECT_EQ(jsonl_refusal(R"({"process":0,"process":1})"),
            "h: line 1: expected each member once, got one twice");
  EXPECT_EQ(jsonl_refusal(std::string(100'000, '[')),
            "h: line 1: expected JSON nested at most 32 deep");
}

// Each spelling of who calls: an operation counts, or the refusal names its line.
TEST(Jsonl, AProcessIsAWholeNumberOrAName) {
  const auto read = [](const std::string& process) {
    const std::string begin = "{\"process\":" + process + ",\"f\":\"read\",\"type\":";
    return read_jsonl(begin + "\"invoke\"}\n" + begin + "\"ok\",\"value\":4}", {"h", false});
  };
  for (const char* process : {"0", "0.0", "-3", "\"a\"", "\"0\""}) {
    const History history = read(process);
    ASSERT_EQ(history.operations.size(), 1u) << process;
    EXPECT_TRUE(history.operations[0].known()) << process;
  }
  EXPECT_EQ(read("2.0").operations[0].process, Value::integer(2));
  EXPECT_TRUE(read("\"nemesis\"").operations.empty());
  EXPECT_TRUE(read("\":nemesis-2\"").operations.empty());
  for (const char* process : {"1.5", "null", "true", "[1]", "{}", "1e400"}) {
    EXPECT_THROW(read(process), InputError) << process;
  }
  EXPECT_EQ(jsonl_refusal(kInvoke + "\n" + R"({"process":0.5,"type":"ok","f":"read","value":1})"),
            "h: line 2: process: expected an integer or a name, got 0.5");
}

TEST(Edn, AProcessIsAWholeNumberOrAName) {
  const History history = read_edn(
      "{:process 1N :type :invoke :f :read}{:process 1 :type :ok :f :read :value 1}"
      "{:process :worker :type :invoke :f :read}{:process :nemesis :type :info :f :kill}",
      {"h", false});
  ASSERT_EQ(history.operations.size(), 2u);
  EXPECT_TRUE(history.operations[0].known());
  EXPECT_EQ(to_string(history.operations[1].process), ":worker");
}

TEST(Edn, ReadsEveryKindOfForm) {
  const auto text = [](const std::string& edn) { return to_string(parse_edn(edn, "h")); };
  EXPECT_EQ(text("nil"), "nil");
  EXPECT_EQ(text(" -12 "), "-12");
  EXPECT_EQ(text("+7"), "7");
  EXPECT_EQ(text("99999999999999999999"), "99999999999999999999");
  EXPECT_EQ(text("1.5e3"), "1.5e3");
  EXPECT_EQ(text("12N"), "12") << "as in Clojure, where both are equal";
  EXPECT_EQ(text("1/2"), "1/2");
  EXPECT_EQ(text("##NaN"), "##NaN");
  EXPECT_EQ(text("true"), "true");
  EXPECT_EQ(text(":a/b"), ":a/b");
  EXPECT_EQ(text("some.name/x"), "some.name/x");
  EXPECT_EQ(text("\\newline"), "\\newline");
  EXPECT_EQ(text("\\( "), "\\(");
  EXPECT_EQ(text(R"("a\"\\\nbA")"), "\"a\\\"\\\\\nbA\"");
  EXPECT_EQ(text("[1, (2 3) #{5 4}]"), "[1 [2 3] [4 5]]");
  EXPECT_EQ(text("{:b 2, :a #inst \"2020\"}"), "{:a \"2020\" :b 2}");
  EXPECT_EQ(text("#jepsen.history.Op{:a 1}"), "{:a 1}");
  EXPECT_EQ(text("; note\n[1 #_ [2 3] #_#_4 5 6]"), "[1 6]");
}

TEST(Edn, DifferentThingsAreDifferent) {
  EXPECT_NE(parse_edn(":a", "h"), parse_edn("\"a\"", "h"));
  EXPECT_NE(parse_edn("a", "h"), parse_edn(":a", "h"));
  EXPECT_NE(parse_edn("1", "h"), parse_edn("1.0", "h"));
  EXPECT_NE(parse_edn("[1]", "h"), parse_edn("{1 1}", "h"));
  EXPECT_EQ(parse_edn("{1 2, 3 4}", "h"), parse_edn("{3 4 1 2}", "h"));
}

TEST(Edn, HistoriesAsLinesAndAsOneVector) {
  const std::string lines =
      "{:type :invoke, :f :write, :value [1 3], :process 0, :time 1, :index 0}\n"
      "{:type :info, :f :start, :process :nemesis, :value nil, :index 1}\n"
      "{:type :ok, :f :write, :value [1 3], :process 0, :time 2, :index 2}\n";
  for (const std::string& text : {lines, "[" + lines + "]", "( " + lines + ") ; end"}) {
    const History history = read_edn(text, {"h", true});
    ASSERT_EQ(history.operations.size(), 1u);
    EXPECT_EQ(history.operations[0].key, Value::integer(1));
    EXPECT_EQ(history.operations[0].argument, Value::integer(3));
    EXPECT_EQ(history.operations[0].returned_line, 3u);
  }
}

TEST(Edn, TheLinesOfALog) {
  const History history =
      read_edn("0\t:invoke\t:write\t4\n0\t:ok\t:write\t4\n\n3\t:invoke\t:get\tnil\n3 :info :get",
               {"h", false});
  ASSERT_EQ(history.operations.size(), 2u);
  EXPECT_EQ(history.operations[0].argument, Value::integer(4));
  EXPECT_EQ(history.operations[1].f, "read");
  EXPECT_EQ(history.operations[1].invoked_line, 4u);
  EXPECT_EQ(edn_refusal("0 :invoke :read nil\nnonsense"),
            "h: line 2: type: expected invoke, ok, fail or info, got nil");
}

TEST(Edn, ALogWithOtherLines) {
  const std::string start = "2024-05-01 12:00:00,123{GMT}\tINFO\t[jepsen worker 0] jepsen.";
  const History history =
      read_edn(start + "core: Running test\n" + start + "util: 0\t:invoke\t:write\t1\n" + start +
                   "util: 0\t:ok\t:write\t1\n",
               {"h", false});
  ASSERT_EQ(history.operations.size(), 1);
  EXPECT_EQ(history.operations[0].argument, Value::integer(1));
  EXPECT_EQ(history.operations[0].invoked_line, 2);
}

TEST(Edn, RefusalsNameTheLine) {
  EXPECT_EQ(edn_refusal("{:type :invoke\n\n :f"),
            "h: line 3: expected a value or }, got the end of "
            "the text");
  EXPECT_EQ(edn_refusal("{:a}"), "h: line 1: expected a value for each key of a map");
  EXPECT_EQ(edn_refusal("\n{:a 1 :a 2}"),
            "h: line 2: expected each key of a map once, got one twice");
  EXPECT_EQ(edn_refusal("\"abc"),
            "h: line 1: expected \" at the end of a string, got the end of "
            "the text");
  EXPECT_EQ(edn_refusal("\"\\q\""),
            "h: line 1: expected one of n t r b f u \" \\ behind \\ in a string");
  EXPECT_EQ(edn_refusal("\"\\u12\""), "h: line 1: expected four hexadecimal digits behind \\u");
  EXPECT_EQ(edn_refusal("12x"), "h: line 1: expected a number, got 12x");
  EXPECT_EQ(edn_refusal("}"), "h: line 1: expected a value, got }");
  EXPECT_EQ(edn_refusal("#"), "h: line 1: expected a tag, a set or #_ behind #");
  EXPECT_EQ(edn_refusal(":"), "h: line 1: expected a name behind :");
  EXPECT_EQ(edn_refusal("[{:type :ok :process 0 :f :read} "),
            "h: line 1: type: expected invoke, because process 0 has no operation under way, got "
            "ok");
  EXPECT_EQ(edn_refusal("[] []"), "h: line 1: expected nothing behind the events' ]");
  EXPECT_EQ(edn_refusal("["), "h: line 1: expected an event or ], got the end of the text");
  for (const char* deep : {"[", "{", "#_", "#t ", "(", "#{"}) {
    std::string text = "{:a ";
    for (int i = 0; i < 100'000; ++i) {
      text += deep;
    }
    EXPECT_EQ(edn_refusal(text), "h: line 1: expected EDN nested at most 32 deep") << deep;
  }
}

}  // namespace
}  // namespace linearizability_test
