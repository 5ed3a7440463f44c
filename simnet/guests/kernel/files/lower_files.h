// The files below those of a host's disk: the real machine's, and those that the kernel makes up.
// Nothing here changes a real file. Paths are absolute, normal, and lead through no link.
#pragma once

#include <map>
#include <optional>

#include "simnet/guests/kernel/files/files.h"
#include "simnet/guests/program.h"

namespace guests::kernel {

struct MadeUpFile {
  mode_t mode = S_IFREG | 0444;
  std::string text = {};                // the content, or where a link points
  std::vector<std::string> names = {};  // in a folder
  Device::Behaviour device = {};
  std::shared_ptr<OpenFile> open = nullptr;  // it stands for this one, which has no path
};
// Null: it makes up none.
using MakeUp = std::function<std::optional<MadeUpFile>(const std::string& path)>;

class LowerFiles {
 public:
  LowerFiles(std::vector<std::string> roots, MakeUp make_up, Owner owner)
      : roots_(std::move(roots)), make_up_(std::move(make_up)), owner_(owner) {}

  // Puts a real file or folder at the path; without `real_path`, an empty folder.
  void mount(const std::string& path, const std::string& real_path);
  void add(const std::string& path, MadeUpFile file) { added_[path] = std::move(file); }
  std::vector<std::string> added_to(const std::string& folder) const;  // by these two

  // As lstat(2).
  std::optional<struct stat> find(const std::string& path);
  // REQUIRES of the next two: find() finds a link, or something else than a link or a folder.
  std::string target_of(const std::string& path);
  std::shared_ptr<OpenFile> open(const std::string& path, int access);
  std::vector<std::string> names_in(const std::string& folder);
  // The disk has a copy from now on, which those that have it open do not see.
  void outdate(const std::string& path) const;

  std::function<void(const std::string& real_path)> on_open;  // may be empty
  decltype(Program::attributes_of) attributes_of;
  decltype(Program::content_of) content_of;
  decltype(Program::hidden_paths) hidden_paths;

 private:
  struct Real {
    std::optional<struct stat> status;
    std::string target;
    std::vector<std::string> places;          // real paths; a folder may have several
    bool is_mounted = false;                  // it or a folder above
    std::optional<std::string> content = {};  // in place of the real one
  };
  void amend(const std::string& path, Real& found) const;
  const Real& real(const std::string& path);
  std::vector<std::string> folders_behind(const std::string& path, const std::string& real_link);
  std::optional<MadeUpFile> made_up(const std::string& path) const;
  struct stat shown(mode_t mode, std::size_t size, ino_t number) const;

  const std::vector<std::string> roots_;
  const MakeUp make_up_;
  const Owner owner_;
  std::map<std::string, std::string> mounts_;
  std::map<std::string, MadeUpFile> added_;
  // Real files are taken not to change while a guest runs.
  std::map<std::string, Real> known_;
  std::map<std::pair<dev_t, ino_t>, ino_t> numbers_;  // in the order of use
  std::vector<std::weak_ptr<RealFile>> readers_;
};

}  // namespace guests::kernel
