// What the rules show to a simulation: their commands, and rows on their way to the archive
// (retirement.h).
#pragma once

#include <cstdint>
#include <string_view>

#include "system/probe/tracepoint.h"

namespace lottery {

struct EntryBegan {
  std::int64_t entry = 0;
  std::int64_t before_us = 0;
  std::int64_t now_us = 0;
  std::int64_t kept_us = 0;
};
struct CommandBegan {
  std::int64_t entry = 0;
  std::int64_t position = 0;
};
struct CommandEnded {};
// Between those two: what the command has changed.
struct PurchaseChanged {
  std::string_view purchase;
  std::string_view user;
  std::string_view state;
};
struct AccountChanged {
  std::string_view account;
};
struct ShelfMarked {
  std::string_view shelf;
  std::int64_t place = 0;
};
struct ShelfMoved {
  std::string_view shelf;
  std::int64_t wanted = 0;
  std::int64_t reached = 0;
};
struct PurchaseArchived {
  std::string_view purchase;
};
struct RowBroughtBack {};
struct PurchaseStayed {  // it is old, but not over
  std::string_view purchase;
};

}  // namespace lottery
