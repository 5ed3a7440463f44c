#include "properties/rows/schema.h"

#include <algorithm>
#include <map>

#include "simnet/calls/bytes.h"
#include "system/text/text.h"

namespace rows {
namespace {

// Each query returns rows of a kind, the name of a table or routine, and two details:
//
//   column       its name; letters for a default (d), a drawn (g) and a computed (c) value
//   view, policy the text
//   trigger      the text, or the name of its function
//   value        the text of a default or a check
//   routine      the text
//   partition    its parent
//   unique       the name of the key; a column, "(condition)", or none if it has an expression
//   foreign key  the name of the key; the column, the parent and its column, one on each line
//
// A text that is NULL or empty is not known.
enum FactCell : std::uint8_t { kFactKind, kFactName, kFirstDetail, kSecondDetail };

// A function in C is known only if it cannot look at tables, or draws a UUID.
constexpr const char* kPostgresFacts = R"(
WITH own AS (
  SELECT c.oid, c.relname::text AS name, c.relkind FROM pg_class c
  JOIN pg_namespace n ON n.oid = c.relnamespace
  WHERE c.relkind IN ('r', 'p', 'v', 'm') AND n.nspname NOT IN ('pg_catalog', 'information_schema'))
(SELECT 'column', c.name, a.attname::text,
        concat(CASE WHEN a.atthasdef OR a.attidentity <> '' OR t.typtype = 'd' THEN 'd' END,
               CASE WHEN a.attidentity <> '' OR pg_get_expr(d.adbin, d.adrelid) ~
                         '^(nextval|gen_random_uuid|(\w+\.)?uuid_generate_v[14])\(' THEN 'g' END,
               CASE WHEN to_jsonb(a) ->> 'attgenerated' <> '' THEN 'c' END)
 FROM own c JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
 JOIN pg_type t ON t.oid = a.atttypid
 LEFT JOIN pg_attrdef d ON d.adrelid = c.oid AND d.adnum = a.attnum ORDER BY c.oid, a.attnum)
UNION ALL SELECT 'view', name, pg_get_viewdef(oid), '' FROM own WHERE relkind = 'v'
UNION ALL SELECT 'policy', name, concat('a ', pg_get_expr(polqual, polrelid), ' ',
                                        pg_get_expr(polwithcheck, polrelid)), ''
  FROM own JOIN pg_policy ON polrelid = own.oid
UNION ALL SELECT 'trigger', name, quote_ident(proname), ''
  FROM own JOIN pg_trigger ON tgrelid = own.oid AND NOT tgisinternal
  JOIN pg_proc p ON p.oid = tgfoid
UNION ALL SELECT 'trigger', name, pg_get_ruledef(r.oid), ''
  FROM own JOIN pg_rewrite r ON ev_class = own.oid AND rulename <> '_RETURN'
UNION ALL SELECT 'value', name, pg_get_expr(adbin, adrelid), ''
  FROM own JOIN pg_attrdef ON adrelid = own.oid
UNION ALL SELECT 'value', name, pg_get_constraintdef(k.oid), ''
  FROM own JOIN pg_constraint k ON conrelid = own.oid AND contype = 'c'
UNION ALL SELECT 'routine', proname::text,
  CASE WHEN lanname IN ('sql', 'plpgsql')
         THEN CASE WHEN prosrc = '' THEN pg_get_functiondef(p.oid) ELSE prosrc END
       WHEN provolatile = 'i' OR proname ~ '^(uuid_generate|gen_random)' THEN 'NULL' END, ''
  FROM pg_proc p JOIN pg_language l ON l.oid = prolang JOIN pg_namespace n ON n.oid = pronamespace
  WHERE nspname NOT IN ('pg_catalog', 'information_schema')
     OR (prorettype = 'trigger'::regtype AND proname !~ '^RI_')
UNION ALL SELECT 'partition', c.name, p.name, ''
  FROM pg_inherits JOIN own c ON c.oid = inhrelid JOIN own p ON p.oid = inhparent
UNION ALL SELECT 'unique', name, indexrelid::text,
  CASE WHEN indexprs IS NULL AND NOT indisexclusion
        AND to_jsonb(i) ->> 'indnullsnotdistinct' IS DISTINCT FROM 'true' THEN attname::text END
  FROM own JOIN pg_index i ON indrelid = own.oid AND (indisunique OR indisexclusion)
  LEFT JOIN pg_attribute ON attrelid = own.oid AND attnum = ANY (indkey[0:indnkeyatts - 1])
UNION ALL SELECT 'unique', name, indexrelid::text, '(condition)'
  FROM own JOIN pg_index ON indrelid = own.oid AND indisunique AND indpred IS NOT NULL
UNION ALL SELECT 'foreign key', c.name, k.oid::text,
                 concat_ws(E'\n', a.attname, p.name, r.attname)
  FROM own c JOIN pg_constraint k ON conrelid = c.oid AND contype = 'f'
  JOIN own p ON p.oid = confrelid CROSS JOIN unnest(conkey, confkey) AS u (own, other)
  JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum = u.own
  JOIN pg_attribute r ON r.attrelid = p.oid AND r.attnum = u.other)";

// A user sees the triggers of a table only with the privilege TRIGGER. Each is a query of its own,
// because a UNION would mix collations.
constexpr std::array kMysqlFacts{
    R"(SELECT 'column', table_name, column_name,
              CONCAT(IF(COALESCE(column_default, 'NULL') <> 'NULL' OR is_nullable = 'NO', 'd', ''),
                     IF(extra LIKE '%auto_increment%', 'g', ''),
                     IF(extra RLIKE 'VIRTUAL|STORED|on update', 'c', ''))
       FROM information_schema.columns WHERE table_schema {0}
       ORDER BY table_schema, table_name, ordinal_position)",
    "SELECT 'view', table_name, view_definition, '' FROM information_schema.views "
    "WHERE table_schema {0}",
    "SELECT 'trigger', event_object_table, action_statement, '' FROM information_schema.triggers "
    "WHERE trigger_schema {0}",
    "SELECT 'routine', routine_name, routine_definition, '' FROM information_schema.routines "
    "WHERE routine_schema {0}",
    "SELECT 'unique', table_name, index_name, IF(sub_part IS NULL, column_name, NULL) "
    "FROM information_schema.statistics WHERE non_unique = 0 AND table_schema {0}",
    R"(SELECT 'foreign key', table_name, constraint_name,
              CONCAT_WS('\n', column_name, referenced_table_name, referenced_column_name)
       FROM information_schema.key_column_usage
       WHERE referenced_table_name IS NOT NULL AND table_schema {0})"};

constexpr const char* kMysqlName = "mysql";

class SchemaBuilder {
 public:
  void add_server(const Table& facts) {
    dialect_ = facts.name == kMysqlName ? calls::Dialect::mysql : calls::Dialect::postgres;
    for (const Row& fact : facts.rows) {
      add(fact);
    }
    for (auto& [name, columns] : std::exchange(unique_keys_, {})) {
      schema_.tables[name.first].unique_keys.push_back(columns.contains("") ? Names() : columns);
    }
    for (auto& [name, key] : std::exchange(foreign_keys_, {})) {
      schema_.tables[name.first].foreign_keys.push_back(std::move(key));
    }
  }

  calls::Schema take() { return std::move(schema_); }

 private:
  using Names = std::set<std::string>;
  using KeyName = std::pair<std::string, std::string>;  // with its table

  calls::StoredCode code_of(const Value& text) const {
    return text.value_or("").empty() ? calls::StoredCode{.is_unknown = true}
                                     : stored_code_of(*text, dialect_);
  }

  static void add_column(calls::Schema::Table& table, const std::string& name,
                         const std::string& letters) {
    const auto has = [&](char letter) { return letters.find(letter) != std::string::npos; };
    if (std::ranges::count(table.columns, name, &calls::Schema::Column::name) == 0) {
      table.columns.push_back(
          {.name = name, .has_default = has('d'), .is_drawn = has('g'), .is_computed = has('c')});
    }
  }

  void add_reference(const KeyName& name, const std::string& lines) {
    const std::size_t first_end = lines.find('\n');
    const std::size_t second_end = lines.rfind('\n');
    calls::Schema::ForeignKey& key = foreign_keys_[name];
    key.parent = lines.substr(first_end + 1, second_end - first_end - 1);
    key.columns.emplace(lines.substr(0, first_end), lines.substr(second_end + 1));
  }

  void add(const Row& fact) {
    const auto text = [&](FactCell cell) { return calls::lower_case(fact.at(cell).value_or("")); };
    const std::string kind = text(kFactKind);
    const std::string name = text(kFactName);
    if (kind == "routine") {
      schema_.routines[name].add(code_of(fact.at(kFirstDetail)));
      return;
    }
    calls::Schema::Table& table = schema_.tables[name];
    if (kind == "column") {
      add_column(table, text(kFirstDetail), text(kSecondDetail));
    } else if (kind == "view" || kind == "policy") {
      table.is_view = table.is_view || kind == "view";
      table.on_use.add(code_of(fact.at(kFirstDetail)));
    } else if (kind == "trigger" || kind == "value") {
      (kind == "trigger" ? table.on_write : table.on_values).add(code_of(fact.at(kFirstDetail)));
    } else if (kind == "partition") {
      table.parent = text(kFirstDetail);
    } else if (kind == "unique") {
      unique_keys_[{name, text(kFirstDetail)}].insert(text(kSecondDetail));
    } else {
      add_reference({name, text(kFirstDetail)}, text(kSecondDetail));
    }
  }

  calls::Schema schema_;
  calls::Dialect dialect_ = calls::Dialect::postgres;
  std::map<KeyName, Names> unique_keys_;
  std::map<KeyName, calls::Schema::ForeignKey> foreign_keys_;
};

}  // namespace

Table read_schema_facts(Database& database) {
  std::vector<std::string> queries{kPostgresFacts};
  Table facts;
  if (database.engine() == Engine::mysql) {
    facts.name = kMysqlName;
    queries.clear();
    for (const char* const query : kMysqlFacts) {
      queries.push_back(
          fmt::format(fmt::runtime(query),
                      "NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')"));
    }
  }
  for (const std::string& query : queries) {
    const Table result = database.query(query);
    if (result.is_incomplete) {
      throw Unreadable(fmt::format("its catalog has more than {} entries", kRowsLimit));
    }
    facts.columns = result.columns;
    facts.rows.insert(facts.rows.end(), result.rows.begin(), result.rows.end());
  }
  return facts;
}

calls::Schema schema_from(const Tables& facts) {
  SchemaBuilder builder;
  for (const Table& server : facts) {
    builder.add_server(server);
  }
  return builder.take();
}

}  // namespace rows
