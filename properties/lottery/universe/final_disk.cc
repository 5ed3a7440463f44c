#include "properties/lottery/universe/final_disk.h"

#include <algorithm>
#include <iterator>
#include <ranges>
#include <utility>

#include "properties/lottery/evidence/all_rows.h"
#include "system/lottery/protocol/entry_codec.h"

namespace properties {
namespace {

// Takes them out of `log`.
std::vector<raft::Entry> all_entries(replica::StoredLog& log) {
  std::vector<raft::Entry> entries = std::move(log.past);
  std::ranges::move(log.entries, std::back_inserter(entries));
  log.entries.clear();
  return entries;
}

}  // namespace

FinalDisk::FinalDisk(std::int64_t node, const std::string& folder, const std::string& vfs)
    : node_(node),
      log_(replica::read_log({folder + "/log", vfs})),
      entries_(all_entries(log_)),
      books_({folder + "/books.db", vfs}),
      ledger_(books_) {
  ledger_.only_look();
  // A snapshot has become the state, and the next start would empty the log (Log::begin_install).
  const auto& install = log_.head.install;
  if (install && std::cmp_greater_equal(ledger_.applied_index(), install->index)) {
    log_.head.mark = *install;
    entries_.clear();
  }
}

std::pair<raft::Term, raft::Index> FinalDisk::last() const {
  const raft::SnapshotMark& mark = log_.head.mark;
  return entries_.empty() ? std::pair(mark.term, mark.index)
                          : std::pair(entries_.back().term, entries_.back().index);
}

// Two logs are equal up to the last entry that has the same term in both (Raft, section 5.3).
FinalReplica FinalDisk::state_shared_with(const FinalDisk& other) {
  for (const raft::Entry& each : std::views::reverse(entries_)) {
    const auto index = static_cast<std::int64_t>(each.index);
    const raft::Entry* const same = other.entry(index);
    if (same != nullptr && same->term == each.term) {
      return state(index);
    }
  }
  return state(0);
}

store::Database* FinalDisk::all_rows() {
  all_rows_ = all_rows_of(books_);
  return all_rows_.get();
}

const raft::Entry* FinalDisk::entry(std::int64_t index) const {
  const auto found =
      std::ranges::lower_bound(entries_, static_cast<raft::Index>(index), {}, &raft::Entry::index);
  const bool has = found != entries_.end() && std::int64_t(found->index) == index;
  return has ? &*found : nullptr;
}

bool FinalDisk::was_voter() const {
  const auto id = static_cast<raft::NodeId>(node_);
  return !log_.head.mark.configuration.is_learner(id) ||
         std::ranges::any_of(entries_, [id](const raft::Entry& each) {
           return each.kind == raft::EntryKind::configuration &&
                  raft::decode_configuration(each.data).is_voter(id);
         });
}

FinalReplica FinalDisk::state(std::int64_t applied) {
  while (ledger_.applied_index() < applied) {
    const std::int64_t next = ledger_.applied_index() + 1;
    const raft::Entry* const stored = entry(next);
    if (stored == nullptr) {
      break;
    }
    const bool command = stored->kind == raft::EntryKind::command;
    lottery::Entry decoded = command ? lottery::decode_entry(stored->data) : lottery::Entry();
    decoded.index = next;
    ledger_.apply(decoded);
  }
  FinalReplica result;
  result.node = node_;
  result.durable_index = ledger_.durable_index();
  result.books = &books_;
  result.may_vote = log_.has_head && log_.head.distrusted_up_to == 0;
  result.applied_index = ledger_.applied_index();
  result.only_learns = !was_voter();
  result.log_first =
      entries_.empty() ? result.applied_index + 1 : std::int64_t(entries_.front().index);
  for (const raft::Entry& each : entries_) {
    const bool command = each.kind == raft::EntryKind::command;
    result.log.emplace_hint(result.log.end(), each.index, command ? each.data : std::string());
  }
  return result;
}

}  // namespace properties
