// The operation of a request, and what it reads and writes.
#include <gtest/gtest.h>

#include "simnet/calls/http_request.h"
#include "simnet/calls/protocols/redis_commands.h"
#include "simnet/calls/sql.h"
#include "system/input/format.h"

namespace requests_test {
namespace {

using calls::Dialect;
using Cases = std::initializer_list<std::pair<const char*, const char*>>;

// "reads / writes"
std::string access_of(const calls::Request& request) {
  return fmt::format("{}/{}", fmt::join(request.reads, " "), fmt::join(request.writes, " "));
}

TEST(Sql, TheOperationHasNoValuesAndNoComments) {
  for (const auto& [sql, operation] : Cases{
           {"SELECT a1  FROM t\n WHERE b = 'it''s' -- why", "SELECT a1 FROM t WHERE b = ?"},
           {"/* id 7 */ DELETE FROM t WHERE a IN (1, -2.5e-3, $1)", "DELETE FROM t WHERE a IN (?)"},
           {"INSERT INTO t VALUES (1, 'a'), (2, E'\\''),(3, $x$'$x$)", "INSERT INTO t VALUES (?)"},
           {R"(SELECT "a 1" FROM t WHERE b = '\' AND c ? 'd)",
            R"(SELECT "a 1" FROM t WHERE b = ? AND c ? ?)"}}) {
    EXPECT_EQ(analyse(sql, Dialect::postgres).request.operation, operation);
  }
  const calls::Statement statement =
      analyse(R"(UPDATE `t?` SET a = "x\"?", b = ? WHERE c = 7 # ?)", Dialect::mysql);
  EXPECT_EQ(statement.request.operation, "UPDATE `t?` SET a = ?, b = ? WHERE c = ?");
  EXPECT_EQ(statement.request.parameters,
            (std::vector<calls::Parameter>{{"", R"(x\"?)"}, {"", "7"}}));
  EXPECT_EQ(statement.placeholders, 1U);
}

TEST(Sql, FindsTheTablesThatAreReadAndWritten) {
  for (const auto& [sql, access] :
       Cases{{"select * from A x, public.b LEFT JOIN \"C\" ON x.i = b.i, d ORDER BY e, f",
              "C a b d/"},
             {"SELECT a FROM t WHERE b IS DISTINCT FROM c FOR UPDATE OF t", "t/"},
             {"SELECT extract(year FROM d), (SELECT 1 FROM u) FROM ONLY t, unnest(x)", "t u/"},
             {"SELECT * FROM (SELECT a, b FROM t) s JOIN u USING (a)", "t u/"},
             {"INSERT INTO t(a, b) SELECT a, b FROM u ON CONFLICT (a) DO UPDATE SET b = 1, c = 2",
              "u/t"},
             {"UPDATE s.t SET a = 1, b = 2 FROM u WHERE c RETURNING a, b", "u/t"},
             {"DELETE FROM t USING u, v WHERE a", "u v/t"},
             {"WITH x AS (DELETE FROM t RETURNING a) INSERT INTO u SELECT * FROM x", "/t u"},
             {"BEGIN; TRUNCATE TABLE t, u; COPY v FROM STDIN; COPY w TO STDOUT", "w/t u v"},
             {"CREATE TABLE IF NOT EXISTS t (a int REFERENCES u ON UPDATE CASCADE)", "/t"},
             {"SELECT 'UPDATE t', replace(a, b, c)", "/"}}) {
    EXPECT_EQ(access_of(analyse(sql, Dialect::postgres).request), access) << sql;
  }
  EXPECT_EQ(
      access_of(analyse("INSERT IGNORE INTO `db`.`T` VALUES (1) ON DUPLICATE KEY UPDATE a = 1",
                        Dialect::mysql)
                    .request),
      "/T");
}

TEST(Sql, ARollbackToASavepointKeepsTheTransaction) {
  EXPECT_TRUE(analyse("UPDATE t SET a = 1; rollback work;", Dialect::mysql).rolls_back);
  EXPECT_FALSE(analyse("ROLLBACK WORK TO SAVEPOINT s", Dialect::mysql).rolls_back);
}

TEST(RedisCommands, HaveTheirKeys) {
  for (const auto& [words, access] : std::initializer_list<std::pair<calls::Row, const char*>>{
           {{"get", "a"}, "a/"},
           {{"MSET", "a", "1", "b", "2"}, "/a b"},
           {{"BLPOP", "a", "b", "0"}, "/a b"},
           {{"LMOVE", "a", "b", "LEFT", "LEFT"}, "/a b"},
           {{"EVALSHA", "f00", "2", "a", "b", "c"}, "/a b"},
           {{"EVAL", "return 1", "99", "a"}, "/a"},
           {{"XREAD", "COUNT", "1", "streams", "a", "b", "0", "0"}, "a b/"},
           {{"XGROUP", "CREATE", "a", "g"}, "/a"},
           {{"AUTH", "word"}, "/"},
           {{"JSON.SET", "a", "$", "1"}, "/a"}}) {
    EXPECT_EQ(access_of(calls::redis_request(words)), access) << *words.front();
  }
  EXPECT_EQ(calls::redis_request({"client", "setname", "x"}).operation, "CLIENT SETNAME");
}

TEST(Redis, AConditionalWriteThatIsRefusedHasOnlyRead) {
  const auto is_refused = [](const calls::Row& words, const calls::Value& reply) {
    calls::Call call;
    call.protocol = calls::Protocol::redis;
    call.request = calls::redis_request(words);
    call.answer = calls::Answer{.rows = {{reply}}};
    return is_refused_redis_write(call);
  };
  EXPECT_TRUE(is_refused({"SET", "lock", "a", "NX", "EX", "60"}, std::nullopt));
  EXPECT_TRUE(is_refused({"setnx", "lock", "a"}, "0"));
  EXPECT_FALSE(is_refused({"SETNX", "lock", "a"}, "1"));
  EXPECT_FALSE(is_refused({"SET", "lock", "a", "NX", "get"}, std::nullopt));
  EXPECT_FALSE(is_refused({"GETSET", "lock", "a"}, std::nullopt));
  EXPECT_FALSE(is_refused({"DECR", "free"}, "0"));
}

TEST(HttpRequest, TheRouteHasNoIds) {
  const calls::Request request = calls::http_request("PUT", "/v2/orders/pi_3a/items/?a=1&b", "");
  EXPECT_EQ(request.operation, "PUT /v2/orders/{id}/items/");
  EXPECT_EQ(request.parameters, (std::vector<calls::Parameter>{{"a", "1"}, {"b", ""}}));
  EXPECT_EQ(request.writes, std::set<std::string>{"/v2/orders/pi_3a/items/"});
  EXPECT_TRUE(calls::http_request("GET", "/", "").only_reads());
}

TEST(HttpRequest, GraphQlHasTheNameOfItsOperation) {
  for (const auto& [body, operation] :
       Cases{{R"({"query": "# mutation No\n{ cart { id } }"})", "POST /g cart"},
             {R"({"query": "fragment F on T { a { b } } mutation($a: I = {b: 1}) { pay }"})",
              "POST /g pay"},
             {R"({"query": "query A { a(s: \"}\") } query B { b }", "operationName": "B"})",
              "POST /g B"},
             {R"({"query": "mutation { result: pay { id } }"})", "POST /g pay"},
             {R"({"query": "query string of a search"})", "POST /g"},
             {R"({"query": {"match": 1}})", "POST /g"},
             {R"(["query"])", "POST /g"}}) {
    EXPECT_EQ(calls::http_request("POST", "/g", body).operation, operation) << body;
  }
  EXPECT_TRUE(calls::http_request("POST", "/g", R"({"query": "{ a }"})").only_reads());
  EXPECT_FALSE(calls::http_request("POST", "/g", R"({"query": "mutation { a }"})").only_reads());
}

}  // namespace
}  // namespace requests_test
