// Files that several disks have, for folders that their hosts share.
#include <algorithm>

#include "simnet/disk.h"

namespace simnet {

void Disk::adopt(std::string_view name, const Disk& other, std::string_view other_name) {
  // A power loss would otherwise carry out that step after this one.
  if (std::ranges::any_of(
          renames_, [name](const Renaming& it) { return it.from == name || it.to == name; })) {
    sync_directory();
  }
  const auto source = other.entries_.find(other_name);
  if (source != other.entries_.end() && source->second.live != nullptr) {
    const FilePtr file = source->second.live;
    file->is_shared = true;
    entries_[std::string(name)] = {.live = file, .durable = file};
  } else if (const auto own = entries_.find(name); own != entries_.end()) {
    entries_.erase(own);
  }
}

void Disk::make_names_durable() {
  if (directory_changed_ || !renames_.empty()) {
    sync_directory();
  }
}

DiskHandle Disk::handle_like(const DiskHandle& other) {
  DiskHandle handle;
  handle.disk_ = this;
  handle.file_ = other.file_;
  handle.epoch_ = epoch_;
  handle.id_ = next_handle_++;
  return handle;
}

}  // namespace simnet
