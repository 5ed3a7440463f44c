#include "properties/lottery/evidence/all_rows.h"

#include "properties/lottery/reference/table_rows.h"
#include "system/store/archive.h"

namespace properties {

std::unique_ptr<store::Database> all_rows_of(store::Database& books) {
  auto all = std::make_unique<store::Database>(env::DatabaseFile{":memory:", ""});
  store::Transaction transaction(*all);
  store::Query tables =
      books.query("SELECT name, sql FROM sqlite_schema WHERE type = 'table' ORDER BY name");
  while (tables.step()) {
    const std::string table = tables.text(0);
    all->execute(tables.text(1).c_str());
    if (table.starts_with("archive_") || table == "key_hashes") {
      continue;
    }
    for (store::Query row = books.query("SELECT * FROM " + table); row.step();) {
      store::ArchivedRow{table, row.texts()}.insert_into(*all);
    }
  }
  for (const PlainTable& table : plain_tables()) {  // which books of earlier versions may lack
    std::string sql = "CREATE TABLE IF NOT EXISTS ";
    all->execute(sql.append(table.name).append("(").append(table.columns).append(")").c_str());
  }
  if (books.query("SELECT 1 FROM sqlite_schema WHERE name = 'archive_blocks'").step()) {
    store::Archive(books).copy_to(*all);  // which books before version 10 do not have
  }
  transaction.commit();
  return all;
}

}  // namespace properties
