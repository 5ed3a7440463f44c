// How messages of SQL are divided into steps, and what server and client then get.
// tests/traces/compose/false_passes/messages does the same with real servers and drivers.
#include <gtest/gtest.h>

#include "simnet/calls/protocols/mysql_protocol.h"
#include "simnet/calls/splitting/split_steps.h"
#include "tests/simnet/calls/conversation.h"

namespace calls_test {
namespace {

using Texts = std::vector<std::string>;

// The last turn of a conversation, which has no answer yet.
class SentTogether {
 public:
  explicit SentTogether(const Conversation& conversation) : sent_(conversation.back().bytes) {
    std::vector<calls::Call>& all = log_.calls_so_far();
    std::size_t first = 0;
    for (const Turn& turn : conversation) {
      first = all.size();
      log_.add({.connection = 1}, {.side = turn.side, .bytes = turn.bytes});
    }
    std::vector<std::size_t> together;
    for (std::size_t i = first; i < all.size(); ++i) {
      together.push_back(i);
    }
    calls::Footprints footprints(all);
    split_ = split_into_steps(together, log_.unanswered(1), all, footprints, footprints);
  }

  const calls::SplitSteps& split() const { return split_; }

  Texts steps() {
    Texts texts;
    for (const calls::SplitStep& step : split_.steps) {
      texts.push_back(step.is_commit()        ? "commit"
                      : step.is_part_of_query ? step.piece().sql
                                              : log_.calls_so_far()[step.call].request.text);
    }
    return texts;
  }

  // The server must get the requests of `script`, and gives its replies. All bytes come one at a
  // time. Returns what the client gets.
  std::string play(const Conversation& script) {
    const calls::Unanswered state = log_.unanswered(1).value_or(calls::Unanswered());
    splitter_ = log_.calls_so_far().back().protocol == calls::Protocol::postgres
                    ? postgres_splitter(state)
                    : mysql_splitter(state);
    auto next = script.begin();
    for (const calls::SplitStep& step : split_.steps) {
      for (const calls::Piece& piece : step.pieces) {
        EXPECT_EQ(splitter_->take_for_client(), "") << "before the batch has ended";
        splitter_->begin(piece);
        for (const char byte : std::exchange(sent_, {})) {
          splitter_->from_client({&byte, 1});
        }
        for (; splitter_->is_busy() && next != script.end(); next += 2) {
          EXPECT_EQ(splitter_->take_for_server(), next->bytes);
          for (const char byte : std::next(next)->bytes) {
            splitter_->from_server({&byte, 1});
          }
        }
      }
    }
    EXPECT_TRUE(next == script.end() && !splitter_->is_busy());
    return splitter_->take_for_client();
  }

  bool has_changed_behaviour() const { return splitter_->has_changed_behaviour(); }

 private:
  std::string sent_;
  calls::Log log_;
  calls::SplitSteps split_;
  std::unique_ptr<calls::Splitter> splitter_;
};

SentTogether to_postgres(const std::string& bytes, const Conversation& before = {}) {
  return SentTogether(pg::login() + before + Conversation{ask(bytes)});
}

Conversation pg_exchange(const std::string& sql, const std::string& tag, char status) {
  return {ask(pg::query(sql)), reply(pg::complete(tag) + pg::ready(status))};
}

TEST(Splitting, AWriteOutsideATransactionCommitsInAStepOfItsOwn) {
  for (const char* const sql : {"DELETE FROM t", "SELECT buy(1)", "SELECT 1 FROM t FOR UPDATE",
                                "WITH a AS (DELETE FROM t) SELECT 1", "CALL buy()"}) {
    EXPECT_EQ(to_postgres(pg::query(sql)).steps(), (Texts{sql, "commit"}));
    EXPECT_EQ(to_postgres(pg::query(sql), pg_exchange("BEGIN", "BEGIN", 'T')).steps(), Texts());
  }
  for (const char* const sql : {"SELECT n FROM t", "SELECT pg_advisory_lock(1)", "VACUUM"}) {
    SentTogether sent = to_postgres(pg::query(sql));
    EXPECT_EQ(sent.steps(), Texts()) << sql;
    EXPECT_FALSE(sent.split().hides_steps) << sql;
  }
}

TEST(Splitting, AReadMeetsOnlyTheCommit) {
  const std::vector<calls::SplitStep> steps = to_postgres(pg::query("DELETE FROM t")).split().steps;
  const calls::Footprint read{{calls::Protocol::postgres, "t", calls::Mode::read}};
  EXPECT_FALSE(conflict(steps.at(0).footprint, read, calls::Grain::rows));
  EXPECT_TRUE(conflict(steps.at(1).footprint, read, calls::Grain::rows));
  EXPECT_TRUE(conflict(steps.at(0).footprint, steps.at(1).footprint, calls::Grain::rows));
}

TEST(Splitting, WhatCannotBeSplitIsReported) {
  const std::string only_flushed =
      pg::parse("", "DELETE FROM t") + pg::execute("", {}) + pg::message('H');
  for (const std::string& bytes :
       {pg::query("COPY t FROM STDIN"), only_flushed,
        pg::query("CREATE RULE r AS ON INSERT TO t DO (DELETE FROM u; DELETE FROM v)")}) {
    SentTogether sent = to_postgres(bytes);
    EXPECT_EQ(sent.steps(), Texts());
    EXPECT_TRUE(sent.split().hides_steps) << bytes;
  }
}

TEST(Splitting, TheStatementsOfAQueryShareATransaction) {
  SentTogether sent = to_postgres(pg::query("SET a = ';';DELETE FROM t;DELETE FROM u;"));
  EXPECT_EQ(sent.steps(), (Texts{"DELETE FROM t", "DELETE FROM u", "commit"}));
  EXPECT_EQ(
      sent.play(pg_exchange("BEGIN", "BEGIN", 'T') + pg_exchange("SET a = ';'", "SET", 'T') +
                pg_exchange("DELETE FROM t", "DELETE 1", 'T') +
                pg_exchange("DELETE FROM u", "DELETE 2", 'T') +
                pg_exchange("COMMIT", "COMMIT", 'I')),
      pg::complete("SET") + pg::complete("DELETE 1") + pg::complete("DELETE 2") + pg::ready());
}

TEST(Splitting, AnErrorSkipsTheRestOfAQuery) {
  const Conversation fails{ask(pg::query("DELETE FROM t")),
                           reply(pg::error("no") + pg::ready('E'))};
  EXPECT_EQ(to_postgres(pg::query("DELETE FROM t;DELETE FROM u"))
                .play(pg_exchange("BEGIN", "BEGIN", 'T') + fails +
                      pg_exchange("COMMIT", "ROLLBACK", 'I')),
            pg::error("no") + pg::ready());
  EXPECT_EQ(to_postgres(pg::query("BEGIN;DELETE FROM t;COMMIT"))
                .play(pg_exchange("BEGIN", "BEGIN", 'T') + fails),
            pg::complete("BEGIN") + pg::error("no") + pg::ready('E'));
}

TEST(Splitting, AnErrorOfTheCommitReplacesTheConfirmation) {
  EXPECT_EQ(
      to_postgres(pg::query("DELETE FROM t"))
          .play(pg_exchange("BEGIN", "BEGIN", 'T') + pg_exchange("DELETE FROM t", "DELETE 1", 'T') +
                Conversation{ask(pg::query("COMMIT")), reply(pg::error("key") + pg::ready())}),
      pg::error("key") + pg::ready());
}

TEST(Splitting, AProcedureThatCommitsIsNoticed) {
  SentTogether sent = to_postgres(pg::query("CALL p()"));
  sent.play(pg_exchange("BEGIN", "BEGIN", 'T') +
            Conversation{ask(pg::query("CALL p()")),
                         reply(pg::message('E', "C2D000\0\0"s) + pg::ready('E'))} +
            pg_exchange("COMMIT", "ROLLBACK", 'I'));
  EXPECT_TRUE(sent.has_changed_behaviour());
}

TEST(Splitting, AProcedureThatIsExecutedMayCommitUnnoticed) {
  EXPECT_TRUE(to_postgres(pg::parse("", "CALL p()") + pg::execute("", {}) + pg::message('S'))
                  .split()
                  .hides_steps);
}

TEST(Splitting, APipelineIsOnlyDelayed) {
  const std::string first = pg::parse("", "DELETE FROM t") + pg::execute("", {});
  const std::string second = pg::parse("", "SELECT n FROM u") + pg::execute("", {});
  const std::string flush = pg::message('H');
  const std::string rows = pg::row({"1"}) + pg::complete("SELECT 1");
  SentTogether sent = to_postgres(first + second + pg::message('S'));
  EXPECT_EQ(sent.steps(), (Texts{"DELETE FROM t", "SELECT n FROM u", "commit"}));
  EXPECT_EQ(sent.play({ask(first + flush), reply(pg::complete("DELETE 1")), ask(second + flush),
                       reply(rows), ask(pg::message('S')), reply(pg::ready())}),
            pg::complete("DELETE 1") + rows + pg::ready());
}

constexpr char kAuto = calls::mysql::kAutocommit;
constexpr char kOpen = calls::mysql::kInTransaction;
constexpr char kMore = calls::mysql::kMoreResults;

SentTogether to_mysql(const std::string& sql, char status = kAuto,
                      std::uint64_t capabilities = calls::mysql::kMultiStatements) {
  return SentTogether(mysql::handshake(mysql::kClassic | capabilities) +
                      Conversation{reply(mysql::ok(0, status)), ask(mysql::query(sql))});
}

std::string numbered(const Texts& packets) {
  std::string bytes;
  char sequence = 0;
  for (std::string packet : packets) {
    packet[3] = ++sequence;
    bytes += packet;
  }
  return bytes;
}

TEST(Splitting, MySqlCommitsEachStatementOfAQuery) {
  SentTogether sent = to_mysql("DELETE FROM t;SELECT n FROM u");
  EXPECT_EQ(sent.steps(), (Texts{"DELETE FROM t", "commit", "SELECT n FROM u"}));
  const Texts rows{mysql::packet("\1"), mysql::column(mysql::kLong), mysql::eof(kAuto),
                   mysql::packet(mysql::text("7")), mysql::eof(kAuto)};
  Texts all = rows;
  all.insert(all.begin(), mysql::ok(3, kAuto | kMore));
  EXPECT_EQ(sent.play({ask(mysql::query("SET autocommit = 0")), reply(mysql::ok()),
                       ask(mysql::query("DELETE FROM t")), reply(mysql::ok(3, kOpen)),
                       ask(mysql::query("COMMIT AND NO CHAIN NO RELEASE")), reply(mysql::ok()),
                       ask(mysql::query("SET autocommit = 1")), reply(mysql::ok(0, kAuto)),
                       ask(mysql::query("SELECT n FROM u")), reply(numbered(rows))}),
            numbered(all));
}

TEST(Splitting, MySqlIsNeverMadeToCommitWhatItWouldNot) {
  for (const char status : {char{0}, char{kAuto | kOpen}}) {
    EXPECT_EQ(to_mysql("DELETE FROM t", status)
                  .play({ask(mysql::query("DELETE FROM t")), reply(mysql::ok(1, kOpen))}),
              numbered({mysql::ok(1, kOpen)}));
  }
  EXPECT_EQ(to_mysql("DELETE FROM t; DELETE FROM u", kAuto, 0).steps(), Texts());
  for (const char* const sql : {"DELETE FROM t; SELECT ROW_COUNT()", "DELETE FROM t; SHOW WARNINGS",
                                "/*!40014 SET a = 0 */; DELETE FROM t", "CALL buy()"}) {
    SentTogether sent = to_mysql(sql);
    EXPECT_EQ(sent.steps(), Texts()) << sql;
    EXPECT_TRUE(sent.split().hides_steps) << sql;
  }
}

}  // namespace
}  // namespace calls_test
