// The files that the processes of a host see by their names: those of its disk, and below them the
// lower files, which they can only read. A real file is copied to the disk before it is changed.
// /dev/shm and Program::memory_folders are a disk of their own, which each start finds empty.
// Unless a function says otherwise, paths are as resolve() returns them.
#pragma once

#include <set>

#include "simnet/disk.h"
#include "simnet/guests/kernel/files/lower_files.h"
#include "simnet/guests/kernel/files/mount.h"
#include "simnet/guests/kernel/files/pipe.h"
#include "simnet/guests/kernel/files/shared_folders.h"

namespace guests {
struct Program;
}

namespace guests::kernel {

enum class LastLink { followed, kept };

class FileSystem {
 public:
  // `wait`: lets the calling thread wait for the disk.
  FileSystem(Machine machine, const Program& program, MakeUp make_up,
             std::function<void(Duration)> wait);

  // As path_resolution(7): an absolute path without links, "." and "..". Its last name need not
  // exist. Errors: ENOENT, ENOTDIR, ELOOP, ENAMETOOLONG.
  std::string resolve(const std::string& folder, std::string_view path,
                      LastLink last = LastLink::followed);
  // As lstat(2).
  std::optional<struct stat> find(const std::string& path);
  // Errors: ENOENT.
  struct stat status(const std::string& path);
  std::string target_of(const std::string& link);
  std::vector<std::string> names_in(const std::string& folder);
  // In a read-only mount, or a setting of the kernel, which a container cannot change.
  bool is_read_only(const std::string& path) const;

  // Of the flags, the access, O_TRUNC, O_DIRECTORY, O_PATH and O_CREAT count. It creates nothing.
  std::shared_ptr<OpenFile> open(const std::string& path, int flags);
  // Its path follows when a folder is renamed.
  std::shared_ptr<Folder> open_folder(const std::string& path);
  // Of the kind that `mode` says; `target`: of a link. Errors: EEXIST.
  std::shared_ptr<DiskFile> make(const std::string& path, mode_t mode, Owner owner,
                                 std::string_view target = {});
  // In memory, and without a name.
  std::shared_ptr<DiskFile> make_unnamed(const std::string& name, Owner owner);
  void link(const std::string& from, const std::string& to);
  void remove(const std::string& path, bool is_folder);
  void rename(const std::string& from, const std::string& to);
  // To change them. Valid until the next call.
  simnet::FileNotes& notes(const std::string& path);
  void sync_all();
  // Equal on all hosts for one file of a shared folder. Null: it is in none.
  std::optional<ino_t> shared_number_of(OpenFile& file);
  // Whether another host has made the socket or named pipe.
  bool is_of_other_host(const std::string& path);
  // Takes what was stored through mappings into the page cache, without a sync.
  void store_mapped_files() { disk_.mappings.store_all(); }

  Inotifies inotifies{[this](const std::string& path) { return find(path); }};

 private:
  void mount_all(const Program& program);
  void protect_mounts(const Program& program);
  bool is_in_read_only_mount(const std::string& path) const;
  void publish(const std::string& path);
  Mount& mount_of(const std::string& path);
  bool on_disk(const std::string& name);
  std::shared_ptr<DiskFile> open_on_disk(const std::string& name, bool create);
  std::optional<struct stat> find_below(const std::string& path);
  void install(const std::string& name, std::string_view content, mode_t mode,
               std::optional<Owner> owner = {});
  std::string install_folder(std::string_view written);
  std::string place_for(const std::string& written);
  void copy_to_disk(const std::string& path);
  void note_change(const std::string& path);  // in its folder
  void mark_removed(const std::string& path);
  void hide_below(const std::string& path);
  void rename_folder(const std::string& from, const std::string& to);

  simnet::Disk memory_disk_;
  Mount disk_;
  Mount memory_;
  LowerFiles lower_;
  // By the path of each mount, whether it is in memory. Empty if none is.
  std::map<std::string, bool> is_in_memory_;
  // By the path of each mount, whether it is read-only. Empty if none is.
  std::map<std::string, bool> is_read_only_;
  std::optional<SharedView> shared_;
  std::set<std::string> known_folders_;  // which saves resolve() most of its work
  std::vector<std::weak_ptr<Folder>> open_folders_;
  std::map<ino_t, std::weak_ptr<Pipe>> named_pipes_;
};

}  // namespace guests::kernel
