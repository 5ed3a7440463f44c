// The files of an image, as its layers change them one after the other (OCI Image Format
// Specification, "Image Layer Filesystem Changeset").
//
// No path or link of a layer is ever given to the real file system while layers are applied. Names
// are resolved in memory, within the image's root, and contents go to numbered files. write() then
// makes a tree in which every folder above a name is a real folder. So nothing can be written
// outside of it.
//
// Limits: devices, named pipes and extended attributes are left out.
// Errors everywhere: input::InputError; std::filesystem::filesystem_error.
#pragma once

#include <map>
#include <string>

#include "simnet/containers/images/limits.h"
#include "simnet/containers/images/tar_reader.h"
#include "simnet/guests/program.h"

namespace images {

// By path. It has only the files that are not root's, or whose permissions the real file lacks.
using Attributes = std::map<std::string, guests::FileAttributes>;

class FileTree {
 public:
  // `contents`: an empty folder.
  FileTree(std::string contents, const Limits& limits);

  // `where`: names the layer in errors.
  void apply(TarReader& layer, const std::string& where);
  // `root`: does not exist yet, and is on the file system of `contents`. All belongs to this user.
  Attributes write(const std::string& root) const;

 private:
  struct File {
    TarEntry entry;  // without its path; a hard link is a copy of its target
    std::size_t content = 0;
    std::size_t layer = 0;  // the latest that has named it, or something below it
  };

  std::string place_of(const std::string& written, bool makes_folders);
  void add(TarReader& layer, TarEntry entry);
  void remove_below(const std::string& path, bool spares_own_layer);
  std::size_t store_content(TarReader& layer, const TarEntry& entry);
  std::string content_path(std::size_t number) const;
  [[noreturn]] void refuse(const std::string& path, const std::string& expected) const;

  const std::string contents_;
  const Limits limits_;
  std::map<std::string, File> files_;  // by absolute path; the root is not among them
  std::string where_;
  std::size_t layers_ = 0;
  std::size_t entries_ = 0;
  std::uint64_t bytes_ = 0;
};

}  // namespace images
