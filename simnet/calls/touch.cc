#include "simnet/calls/touch.h"

#include <algorithm>

namespace calls {
namespace {

bool is_whole_number(const std::string& value) {
  return value.find_first_not_of("0123456789") == std::string::npos;
}

// A row may have had NULL at one touch, and a value at the other.
bool rows_differ(const Touch& a, const Touch& b) {
  if (a.row.contains(kRowIdentity) && b.row.contains(kRowIdentity)) {
    return a.row.at(kRowIdentity) != b.row.at(kRowIdentity);
  }
  return std::ranges::any_of(a.row, [&](const auto& own) {
    const auto other = b.row.find(own.first);
    return other != b.row.end() && !may_be_equal(own.second, other->second);
  });
}

bool modes_commute(const Touch& a, const Touch& b) {
  const auto [low, high] = std::minmax(a.mode, b.mode);
  const Mode unseen = a.locks_shared || b.locks_shared ? Mode::read : Mode::lock;
  return (low == Mode::read && high <= unseen) || (low == Mode::commit && high == Mode::commit);
}

}  // namespace

// A database may convert a text to a number, so those two tell nothing.
bool may_be_equal(const std::string& a, const std::string& b) {
  return a != kNoValue && b != kNoValue && (a == b || is_whole_number(a) != is_whole_number(b));
}

bool has_no_value(const RowValues& row) {
  return std::ranges::any_of(row, [](const auto& it) { return it.second == kNoValue; });
}

RowValues only_columns(const RowValues& row, const std::set<std::string>& columns) {
  RowValues kept = row;
  std::erase_if(kept, [&](const auto& it) { return !columns.contains(it.first); });
  return kept;
}

bool overlap(const Touch& a, const Touch& b, Grain grain) {
  if (a.store != b.store) {
    return a.store == Protocol::unknown || b.store == Protocol::unknown;
  }
  if (a.name != b.name) {
    return a.name.empty() || b.name.empty();
  }
  if (grain == Grain::rows && a.only_inserts && b.only_inserts) {
    return false;
  }
  const bool are_writers = a.mode != Mode::read && b.mode != Mode::read;
  const bool writers_meet = a.meets_all_writers || b.meets_all_writers || (a.inserts && b.inserts);
  return grain == Grain::tables || (are_writers && writers_meet) || !rows_differ(a, b);
}

bool conflict(const Footprint& a, const Footprint& b, Grain grain) {
  return std::ranges::any_of(a, [&](const Touch& own) {
    return std::ranges::any_of(b, [&](const Touch& other) {
      return !modes_commute(own, other) && overlap(own, other, grain);
    });
  });
}

bool changes_data(const Footprint& footprint) {
  return std::ranges::any_of(footprint, [](const Touch& it) { return it.mode != Mode::read; });
}

bool names_data(const Footprint& footprint) {
  return std::ranges::any_of(footprint, [](const Touch& it) { return !it.name.empty(); });
}

bool is_plain_read(const Footprint& footprint) {
  return names_data(footprint) && !changes_data(footprint);
}

bool looks_at_changes(const Footprint& other, const Footprint& writer) {
  return std::ranges::any_of(other, [&](const Touch& look) {
    const bool is_snapshot = look.mode == Mode::read && look.name.empty() && other.size() > 1;
    return look.mode != Mode::commit && !is_snapshot &&
           std::ranges::any_of(writer, [&](const Touch& change) {
             return change.mode != Mode::read && overlap(look, change, Grain::rows);
           });
  });
}

void add_touches(Footprint& to, const Footprint& more) {
  for (const Touch& touch : more) {
    if (std::ranges::find(to, touch) == to.end()) {
      to.push_back(touch);
    }
  }
}

}  // namespace calls
