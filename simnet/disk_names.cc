// The directory of a disk: when names become durable, and what a power loss makes of the others.
#include "simnet/disk.h"
#include "simnet/random.h"
#include "system/probe/invariant.h"

namespace simnet {

void Disk::unlink(Entries::iterator entry) {
  invariant(entry->second.live != nullptr, "only a name that exists is removed");
  if (options_.ordered_names) {
    renames_.push_back({entry->first, {}, nullptr});
  }
  entry->second.live = nullptr;
  if (entry->second.durable == nullptr) {
    entries_.erase(entry);
  } else {
    directory_changed_ = true;
  }
}

void Disk::sync_directory() {
  for (auto it = entries_.begin(); it != entries_.end();) {
    it->second.durable = it->second.live;
    it = it->second.live == nullptr ? entries_.erase(it) : std::next(it);
  }
  renames_.clear();
  directory_changed_ = false;
}

void Disk::sync_entry_of(const detail::StoredFile& file) {
  if (!directory_changed_) {
    return;
  }
  const auto found = entries_.find(file.name);
  if (found != entries_.end() && found->second.live.get() == &file &&
      found->second.durable.get() != &file) {
    sync_directory();
  }
}

// A journal keeps the order of renames: those up to some point have happened.
void Disk::resolve_renames(const Draw& draw) {
  const std::uint64_t done =
      renames_.empty() ? 0 : below(draw("renames", renames_.size(), 0), renames_.size() + 1);
  for (std::size_t i = 0; i < renames_.size(); ++i) {
    Entry& from = entries_[renames_[i].from];
    Entry& to = entries_[renames_[i].to];
    if (i < done) {
      from.durable = nullptr;
      to.durable = renames_[i].file;
    } else {
      from.live = from.durable;
      to.live = to.durable;
    }
  }
  name_durable_files();
}

void Disk::resolve_ordered_names(const Draw& draw) {
  renames_.resize(below(draw("renames", renames_.size(), 0), renames_.size() + 1));
  for (const Renaming& step : renames_) {
    if (!step.from.empty()) {
      entries_[step.from].durable = nullptr;
    }
    if (!step.to.empty()) {
      entries_[step.to].durable = step.file;
    }
  }
  for (auto& [name, entry] : entries_) {
    entry.live = entry.durable;
  }
  name_durable_files();
}

void Disk::name_durable_files() {
  renames_.clear();
  for (const auto& [name, entry] : entries_) {
    if (entry.durable != nullptr) {
      entry.durable->name = name;
    }
  }
}

void Disk::resolve_entry(Entry& entry, const Draw& draw, std::uint64_t key) {
  if (entry.live == entry.durable) {
    return;
  }
  // The pending steps are, in this order: the old file is removed, the new one is created. The draw
  // decides how many of them reached the medium.
  const std::uint64_t steps =
      (entry.durable != nullptr ? 1U : 0U) + (entry.live != nullptr ? 1U : 0U);
  const std::uint64_t done = below(draw("directory", key, 0), steps + 1);
  if (done == 0) {
    entry.live = entry.durable;
  } else if (done == steps) {
    entry.durable = entry.live;
  } else {
    entry = {};
  }
  invariant(entry.live == entry.durable, "after a power loss a name is what the medium has");
}

}  // namespace simnet
