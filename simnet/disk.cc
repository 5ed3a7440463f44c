#include "simnet/disk.h"

#include <utility>

#include "simnet/digest.h"
#include "simnet/random.h"
#include "system/probe/invariant.h"

namespace simnet {

Disk::Disk(DiskOptions options, DiskHooks hooks) : options_(options), hooks_(std::move(hooks)) {}

DiskStatus Disk::open(std::string_view file, OpenMode mode, DiskHandle& into) {
  if (const DiskStatus status = begin_io("open", file); status != DiskStatus::ok) {
    return status;
  }
  auto found = entries_.find(file);
  const bool is_there = found != entries_.end() && found->second.live != nullptr;
  if (is_there && mode.create && mode.exclusive) {
    return DiskStatus::exists;
  }
  if (!is_there) {
    if (!mode.create) {
      return DiskStatus::not_found;
    }
    keep_order_at(file);
    found = entries_.try_emplace(std::string(file)).first;
    found->second.live = std::make_shared<detail::StoredFile>(file, options_.sector_bytes);
    directory_changed_ = true;
    tell_change(file);
    if (options_.ordered_names) {
      renames_.push_back({{}, found->first, found->second.live});
    }
  }
  invariant(found->second.live != nullptr, "a handle is of a file that exists");
  if (detail::StoredFile& stored = *found->second.live; !observed_) {
    stored.opener = stored.opener == nullptr ? this : stored.opener;
    stored.has_several_openers = stored.has_several_openers || stored.opener != this;
  }
  into.close();
  into.disk_ = this;
  into.file_ = found->second.live;
  into.epoch_ = epoch_;
  into.id_ = next_handle_++;
  into.held_ = LockLevel::none;
  if (mode.delete_on_close) {
    unlink(found);
  }
  return DiskStatus::ok;
}

DiskStatus Disk::remove(std::string_view file, bool sync_directory) {
  if (const DiskStatus status = begin_io("remove", file); status != DiskStatus::ok) {
    return status;
  }
  const auto found = entries_.find(file);
  if (found == entries_.end() || found->second.live == nullptr) {
    return DiskStatus::not_found;
  }
  keep_order_at(file);
  tell_drop(file);
  tell_change(file);
  unlink(found);
  return sync_directory ? write_names(file) : DiskStatus::ok;
}

DiskStatus Disk::sync_names() {
  const DiskStatus status = begin_io("sync", "/");
  return status == DiskStatus::ok ? write_names("/") : status;
}

DiskStatus Disk::write_names(std::string_view file) {
  ++stats_.syncs;
  spend(options_.sync_cost, file);
  if (faulty()) {
    const DiskStatus status = inject(faults_.sync_error, "sync_error", file, DiskStatus::io_error);
    if (status != DiskStatus::ok || sync_lies()) {
      return status;
    }
  }
  sync_directory();
  return DiskStatus::ok;
}

DiskStatus Disk::rename(std::string_view from, std::string_view to) {
  if (const DiskStatus status = begin_io("rename", from); status != DiskStatus::ok) {
    return status;
  }
  const auto found = entries_.find(from);
  if (found == entries_.end() || found->second.live == nullptr) {
    return DiskStatus::not_found;
  }
  if (from == to) {
    return DiskStatus::ok;
  }
  keep_order_at(from);
  keep_order_at(to);
  move(found, to);
  return DiskStatus::ok;
}

DiskStatus Disk::exists(std::string_view file, bool& answer) {
  const DiskStatus status = begin_io("exists", file);
  answer = status == DiskStatus::ok && image(file) != nullptr;
  return status;
}

void Disk::process_crash() {
  ++stats_.process_crashes;
  forget_handles();
}

void Disk::power_loss(const Draw& draw) {
  ++stats_.power_losses;
  if (cut_write_.file != nullptr) {
    if (below(draw("cut_write", hash_bytes(cut_write_.file->name), 0), 2) == 0) {
      cut_write_.file->image.write(cut_write_.offset, cut_write_.bytes);
    }
    cut_write_ = {};
  }
  for (const auto& [name, since] : std::exchange(names_synced_early_, {})) {
    note_spared(name);
  }
  options_.ordered_names ? resolve_ordered_names(draw) : resolve_renames(draw);
  invariant(renames_.empty(), "a power loss decides every pending rename");
  for (auto it = entries_.begin(); it != entries_.end();) {
    const std::uint64_t key = hash_bytes(it->first);
    resolve_entry(it->second, draw, key);
    if (it->second.live == nullptr) {
      it = entries_.erase(it);
      continue;
    }
    detail::StoredFile& file = *it->second.live;
    if (file.belongs_to_other_than(*this)) {
      ++it;
      continue;
    }
    file.unsynced_since = 0;
    if (file.has_several_openers &&
        (!file.image.has_durable_content() || file.image.has_pending_truncation())) {
      note_spared(it->first);
    }
    if (file.has_several_openers || (keeps_content_ && keeps_content_(it->first))) {
      sync_content_of(file);
    }
    for (const std::uint32_t sector :
         file.image.power_loss(draw, key, stats_.sectors, options_.sector_writes)) {
      file.damage.forget(sector);
    }
    file.damage.truncate(file.image.size(), file.image.sector_bytes());
    ++it;
  }
  directory_changed_ = false;
  names_unsynced_since_ = 0;
  cut_ = false;
  powered_ = false;
  forget_handles();
}

void Disk::lose_everything() {
  ++stats_.disk_losses;
  entries_.clear();
  renames_.clear();
  cut_write_ = {};
  directory_changed_ = false;
  names_unsynced_since_ = 0;
  cut_ = false;
  powered_ = false;
  forget_handles();
}

void Disk::lose_file(std::string_view file) {
  if (const auto found = entries_.find(file);
      found != entries_.end() && found->second.live != nullptr) {
    unlink(found);
    sync_directory();
  }
}

void Disk::set_faults(DiskFaults faults) {
  faults_ = std::move(faults);
  faulty_ = faults_enabled_ && faults_.any();
}

void Disk::set_faults_enabled(bool enabled) {
  faults_enabled_ = enabled;
  faulty_ = faults_enabled_ && faults_.any();
}

const FileImage* Disk::image(std::string_view file) const {
  const auto found = entries_.find(file);
  return found == entries_.end() || found->second.live == nullptr ? nullptr
                                                                  : &found->second.live->image;
}

std::vector<std::string> Disk::files_from(std::string_view beginning) const {
  std::vector<std::string> names;
  for (auto it = entries_.lower_bound(beginning);
       it != entries_.end() && it->first.starts_with(beginning); ++it) {
    if (it->second.live != nullptr) {
      names.push_back(it->first);
    }
  }
  return names;
}

std::uint64_t Disk::bytes_used() const {
  std::uint64_t bytes = 0;
  for (const auto& [name, entry] : entries_) {
    bytes += entry.live != nullptr ? entry.live->image.size() : 0;
  }
  return bytes;
}

bool Disk::is_full() const {
  return faulty_ && (faults_.no_space.permille >= 1000 ||
                     (faults_.capacity_bytes != 0 && bytes_used() >= faults_.capacity_bytes));
}

AtRisk Disk::at_risk(std::string_view file) const {
  const auto found = entries_.find(file);
  if (found == entries_.end() || found->second.live == nullptr) {
    return {};
  }
  const detail::StoredFile& stored = *found->second.live;
  return {.content = !stored.image.has_durable_content(),
          .own_writes = stored.written_in == epoch_ && stored.image.unsynced_sectors() != 0,
          .truncation = stored.image.has_pending_truncation(),
          .name = found->second.live != found->second.durable};
}

void Disk::tell_drop(std::string_view file) const {
  if (on_drop_ && !observed_) {
    on_drop_(file);
  }
}

DiskStatus Disk::begin_call() {
  if (!powered_ || cut_) {
    return DiskStatus::off;
  }
  if (observed_) {
    return DiskStatus::ok;
  }
  ++stats_.calls;
  if (calls_to_cut_ != 0 && --calls_to_cut_ == 0) {
    cut_ = true;
    ++stats_.power_cuts;
    if (hooks_.on_power_cut) {
      hooks_.on_power_cut();
    }
    return DiskStatus::power_cut;
  }
  return DiskStatus::ok;
}

DiskStatus Disk::begin_io(std::string_view call, std::string_view file) {
  if (before_sync_ && call == "sync" && powered_ && !cut_ && !observed_) {
    before_sync_(file);
  }
  const DiskStatus status = begin_call();
  if (status != DiskStatus::ok || !faulty()) {
    return status;
  }
  if (faults_.fails && faults_.fails(call, file)) {
    ++stats_.injected_errors;
    return DiskStatus::io_error;
  }
  return inject(faults_.io_error, "io_error", file, DiskStatus::io_error);
}

DiskStatus Disk::inject(FaultRate& rate, std::string_view purpose, std::string_view file,
                        DiskStatus failure) {
  invariant(faulty(), "no error is injected while faults are off");
  bool fails = false;
  if (rate.spare > 0) {
    --rate.spare;
  } else if (rate.fail > 0) {
    --rate.fail;
    fails = true;
  } else if (rate.permille > 0) {
    fails = ratio(faults_.draw(purpose, hash_bytes(file), stats_.calls), rate.permille, 1000);
  }
  if (!fails) {
    return DiskStatus::ok;
  }
  ++stats_.injected_errors;
  return failure;
}

DiskStatus Disk::make_room(const detail::StoredFile& file, std::uint64_t growth) {
  invariant(faulty(), "a disk is full only while faults are on");
  invariant(growth > 0, "only a file that grows needs room");
  if (faults_.capacity_bytes != 0 && bytes_used() + growth > faults_.capacity_bytes) {
    ++stats_.injected_errors;
    return DiskStatus::no_space;
  }
  return inject(faults_.no_space, "no_space", file.name, DiskStatus::no_space);
}

bool Disk::sync_lies() {
  invariant(faulty(), "no sync lies while faults are off");
  stats_.lied_syncs += faults_.lying_sync ? 1U : 0U;
  return faults_.lying_sync;
}

bool Disk::read_medium(const detail::StoredFile& file, std::uint64_t offset,
                       std::span<std::byte> into) {
  invariant(faulty(), "no read is damaged while faults are off");
  return !faults_.strikes_reads() ||
         file.damage.read(file.image, hash_bytes(file.name), faults_, offset, into, stats_);
}

void Disk::spend(Duration cost, std::string_view file) {
  if (!hooks_.on_cost || observed_) {
    return;
  }
  if (faulty_ && (!hooks_.start_of_call || hooks_.start_of_call() < faults_.slow_until)) {
    cost = Duration(cost.count() * faults_.cost_permille / 1000);
    if (faults_.stall_permille != 0 && ratio(faults_.draw("stall", hash_bytes(file), stats_.calls),
                                             faults_.stall_permille, 1000)) {
      ++stats_.stalls;
      cost += faults_.stall;
    }
  }
  hooks_.on_cost(cost);
}

void Disk::forget_handles() {
  ++epoch_;
  for (auto& [name, entry] : entries_) {
    if (entry.live != nullptr) {
      entry.live->lock = {};
      entry.live->shm.reset();
    }
  }
}

}  // namespace simnet
