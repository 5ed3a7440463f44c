// Which calls conflict. A conflict that is missed loses orders, so the doubtful cases must have
// one.
#include "simnet/calls/footprints.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <sstream>

#include "simnet/calls/http_request.h"
#include "simnet/calls/protocols/redis_commands.h"
#include "simnet/calls/sql.h"
#include "simnet/calls/sqlite_locks.h"

namespace footprints_test {
namespace {

using calls::Footprint;
using calls::Grain;
using calls::Protocol;
using Texts = std::vector<std::string>;

calls::Request request_of(Protocol protocol, const std::string& text) {
  if (protocol != Protocol::redis) {
    return analyse(text,
                   protocol == Protocol::mysql ? calls::Dialect::mysql : calls::Dialect::postgres)
        .request;
  }
  calls::Row words;
  std::istringstream stream(text);
  for (std::string word; stream >> word;) {
    words.emplace_back(word);
  }
  return calls::redis_request(words);
}

// Of the last of these calls on one connection.
Footprint footprint_of(Protocol protocol, const Texts& texts) {
  std::vector<calls::Call> made;
  made.reserve(texts.size());
  for (const std::string& text : texts) {
    made.push_back({.protocol = protocol, .request = request_of(protocol, text)});
  }
  return calls::Footprints(made).of(made.size() - 1);
}

bool meet(const Texts& a, const Texts& b, Protocol protocol = Protocol::postgres,
          Grain grain = Grain::rows) {
  const bool result = conflict(footprint_of(protocol, a), footprint_of(protocol, b), grain);
  EXPECT_EQ(result, conflict(footprint_of(protocol, b), footprint_of(protocol, a), grain));
  return result;
}

TEST(Footprints, CallsConflictIfTheyShareATableAndOneWrites) {
  EXPECT_TRUE(meet({"SELECT n FROM stock"}, {"UPDATE \"Stock\" SET n = 0"}));
  EXPECT_TRUE(meet({"DELETE FROM stock"}, {"INSERT INTO public.stock VALUES (1)"}));
  EXPECT_FALSE(meet({"SELECT n FROM stock"}, {"SELECT count(*) FROM stock"}));
  EXPECT_FALSE(meet({"SELECT n FROM stock"}, {"UPDATE orders SET paid = true"}));
  for (const char* const text : {"BEGIN", "SET search_path = shop", "SELECT 1", "COMMIT"}) {
    EXPECT_EQ(footprint_of(Protocol::postgres, {text}), Footprint()) << text;
  }
}

TEST(Footprints, TablesAreFoundInNestedJoinsAndSubqueries) {
  for (const char* const query : {"SELECT 1 FROM (stock JOIN items ON a = b) JOIN carts USING (c)",
                                  "SELECT 1 FROM carts JOIN (items JOIN stock ON a = b) ON c = d",
                                  "WITH stock AS (SELECT n FROM stock) SELECT n FROM stock",
                                  "SELECT 1 FROM carts WHERE EXISTS (SELECT 1 FROM stock)",
                                  "SELECT 1 FROM carts; SELECT n FROM stock;"}) {
    EXPECT_TRUE(meet({query}, {"UPDATE stock SET n = 0"})) << query;
    EXPECT_FALSE(meet({query}, {"UPDATE orders SET n = 0"})) << query;
  }
  EXPECT_TRUE(
      meet({"UPDATE carts c, stock s SET s.n = 0"}, {"SELECT n FROM stock"}, Protocol::mysql));
  EXPECT_TRUE(meet({"WITH sold AS (UPDATE stock SET n = 0 RETURNING n) SELECT n FROM sold"},
                   {"SELECT n FROM stock"}));
}

TEST(Footprints, WhatIsNotUnderstoodConflictsWithEverything) {
  for (const char* const text :
       {"CALL sell(1)", "SELECT sell(1)", "SELECT nextval('codes')", "SELECT pg_advisory_unlock(1)",
        "EXECUTE sell", "LOCK TABLE carts", "ROLLBACK TO SAVEPOINT a", "SET @sold = sell(1)",
        "UPDATE carts SET n = discount(n)"}) {
    EXPECT_TRUE(meet({text}, {"SELECT n FROM stock"})) << text;
  }
  EXPECT_TRUE(conflict({calls::Touch()}, footprint_of(Protocol::redis, {"GET a"}), Grain::rows));
}

TEST(Footprints, ATriggerOrViewThatWasCreatedMayTouchAnyTable) {
  const std::string trigger =
      "CREATE TRIGGER sell AFTER INSERT ON public.\"orders\" FOR EACH ROW EXECUTE PROCEDURE sell()";
  EXPECT_TRUE(meet({trigger, "INSERT INTO orders VALUES (1)"}, {"SELECT n FROM stock"}));
  EXPECT_TRUE(
      meet({trigger, "BEGIN", "INSERT INTO orders VALUES (1)", "COMMIT"}, {"SELECT n FROM stock"}));
  EXPECT_FALSE(meet({trigger, "SELECT n FROM orders"}, {"UPDATE stock SET n = 0"}));
  EXPECT_FALSE(meet({trigger, "INSERT INTO carts VALUES (1)"}, {"SELECT n FROM stock"}));
  EXPECT_TRUE(meet({"CREATE VIEW IF NOT EXISTS free AS SELECT n FROM stock", "SELECT n FROM free"},
                   {"UPDATE stock SET n = 0"}));
}

TEST(Footprints, AReadMeetsTheCommitOfAWriteAndALockMeetsBoth) {
  const Texts write{"BEGIN", "UPDATE stock SET n = 0"};
  const Texts commit{"BEGIN", "UPDATE stock SET n = 0", "COMMIT"};
  EXPECT_FALSE(meet({"SELECT n FROM stock"}, write));
  EXPECT_TRUE(meet({"SELECT n FROM stock"}, commit));
  EXPECT_TRUE(meet({"SELECT n FROM stock"}, {"BEGIN; UPDATE stock SET n = 0; COMMIT"}));
  EXPECT_TRUE(meet({"BEGIN", "SELECT n FROM stock FOR NO KEY UPDATE"}, write));
  EXPECT_TRUE(meet({"BEGIN", "SELECT n FROM stock FOR SHARE"}, commit));
  EXPECT_TRUE(meet(write, {"BEGIN", "SELECT n FROM stock FOR UPDATE", "ROLLBACK"}));
  EXPECT_FALSE(meet({"SELECT n FROM stock"},
                    {"BEGIN", "UPDATE stock SET n = 0", "COMMIT", "BEGIN", "COMMIT"}));
}

TEST(Footprints, TheFirstReadOfASnapshotMeetsEveryCommit) {
  const Texts write{"UPDATE stock SET n = 0"};
  EXPECT_TRUE(meet({"BEGIN", "SELECT n FROM carts"}, write, Protocol::mysql));
  EXPECT_TRUE(meet({"SET AUTOCOMMIT = 0", "SELECT n FROM carts"}, write, Protocol::mysql));
  EXPECT_FALSE(
      meet({"BEGIN", "SELECT n FROM carts", "SELECT n FROM carts"}, write, Protocol::mysql));
  EXPECT_FALSE(meet({"SET autocommit=0", "SET autocommit=1", "SELECT n FROM carts"}, write,
                    Protocol::mysql));
  EXPECT_FALSE(meet({"BEGIN", "SELECT n FROM carts"}, write));
  EXPECT_TRUE(meet({"BEGIN ISOLATION LEVEL REPEATABLE READ", "SELECT n FROM carts"}, write));
}

TEST(Footprints, WithSerializableTheOrderOfCommitsMatters) {
  const auto transaction = [](const std::string& id) {
    return Texts{"BEGIN ISOLATION LEVEL SERIALIZABLE", "UPDATE fares SET n = 1 WHERE id = " + id,
                 "COMMIT"};
  };
  EXPECT_TRUE(meet(transaction("1"), transaction("2")));
}

TEST(Footprints, StatementsOnDifferentRowsCommute) {
  const Texts write{"UPDATE orders SET paid = true WHERE buyer = 'ann' AND id = 7"};
  for (const char* const text : {"SELECT 1 FROM orders WHERE buyer = 'bob'",
                                 "SELECT 1 FROM orders o WHERE (o.\"id\" = 8 AND n > 1)",
                                 "UPDATE orders SET paid = true WHERE id = '8'::int",
                                 "INSERT INTO orders (id, n) VALUES (8, 1) RETURNING id"}) {
    EXPECT_FALSE(meet({text}, write)) << text;
    EXPECT_TRUE(meet({text}, write, Protocol::postgres, Grain::tables)) << text;
  }
  const std::string look_up = "BEGIN; SELECT 1 FROM orders WHERE buyer = 'bob'";
  EXPECT_FALSE(meet({look_up, "INSERT INTO orders VALUES ('bob', 8)", "COMMIT"}, write));
  EXPECT_TRUE(meet({look_up, "INSERT INTO orders VALUES ('ann', 'bob')"}, write));
  EXPECT_TRUE(meet({look_up, "COMMIT", "INSERT INTO orders VALUES ('bob')"}, write));
}

TEST(Footprints, RowsAreNotToldApartWhenInDoubt) {
  const Texts write{
      "UPDATE orders SET state = 'paid' WHERE buyer = 'ann' AND id = 7 AND state = 'new'"};
  for (const char* const text :
       {"SELECT 1 FROM orders WHERE buyer = 'ANN'", "SELECT 1 FROM orders WHERE id = '007'",
        "SELECT 1 FROM orders WHERE id = 7.0", "SELECT 1 FROM orders WHERE id = 8 - 1",
        "SELECT 1 FROM orders WHERE id = 8 OR n = 1", "SELECT 1 FROM orders WHERE NOT id = 8",
        "SELECT 1 FROM orders WHERE id >= 6", "SELECT 1 FROM orders WHERE id != 8",
        "SELECT 1 FROM orders WHERE n BETWEEN 1 AND id = 8",
        "SELECT 1 FROM orders WHERE state = 'paid'",
        "SELECT 1 FROM orders a, orders b WHERE a.id = 8",
        "SELECT (SELECT count(*) FROM orders) FROM orders WHERE id = 8",
        "INSERT INTO orders VALUES ('bob')", "INSERT INTO orders (id) VALUES (8), (7)",
        "INSERT INTO orders (id) VALUES (8) ON CONFLICT (code) DO UPDATE SET n = 1",
        "DELETE FROM orders WHERE id = 8"}) {
    EXPECT_TRUE(meet({text}, write)) << text;
  }
  EXPECT_TRUE(meet({"INSERT INTO seats (id) VALUES (1)"}, {"INSERT INTO seats (id) VALUES (2)"}));
  EXPECT_TRUE(meet({"SELECT 1 FROM seats WHERE id = 1 FOR UPDATE"},
                   {"INSERT INTO seats (id) VALUES (2)"}, Protocol::mysql));
}

TEST(Footprints, BoundValuesCountAsLiteralsDo) {
  const auto with = [](const std::string& text, Protocol protocol, const std::string& value) {
    std::vector<calls::Call> made{{.protocol = protocol, .request = request_of(protocol, text)}};
    made[0].request.parameters = {{"$1", "1"}, {"$2", value}};
    return Footprint(calls::Footprints(made).of(0));
  };
  for (const auto& [protocol, text] :
       {std::pair(Protocol::postgres, "UPDATE seats SET n = $1 WHERE id = $2"),
        {Protocol::mysql, "UPDATE seats SET n = ? WHERE id = ?"}}) {
    const Footprint read = footprint_of(protocol, {"SELECT n FROM seats WHERE id = 5"});
    EXPECT_TRUE(conflict(with(text, protocol, "5"), read, Grain::rows));
    EXPECT_FALSE(conflict(with(text, protocol, "6"), read, Grain::rows));
  }
}

TEST(Footprints, RedisActsAtExecAndAScriptMayTouchAnyKey) {
  const Protocol redis = Protocol::redis;
  EXPECT_TRUE(meet({"GET a"}, {"INCR a"}, redis));
  EXPECT_FALSE(meet({"GET a"}, {"INCR b"}, redis));
  EXPECT_FALSE(meet({"GET a"}, {"MULTI", "INCR a"}, redis));
  EXPECT_TRUE(meet({"GET a"}, {"MULTI", "INCR a", "EXEC"}, redis));
  EXPECT_TRUE(meet({"INCR a"}, {"WATCH a", "MULTI", "INCR b", "EXEC"}, redis));
  EXPECT_FALSE(meet({"INCR a"}, {"WATCH a", "UNWATCH", "MULTI", "INCR b", "EXEC"}, redis));
  EXPECT_TRUE(meet({"GET a"}, {"EVAL script 1 b"}, redis));
  EXPECT_TRUE(meet({"INCR a"}, {"ZUNIONSTORE b 1 a"}, redis));
  EXPECT_TRUE(meet({"INCR a"}, {"SCAN 0"}, redis));
  EXPECT_FALSE(meet({"INCR a"}, {"PING"}, redis));
}

TEST(Footprints, NewPaymentsMeetOnlyUnderOneKey) {
  std::vector<calls::Call> made;
  for (const auto& [path, key] : {std::pair("/v1/payment_intents", "a"),
                                  {"/v1/payment_intents", "b"},
                                  {"/v1/payment_intents", "a"},
                                  {"/v1/refunds", "c"}}) {
    made.push_back({.callee = 3,
                    .protocol = Protocol::http,
                    .request = calls::http_request("POST", path, "")});
    made.back().request.idempotency_key = key;
  }
  calls::Footprints at_bank(made, {3});
  EXPECT_FALSE(conflict(at_bank.of(0), at_bank.of(1), Grain::rows));
  EXPECT_TRUE(conflict(at_bank.of(0), at_bank.of(2), Grain::rows));
  EXPECT_TRUE(conflict(at_bank.of(0), at_bank.of(3), Grain::rows));
  calls::Footprints elsewhere(made);
  EXPECT_TRUE(conflict(elsewhere.of(0), elsewhere.of(1), Grain::rows));
}

TEST(Footprints, TheLocksOfSqliteAreNamedByWhatTheyBegin) {
  calls::SqliteLocks locks;
  const auto operation = [&](const char* file, bool is_exclusive, std::int64_t byte) {
    return locks.request_for({.file = file, .is_exclusive = is_exclusive, .first_byte = byte})
        .value_or(calls::Request())
        .operation;
  };
  EXPECT_EQ(operation("/a.db", false, 0x4000'0000), "read /a.db");
  EXPECT_EQ(operation("/a.db", true, 0x4000'0001), "write /a.db");
  EXPECT_EQ(operation("/a.db", true, 0x4000'0002), "commit /a.db");
  EXPECT_EQ(operation("/a.db-shm", false, 124), "read /a.db");
  EXPECT_EQ(operation("/a.db-shm", true, 120), "write /a.db");
  EXPECT_EQ(operation("/a.db", false, 0x4000'0000), "")
      << "with a write-ahead log it begins nothing";
  EXPECT_EQ(operation("/server.pid", true, 0), "");
}

RC_GTEST_PROP(Footprints, AnySequenceOfWordsThatDeletesConflictsWithItself, ()) {
  const auto word = rc::gen::element<std::string>(
      "SELECT", "FROM", "WHERE", "AND", "SET", "VALUES", "INSERT INTO", "UPDATE", "WITH", "AS", "(",
      ")", ",", "=", ".", ";", "::", "t", "u", "1", "'a'", "'", "$1", "?", "AUTOCOMMIT", "BEGIN",
      "RETURNING");
  std::string text = "DELETE FROM t; ";
  for (const std::string& each : *rc::gen::container<Texts>(word)) {
    text += each + " ";
  }
  RC_ASSERT(meet({text}, {text}));
  RC_ASSERT(meet({text}, {text}, Protocol::mysql));
}

}  // namespace
}  // namespace footprints_test
