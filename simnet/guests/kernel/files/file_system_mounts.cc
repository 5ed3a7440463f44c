// The mounts of a FileSystem, and the folders that it shares with other hosts.
#include <ranges>

#include "simnet/digest.h"
#include "simnet/guests/disk_names.h"
#include "simnet/guests/kernel/files/file_system.h"
#include "simnet/guests/program.h"

namespace guests::kernel {

void FileSystem::mount_all(const Program& program) {
  std::map<std::string, std::string> mounts = program.mounts;
  for (const std::string& path : program.memory_folders) {
    mounts[path].clear();
  }
  std::map<std::string, std::string> sources;
  for (const auto& [written, real_path] : mounts) {
    const std::string path = place_for(written);
    lower_.mount(path, real_path);
    known_folders_.clear();
    const auto source = program.shared_mounts.find(written);
    sources[path] = source == program.shared_mounts.end() ? "" : source->second;
    if (!program.memory_folders.empty()) {
      is_in_memory_[path] = program.memory_folders.contains(written);
    }
    if (program.memory_folders.contains(written)) {
      install(folder_name(path), "", S_IFDIR | S_ISVTX | 0777);
    }
  }
  if (!program.shared_folders || program.shared_mounts.empty()) {
    return;
  }
  for (const auto& [written, content] : program.files) {
    if (!written.ends_with('/')) {
      sources[place_for(written)].clear();  // like a mount of its own
    }
  }
  const auto on_change = [this](const std::string& name, SharedView::Change change) {
    known_folders_.clear();
    if (change == SharedView::Change::content) {
      lower_.outdate(name);
    }
  };
  inotifies.shared = &shared_.emplace(*program.shared_folders, std::move(sources), disk_.disk,
                                      inotifies, on_change);
  disk_.mappings.shared = program.shared_folders.get();
  known_folders_.clear();
  for (const auto& [written, real_path] : mounts) {
    place_for(written);  // a shared folder may lack the way to a mount below it
  }
}

// It comes last, because the mount points and Program::files must be made first.
void FileSystem::protect_mounts(const Program& program) {
  if (program.read_only_mounts.empty()) {
    return;
  }
  std::map<std::string, bool> is_read_only{
      {"/", program.read_only_mounts.contains("/")}, {"/dev", false}, {"/proc", false}};
  for (const std::string& written : program.memory_folders) {
    is_read_only[place_for(written)] = false;
  }
  for (const auto& [written, real_path] : program.mounts) {
    is_read_only[place_for(written)] = program.read_only_mounts.contains(written);
  }
  is_read_only_ = std::move(is_read_only);
}

bool FileSystem::is_in_read_only_mount(const std::string& path) const {
  for (const auto& [folder, is_read_only] : std::views::reverse(is_read_only_)) {
    if (folder == "/" || is_within(path, folder)) {
      return is_read_only;
    }
  }
  return false;
}

bool FileSystem::is_read_only(const std::string& path) const {
  return path.starts_with("/sys/") || path.starts_with("/proc/sys/") || is_in_read_only_mount(path);
}

void FileSystem::publish(const std::string& path) {
  if (shared_) {
    shared_->publish(path);
  }
}

std::optional<ino_t> FileSystem::shared_number_of(OpenFile& file) {
  if (!shared_) {
    return std::nullopt;
  }
  if (auto* const on_disk = dynamic_cast<DiskFile*>(&file)) {
    return on_disk->handle.is_shared() ? std::optional(on_disk->notes().number) : std::nullopt;
  }
  const std::string name = shared_->common_name(file.description());
  return name.empty() ? std::nullopt : std::optional<ino_t>(simnet::hash_bytes(name));
}

bool FileSystem::is_of_other_host(const std::string& path) {
  const Observed observed(disk_.disk);
  return shared_ && on_disk(path) && open_on_disk(path, false)->handle.is_from_other_disk();
}

}  // namespace guests::kernel
