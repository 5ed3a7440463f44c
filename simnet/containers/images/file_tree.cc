#include "simnet/containers/images/file_tree.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <climits>
#include <deque>
#include <filesystem>
#include <fstream>

#include "system/text/text.h"

namespace images {
namespace {

using Kind = TarEntry::Kind;

constexpr std::string_view kWhiteout = ".wh.";
constexpr std::string_view kOpaque = ".wh..wh..opq";
constexpr unsigned kOfFolders = 0755;
constexpr unsigned kOfPlainFiles = 0644;

std::deque<std::string> names_of_path(const std::string& path) {
  std::deque<std::string> names;
  for (const std::filesystem::path& name : std::filesystem::path(path).relative_path()) {
    if (!name.empty() && name != ".") {
      names.push_back(name);
    }
  }
  return names;
}

// Nothing real is set-user-ID, writable by others, or closed to its owner.
unsigned real_permissions(const TarEntry& entry) {
  return entry.kind == Kind::folder || (entry.permissions & 0111U) != 0 ? kOfFolders
                                                                        : kOfPlainFiles;
}

}  // namespace

FileTree::FileTree(std::string contents, const Limits& limits)
    : contents_(std::move(contents)), limits_(limits) {}

void FileTree::refuse(const std::string& path, const std::string& expected) const {
  constexpr std::size_t kShown_bytes = 120;
  throw input::InputError(where_ + ": " + path.substr(0, kShown_bytes) + ": expected " + expected);
}

void FileTree::apply(TarReader& layer, const std::string& where) {
  where_ = where;
  ++layers_;
  while (std::optional<TarEntry> entry = layer.next()) {
    if (++entries_ > limits_.files) {
      refuse(entry->path, fmt::format("at most {} files in an image", limits_.files));
    }
    if (entry->size > limits_.unpacked_bytes - bytes_) {
      refuse(entry->path, fmt::format("at most {} MiB in an image", limits_.unpacked_bytes >> 20U));
    }
    bytes_ += entry->size;
    add(layer, std::move(*entry));
  }
}

// Follows the links among the folders above it, as if the image were all there is. Empty: the root.
std::string FileTree::place_of(const std::string& written, bool makes_folders) {
  constexpr int kMostLinks = 40;
  constexpr std::size_t kLongestPath_bytes = PATH_MAX - 1024;  // the cache comes before it
  const std::string normal = std::filesystem::path(written).relative_path().lexically_normal();
  if (normal == ".." || normal.starts_with("../")) {
    refuse(written, "a path within the image");
  }
  std::deque<std::string> rest = names_of_path(normal);
  std::string place;
  for (int links = 0; !rest.empty();) {
    const std::string name = std::move(rest.front());
    rest.pop_front();
    const std::size_t above = place.size();
    if (name == "..") {
      place.resize(place.empty() ? 0 : place.rfind('/'));
      continue;
    }
    place.append("/").append(name);
    if (name.size() > NAME_MAX || place.size() > kLongestPath_bytes || links > kMostLinks) {
      refuse(written, "a path of at most 3,072 bytes, with names of 255 and 40 links");
    }
    const auto found = files_.find(place);
    if (rest.empty() || (found == files_.end() && !makes_folders)) {
      continue;
    }
    if (found == files_.end()) {
      ++entries_;
      File& folder = files_[place] = {.entry = {}, .layer = layers_};
      folder.entry.kind = Kind::folder;
      folder.entry.permissions = kOfFolders;
    } else if (const TarEntry& entry = found->second.entry; entry.kind == Kind::symbolic_link) {
      const std::deque<std::string> target = names_of_path(entry.target);
      rest.insert(rest.begin(), target.begin(), target.end());
      place.resize(entry.target.starts_with('/') ? 0 : above);
      ++links;
    } else if (makes_folders && entry.kind != Kind::folder) {
      refuse(written, "a folder at " + place);
    } else if (makes_folders) {
      found->second.layer = layers_;
    }
  }
  return place;
}

void FileTree::remove_below(const std::string& path, bool spares_own_layer) {
  const std::string beginning = path + "/";
  for (auto it = files_.lower_bound(beginning);
       it != files_.end() && it->first.starts_with(beginning);) {
    it = spares_own_layer && it->second.layer == layers_ ? std::next(it) : files_.erase(it);
  }
}

// A whiteout hides only what lower layers have.
void FileTree::add(TarReader& layer, TarEntry entry) {
  const std::string name = std::filesystem::path(entry.path).filename();
  const std::string place = place_of(entry.path, !name.starts_with(kWhiteout) || name == kOpaque);
  if (place.empty()) {
    return;
  }
  if (name.starts_with(kWhiteout)) {
    const std::string folder = place.substr(0, place.rfind('/'));
    const std::string hidden =
        name == kOpaque ? folder : folder + "/" + name.substr(kWhiteout.size());
    remove_below(hidden, true);
    if (const auto found = files_.find(hidden);
        found != files_.end() && found->second.layer != layers_) {
      files_.erase(found);
    }
    return;
  }
  File file{.entry = {}, .content = 0, .layer = layers_};
  if (entry.kind == Kind::hard_link) {
    const auto target = files_.find(place_of(entry.target, false));
    if (target == files_.end() || target->second.entry.kind == Kind::folder) {
      refuse(entry.path, "a link to a file of the image, got one to " + entry.target);
    }
    file.entry = target->second.entry;
    file.content = target->second.content;
  } else {
    if (entry.kind == Kind::symbolic_link &&
        (entry.target.empty() || entry.target.size() >= PATH_MAX)) {
      refuse(entry.path, "a link with a target of 1 to 4,095 bytes");
    }
    file.content = entry.kind == Kind::file ? store_content(layer, entry) : 0;
    entry.path = {};
    file.entry = std::move(entry);
  }
  if (file.entry.kind != Kind::folder) {
    remove_below(place, false);
  }
  files_[place] = std::move(file);
}

std::string FileTree::content_path(std::size_t number) const {
  return contents_ + "/" + std::to_string(number);
}

// Python uses its cached bytecode only if the time of the source is right.
std::size_t FileTree::store_content(TarReader& layer, const TarEntry& entry) {
  const std::string path = content_path(entries_);
  std::ofstream file(path, std::ios::binary);
  static std::array<char, kBuffer_bytes> buffer;
  while (const std::size_t count = layer.read(buffer)) {
    file.write(buffer.data(), static_cast<std::streamsize>(count));
  }
  file.close();
  const std::array<timespec, 2> times{timespec{entry.changed_s, 0}, timespec{entry.changed_s, 0}};
  if (!file || ::chmod(path.c_str(), real_permissions(entry)) != 0 ||
      ::utimensat(AT_FDCWD, path.c_str(), times.data(), 0) != 0) {
    throw std::filesystem::filesystem_error("", path, {errno, std::generic_category()});
  }
  return entries_;
}

// Links come last, in case the real file system takes two different names for one.
Attributes FileTree::write(const std::string& root) const {
  namespace fs = std::filesystem;
  const auto make_folder = [](const std::string& path) {
    fs::create_directory(path);
    fs::permissions(path, static_cast<fs::perms>(kOfFolders));
  };
  make_folder(root);
  Attributes attributes;
  for (const auto& [path, file] : files_) {
    const TarEntry& entry = file.entry;
    if (entry.kind == Kind::folder) {
      make_folder(root + path);
    } else if (entry.kind == Kind::file) {
      fs::create_hard_link(content_path(file.content), root + path);
    }
    const bool differs =
        entry.kind != Kind::symbolic_link && entry.permissions != real_permissions(entry);
    if (differs || entry.user != 0 || entry.group != 0) {
      attributes[path] = {.user = entry.user,
                          .group = entry.group,
                          .permissions = differs ? std::optional(entry.permissions) : std::nullopt};
    }
  }
  for (const auto& [path, file] : files_) {
    if (file.entry.kind == Kind::symbolic_link) {
      fs::create_symlink(file.entry.target, root + path);
    }
  }
  return attributes;
}

}  // namespace images
