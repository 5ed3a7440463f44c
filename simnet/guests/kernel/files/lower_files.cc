#include "simnet/guests/kernel/files/lower_files.h"

#include <sys/sysmacros.h>
#include <unistd.h>

#include <filesystem>
#include <utility>

#include "simnet/digest.h"
#include "simnet/guests/disk_names.h"
#include "simnet/guests/kernel/files/mounts.h"

namespace guests::kernel {
namespace {

// What is there differs from run to run, or from machine to machine.
bool is_hidden(const std::string& path) {
  return path.starts_with("/dev/") || path.starts_with("/proc/") || path.starts_with("/sys/");
}

// daemon(3) refuses a /dev/null with another number.
dev_t device_number_of(const std::string& path) {
  for (const auto& [name, minor_number] : {std::pair("/dev/null", 3),
                                           {"/dev/zero", 5},
                                           {"/dev/full", 7},
                                           {"/dev/random", 8},
                                           {"/dev/urandom", 9}}) {
    if (path == name) {
      return makedev(1, minor_number);
    }
  }
  return 0;
}

}  // namespace

struct stat LowerFiles::shown(mode_t mode, std::size_t size, ino_t number) const {
  struct stat status = OpenFile::status_of(mode, size, owner_);
  status.st_dev = 1;
  status.st_ino = number;
  return status;
}

const LowerFiles::Real& LowerFiles::real(const std::string& path) {
  const auto [known, is_new] = known_.try_emplace(path);
  Real& found = known->second;
  const auto mounted = mounts_.find(path);
  if (!is_new || (is_hidden(path) && mounted == mounts_.end())) {
    return found;
  }
  // From the folder above, so that no link of the real machine leads out of a root.
  const std::size_t name = path.rfind('/');
  std::vector<std::string> candidates;
  struct stat status{};
  if (mounted == mounts_.end()) {
    const Real top{{}, {}, path == "/" ? roots_ : std::vector<std::string>()};
    const Real& folder = path == "/" ? top : real(path.substr(0, std::max<std::size_t>(name, 1)));
    for (const std::string& above : folder.places) {
      candidates.push_back(above + path.substr(above.ends_with('/') ? name + 1 : name));
    }
    found.is_mounted = folder.is_mounted;
    std::erase_if(candidates, [&](const std::string& place) {
      return found.is_mounted && hidden_paths.contains(place);
    });
  } else if (mounted->second.empty()) {
    found.status = shown(S_IFDIR | 0755, 0, simnet::hash_bytes(path) >> 16);
    return found;
  } else {
    candidates = {mounted->second};
    found.is_mounted = true;
  }
  // A mounted file has another time in each checkout, and so has the bytecode of it.
  if (found.is_mounted && path.ends_with("/__pycache__")) {
    return found;
  }
  // One root may have a folder where another has a link to one, as Debian has for /lib. It is then
  // a folder with the files of both.
  const auto is_folder = [](const std::string& place) {
    struct stat there{};
    return ::lstat(place.c_str(), &there) == 0 && S_ISDIR(there.st_mode);
  };
  for (const std::string& place : candidates) {
    struct stat there{};
    if (::lstat(place.c_str(), &there) != 0) {
      continue;
    }
    std::vector<std::string> places{place};
    if (const auto folder =
            S_ISLNK(there.st_mode) ? std::ranges::find_if(candidates, is_folder) : candidates.end();
        folder != candidates.end()) {
      if (std::vector<std::string> behind = folders_behind(path, place); !behind.empty()) {
        places = std::move(behind);
        ::lstat(folder->c_str(), &there);
      }
    }
    if (found.places.empty() || (S_ISDIR(status.st_mode) && S_ISDIR(there.st_mode))) {
      status = found.places.empty() ? there : status;
      std::ranges::move(places, std::back_inserter(found.places));
    }
  }
  if (!S_ISREG(status.st_mode) && !S_ISDIR(status.st_mode) && !S_ISLNK(status.st_mode)) {
    return found;
  }
  constexpr ino_t kFirstNumber = 1 << 30;  // above those of pipes and sockets
  found.status =
      shown(status.st_mode, S_ISDIR(status.st_mode) ? 0 : static_cast<std::size_t>(status.st_size),
            numbers_.try_emplace({status.st_dev, status.st_ino}, kFirstNumber + numbers_.size())
                .first->second);
  if (path.ends_with(".py") &&
      !found.is_mounted) {  // Python uses its cached bytecode only if the time fits
    found.status->st_mtim = status.st_mtim;
  }
  amend(path, found);
  if (std::error_code ignored; S_ISLNK(status.st_mode)) {
    found.target = std::filesystem::read_symlink(std::exchange(found.places, {}).front(), ignored);
  }
  return found;
}

void LowerFiles::amend(const std::string& path, Real& found) const {
  struct stat& status = *found.status;
  if (const auto attributes = attributes_of ? attributes_of(found.places.front()) : std::nullopt) {
    status.st_uid = attributes->user;
    status.st_gid = attributes->group;
    status.st_mode =
        (status.st_mode & S_IFMT) | (attributes->permissions.value_or(status.st_mode) & ALLPERMS);
  }
  if (content_of && S_ISREG(status.st_mode)) {
    found.content = content_of(path, found.places.front());
    status.st_size = found.content ? std::ssize(*found.content) : status.st_size;
  }
}

// The real places of the folder to which the link at `path` points. Empty: it points to none.
std::vector<std::string> LowerFiles::folders_behind(const std::string& path,
                                                    const std::string& real_link) {
  namespace fs = std::filesystem;
  std::error_code error;
  const fs::path target = fs::path(parent_of(path)) / fs::read_symlink(real_link, error) / "";
  const Real& behind = real(target.lexically_normal().parent_path());
  return !error && behind.status && S_ISDIR(behind.status->st_mode) ? behind.places
                                                                    : std::vector<std::string>();
}

void LowerFiles::mount(const std::string& path, const std::string& real_path) {
  mounts_[path] = real_path;
  known_.clear();
}

std::vector<std::string> LowerFiles::added_to(const std::string& folder) const {
  std::vector<std::string> names;
  const auto take = [&](const auto& paths) {
    for (const auto& [path, what] : paths) {
      if (parent_of(path) == folder) {
        names.push_back(path.substr(path.rfind('/') + 1));
      }
    }
  };
  take(mounts_);
  take(added_);
  return names;
}

std::optional<MadeUpFile> LowerFiles::made_up(const std::string& path) const {
  const auto added = added_.find(path);
  return added != added_.end()    ? added->second
         : mounts_.contains(path) ? std::nullopt
                                  : make_up_(path);
}

std::optional<struct stat> LowerFiles::find(const std::string& path) {
  if (const std::optional<MadeUpFile> made = made_up(path)) {
    if (made->open) {
      return made->open->status();
    }
    struct stat status = shown(made->mode, made->text.size(), simnet::hash_bytes(path) >> 16);
    status.st_dev = makedev(0, mount_point_of(path).number);
    status.st_rdev = device_number_of(path);
    return status;
  }
  return real(path).status;
}

std::string LowerFiles::target_of(const std::string& path) {
  const std::optional<MadeUpFile> made = made_up(path);
  return made ? made->text : real(path).target;
}

std::shared_ptr<OpenFile> LowerFiles::open(const std::string& path, int access) {
  const struct stat status = *find(path);
  const std::optional<MadeUpFile> made = made_up(path);
  if (made && made->open) {
    return made->open->reopen(access);
  }
  if (S_ISCHR(status.st_mode)) {
    return std::make_shared<Device>(made->device, path, status);
  }
  const std::optional<std::string>& content = made ? made->text : real(path).content;
  const auto object = content ? std::make_shared<MemoryFile>(path, sealed_file(*content))
                              : std::make_shared<MemoryObject>(path, real(path).places.front());
  auto file = std::make_shared<RealFile>(
      RealDescriptor(::open(object->real_path.c_str(), O_RDONLY | O_CLOEXEC)), object, status);
  if (!content && on_open) {
    on_open(object->real_path);
  }
  std::erase_if(readers_, [](const auto& reader) { return reader.expired(); });
  readers_.push_back(file);
  return file;
}

std::vector<std::string> LowerFiles::names_in(const std::string& folder) {
  if (const std::optional<MadeUpFile> made = made_up(folder)) {
    return made->names;
  }
  std::vector<std::string> names;
  for (std::error_code error; const std::string& place : real(folder).places) {
    for (const auto& entry : std::filesystem::directory_iterator(place, error)) {
      names.push_back(entry.path().filename());
    }
  }
  return names;
}

void LowerFiles::outdate(const std::string& path) const {
  for (const auto& each : readers_) {
    if (const auto reader = each.lock(); reader && reader->description() == path) {
      reader->is_outdated = true;
    }
  }
}

}  // namespace guests::kernel
