#include "system/lottery/rules/shelf.h"

#include "system/lottery/rules/tracepoints.h"

namespace lottery {

Shelf::Shelf(store::Database& database, store::Archive& archive, std::string_view name)
    : database_(database), archive_(archive), name_(name) {
  moved_ = database.integer("SELECT last FROM archive_shelves WHERE shelf = ?1", name);
}

bool Shelf::move(std::int64_t last, std::string_view month) {
  store::PackedRows rows;
  const std::int64_t reached = moved_ < last ? take(last, rows) : moved_;
  if (!rows.bytes().empty()) {
    archive_.add(name_, reached, rows, month);
  }
  if (reached != moved_) {
    moved_ = reached;
    database_.run("REPLACE INTO archive_shelves VALUES (?1, ?2)", name_, moved_);
  }
  probe::tracepoint(ShelfMoved{name_, last, moved_});
  return moved_ >= last;
}

std::vector<store::ArchivedRow> Shelf::archived(std::int64_t place) {
  return place <= moved_ ? archive_.at(name_, place) : std::vector<store::ArchivedRow>();
}

}  // namespace lottery
