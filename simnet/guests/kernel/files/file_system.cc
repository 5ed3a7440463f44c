#include "simnet/guests/kernel/files/file_system.h"

#include <elf.h>

#include <climits>
#include <ranges>

#include "simnet/guests/disk_names.h"
#include "simnet/guests/program.h"

namespace guests::kernel {
namespace {

std::string folder_above(const std::string& path) {
  return path.substr(0, std::max<std::size_t>(path.rfind('/'), 1));
}

mode_t installed_mode(std::string_view content) {
  return S_IFREG | (content.starts_with("#!") || content.starts_with(ELFMAG) ? 0755 : 0644);
}

}  // namespace

FileSystem::FileSystem(Machine machine, const Program& program, MakeUp make_up,
                       std::function<void(Duration)> wait)
    : disk_{machine,
            machine.disk(),
            1,
            program.sync_keeps_name,
            {program.user, program.group},
            std::move(wait),
            inotifies},
      memory_{machine, memory_disk_, 2, true, disk_.owner, {}, inotifies},
      lower_(program.roots, std::move(make_up), disk_.owner) {
  simnet::DiskOptions options = disk_.disk.options();
  options.ordered_names = program.sync_keeps_name;
  disk_.disk.set_options(options);
  lower_.on_open = program.on_real_file;
  lower_.attributes_of = program.attributes_of;
  lower_.content_of = program.content_of;
  lower_.hidden_paths = program.hidden_paths;
  mount_all(program);
  for (const auto& [path, sink] : program.sinks) {
    const Device::Behaviour device{.read = [](std::span<char>) { return 0; },
                                   .write = std::bind_front(sink, std::ref(machine.host())),
                                   .is_sink = true};
    lower_.add(place_for(path), {.mode = S_IFCHR | 0666, .device = device});
  }
  // Also after a power loss: a name that has survived it has its folders.
  for (const std::string& name : disk_.disk.files()) {
    for (std::string above = name.substr(0, name.rfind('/', name.size() - 2));
         above.starts_with('/') && !name.ends_with(kRemoved) && !find(above);
         above = folder_above(above)) {
      install(folder_name(above), "", S_IFDIR | 0755);
    }
  }
  for (const auto& [path, content] : program.files) {
    install(place_for(path), content,
            path.ends_with('/') ? S_IFDIR | 0755 : installed_mode(content));
  }
  install_folder(program.folder + "/");
  protect_mounts(program);
}

std::string FileSystem::resolve(const std::string& folder, std::string_view path, LastLink last) {
  constexpr int kMostLinks = 40;
  require(!path.empty(), ENOENT);
  std::string done = path.starts_with('/') || folder == "/" ? "" : folder;
  std::string with_target;  // what `path` views after a link
  for (int links = 0; path.find_first_not_of('/') != path.npos;) {
    path.remove_prefix(path.find_first_not_of('/'));
    const std::string_view name = path.substr(0, path.find('/'));
    path.remove_prefix(name.size());
    require(name.size() <= NAME_MAX, ENAMETOOLONG);
    if (name == "." || name == "..") {
      done.resize(name == "." || done.empty() ? done.size() : done.rfind('/'));
      continue;
    }
    const std::size_t above = done.size();
    done.append("/").append(name);
    if ((path.empty() && last == LastLink::kept) || known_folders_.contains(done)) {
      continue;
    }
    const std::optional<struct stat> found = find(done);
    if (found && S_ISLNK(found->st_mode)) {
      require(++links <= kMostLinks, ELOOP);
      path = with_target = target_of(done).append(path);
      done.resize(path.starts_with('/') ? 0 : above);
    } else if (found && S_ISDIR(found->st_mode)) {
      if (!done.starts_with("/proc/")) {
        known_folders_.insert(done);
      }
    } else {
      require(found ? path.empty() : path.find_first_not_of('/') == path.npos,
              found ? ENOTDIR : ENOENT);
    }
  }
  require(done.size() < PATH_MAX, ENAMETOOLONG);
  return done.empty() ? "/" : done;
}

Mount& FileSystem::mount_of(const std::string& path) {
  for (const auto& [folder, is_in_memory] : std::views::reverse(is_in_memory_)) {
    if (path.size() > folder.size() && is_within(path, folder)) {
      return is_in_memory ? memory_ : disk_;
    }
  }
  return path.starts_with("/dev/shm/") ? memory_ : disk_;
}

bool FileSystem::on_disk(const std::string& name) {
  if (shared_) {
    shared_->look_up(name);
  }
  return mount_of(name).disk.image(name) != nullptr;
}

std::shared_ptr<DiskFile> FileSystem::open_on_disk(const std::string& name, bool create) {
  auto file = std::make_shared<DiskFile>(mount_of(name));
  succeed(file->disk().open(name, {.create = create}, file->handle));
  return file;
}

std::optional<struct stat> FileSystem::find_below(const std::string& path) {
  const std::optional<struct stat> found = lower_.find(path);
  return found && on_disk(path + kRemoved) ? std::nullopt : found;
}

std::optional<struct stat> FileSystem::find(const std::string& path) {
  for (const std::string& name : {path, folder_name(path)}) {
    if (on_disk(name)) {
      const Observed observed(disk_.disk);
      return open_on_disk(name, false)->status();
    }
  }
  return find_below(path);
}

struct stat FileSystem::status(const std::string& path) {
  const std::optional<struct stat> found = find(path);
  require(found.has_value(), ENOENT);
  return *found;
}

std::string FileSystem::target_of(const std::string& link) {
  require(S_ISLNK(status(link).st_mode), EINVAL);
  if (!on_disk(link)) {
    return lower_.target_of(link);
  }
  const std::span<const std::byte> target = mount_of(link).disk.image(link)->live();
  return {reinterpret_cast<const char*>(target.data()), target.size()};
}

std::vector<std::string> FileSystem::names_in(const std::string& folder) {
  const std::string begin = folder_name(folder);
  if (shared_) {
    shared_->look_into(begin);
  }
  const std::vector<std::string> below =
      find_below(folder) ? lower_.names_in(folder) : std::vector<std::string>();
  std::set<std::string> names(below.begin(), below.end());
  std::ranges::copy(lower_.added_to(folder), std::inserter(names, names.end()));
  for (const std::string& name : mount_of(begin).disk.files_from(begin)) {
    if (name != begin && !name.ends_with(kRemoved)) {
      names.insert(name.substr(begin.size(), name.find('/', begin.size()) - begin.size()));
    }
  }
  std::erase_if(names, [&](const std::string& name) { return !find(begin + name); });
  return {names.begin(), names.end()};
}

// It counts as having been there always: it takes no time, and no fault strikes it.
void FileSystem::install(const std::string& name, std::string_view content, mode_t mode,
                         std::optional<Owner> owner) {
  if (!on_disk(name)) {
    const Observed observed(disk_.disk);
    const auto file = open_on_disk(name, true);
    file->write_at(content, 0);
    file->notes().mode = mode;
    file->notes().user = owner.value_or(disk_.owner).user;
    file->notes().group = owner.value_or(disk_.owner).group;
    succeed(file->handle.sync());
  }
}

// With those above it. Returns its path.
std::string FileSystem::install_folder(std::string_view written) {
  std::string folder = "/";
  for (std::size_t end = 0; (end = written.find('/')) != written.npos;
       written.remove_prefix(end + 1)) {
    folder = resolve(folder, end == 0 ? "." : written.substr(0, end));
    if (!find(folder)) {
      install(folder_name(folder), "", S_IFDIR | 0755);
      publish(folder_name(folder));
    }
  }
  return folder;
}

// Installs the folders above it.
std::string FileSystem::place_for(const std::string& written) {
  const std::size_t name = written.rfind('/') + 1;
  return folder_name(install_folder(std::string_view(written).substr(0, name))) +
         written.substr(name);
}

void FileSystem::copy_to_disk(const std::string& path) {
  const struct stat found = status(path);
  const mode_t mode = found.st_mode;
  const Owner owner{found.st_uid, found.st_gid};
  if (on_disk(S_ISDIR(mode) ? folder_name(path) : path)) {
    return;
  }
  if (S_ISDIR(mode)) {
    install(folder_name(path), "", mode, owner);
  } else if (S_ISLNK(mode)) {
    install(path, lower_.target_of(path), mode, owner);
  } else {
    require(S_ISREG(mode), EACCES);
    const auto real = std::static_pointer_cast<RegularFile>(lower_.open(path, O_RDONLY));
    std::string content(real->available(), '\0');
    require(real->read_at(content, 0) == std::ssize(content), EIO);
    install(path, content, mode, owner);
  }
  publish(path);
}

void FileSystem::note_change(const std::string& path) {
  const Observed observed(disk_.disk);
  const Duration now = disk_.machine.read(CLOCK_REALTIME);
  if (const std::string folder = folder_name(folder_above(path)); on_disk(folder)) {
    simnet::FileNotes& above = open_on_disk(folder, false)->notes();
    above.changed = above.status_changed = now;
  }
  if (on_disk(path)) {
    open_on_disk(path, false)->notes().status_changed = now;
  }
}

void FileSystem::mark_removed(const std::string& path) {
  for (const std::weak_ptr<Folder>& each : open_folders_) {
    if (const auto folder = each.lock(); folder && folder->path == path) {
      folder->is_removed = true;
    }
  }
}

void FileSystem::hide_below(const std::string& path) {
  if (find_below(path)) {
    open_on_disk(path + kRemoved, true);
  }
}

std::shared_ptr<DiskFile> FileSystem::make(const std::string& path, mode_t mode, Owner owner,
                                           std::string_view target) {
  require(!find(path), EEXIST);
  require(!path.starts_with("/sys/") || !find(folder_above(path)), EROFS);
  require(find(folder_above(path)) && !path.starts_with("/proc/"), ENOENT);
  require(!is_in_read_only_mount(path), EROFS);
  const auto made = open_on_disk(S_ISDIR(mode) ? folder_name(path) : path, true);
  made->notes().mode = mode;
  made->notes().user = owner.user;
  made->notes().group = owner.group;
  if (S_ISLNK(mode)) {  // its target is as durable as its name
    const Observed observed(disk_.disk);
    made->write_at(target, 0);
    succeed(made->handle.sync_content());
  }
  note_change(path);
  publish(path);
  inotifies.tell(path, IN_CREATE);
  return made;
}

std::shared_ptr<DiskFile> FileSystem::make_unnamed(const std::string& name, Owner owner) {
  const auto made = std::make_shared<DiskFile>(memory_);
  succeed(memory_disk_.open(name, {.create = true, .delete_on_close = true}, made->handle));
  made->notes().user = owner.user;
  made->notes().group = owner.group;
  return made;
}

std::shared_ptr<Folder> FileSystem::open_folder(const std::string& path) {
  const struct stat found = status(path);
  require(S_ISDIR(found.st_mode), ENOTDIR);
  const auto folder = std::make_shared<Folder>(mount_of(folder_name(path)), path, found);
  std::erase_if(open_folders_, [](const auto& each) { return each.expired(); });
  open_folders_.push_back(folder);
  return folder;
}

std::shared_ptr<OpenFile> FileSystem::open(const std::string& path, int flags) {
  const struct stat found = status(path);
  const bool writes = (flags & (O_ACCMODE | O_TRUNC)) != O_RDONLY;
  if ((flags & (O_PATH | O_DIRECTORY)) == O_PATH && !S_ISREG(found.st_mode) &&
      !S_ISDIR(found.st_mode)) {
    return std::make_shared<PathOnly>(path, found);
  }
  require(!S_ISLNK(found.st_mode), (flags & O_DIRECTORY) != 0 ? ENOTDIR : ELOOP);
  if (S_ISDIR(found.st_mode) || (flags & O_DIRECTORY) != 0) {
    require(!S_ISDIR(found.st_mode) || (!writes && (flags & O_CREAT) == 0), EISDIR);
    return open_folder(path);
  }
  require(!S_ISSOCK(found.st_mode) && path != kTerminalPath, ENXIO);
  // Devices and named pipes can be written in any mount.
  require(!writes || !S_ISREG(found.st_mode) || !is_read_only(path), EROFS);
  if (!on_disk(path)) {
    if (!writes || !S_ISREG(found.st_mode) || path.starts_with("/proc/")) {
      return lower_.open(path, flags & O_ACCMODE);
    }
    lower_.outdate(path);
    copy_to_disk(path);
    if (shared_) {
      shared_->tell_of_write(path);
    }
  }
  if (S_ISFIFO(found.st_mode)) {
    if (is_of_other_host(path)) {
      throw Refusal{"for a named pipe that another machine has made"};
    }
    std::weak_ptr<Pipe>& named = named_pipes_[found.st_ino];
    const std::shared_ptr<Pipe> pipe =
        named.expired() ? std::make_shared<Pipe>(found) : named.lock();
    named = pipe;
    return std::make_shared<PipeEnd>(pipe, flags & O_ACCMODE);
  }
  const auto file = open_on_disk(path, false);
  if ((flags & O_TRUNC) != 0) {
    file->truncate(0);
  }
  return file;
}

void FileSystem::link(const std::string& from, const std::string& to) {
  require(!S_ISDIR(status(from).st_mode), EPERM);
  require(!find(to), EEXIST);
  require(!is_in_read_only_mount(to), EROFS);
  require(&mount_of(from) == &mount_of(to), EXDEV);
  copy_to_disk(from);
  succeed(mount_of(to).disk.link(from, to));
  note_change(to);
  publish(to);
  inotifies.tell(to, IN_CREATE);
}

void FileSystem::remove(const std::string& path, bool is_folder) {
  const struct stat removed = status(path);
  require(S_ISDIR(removed.st_mode) == is_folder, is_folder ? ENOTDIR : EISDIR);
  require(path != "/", EBUSY);
  require(!is_in_read_only_mount(path), EROFS);
  require(!is_folder || names_in(path).empty(), ENOTEMPTY);
  known_folders_.erase(path);
  hide_below(path);
  if (const std::string name = is_folder ? folder_name(path) : path; on_disk(name)) {
    succeed(mount_of(name).disk.remove(name, false));
  }
  mark_removed(path);
  note_change(path);
  publish(path);
  inotifies.tell_removed(path, removed);
}

// As overlayfs does, it leaves a real folder to the program, which can copy it.
void FileSystem::rename_folder(const std::string& from, const std::string& to) {
  require(!to.starts_with(folder_name(from)), EINVAL);
  require(!find(to) || names_in(to).empty(), ENOTEMPTY);
  require(!find_below(from), EXDEV);
  known_folders_.clear();
  succeed(mount_of(to).disk.rename_all(folder_name(from), folder_name(to)));
  mark_removed(to);
  for (const std::weak_ptr<Folder>& each : open_folders_) {
    if (const auto folder = each.lock();
        folder && !folder->is_removed && folder_name(folder->path).starts_with(folder_name(from))) {
      folder->path.replace(0, from.size(), to);
    }
  }
}

void FileSystem::rename(const std::string& from, const std::string& to) {
  const struct stat moved = status(from);
  require(!is_in_read_only_mount(from) && !is_in_read_only_mount(to), EROFS);
  const std::optional<struct stat> replaced = find(to);
  if (replaced && replaced->st_ino == moved.st_ino) {
    return;
  }
  require(!replaced || S_ISDIR(replaced->st_mode) == S_ISDIR(moved.st_mode),
          S_ISDIR(moved.st_mode) ? ENOTDIR : EISDIR);
  require(&mount_of(from) == &mount_of(to), EXDEV);
  if (S_ISDIR(moved.st_mode)) {
    rename_folder(from, to);
  } else {
    copy_to_disk(from);
    hide_below(from);
    succeed(mount_of(to).disk.rename(from, to));
  }
  note_change(from);
  note_change(to);
  publish(from);
  publish(to);
  inotifies.tell_renamed(from, to, replaced);
}

simnet::FileNotes& FileSystem::notes(const std::string& path) {
  require(!is_read_only(path), EROFS);
  copy_to_disk(path);
  return open_on_disk(on_disk(path) ? path : folder_name(path), false)->notes();
}

void FileSystem::sync_all() {
  int error = 0;
  for (const std::string& name : disk_.disk.files()) {
    const simnet::AtRisk risk = disk_.disk.at_risk(name);
    try {
      if (risk.content || risk.truncation || disk_.mappings.find(disk_.disk.image(name))) {
        open_on_disk(name, false)->sync();
      }
    } catch (const Failure& failure) {  // which keeps no other file from its sync
      error = failure.error == ENOENT ? error : failure.error;
    }
  }
  disk_.sync([this] { return disk_.disk.sync_names(); });
  require(error == 0, error);
}

}  // namespace guests::kernel
