// A bundle has images: what `docker save` writes, or an OCI image layout, each as a tar archive or
// as a folder. Errors everywhere: input::InputError.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "simnet/containers/images/limits.h"
#include "simnet/containers/images/tar_reader.h"
#include "system/input/input.h"

namespace images {

struct ListedImage {
  std::vector<std::string> names;
  std::string configuration;        // the JSON; its hash is the digest of the image
  std::vector<std::string> layers;  // members of the bundle, the lowest first
  std::string platform;             // such as "linux/amd64"
};

inline constexpr const char* kOwnPlatform = "linux/amd64";

class Bundle {
 public:
  static bool is_bundle_folder(const std::string& path);

  // Reads its manifests, and none of its layers.
  explicit Bundle(std::string path);

  const std::string& path() const { return path_; }
  const std::vector<ListedImage>& images() const { return images_; }

  // Call this before open(). A compressed archive cannot seek, so a plain copy goes into `folder`.
  void prepare(const std::string& folder, const Limits& limits);
  ByteSource open(const std::string& member) const;

 private:
  void scan_archive();
  std::string real_member(const std::string& member) const;
  std::optional<std::string> document(const std::string& member) const;
  input::Json parsed(const std::string& member);
  ListedImage listed(const std::string& configuration);
  void list_saved_images();
  void list_layout(const input::Json& index, const std::vector<std::string>& names, int depth);
  std::vector<std::string> names_in(const input::Json& descriptor) const;

  const std::string path_;
  const bool is_folder_;
  std::string plain_path_ = path_;
  bool is_compressed_ = false;
  // Of an archive, by their names.
  std::map<std::string, std::string> documents_;
  std::map<std::string, std::string> links_;
  std::size_t parsed_bytes_ = 0;
  std::vector<ListedImage> images_;
};

}  // namespace images
