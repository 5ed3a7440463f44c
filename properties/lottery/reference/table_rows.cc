#include "properties/lottery/reference/table_rows.h"

#include <xxhash.h>

#include <algorithm>
#include <array>

namespace properties {
namespace {

constexpr std::array kTables{
    PlainTable{"sessions", "id,user,version,data"},
    PlainTable{"locks", "resource,owner,token,ttl_us,expires_at_us"},
    PlainTable{"plans", "resource,generation,token,value"},
    PlainTable{
        "draws",
        "id,sku,state,capacity,price,closes_at_us,hold_ttl_us,next_ticket,version,commitment,game,"
        "numbers_at_us"},
    PlainTable{"games", "draw,game,beacon,series"},
    PlainTable{"outbox", "sequence,topic,kind,payload,place,before"},
    PlainTable{"outbox_topics", "topic,place,sequence"},
    PlainTable{"outbox_consumers", "consumer,sequence"},
    PlainTable{"jobs", "id,entry,position,kind,lane,payload,state,attempt,token,due_us,reason"},
    PlainTable{"receipts", "purchase,text"},
    PlainTable{"draw_results",
               "draw,count,sum,root,seed,beacon,numbers,log_offset,checked,wins,credited,notice"},
    PlainTable{"prizes", "draw,tier,winners,amount"},
    PlainTable{"wins", "draw,number,ticket,tier"},
    PlainTable{
        "payouts",
        "id,entry,position,user,amount,account,state,pay_key,call_due_us,sends,not_after_us"},
    PlainTable{"provider", "since_us,confirm_within_us,keys_kept_us,cursor"},
    PlainTable{"payments", "key,since_us,reference,state,object,intent,url,until_us,due_us,sends"},
    PlainTable{"disputes", "id,purchase,user,amount,state,decision"},
    PlainTable{"strays", "movement,kind,payment,object,amount,at_us"},
};

store::Query all_of(store::Database& books, const PlainTable& table) {
  std::string sql = "SELECT ";
  sql.append(table.columns).append(" FROM ").append(table.name);
  return books.query(sql);
}

}  // namespace

std::span<const PlainTable> plain_tables() { return kTables; }

TableRows read_rows(store::Database& books, const PlainTable& table) {
  TableRows rows = all_of(books, table).all([](const store::Query& row) { return row.texts(); });
  std::sort(rows.begin(), rows.end());
  return rows;
}

void Fingerprint::add(std::string_view column) {
  const std::uint64_t size = column.size();
  row_.append(reinterpret_cast<const char*>(&size), sizeof size).append(column);
}

void Fingerprint::end_row() {
  sum_ += XXH3_64bits(row_.data(), row_.size());
  ++rows_;
  row_.clear();
}

Fingerprint fingerprint_of(store::Database& books, const PlainTable& table) {
  Fingerprint print;
  store::Query query = all_of(books, table);
  while (query.step()) {
    for (int column = 0; column < query.columns(); ++column) {
      print.add(query.view(column));
    }
    print.end_row();
  }
  return print;
}

Fingerprint fingerprint_of(const TableRows& rows) {
  Fingerprint print;
  for (const TableRow& row : rows) {
    for (const std::string& column : row) {
      print.add(column);
    }
    print.end_row();
  }
  return print;
}

}  // namespace properties
