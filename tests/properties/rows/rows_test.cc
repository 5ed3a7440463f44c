#include <gtest/gtest.h>

#include "properties/rows/catalog.h"
#include "properties/rows/difference.h"
#include "properties/rows/history.h"
#include "properties/rows/passwords.h"
#include "properties/rows/sqlite.h"
#include "properties/rows/subject.h"

namespace rows {
namespace {

using Rows = std::vector<Row>;

// Each item refers to an order with a foreign key, and each mail only by its column's name.
Tables shop(Rows orders, Rows items = {}, Rows mails = {}, const char* free = "5") {
  const Column id{.name = "id", .is_generated = true};
  const Column order{.name = "parent", .referenced_table = "orders", .referenced_column = "id"};
  return {{.name = "orders",
           .columns = {id, {.name = "who"}, {.name = "at", .is_time = true}, {.name = "note"}},
           .key = {0},
           .rows = std::move(orders)},
          {.name = "items", .columns = {id, order}, .key = {0}, .rows = std::move(items)},
          {.name = "mails", .columns = {{.name = "order_id"}}, .rows = std::move(mails)},
          {.name = "stock", .columns = {id, {.name = "order"}}, .key = {0}, .rows = {{"1", free}}}};
}

Row order_of(const char* id, const char* who, Value note = {}) {
  return {id, who, std::string("2026-01-01 00:00:0") + id, std::move(note)};
}

std::string unchanged(const std::string& text) { return text; }

TEST(Tokens, TimesAndTokensAreMaskedButNotAmountsOrNames) {
  EXPECT_EQ(without_tokens(R"({"id": "pi_3c293f8744cdb2", "at": 1767225603.25, "sum": 4500})"),
            R"({"id": "*", "at": *, "sum": 4500})");
  EXPECT_EQ(without_tokens("2026-01-01T00:00:03.950Z ann7"), "* ann7");
  for (const char* const kept :
       {"12.1750000000", "4000000000", "partially_refunded", "SKU-RED-1"}) {
    EXPECT_EQ(without_tokens(kept), kept);
  }
}

TEST(Renamed, RowsAreEqualWhateverTheirIdsAndTimes) {
  const Renaming renaming(shop({}));
  const Tables one = shop({order_of("1", "ann"), order_of("2", "bob")}, {{"1", "1"}}, {{"2"}});
  const Tables other = shop({order_of("3", "bob"), order_of("5", "ann")}, {{"9", "5"}}, {{"3"}});
  EXPECT_EQ(distance(renaming, one, other), 0U);
}

TEST(Renamed, AReferenceToAnotherRowDiffers) {
  const Renaming renaming(shop({}));
  const Rows orders{order_of("1", "ann"), order_of("2", "bob")};
  EXPECT_GT(distance(renaming, shop(orders, {{"1", "1"}}), shop(orders, {{"1", "2"}})), 0U);
  EXPECT_GT(distance(renaming, shop(orders, {}, {{"1"}}), shop(orders, {}, {{"2"}})), 0U);
}

TEST(Renamed, AnAmountWithTheNameOfATableIsNoReference) {
  EXPECT_GT(distance(Renaming(shop({})), shop({}, {}, {}, "97"), shop({}, {}, {}, "98")), 0U);
}

TEST(Renamed, AShortCodeIsLearnedFromAnotherSeedAndReported) {
  Renaming renaming(shop({}));
  const auto with_code = [](const char* code) { return shop({order_of("1", "ann", code)}); };
  EXPECT_GT(distance(renaming, with_code("K7XQ2M"), with_code("B4ZT9A")), 0U);
  renaming.learn_from(with_code("B4ZT9A"), with_code("W1PP3C"));
  EXPECT_EQ(distance(renaming, with_code("K7XQ2M"), with_code("B4ZT9A")), 0U);
  EXPECT_EQ(renaming.doubtful_in(with_code("K7XQ2M")), (std::set<ColumnName>{{"orders", "note"}}));
}

TEST(Renamed, LongAmountsThatDifferBetweenSeedsAreStillCompared) {
  const auto is_learned = [](const Tables& start, const Tables& a, const Tables& b) {
    Renaming renaming(start);
    renaming.learn_from(a, b);
    return !renaming.doubtful_in(a).empty();
  };
  const auto with_note = [](const char* note) { return shop({order_of("1", "ann", note)}); };
  EXPECT_FALSE(is_learned(shop({}), with_note("1250.50000000"), with_note("980.00000000")));
  EXPECT_TRUE(is_learned(shop({}), with_note("0.73920184"), with_note("0.11837465")));
  EXPECT_TRUE(is_learned(shop({}), with_note("739201"), with_note("118374")));
  const auto with_stock = [](const char* cents) { return shop({}, {}, {}, cents); };
  EXPECT_FALSE(is_learned(with_stock("1000000"), with_stock("739201"), with_stock("118374")));
}

TEST(Renamed, ADrawnCodeThatLooksLikeAWordIsMaskedLikeTheOthers) {
  Renaming renaming(shop({}));
  const auto with_code = [](const char* code) { return shop({order_of("1", "ann", code)}); };
  renaming.learn_from(with_code("CJRMCJ7BXYER77KM"), with_code("BQW5S9EX7YA849MR"));
  EXPECT_EQ(distance(renaming, with_code("CFRG6HPLVLKRBEYJ"), with_code("CJRMCJ7BXYER77KM")), 0U);
  EXPECT_GT(distance(renaming, with_code("UNASSIGNED"), with_code("CJRMCJ7BXYER77KM")), 0U);
  EXPECT_TRUE(renaming.doubtful_in(with_code("CFRG6HPLVLKRBEYJ")).empty());
}

TEST(Renamed, AColumnWithTheNameOfATableIsReportedOnlyIfItIsNotCompared) {
  const Table methods{
      .name = "payment_method", .columns = {{.name = "id", .is_generated = true}}, .key = {0}};
  const auto paid_by = [](const char* method) {
    return Tables{{.name = "payment", .columns = {{.name = "method"}}, .rows = {{method}}}};
  };
  const Renaming renaming(Tables{methods});
  EXPECT_GT(distance(renaming, paid_by("card"), paid_by("cash")), 0U);
  EXPECT_TRUE(renaming.doubtful_in(paid_by("card")).empty());
  EXPECT_EQ(renaming.doubtful_in(paid_by("7")), (std::set<ColumnName>{{"payment", "method"}}));
}

TEST(Renamed, AnAmountThatIsNoKeyOfItsNamesakeIsReported) {
  const auto with_refund = [](const char* amount) {
    return Tables{{.name = "refunds",
                   .columns = {{.name = "id", .is_generated = true}},
                   .key = {0},
                   .rows = {{"1"}}},
                  {.name = "sales", .columns = {{.name = "total_refund"}}, .rows = {{amount}}}};
  };
  Tables start = with_refund("0");
  start[0].rows = start[1].rows = {};
  EXPECT_EQ(Renaming(start).doubtful_in(with_refund("500")),
            (std::set<ColumnName>{{"sales", "total_refund"}}));
  EXPECT_TRUE(Renaming(start).doubtful_in(with_refund("1")).empty());
}

TEST(Renamed, AReferenceIntoATableThatWasTooLargeIsReported) {
  Tables start = shop({});
  const Tables items{shop({}, {{"1", "7"}})[1]};
  EXPECT_TRUE(Renaming(start).doubtful_in(items).empty());
  start.front().is_incomplete = true;
  EXPECT_EQ(Renaming(start).doubtful_in(items), (std::set<ColumnName>{{"items", "parent"}}));
}

TEST(Renamed, AQueryHasTheIdsOfItsTable) {
  Tables start = shop({order_of("1", "ann"), order_of("2", "bob")});
  Table result{.name = "SELECT who, id FROM orders", .columns = {{.name = "who"}, {.name = "id"}}};
  describe_by(start.front(), result);
  start.push_back(projection_of(start.front(), result));
  const auto with = [&](Rows rows) {
    result.rows = std::move(rows);
    return Tables{result};
  };
  const Renaming renaming(start);
  EXPECT_EQ(distance(renaming, with({{"cy", "3"}}), with({{"cy", "4"}})), 0U);
  EXPECT_GT(distance(renaming, with({{"cy", "1"}}), with({{"cy", "2"}})), 0U);
}

TEST(Anomalies, TwoWinnersAreOneAlthoughEachWinsInSomeRun) {
  const std::vector<Anomaly> found =
      anomalies(Renaming(shop({})), shop({order_of("1", "ann"), order_of("2", "bob")}),
                {shop({order_of("1", "ann")}), shop({order_of("1", "bob")})});
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found.front().kind, Anomaly::Kind::other_count);
}

TEST(Anomalies, AnExtraRowNamesTheColumnThatSetsItApart) {
  const std::vector<Anomaly> found =
      anomalies(Renaming(shop({})), shop({order_of("1", "ann", "late")}),
                {shop({order_of("1", "ann", "early")})});
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found.front().column, 3U);
  EXPECT_EQ(found.front().others, Row{"early"});
}

TEST(Anomalies, ANumberCountsOnlyOutsideThoseOfTheOthers) {
  const Renaming renaming(shop({}));
  const std::vector others{shop({}, {}, {}, "2"), shop({}, {}, {}, "4")};
  EXPECT_TRUE(anomalies(renaming, shop({}, {}, {}, "3"), others).empty());
  EXPECT_EQ(anomalies(renaming, shop({}, {}, {}, "1"), others).at(0).kind,
            Anomaly::Kind::other_value);
}

TEST(Anomalies, AColumnCountsUnlessTheOrderDecidesWhetherItIsNull) {
  const Renaming renaming(shop({}));
  const auto with_notes = [](const Value& first, const Value& second) {
    return shop({order_of("1", "ann", first), order_of("2", "bob", second)});
  };
  const Tables own = with_notes({}, "card");
  EXPECT_FALSE(anomalies(renaming, own, {with_notes({}, {})}).empty());
  EXPECT_TRUE(anomalies(renaming, own, {with_notes({}, {}), with_notes("card", {})}).empty());
}

TEST(Histories, EachReadingGivesItsChanges) {
  History history;
  history.add("db", shop({order_of("1", "ann")}), 0, 0);
  history.add("db", shop({order_of("2", "bob")}, {}, {}, "4"), 7, 9);
  const History read = history_from(to_json(history));
  ASSERT_EQ(read.changes.size(), 3U);
  EXPECT_EQ(read.changes[0].after, order_of("2", "bob"));
  EXPECT_EQ(read.changes[1].before, order_of("1", "ann"));
  EXPECT_TRUE(read.changes[1].after.empty());
  EXPECT_EQ(read.changes[2].after, (Row{"1", "4"}));
  EXPECT_EQ(read.start, shop({order_of("1", "ann")}));
}

TEST(Catalogs, AWriteMayChangeWhatRefersToItsTableAndAnyView) {
  Tables catalog = shop({});
  EXPECT_TRUE(may_change(catalog, {"orders"}, {"items"}));
  EXPECT_TRUE(may_change(catalog, {"items"}, {"a_view"}));
  EXPECT_FALSE(may_change(catalog, {"items"}, {"orders", "stock"}));
  catalog[1].has_trigger = true;
  EXPECT_TRUE(may_change(catalog, {"items"}, {"stock"}));
}

TEST(Catalogs, ATablePastTheLimitSaysSo) {
  Table table{.name = "big", .columns = {{.name = "id"}}};
  for (std::size_t i = 0; i <= kRowsLimit; ++i) {
    table.rows.push_back({std::to_string(i)});
  }
  const std::unique_ptr<Database> database = sqlite_of(table, "id INTEGER PRIMARY KEY");
  Table read = read_catalog(*database).at(0);
  EXPECT_TRUE(read.columns.at(0).is_generated);
  read_rows(*database, read);
  EXPECT_TRUE(read.is_incomplete);
  EXPECT_TRUE(read.rows.empty());
}

TEST(SqliteQueries, HaveTheSimulatedTimeAndCannotWrite) {
  const auto database = sqlite_of({.name = "t", .columns = {{.name = "a"}}}, "a");
  set_sqlite_time(std::chrono::hours(24));
  EXPECT_EQ(database->query("SELECT date('now'), x'00ff'").rows, (Rows{{"1970-01-02", "\\x00ff"}}));
  EXPECT_THROW(database->query("WITH a AS (SELECT 1) DELETE FROM t"), QueryError);
}

TEST(RowWords, ThePartThatDiffersIsNeverCut) {
  const std::string same(200, 'x');
  const std::string differing(100, 'b');
  const auto [one, other] = differing_words(same + "a" + same, same + differing + same, unchanged);
  EXPECT_NE(one.find("xax"), std::string::npos);
  EXPECT_NE(other.find("x" + differing + "x"), std::string::npos);
  EXPECT_LT(one.size(), 50U);
}

TEST(Subjects, AnythingButTheirOwnJsonIsEmpty) {
  Subject subject{.tables = {"orders"}};
  subject.add("orders", shop({}).front(), order_of("1", "ann"), unchanged);
  EXPECT_EQ(subject_from(to_json(subject)).rows.at(0).values.size(), 2U);
  EXPECT_TRUE(subject_from(faults::Json{{"tables", 3}}).tables.empty());
}

TEST(Passwords, AMalformedChallengeIsRefused) {
  EXPECT_THROW(scram_final_message("pencil", "r=abc,i=4096"), Unreadable);
}

}  // namespace
}  // namespace rows
