#include "simnet/guests/kernel/files/file_system.h"

#include <sys/mman.h>
#include <unistd.h>

#include <filesystem>
#include <set>
#include <sstream>

#include "simnet/disk.h"
#include "simnet/guests/disk_names.h"
#include "simnet/guests/kernel/memory/images.h"

namespace guests::kernel {
namespace {

// What is there differs from run to run, or from machine to machine.
bool is_hidden(std::string_view path) {
  return path.starts_with("/dev/") || path.starts_with("/proc/") || path.starts_with("/sys/") ||
         path == "/etc/localtime";
}

}  // namespace

FileSystem::FileSystem(Machine machine, const std::map<std::string, std::string>& installed,
                       bool sync_keeps_name)
    : machine_(machine), sync_keeps_name_(sync_keeps_name) {
  simnet::DiskOptions options = machine.disk().options();
  options.ordered_names = sync_keeps_name;
  machine.disk().set_options(options);
  const std::string processors = "0-" + std::to_string(kProcessors - 1) + "\n";
  made_up_ = {
      {kPreloadPath, std::string(content_of(Image::preload))},
      {"/etc/ld.so.preload", kPreloadPath + std::string("\n")},
      {"/etc/hostname", machine.name() + "\n"},
      {"/etc/hosts", "127.0.0.1 localhost\n"},
      {"/etc/nsswitch.conf", "passwd: files\ngroup: files\nservices: files\nhosts: files dns\n"},
      {"/etc/resolv.conf", "nameserver 127.0.0.53\n"},
      {"/sys/devices/system/cpu/online", processors},
      {"/sys/devices/system/cpu/possible", processors}};
  devices["/dev/null"] = {[](std::span<char>) { return 0; }};
  devices["/dev/zero"] = {
      [](std::span<char> into) { return std::ranges::fill(into, 0) - into.begin(); }};
  devices["/dev/random"] = devices["/dev/urandom"] = {[machine](std::span<char> into) {
    machine.fill_random(into);
    return std::ssize(into);
  }};
  for (const auto& [path, content] : installed) {
    install(path.ends_with('/') ? folder_name(joined("/", path)) : joined("/", path), content);
  }
  // Also after a power loss: a name that has survived it has its folders.
  for (const std::string& name : machine.disk().files()) {
    for (std::string above = parent_of(joined("/", name));
         !name.ends_with(kRemoved) && !find(above); above = parent_of(above)) {
      install(folder_name(above), "");
    }
  }
}

void FileSystem::describe_process(const std::string& file, Address bottom, Address top) {
  program = file;
  std::ostringstream line;  // which pthread_getattr_np(3) looks for
  line << std::hex << bottom << '-' << top << " rw-p 00000000 00:00 0 [stack]\n";
  made_up_["/proc/self/maps"] = line.str();
}

std::string FileSystem::joined(const std::string& folder, std::string_view path) {
  require(!path.empty(), ENOENT);
  std::string whole = (std::filesystem::path(folder) / path).lexically_normal();
  whole.resize(std::max<std::size_t>(whole.find_last_not_of('/') + 1, 1));
  require(whole.size() < PATH_MAX && whole.size() - whole.rfind('/') <= NAME_MAX + 1, ENAMETOOLONG);
  return whole;
}

bool FileSystem::on_disk(const std::string& name) const {
  return machine_.disk().image(name) != nullptr;
}

std::shared_ptr<DiskFile> FileSystem::open_on_disk(const std::string& name, bool create) {
  auto file = std::make_shared<DiskFile>(machine_, shared, sync_keeps_name_);
  succeed(machine_.disk().open(name, {.create = create}, file->handle));
  return file;
}

std::optional<struct stat> FileSystem::find_below(const std::string& path) {
  struct stat real{};
  if (devices.contains(path)) {
    return OpenFile::status_of(S_IFCHR | 0666);
  }
  if (on_disk(path + kRemoved)) {
    return std::nullopt;
  }
  if (const auto made = made_up_.find(path); made != made_up_.end()) {
    real = OpenFile::status_of(S_IFREG | 0444, made->second.size());
    real.st_ino = static_cast<ino_t>(std::distance(made_up_.begin(), made));
  } else if (is_hidden(path) || ::stat(path.c_str(), &real) != 0 ||
             !(S_ISREG(real.st_mode) || S_ISDIR(real.st_mode))) {
    return std::nullopt;
  }
  struct stat shown = OpenFile::status_of(
      real.st_mode, S_ISREG(real.st_mode) ? static_cast<std::size_t>(real.st_size) : 0);
  shown.st_dev = 1;
  shown.st_ino =
      real_numbers_.try_emplace({real.st_dev, real.st_ino}, real_numbers_.size() + 2).first->second;
  return shown;
}

std::shared_ptr<RealFile> FileSystem::open_below(const std::string& path) {
  const struct stat shown = status(path);
  const auto made = made_up_.find(path);
  const auto object = made == made_up_.end()
                          ? std::make_shared<MemoryObject>(path, path)
                          : std::make_shared<MemoryFile>(path, sealed_file(made->second));
  auto file = std::make_shared<RealFile>(
      RealDescriptor(::open(object->real_path.c_str(), O_RDONLY | O_CLOEXEC)), object, shown);
  std::erase_if(readers_, [](const auto& reader) { return reader.expired(); });
  readers_.push_back(file);
  return file;
}

std::optional<struct stat> FileSystem::find(const std::string& path) {
  for (const std::string& name : {path, folder_name(path)}) {
    if (on_disk(name)) {
      const Observed observed(machine_.disk());
      return open_on_disk(name, false)->status();
    }
  }
  return find_below(path);
}

struct stat FileSystem::status(const std::string& path) {
  const std::optional<struct stat> found = find(path);
  if (!found) {
    require_folder(parent_of(path));
    throw Failure{ENOENT};
  }
  return *found;
}

void FileSystem::require_folder(const std::string& path) {
  require(S_ISDIR(status(path).st_mode), ENOTDIR);
}

// It counts as having been there always: it takes no time, and no fault strikes it.
void FileSystem::install(const std::string& name, std::string_view content) {
  if (!on_disk(name)) {
    const Observed observed(machine_.disk());
    const auto file = open_on_disk(name, true);
    file->write_at(content, 0);
    succeed(file->handle.sync());
  }
}

void FileSystem::copy_to_disk(const std::string& path) {
  if (!on_disk(path)) {
    require(!devices.contains(path), EACCES);
    const auto real = open_below(path);
    std::string content(real->available(), '\0');
    require(real->read_at(content, 0) == std::ssize(content), EIO);
    install(path, content);
  }
}

void FileSystem::note_change(const std::string& path) {
  if (const std::string folder = folder_name(parent_of(path)); on_disk(folder)) {
    const Observed observed(machine_.disk());
    open_on_disk(folder, false)->handle.notes().changed = machine_.read(CLOCK_REALTIME);
  }
}

void FileSystem::hide_below(const std::string& path) {
  if (find_below(path)) {
    open_on_disk(path + kRemoved, true);
  }
}

std::shared_ptr<DiskFile> FileSystem::make(const std::string& path, mode_t mode) {
  require(!find(path), EEXIST);
  require_folder(parent_of(path));
  const auto made = open_on_disk(S_ISDIR(mode) ? folder_name(path) : path, true);
  made->status();
  made->handle.notes().mode = mode & ~mask;
  note_change(path);
  return made;
}

std::shared_ptr<OpenFile> FileSystem::open(const std::string& path, int flags, mode_t mode) {
  require((flags & O_TMPFILE) != O_TMPFILE, EOPNOTSUPP);
  if ((flags & O_CREAT) != 0 && ((flags & O_EXCL) != 0 || !find(path))) {
    return make(path, S_IFREG | (mode & ALLPERMS));
  }
  const struct stat found = status(path);
  const bool writes = (flags & (O_ACCMODE | O_TRUNC)) != O_RDONLY;
  if (S_ISDIR(found.st_mode)) {
    require(!writes && (flags & O_CREAT) == 0, EISDIR);
    return std::make_shared<Folder>(machine_, path, found);
  }
  require((flags & O_DIRECTORY) == 0, ENOTDIR);
  require(!S_ISSOCK(found.st_mode), ENXIO);
  if (S_ISCHR(found.st_mode)) {
    return std::make_shared<Device>(devices.at(path));
  }
  if (!writes && !on_disk(path)) {
    return open_below(path);
  }
  for (const auto& each : readers_) {
    if (const auto reader = each.lock(); reader && reader->path() == path && !on_disk(path)) {
      reader->is_outdated = true;
    }
  }
  copy_to_disk(path);
  const auto file = open_on_disk(path, false);
  if ((flags & O_TRUNC) != 0) {
    file->truncate(0);
  }
  return file;
}

void FileSystem::remove(const std::string& path, bool is_folder) {
  require(S_ISDIR(status(path).st_mode) == is_folder, is_folder ? ENOTDIR : EISDIR);
  require(path != "/", EBUSY);
  require(!is_folder || names_in(path).empty(), ENOTEMPTY);
  hide_below(path);
  if (const std::string name = is_folder ? folder_name(path) : path; on_disk(name)) {
    succeed(machine_.disk().remove(name, false));
  }
  note_change(path);
}

void FileSystem::rename(const std::string& from, const std::string& to) {
  if (S_ISDIR(status(from).st_mode)) {
    throw Refusal{"for a folder"};
  }
  require_folder(parent_of(to));
  const std::optional<struct stat> replaced = find(to);
  require(!replaced || !S_ISDIR(replaced->st_mode), EISDIR);
  copy_to_disk(from);
  hide_below(from);
  succeed(machine_.disk().rename(from, to));
  note_change(from);
  note_change(to);
}

std::vector<std::string> FileSystem::names_in(const std::string& folder) {
  const std::string begin = folder_name(folder);
  std::set<std::string> names;
  for (const std::string& name : machine_.disk().files()) {
    if (name.starts_with(begin) && name != begin && !name.ends_with(kRemoved)) {
      names.insert(name.substr(begin.size(), name.find('/', begin.size()) - begin.size()));
    }
  }
  std::error_code error;
  for (const auto& real : std::filesystem::directory_iterator(folder, error)) {
    names.insert(real.path().filename());
  }
  std::erase_if(names, [&](const std::string& name) { return !find(begin + name); });
  return {names.begin(), names.end()};
}

simnet::FileNotes& FileSystem::notes(const std::string& path) {
  const bool is_folder = S_ISDIR(status(path).st_mode);
  is_folder ? install(folder_name(path), "") : copy_to_disk(path);
  const auto file = open_on_disk(is_folder ? folder_name(path) : path, false);
  file->status();
  return file->handle.notes();
}

}  // namespace guests::kernel
