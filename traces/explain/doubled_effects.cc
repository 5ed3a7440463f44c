#include "traces/explain/doubled_effects.h"

#include <algorithm>

namespace run_diff {
namespace {

using story::Race;

class DoubledEffects {
 public:
  DoubledEffects(const Comparison& comparison, Race& race)
      : compared_(comparison),
        run_(comparison.failing),
        race_(race),
        keys_(story::keys_of(run_.calls, &story::CallRow::sent_us)) {}

  bool add() {
    if (race_.columns.size() != 2 || race_.left_out < 2) {
      return false;
    }
    const std::vector<std::size_t> right = hidden_writes_of(1);
    for (const std::size_t own : hidden_writes_of(0)) {
      const auto twin = std::ranges::find_if(right, [&](std::size_t other) {
        return other != own && run_.calls[other].operation == run_.calls[own].operation &&
               (is_added(own) || is_added(other));
      });
      if (twin != right.end()) {
        insert(own, 0);
        insert(*twin, 1);
        return true;
      }
    }
    return false;
  }

 private:
  bool is_added(std::size_t call) const {
    return compared_.change_of(call) == Alignment::Change::added;
  }

  // Past the end for a lock of SQLite.
  std::size_t index_of(const Race::Row& row) const {
    return static_cast<std::size_t>(std::ranges::find(keys_, row.key) - keys_.begin());
  }

  std::vector<std::size_t> hidden_writes_of(std::size_t column) const {
    std::set<std::size_t> groups;
    for (const Race::Row& row : race_.rows) {
      if (row.column == column && index_of(row) < keys_.size()) {
        groups.insert(run_.group_of(index_of(row)));
      }
    }
    const auto is_named = [this](const std::string& name) { return compared_.has_word_of(name); };
    std::vector<std::size_t> writes;
    for (std::size_t i = 0; i < run_.calls.size(); ++i) {
      const story::CallRow& call = run_.calls[i];
      if (groups.contains(run_.group_of(i)) && call.is_to_database() &&
          call.access == story::CallRow::Access::write && has_changed_rows(call) &&
          !call.is_uncommitted() && std::ranges::any_of(call.data, is_named) &&
          std::ranges::count(race_.rows, keys_[i], &Race::Row::key) == 0) {
        writes.push_back(i);
      }
    }
    return writes;
  }

  story::Time_us time_of(const Race::Row& row) const {
    const std::size_t call = index_of(row);
    if (call == keys_.size() || row.kind == Race::Row::Kind::waits) {
      return row.key.sent_us;
    }
    return row.kind == Race::Row::Kind::answers ? run_.calls[call].answered_us : run_.time_of(call);
  }

  void insert(std::size_t call, std::size_t column) {
    const auto later = std::ranges::find_if(
        race_.rows, [&](const Race::Row& row) { return time_of(row) > run_.time_of(call); });
    race_.rows.insert(later, {.column = column, .call = {}, .answer = {}, .key = keys_[call]});
    --race_.left_out;
  }

  const Comparison& compared_;
  const Run& run_;
  Race& race_;
  const std::vector<story::CallKey> keys_;
};

}  // namespace

bool add_doubled_effects(const Comparison& comparison, story::Race& race) {
  return DoubledEffects(comparison, race).add();
}

}  // namespace run_diff
