#include "properties/rows/catalog.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "system/text/text.h"

namespace rows {
namespace {

// Each query returns a row for each column, ordered by table.
enum CatalogCell : std::uint8_t {
  kTableName,
  kSqlName,
  kColumnName,
  kIsTime,
  kIsGenerated,
  kIsKey,
  kReferencedTable,
  kReferencedColumn,
  kHasTrigger,
};

constexpr const char* kPostgresCatalog = R"(
WITH named AS (
  SELECT c.oid, c.relhasrules,
         CASE WHEN pg_table_is_visible(c.oid) THEN '' ELSE n.nspname || '.' END || c.relname AS name
  FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
  WHERE c.relkind IN ('r', 'p') AND NOT c.relispartition AND c.relpersistence <> 't'
    AND n.nspname NOT IN ('pg_catalog', 'information_schema')
    AND has_schema_privilege(n.oid, 'USAGE') AND has_table_privilege(c.oid, 'SELECT'))
SELECT c.name, c.oid::regclass::text, a.attname,
       a.atttypid IN ('date'::regtype, 'time'::regtype, 'timetz'::regtype, 'timestamp'::regtype,
                      'timestamptz'::regtype),
       a.attidentity <> '' OR coalesce(pg_get_expr(d.adbin, d.adrelid) ~ 'nextval|uuid', false),
       coalesce(a.attnum = ANY (p.conkey), false), f.name, f.attname,
       c.relhasrules OR EXISTS (SELECT FROM pg_trigger WHERE tgrelid = c.oid AND NOT tgisinternal)
FROM named c
JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
LEFT JOIN pg_attrdef d ON d.adrelid = c.oid AND d.adnum = a.attnum
LEFT JOIN pg_constraint p ON p.conrelid = c.oid AND p.contype = 'p'
LEFT JOIN (
  SELECT DISTINCT ON (k.conrelid, u.own) k.conrelid, u.own, t.name, r.attname
  FROM pg_constraint k, unnest(k.conkey, k.confkey) AS u (own, other), named t, pg_attribute r
  WHERE k.contype = 'f' AND t.oid = k.confrelid AND r.attrelid = t.oid AND r.attnum = u.other
  ORDER BY k.conrelid, u.own, t.name) f ON f.conrelid = c.oid AND f.own = a.attnum
ORDER BY c.name, a.attnum)";

// Each subquery is grouped, so that it is read once, and not for each column. The list of triggers
// is empty without the privilege TRIGGER.
constexpr const char* kMysqlCatalog = R"(
SELECT IF(c.table_schema <=> DATABASE(), c.table_name, CONCAT(c.table_schema, '.', c.table_name)),
       CONCAT('`', REPLACE(c.table_schema, '`', '``'), '`.`', REPLACE(c.table_name, '`', '``'), '`'),
       c.column_name, c.data_type IN ('date', 'time', 'datetime', 'timestamp'),
       c.extra LIKE '%auto_increment%' OR COALESCE(c.column_default, '') LIKE '%uuid%',
       c.column_key = 'PRI', SUBSTRING_INDEX(f.target, '\n', 1), SUBSTRING_INDEX(f.target, '\n', -1),
       g.name IS NOT NULL
FROM information_schema.columns c
JOIN (SELECT DISTINCT table_schema AS place, table_name AS name FROM information_schema.tables
      WHERE table_type IN ('BASE TABLE', 'SYSTEM VERSIONED') AND table_schema {0}) t
  ON t.place = c.table_schema AND t.name = c.table_name
LEFT JOIN (SELECT table_schema AS place, table_name AS name, column_name AS own,
                  MIN(CONCAT(referenced_table_name, '\n', referenced_column_name)) AS target
           FROM information_schema.key_column_usage
           WHERE referenced_table_name IS NOT NULL AND table_schema {0} GROUP BY 1, 2, 3) f
  ON f.place = c.table_schema AND f.name = c.table_name AND f.own = c.column_name
LEFT JOIN (SELECT DISTINCT event_object_schema AS place, event_object_table AS name
           FROM information_schema.triggers WHERE event_object_schema {0}) g
  ON g.place = c.table_schema AND g.name = c.table_name
WHERE c.table_schema {0} AND c.extra NOT LIKE '%INVISIBLE%'
ORDER BY 1, c.ordinal_position)";

constexpr const char* kSqliteCatalog = R"(
SELECT t.name, '"' || replace(t.name, '"', '""') || '"', c.name,
       c.type LIKE '%date%' OR c.type LIKE '%time%',
       c.pk = 1 AND c.type LIKE 'integer' AND (SELECT max(pk) FROM pragma_table_info(t.name)) = 1,
       c.pk > 0, f."table",
       coalesce(f."to", (SELECT name FROM pragma_table_info(f."table") WHERE pk = f.seq + 1)),
       EXISTS (SELECT 1 FROM sqlite_master WHERE type = 'trigger' AND tbl_name = t.name)
FROM sqlite_master t JOIN pragma_table_xinfo(t.name) c
LEFT JOIN pragma_foreign_key_list(t.name) f ON f."from" = c.name
WHERE t.type = 'table' AND t.name NOT LIKE 'sqlite\_%' ESCAPE '\' AND t.rootpage > 0
GROUP BY t.name, c.cid ORDER BY t.name, c.cid)";

// With one schema, the server does not open the tables of all others.
std::string catalog_query(Database& database) {
  if (database.engine() != Engine::mysql) {
    return database.engine() == Engine::postgres ? kPostgresCatalog : kSqliteCatalog;
  }
  const bool has_schema = database.query("SELECT DATABASE()").rows.at(0).at(0).has_value();
  return fmt::format(fmt::runtime(kMysqlCatalog),
                     has_schema
                         ? "= DATABASE()"
                         : "NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')");
}

bool is_true(const Value& value) { return value == "t" || value == "1"; }

}  // namespace

Tables read_catalog(Database& database) {
  const Table result = database.query(catalog_query(database));
  if (result.is_incomplete) {
    throw Unreadable(fmt::format("its tables have more than {} columns in all", kRowsLimit));
  }
  Tables tables;
  for (const Row& row : result.rows) {
    if (tables.empty() || tables.back().name != row.at(kTableName)) {
      tables.push_back({.name = row.at(kTableName).value_or(""),
                        .has_trigger = is_true(row.at(kHasTrigger)),
                        .sql_name = row.at(kSqlName).value_or("")});
    }
    Table& table = tables.back();
    if (is_true(row.at(kIsKey))) {
      table.key.push_back(table.columns.size());
    }
    table.columns.push_back({.name = row.at(kColumnName).value_or(""),
                             .is_time = is_true(row.at(kIsTime)),
                             .is_generated = is_true(row.at(kIsGenerated)),
                             .referenced_table = row.at(kReferencedTable).value_or(""),
                             .referenced_column = row.at(kReferencedColumn).value_or("")});
  }
  for (Table& table : tables) {
    const auto id = std::ranges::find_if(table.columns, &Column::is_generated);
    if (table.key.empty() && id != table.columns.end()) {
      table.key = {static_cast<std::size_t>(id - table.columns.begin())};
    }
  }
  return tables;
}

void read_rows(Database& database, Table& table) {
  Table result =
      database.query(fmt::format("SELECT * FROM {} LIMIT {}", table.sql_name, kRowsLimit + 1));
  if (!std::ranges::equal(result.columns, table.columns, {}, &Column::name, &Column::name)) {
    throw QueryError("the columns of " + table.name + " have changed", true);
  }
  table.is_incomplete = result.is_incomplete;
  table.rows = result.is_incomplete ? std::vector<Row>() : std::move(result.rows);
}

bool may_change(const Tables& catalog, const std::set<std::string>& written,
                const std::set<std::string>& read) {
  std::vector<const Table*> changed;
  changed.reserve(written.size());
  for (const std::string& name : written) {
    changed.push_back(find_table(catalog, name));
  }
  for (std::size_t next = 0; next < changed.size(); ++next) {
    const Table* const table = changed[next];
    if (table == nullptr || table->has_trigger) {
      return true;
    }
    for (const Table& other : catalog) {
      if (std::ranges::count(other.columns, table->name, &Column::referenced_table) > 0 &&
          std::ranges::count(changed, &other) == 0) {
        changed.push_back(&other);
      }
    }
  }
  return std::ranges::any_of(read, [&](const std::string& name) {
    const Table* const table = find_table(catalog, name);
    return table == nullptr || std::ranges::count(changed, table) > 0;
  });
}

}  // namespace rows
