#include "simnet/containers/images/bundle.h"

#include <filesystem>
#include <fstream>

#include "system/text/text.h"

namespace images {
namespace {

namespace fs = std::filesystem;
using input::Json;

constexpr const char* kOfDocker = "manifest.json";
constexpr const char* kOfLayout = "index.json";

std::string normal_member(const fs::path& member) {
  return (fs::path("/") / member).lexically_normal().relative_path();
}

std::string blob_of(const Json& descriptor) {
  std::string digest = descriptor.at("digest");
  std::ranges::replace(digest, ':', '/');
  return "blobs/" + digest;
}

std::string platform_in(const Json& object) {
  return object.value("os", "linux") + "/" + object.value("architecture", "amd64");
}

constexpr std::size_t kAllDocuments_bytes = 64 << 20;

std::string whole_entry(TarReader& reader, std::string beginning, std::size_t size) {
  std::size_t done = beginning.size();
  beginning.resize(size);
  for (std::size_t count = 1; done < size && count > 0; done += count) {
    count = reader.read(std::span(beginning).subspan(done));
  }
  return beginning;
}

}  // namespace

bool Bundle::is_bundle_folder(const std::string& path) {
  std::error_code error;
  return fs::exists(fs::path(path) / "oci-layout", error) ||
         fs::exists(fs::path(path) / kOfDocker, error);
}

Bundle::Bundle(std::string path) : path_(std::move(path)), is_folder_(fs::is_directory(path_)) {
  if (!is_folder_) {
    scan_archive();
  }
  if (!document(kOfDocker) && !document(kOfLayout)) {
    throw input::InputError(
        path_ +
        ": expected what `docker save` writes, or an OCI layout; it has neither "
        "manifest.json nor index.json");
  }
  try {
    if (document(kOfLayout)) {
      list_layout(parsed(kOfLayout), {}, 0);
    }
    if (document(kOfDocker)) {
      list_saved_images();
    }
  } catch (const Json::exception& error) {
    throw input::InputError(path_ + ": expected the manifest of an image: " + error.what());
  }
}

void Bundle::scan_archive() {
  constexpr std::size_t kMostMembers = 100'000;
  constexpr std::uint64_t kImagesOfArchive = 4;
  const std::unique_ptr<TarReader> reader = TarReader::of_file(path_);
  std::size_t kept_bytes = 0;
  std::size_t members = 0;
  std::uint64_t all_bytes = 0;
  while (const std::optional<TarEntry> entry = reader->next()) {
    const std::string member = normal_member(entry->path);
    if (entry->kind == TarEntry::Kind::symbolic_link) {
      links_[member] = normal_member(fs::path(member).parent_path() / entry->target);
    } else if (entry->kind == TarEntry::Kind::hard_link) {
      links_[member] = normal_member(entry->target);
    } else if (std::string first(1, '\0'); entry->size <= kLargestDocument_bytes &&
                                           reader->read(first) == 1 &&
                                           first.find_first_of("{[ \n\xEF") == 0) {
      kept_bytes += entry->size;
      documents_[member] = whole_entry(*reader, first, entry->size);
    }
    if (kept_bytes > kAllDocuments_bytes || ++members > kMostMembers ||
        entry->size > Limits().unpacked_bytes ||
        (all_bytes += entry->size) > kImagesOfArchive * Limits().unpacked_bytes) {
      throw input::InputError(
          path_ +
          ": expected at most 100,000 members, 16 GiB in one of them, 64 GiB in all, and "
          "64 MiB of manifests");
    }
  }
  is_compressed_ = reader->is_compressed();
}

// `docker save` stores a layer once, and links to it from other images.
std::string Bundle::real_member(const std::string& member) const {
  const auto link = links_.find(normal_member(member));
  return link == links_.end() ? normal_member(member) : link->second;
}

std::optional<std::string> Bundle::document(const std::string& member) const {
  if (!is_folder_) {
    const auto found = documents_.find(real_member(member));
    return found == documents_.end() ? std::nullopt : std::optional(found->second);
  }
  const fs::path file = fs::path(path_) / real_member(member);
  if (std::error_code error; !fs::is_regular_file(file, error)) {
    return std::nullopt;
  }
  return input::read_text_file(file, kLargestDocument_bytes);
}

// Many manifests may name one large document, so each reading counts.
Json Bundle::parsed(const std::string& member) {
  const std::optional<std::string> text = document(member);
  if (!text) {
    throw input::InputError(path_ + ": expected JSON of at most 4 MiB in its member " + member);
  }
  parsed_bytes_ += text->size();
  if (parsed_bytes_ > kAllDocuments_bytes) {
    throw input::InputError(path_ + ": expected at most 64 MiB of manifests and configurations");
  }
  return input::parse_json(*text, path_ + ": " + member);
}

ListedImage Bundle::listed(const std::string& configuration) {
  const std::string platform = platform_in(parsed(configuration));
  return {.names = {},
          .configuration = document(configuration).value_or(""),
          .layers = {},
          .platform = platform};
}

void Bundle::list_saved_images() {
  for (const Json& manifest : parsed(kOfDocker)) {
    ListedImage image = listed(manifest.at("Config"));
    manifest.at("Layers").get_to(image.layers);
    if (const Json tags = manifest.value("RepoTags", Json()); !tags.is_null()) {
      tags.get_to(image.names);
    }
    images_.push_back(std::move(image));
  }
}

// Many tools note only a tag, and leave the repository to the name of the layout.
std::vector<std::string> Bundle::names_in(const Json& descriptor) const {
  std::vector<std::string> names{"@" + descriptor.at("digest").get<std::string>()};
  const Json notes = descriptor.value("annotations", Json::object());
  if (notes.contains("io.containerd.image.name")) {
    names.push_back(notes.at("io.containerd.image.name"));
  } else if (const std::string name = notes.value("org.opencontainers.image.ref.name", "");
             !name.empty()) {
    const std::string file = (fs::path(path_) / "").parent_path().filename();
    const std::string repository = file.substr(0, is_folder_ ? file.size() : file.rfind(".t"));
    const bool is_tag = name.find_first_of(":/") == std::string::npos && name != repository;
    names.push_back(is_tag ? repository + ":" + name : name);
  }
  return names;
}

// An index may name platforms whose blobs were not saved.
void Bundle::list_layout(const Json& index, const std::vector<std::string>& names, int depth) {
  constexpr int kDeepest = 2;
  constexpr std::size_t kMostManifests = 256;
  const Json& descriptors = index.at("manifests");
  if (depth > kDeepest || descriptors.size() > kMostManifests ||
      images_.size() > kMostManifests * kMostManifests / 16) {
    throw input::InputError(path_ +
                            ": expected at most 256 manifests in an index, 3 levels of "
                            "indexes, and 4,096 images");
  }
  for (const Json& descriptor : descriptors) {
    std::vector<std::string> own = names_in(descriptor);
    own.insert(own.end(), names.begin(), names.end());
    const std::string platform = platform_in(descriptor.value("platform", Json::object()));
    if (platform != kOwnPlatform || (depth > 0 && !document(blob_of(descriptor)))) {
      images_.push_back({.names = own,
                         .configuration = {},
                         .layers = {},
                         .platform = platform == kOwnPlatform ? "other platforms" : platform});
      continue;
    }
    const Json manifest = parsed(blob_of(descriptor));
    if (manifest.contains("manifests")) {
      images_.emplace_back();  // so that empty indexes count towards the limit
      list_layout(manifest, own, depth + 1);
      continue;
    }
    ListedImage image = listed(blob_of(manifest.at("config")));
    image.names = own;
    for (const Json& layer : manifest.at("layers")) {
      image.layers.push_back(blob_of(layer));
    }
    images_.push_back(std::move(image));
  }
}

void Bundle::prepare(const std::string& folder, const Limits& limits) {
  if (!is_compressed_) {
    return;
  }
  plain_path_ = folder + "/plain.tar";
  const ByteSource source = TarReader::decompressed(bytes_of_file(path_), path_);
  std::ofstream plain(plain_path_, std::ios::binary);
  std::vector<char> buffer(kBuffer_bytes);
  for (std::uint64_t all = 0; const std::size_t count = source(buffer);) {
    if ((all += count) > limits.unpacked_bytes) {
      throw input::InputError(fmt::format("{}: expected at most {} MiB without its compression",
                                          path_, limits.unpacked_bytes >> 20U));
    }
    plain.write(buffer.data(), static_cast<std::streamsize>(count));
  }
  if (!plain.flush()) {
    throw input::InputError(plain_path_ + ": it cannot be written; is the disk full?");
  }
}

ByteSource Bundle::open(const std::string& member) const {
  const std::string wanted = real_member(member);
  if (is_folder_) {
    if (std::error_code error; fs::is_regular_file(fs::path(path_) / wanted, error)) {
      return bytes_of_file(fs::path(path_) / wanted);
    }
  } else {
    const std::shared_ptr<TarReader> reader = TarReader::of_file(plain_path_);
    while (const std::optional<TarEntry> entry = reader->next()) {
      if (normal_member(entry->path) == wanted) {
        return [reader](std::span<char> into) { return reader->read(into); };
      }
    }
  }
  throw input::InputError(path_ + ": expected the layer " + member + ", which its manifest names");
}

}  // namespace images
