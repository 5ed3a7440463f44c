// The disk of one simulated host. It outlives the host's processes.
//
// Names: the directory entry of a file becomes durable separately from its content. The first sync
// of a new file, and a remove() with `sync_directory`, make all pending creations and removals
// durable. A power loss decides for each name on its own how many of its pending steps (removal of
// the old file, then creation of the new one) have happened; but see DiskOptions::ordered_names.
//
// Failures: a process crash keeps what was written (the page cache) and forgets handles and locks.
// A power loss decides what becomes of all unsynced data (file_image.h) and turns the disk off.
// After either, older handles are stale: every call but close fails and changes nothing. A
// destructor that still runs (sqlite3_close rolls back and deletes journals) therefore cannot
// repair what a real crash leaves behind. A power cut at the n-th call makes that call and all
// later ones fail until power_loss(), so code that runs until the host is stopped cannot touch the
// disk.
//
// Nothing becomes durable with time, unless the owner calls write_back() (Host::enable_write_back).
//
// Limits: there is one directory, and a sync of it covers all names. All calls are on one thread.
// The faults (disk_faults.h) have limits of their own.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "simnet/disk_faults.h"
#include "simnet/disk_handle.h"
#include "simnet/disk_types.h"
#include "simnet/file_image.h"

namespace simnet {

class Disk {
 public:
  explicit Disk(DiskOptions options = {}, DiskHooks hooks = {});
  Disk(const Disk&) = delete;
  Disk& operator=(const Disk&) = delete;

  // Path calls.
  DiskStatus open(std::string_view file, OpenMode mode, DiskHandle& into);
  DiskStatus remove(std::string_view file, bool sync_directory);
  DiskStatus exists(std::string_view file, bool& answer);
  // As rename(2): `to` is replaced at once, if it exists. A power loss before the next sync of the
  // directory leaves both names as they were, or renamed; but it may still take unsynced data.
  DiskStatus rename(std::string_view from, std::string_view to);
  // Renames every file whose name begins with `from`, so that it begins with `to`. A power loss
  // undoes all of that or none. REQUIRES: a file has the name `from`, and `to` is not below it.
  DiskStatus rename_all(std::string_view from, std::string_view to);
  // As link(2): the file gets a second name.
  DiskStatus link(std::string_view from, std::string_view to);
  // As fsync(2) of a directory: makes all pending creations, removals and renames durable.
  DiskStatus sync_names();

  // One pass of the kernel's write-back. It syncs each file, and all names, that it has found
  // unsynced in more than `passes` passes in a row; with 0, everything. It takes no time and is no
  // call, so no power cut strikes it. No effect without power.
  void write_back(unsigned passes);
  // A power loss keeps the whole content of each file whose name passes this test. It may still
  // take the name.
  void keep_content_of(std::function<bool(std::string_view file)> test) {
    keeps_content_ = std::move(test);
  }

  // For folders that several hosts share. These are no calls: they take no time and never fail.
  //
  // Gives `name` durably to the very file that `other` has as `other_name`, or removes the name if
  // it has none. A power loss takes unsynced data of such a file only if no other disk has opened
  // it.
  void adopt(std::string_view name, const Disk& other, std::string_view other_name);
  void make_names_durable();
  bool is_name_unsynced(std::string_view name) const;
  // The files and names that power losses have kept only because other hosts had seen them.
  const std::set<std::string>& spared_by_sharing() const { return spared_by_sharing_; }
  // A handle of the same file, which no crash of the other disk makes stale.
  DiskHandle handle_like(const DiskHandle& other);

  // Failures. REQUIRES: not called from inside a hook.
  void process_crash();
  void power_loss(const Draw& draw);
  // A power loss after which the disk is empty.
  void lose_everything();
  // Somebody else deletes the file, durably. REQUIRES: it is not open.
  void lose_file(std::string_view file);
  void power_on() { powered_ = true; }
  bool powered() const { return powered_; }
  // Increases at each crash and power loss. A handle is valid for one epoch only.
  std::uint64_t epoch() const { return epoch_; }

  // Cuts the power during the `calls`-th call from now. If that call is a write, the draw of the
  // power loss decides whether its data may still reach the disk. REQUIRES: calls > 0.
  void cut_power_after(std::uint64_t calls) { calls_to_cut_ = calls; }
  void disarm_power_cut() { calls_to_cut_ = 0; }
  bool power_was_cut() const { return cut_; }

  // Applies from this call on. `{}` removes all faults.
  void set_faults(DiskFaults faults);
  // `false` suspends the faults: no call fails, and all reads return the true bytes. When the
  // faults are enabled again, the damage from write faults is visible again, except in sectors that
  // were rewritten.
  void set_faults_enabled(bool enabled);
  const DiskFaults& faults() const { return faults_; }
  void set_options(DiskOptions options) { options_ = options; }
  const DiskOptions& options() const { return options_; }
  const DiskStats& stats() const { return stats_; }

  // Set while an observer reads through the process's own handles. Its calls then take no time, are
  // not counted, and are not struck by a power cut or a fault: the observer reads the true bytes.
  void set_observed(bool observed) { observed_ = observed; }
  bool observed() const { return observed_; }

  // For checkers; these do not count as calls of the process. Null if the process would not find
  // the file.
  const FileImage* image(std::string_view file) const;
  std::vector<std::string> files() const { return files_from(""); }
  std::vector<std::string> files_from(std::string_view beginning) const;  // of their names
  std::uint64_t bytes_used() const;
  bool is_full() const;                         // no write can extend a file
  AtRisk at_risk(std::string_view file) const;  // nothing, if there is no such file
  // Called before content is dropped: a file is cut, removed or replaced. It may use only these
  // functions for checkers, and must not throw. May be empty.
  void on_drop(std::function<void(std::string_view file)> watcher) {
    on_drop_ = std::move(watcher);
  }
  // Called before each sync of the process, with "/" for the directory. It may use the functions for
  // checkers and cut_power_after(), which then counts that sync. May be empty.
  void before_syncs(std::function<void(std::string_view file)> watcher) {
    before_sync_ = std::move(watcher);
  }

 private:
  friend class DiskHandle;
  using FilePtr = std::shared_ptr<detail::StoredFile>;
  // The file that a name refers to, as the process sees it and as the medium has it.
  struct Entry {
    FilePtr live;
    FilePtr durable;
  };
  using Entries = std::map<std::string, Entry, std::less<>>;
  // With ordered names also a creation, which has no `from`, or a removal, which has no `to`.
  struct Renaming {
    std::string from;
    std::string to;
    FilePtr file;
    bool is_first_of_all = false;  // of rename_all()
    bool joins_previous = false;
  };
  struct CutWrite {
    FilePtr file;
    std::uint64_t offset = 0;
    std::vector<std::byte> bytes;
  };

  // Each call begins with one of these two: begin_io() if an I/O error may strike it.
  DiskStatus begin_call();
  DiskStatus begin_io(std::string_view call, std::string_view file);
  bool faulty() const { return faulty_ && !observed_; }
  // The next four have REQUIRES: faulty().
  DiskStatus inject(FaultRate& rate, std::string_view purpose, std::string_view file,
                    DiskStatus failure);
  DiskStatus make_room(const detail::StoredFile& file, std::uint64_t growth);
  bool sync_lies();
  bool read_medium(const detail::StoredFile& file, std::uint64_t offset, std::span<std::byte> into);
  void spend(Duration cost, std::string_view file);
  void tell_drop(std::string_view file) const;
  void tell_change(std::string_view file) const {
    if (hooks_.on_change) {
      hooks_.on_change(file);
    }
  }
  void unlink(Entries::iterator entry);
  void move(Entries::iterator entry, std::string_view to);
  void keep_order_at(std::string_view file);
  std::vector<std::string> names_of(const detail::StoredFile& file) const;
  std::size_t draw_renames_done(const Draw& draw) const;
  void sync_content_of(detail::StoredFile& file);
  DiskStatus write_names(std::string_view file);  // the sync of the directory, as a call
  void sync_directory();
  void sync_entry_of(const detail::StoredFile& file);  // no effect unless the file is new
  void note_spared(const std::string& name);
  void forget_handles();
  void resolve_renames(const Draw& draw);
  void resolve_ordered_names(const Draw& draw);
  void name_durable_files();
  static void resolve_entry(Entry& entry, const Draw& draw, std::uint64_t key);

  DiskOptions options_;
  DiskHooks hooks_;
  std::function<void(std::string_view)> on_drop_;
  std::function<void(std::string_view)> before_sync_;
  std::function<bool(std::string_view)> keeps_content_;
  DiskFaults faults_;
  DiskStats stats_;
  Entries entries_;
  std::vector<Renaming> renames_;  // since the last sync of the directory
  bool directory_changed_ = false;
  bool powered_ = true;
  bool cut_ = false;
  bool observed_ = false;
  bool faults_enabled_ = true;
  bool faulty_ = false;  // faults are enabled, and there are some
  std::uint64_t calls_to_cut_ = 0;
  CutWrite cut_write_;
  std::uint64_t write_back_passes_ = 0;
  std::uint64_t names_unsynced_since_ = 0;  // the first pass that found them so; 0: none
  // Names that only make_names_durable() has synced, each with a value like the one above.
  std::map<std::string, std::uint64_t> names_synced_early_;
  std::set<std::string> spared_by_sharing_;
  std::uint64_t epoch_ = 1;
  FileLock::HandleId next_handle_ = 1;
};

}  // namespace simnet
