// The folder in which images are unpacked, each once:
//
//   images/HEX/files       the files of the image whose digest is sha256:HEX
//   images/HEX/image.json  its version, its configuration, and the owners and modes of its files
//   sources/HEX.json       which images an archive or an id of an engine has given
//   unfinished/            what is being unpacked
//
// An image appears there whole or not at all, so several processes may use one cache. Anything in
// it may be deleted while none runs. Errors everywhere: input::InputError.
#pragma once

#include <memory>

#include "simnet/containers/images/bundle.h"
#include "simnet/containers/images/image.h"

namespace images {

std::string digest_of(const ListedImage& image);

// A new folder in the cache, which is removed with all that it has.
class WorkFolder {
 public:
  explicit WorkFolder(const std::string& cache);
  ~WorkFolder();
  WorkFolder(const WorkFolder&) = delete;
  WorkFolder& operator=(const WorkFolder&) = delete;

  const std::string& path() const { return path_; }

 private:
  std::string path_;
};

class Cache {
 public:
  // Makes the folder, so that only this user can read it.
  Cache(const std::string& folder, const Limits& limits);

  const std::string& folder() const { return folder_; }
  // Null: it is not there.
  std::shared_ptr<const Image> find(const std::string& digest) const;
  // Checks each layer against the hash that the configuration has for it.
  std::shared_ptr<const Image> unpack(Bundle& bundle, const ListedImage& listed) const;

  // Null: nothing is noted under this key.
  input::Json noted(const std::string& key) const;
  void note(const std::string& key, const input::Json& value) const;

 private:
  void apply_layer(FileTree& tree, ByteSource packed, const std::string& where,
                   const std::string& expected_digest) const;

  std::string folder_;
  const Limits limits_;
};

}  // namespace images
