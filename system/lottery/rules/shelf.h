// A kind of rows that move from the books to their archive when they are over (retirement.h). Its
// rows have places, which are numbers that grow with time, and they move in the order of those.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "system/store/archive.h"

namespace lottery {

class Shelf {
 public:
  // Ownership: all three outlive this. Errors everywhere: store::Error.
  Shelf(store::Database& database, store::Archive& archive, std::string_view name);
  virtual ~Shelf() = default;

  std::string_view name() const { return name_; }
  // The greatest place that may move some day, of those that there are before this entry of the
  // log.
  virtual std::int64_t newest(std::int64_t entry) = 0;
  // Moves one block of the rows up to the place `last` into the file of this month. True: none of
  // them is left to move.
  bool move(std::int64_t last, std::string_view month);

 protected:
  // Takes the next rows after moved() and up to `last` out of the books, as many as cost a few
  // milliseconds. Returns the place that it has come to.
  virtual std::int64_t take(std::int64_t last, store::PackedRows& rows) = 0;

  // No row with a greater place is in the archive.
  std::int64_t moved() const { return moved_; }
  std::vector<store::ArchivedRow> archived(std::int64_t place);

  store::Database& database_;
  store::Archive& archive_;

 private:
  const std::string_view name_;
  std::int64_t moved_ = 0;
};

}  // namespace lottery
