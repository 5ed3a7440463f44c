// The files that a guest sees by their names: those of its host's disk, and below them those of the
// real machine, which it can only read. A real file is copied to the disk before it is changed. Of
// /dev, /proc and /sys it sees only what is made up here. Paths are absolute and normal.
#pragma once

#include <map>
#include <optional>

#include "simnet/guests/kernel/files/shared_mappings.h"

namespace guests::kernel {

class FileSystem {
 public:
  // The last two: as in guests::Program.
  FileSystem(Machine machine, const std::map<std::string, std::string>& installed,
             bool sync_keeps_name);
  void describe_process(const std::string& file, Address bottom, Address top);

  static std::string joined(const std::string& folder, std::string_view path);
  std::optional<struct stat> find(const std::string& path);
  // Errors: ENOENT, ENOTDIR.
  struct stat status(const std::string& path);
  std::shared_ptr<OpenFile> open(const std::string& path, int flags, mode_t mode);
  // A file, a folder or a socket, as `mode` says. Errors: EEXIST.
  std::shared_ptr<DiskFile> make(const std::string& path, mode_t mode);
  void remove(const std::string& path, bool is_folder);
  void rename(const std::string& from, const std::string& to);
  std::vector<std::string> names_in(const std::string& folder);
  // To change them. Valid until the next call.
  simnet::FileNotes& notes(const std::string& path);

  std::string working_folder = "/";
  std::string program;
  mode_t mask = 022;
  std::map<std::string, Device::Behaviour> devices;
  SharedMappings shared;

 private:
  bool on_disk(const std::string& name) const;
  std::shared_ptr<DiskFile> open_on_disk(const std::string& name, bool create);
  std::optional<struct stat> find_below(const std::string& path);
  std::shared_ptr<RealFile> open_below(const std::string& path);
  void require_folder(const std::string& path);
  void install(const std::string& name, std::string_view content);
  void copy_to_disk(const std::string& path);
  void note_change(const std::string& path);  // in its folder
  void hide_below(const std::string& path);

  const Machine machine_;
  const bool sync_keeps_name_;
  std::map<std::string, std::string> made_up_;
  std::vector<std::weak_ptr<RealFile>> readers_;
  std::map<std::pair<dev_t, ino_t>, ino_t> real_numbers_;  // in the order of use
};

}  // namespace guests::kernel
