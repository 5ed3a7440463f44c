// Conversations in each protocol, with the calls in them. The property tests and the fuzzer also
// start from these.
#pragma once

#include "tests/simnet/calls/conversation.h"

namespace calls_test {

struct Sample {
  std::string name;
  Conversation conversation;
  std::vector<std::string> transcript;
};

inline std::vector<Sample> http_samples() {
  return {{"HttpWithAKey",
           {ask("POST /pay HTTP/1.1\r\nidempotency-KEY: k-1\r\nContent-Length: 2\r\n\r\n"),
            ask("{}"), reply("HTTP/1.1 402 Payment Required\r\nContent-Length: 0\r\n\r\n")},
           {"POST /pay, key k-1 -> 402 Payment Required"}},
          {"HttpPipelinedWithHeadAndChunks",
           {ask("HEAD /a HTTP/1.1\r\n\r\nGET /b?c=1 HTTP/1.1\r\n\r\nGET /d HTTP/1.1\r\n\r\n"),
            reply("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n"
                  "HTTP/1.1 201 Made\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nab\r\n0\r\n\r\n")},
           {"HEAD /a -> 200 OK", "GET /b?c=1 -> 201 Made", "GET /d"}},
          {"HttpInterimAndEarlyResponses",
           {ask("PUT /a HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 1\r\n\r\n"),
            reply("HTTP/1.1 100 Continue\r\n\r\n"), ask("x"), reply(kHttpOk),
            ask("PUT /b HTTP/1.1\r\nContent-Length: 999\r\n\r\nx"),
            reply("HTTP/1.1 413 Too Large\r\nContent-Length: 0\r\n\r\n")},
           {"PUT /a -> 200 OK", "PUT /b -> 413 Too Large"}},
          {"HttpBodyEndsWithTheConnection",
           {ask("GET / HTTP/1.0\r\n\r\n"), reply("HTTP/1.0 200 OK\r\n\r\n"), reply("text")},
           {"GET / -> 200 OK"}},
          {"HttpGraphQl",
           {ask(post("/api", R"({"query": "mutation AddItem($id: ID!) { add(id: $id) { id } }"})")),
            reply(kHttpOk)},
           {"POST /api AddItem -> 200 OK"}}};
}

inline std::vector<Sample> postgres_samples() {
  using namespace pg;
  const std::string connect = "connect with (ada) -> OK [committed]";
  const std::string sync = message('S');
  return {{"PostgresSimpleQueries",
           login() + Conversation{ask(query("BEGIN")), reply(complete("BEGIN") + ready('T')),
                                  ask(query("SELECT a, b FROM t")),
                                  reply(message('T') + row({"5", {}}) + complete("SELECT 1") +
                                        ready('T')),
                                  ask(query("COMMIT")), reply(complete("COMMIT") + ready()),
                                  ask(query("DELETE FROM t")), reply(error("deadlock") + ready())},
           {connect, "BEGIN -> BEGIN [committed]", "SELECT a, b FROM t -> (5, NULL) [committed]",
            "COMMIT -> COMMIT [committed]", "DELETE FROM t -> ERROR: deadlock"}},
          {"PostgresStatementIsPreparedOnce",
           login() + Conversation{ask(parse("s", "UPDATE t SET a = $1") + sync),
                                  reply(message('1') + ready()), ask(execute("s", {"7"}) + sync),
                                  reply(message('2') + complete("UPDATE 1") + ready()),
                                  ask(execute("s", {"\0\0\0\x08"s}) + sync)},
           {connect, "prepare UPDATE t SET a = $1 -> OK [committed]",
            "UPDATE t SET a = $1 with (7) -> UPDATE 1 [committed]",
            "UPDATE t SET a = $1 with (\\x00000008)"}},
          {"PostgresErrorSkipsTheRestOfABatch",
           login() + Conversation{ask(parse("", "INSERT INTO t VALUES ($1)") + execute("", {"1"}) +
                                      execute("", {"1"}) + execute("", {"2"}) + sync),
                                  reply(complete("INSERT 0 1") + error("duplicate key") + ready())},
           {connect, "INSERT INTO t VALUES ($1) with (1) -> INSERT 0 1",
            "INSERT INTO t VALUES ($1) with (1) -> ERROR: duplicate key",
            "INSERT INTO t VALUES ($1) with (2) -> ERROR: skipped after an error"}},
          {"PostgresCommitFailsAtTheSync",
           login() + Conversation{ask(parse("", "DELETE FROM t") + execute("", {}) + sync),
                                  reply(complete("DELETE 1") + error("foreign key") + ready())},
           {connect, "DELETE FROM t -> ERROR: foreign key"}},
          {"PostgresCopyIgnoresASync",
           login() + Conversation{ask(parse("", "COPY t FROM STDIN") + execute("", {}) + sync),
                                  reply(message('G')), ask(message('d', "1") + message('c') + sync),
                                  reply(complete("COPY 1") + ready()), ask(query("SELECT 7")),
                                  reply(row({"7"}) + ready())},
           {connect, "COPY t FROM STDIN -> COPY 1 [committed]", "SELECT 7 -> (7) [committed]"}},
          {"PostgresHealthCheckLeavesWithoutAPassword",
           {start_up(), reply(message('R', "\0\0\0\3"s))},
           {"connect with (ada) -> needs a password"}},
          {"PostgresRefusesTlsAndThenThePassword",
           {ask("\0\0\0\x08\x04\xD2\x16\x2F"s), reply("N"), start_up(),
            reply(message('R', "\0\0\0\3"s)), ask(message('p', "word\0"s)),
            reply(error("wrong password", "FATAL"))},
           {"connect with (ada) -> ERROR: wrong password"}}};
}

// As asyncpg does it.
inline std::vector<Sample> described_postgres_samples() {
  using namespace pg;
  const std::string connect = "connect with (ada) -> OK [committed]";
  const std::string describe = message('D', "Ss\0"s) + message('H');
  const std::string int4 = big_endian(23, 4);
  const std::string column = "\0\1a\0"s + std::string(6, 0) + int4 + std::string(8, 0);
  return {
      {"PostgresBinaryValues",
       login() +
           Conversation{ask(parse("s", "SELECT $1") + describe),
                        reply(message('1') + message('t', "\0\1"s + int4) + message('T', column)),
                        ask(execute("s", {big_endian(12'345, 4)}, "\0\1\0\1"s) + message('S')),
                        reply(row({big_endian(UINT32_MAX, 4)}) + complete("SELECT 1") + ready())},
       {connect, "prepare SELECT $1 -> OK [committed]",
        "SELECT $1 with (12345) -> (-1) [committed]"}},
      {"PostgresCannotPrepare",
       login() + Conversation{ask(parse("s", "SELECT a") + describe), reply(error("no column")),
                              ask(message('S')), reply(ready()), ask(query("")),
                              reply(message('I') + ready())},
       {connect, "prepare SELECT a -> ERROR: no column", " -> OK [committed]"}}};
}

inline std::vector<Sample> mysql_samples() {
  using namespace mysql;
  const std::string connect = "connect with (ada) -> OK [committed]";
  const std::string select = "SELECT a FROM t WHERE b = ?";
  const std::string minus_two = little_endian(static_cast<std::uint64_t>(-2), 4);
  return {
      {"MySqlTextQueries",
       login() + Conversation{ask(query("BEGIN")), reply(ok(0, 1)),
                              ask(query("SELECT a, b FROM t")),
                              reply(packet("\2") + column(kLong) + column(kText) + eof(1) +
                                    packet(text("5") + '\xFB') + eof(1)),
                              ask(query("INSERT INTO t VALUES (5)")),
                              reply(error(1062, "Duplicate")), ask(query("COMMIT")), reply(ok())},
       {connect, "BEGIN -> OK [committed]", "SELECT a, b FROM t -> (5, NULL) [committed]",
        "INSERT INTO t VALUES (5) -> ERROR: Duplicate [committed]", "COMMIT -> OK [committed]"}},
      {"MySqlDeadlockAndRollback",
       login() + Conversation{ask(query("DELETE FROM t")), reply(ok(2, 1)),
                              ask(query("DELETE FROM u")), reply(error(1213, "Deadlock")),
                              ask(query("DELETE FROM v")), reply(ok(1, 1)), ask(query("rollback")),
                              reply(ok())},
       {connect, "DELETE FROM t -> OK 2", "DELETE FROM u -> ERROR: Deadlock",
        "DELETE FROM v -> OK 1", "rollback -> OK"}},
      {"MySqlPreparedStatement",
       login() +
           Conversation{
               ask(packet('\x16' + select)),
               reply(prepared(9, 1, 1) + column(kText) + eof() + column(kDateTime) + eof()),
               ask(execute(9, "\0\1\3\0"s + minus_two)),
               reply(packet("\1") + column(kDateTime) + eof() + packet("\0\0\7\xEA\7\1\2\3\4\5"s) +
                     eof()),
               ask(execute(9, "\1\0"s)), reply(packet("\1") + column(kDateTime) + eof() + eof()),
               ask(packet("\x19\x09\0\0\0"s))},
       {connect, "prepare " + select + " -> OK [committed]",
        select + " with (-2) -> (2026-01-02 03:04:05) [committed]",
        select + " with (NULL) -> no rows [committed]"}},
      {"MySqlWithAttributesAndWithoutEof",
       handshake(kClassic | kNoEof | kAttributes) +
           Conversation{
               reply(packet("\1\4")), ask(packet("word")), reply(ok()),
               ask(query("\1\1\0\1\xFD\0\1n\1v"s + "CALL p()")),
               reply(packet("\1") + column(kText) + packet(text("x")) + ok(0, 8, '\xFE') + ok())},
       {connect, "CALL p() -> (x) [committed]"}},
      {"MariaDbExecutesBeforeItHasTheId",
       login(kMariaDb) +
           Conversation{ask(packet("\x16SELECT a FROM t") + execute(UINT32_MAX, "")),
                        reply(prepared(1, 1, 0) + column(kDouble) + eof() + packet("\1\0"s) +
                              eof() + packet("\0\0\0\0\0\0\0\0\xF8\x3F"s) + eof())},
       {connect, "prepare SELECT a FROM t -> OK [committed]",
        "SELECT a FROM t -> (1.5) [committed]"}}};
}

inline std::vector<Sample> redis_samples() {
  return {{"RedisReplies",
           {ask(redis({"set", "k", "a\r\nb"}) + redis({"MGET", "k", "l"}) + redis({"INCR", "k"})),
            reply("+OK\r\n*2\r\n$4\r\na\r\nb\r\n$-1\r\n-ERR not an integer\r\n")},
           {"SET k a\r\nb -> OK [committed]", "MGET k l -> (a\r\nb, NULL) [committed]",
            "INCR k -> ERROR: ERR not an integer"}},
          {"RedisTransactions",
           {ask(redis({"MULTI"}) + redis({"DECR", "k"}) + redis({"EXEC"})),
            reply("+OK\r\n+QUEUED\r\n*-1\r\n"),
            ask(redis({"MULTI"}) + redis({"DECR", "k"}) + redis({"EXEC"})),
            reply("+OK\r\n+QUEUED\r\n*1\r\n$-1\r\n")},
           {"MULTI -> OK", "DECR k -> QUEUED", "EXEC -> (NULL)", "MULTI -> OK [committed]",
            "DECR k -> QUEUED [committed]", "EXEC -> (NULL) [committed]"}},
          {"RedisPushAndMap",
           {ask(redis({"HGETALL", "h"})),
            reply(">2\r\n+invalidate\r\n_\r\n%1\r\n+a\r\n~1\r\n,1.5\r\n")},
           {"HGETALL h -> (a, 1.5) [committed]"}},
          {"RedisReplication",
           {ask(redis({"PSYNC", "?", "-1"})), reply("+FULLRESYNC\r\n\n$5\r\nREDIS"),
            ask(redis({"REPLCONF", "ACK", "7"}))},
           {"PSYNC ? -1", "REPLCONF ACK 7"}}};
}

inline std::vector<Sample> samples() {
  std::vector<Sample> all;
  for (const auto some :
       {http_samples, postgres_samples, described_postgres_samples, mysql_samples, redis_samples}) {
    for (Sample& sample : some()) {
      all.push_back(std::move(sample));
    }
  }
  return all;
}

}  // namespace calls_test
