#include "simnet/containers/images/store.h"

#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "simnet/containers/images/engine.h"
#include "simnet/containers/images/image_name.h"
#include "system/text/text.h"

namespace images {
namespace {

bool is_archive_name(const std::string& path) {
  return path.ends_with(".tar") || path.ends_with(".tar.gz") || path.ends_with(".tgz") ||
         path.ends_with(".tar.zst");
}

// It changes whenever the file does.
std::string key_of_archive(const std::string& path) {
  struct stat it{};
  ::stat(path.c_str(), &it);
  return fmt::format("archive {} {} {} {} {}.{}", std::filesystem::absolute(path).string(),
                     it.st_dev, it.st_ino, it.st_size, it.st_ctim.tv_sec, it.st_ctim.tv_nsec);
}

[[noreturn]] void refuse_platform(const std::string& source, const std::string& name,
                                  const std::string& platform) {
  throw input::InputError(
      fmt::format("{}: {} is for {}; expected {}. Pull or build it with --platform {}", source,
                  name, platform, kOwnPlatform, kOwnPlatform));
}

}  // namespace

Cache& Store::cache() { return cache_ ? *cache_ : cache_.emplace(options_.cache, options_.limits); }

void Store::list_places() {
  namespace fs = std::filesystem;
  for (const std::string& place : options_.places) {
    std::error_code error;
    if (!fs::is_directory(place, error) || Bundle::is_bundle_folder(place)) {
      list_bundle(place, place);
      continue;
    }
    std::set<std::string> bundles;
    for (const fs::directory_entry& entry : fs::directory_iterator(place, error)) {
      if (entry.is_directory(error) ? Bundle::is_bundle_folder(entry.path())
                                    : is_archive_name(entry.path())) {
        bundles.insert(entry.path());
      }
    }
    for (const std::string& bundle : bundles) {
      list_bundle(bundle, place);
    }
  }
}

// To list a compressed archive is to read all of it, so the cache notes what it has.
void Store::list_bundle(const std::string& path, const std::string& place) {
  const bool is_archive = !std::filesystem::is_directory(path);
  const std::string key = key_of_archive(path);
  input::Json rows = is_archive ? cache().noted(key) : input::Json();
  if (!rows.is_array()) {
    rows = input::Json::array();
    const Bundle bundle(path);
    for (const ListedImage& image : bundle.images()) {
      if (!image.platform.empty()) {
        rows.push_back(
            {{"names", image.names}, {"digest", digest_of(image)}, {"platform", image.platform}});
      }
    }
    if (is_archive) {
      cache().note(key, rows);
    }
  }
  for (const input::Json& row : rows) {
    entries_.push_back({.place = place,
                        .bundle = path,
                        .names = row.at("names"),
                        .digest = row.at("digest"),
                        .platform = row.at("platform")});
  }
}

std::shared_ptr<const Image> Store::unpack(Bundle& bundle, const std::string& digest,
                                           const std::string& name) {
  const auto listed = std::ranges::find(bundle.images(), digest, digest_of);
  if (listed == bundle.images().end()) {
    throw input::InputError(bundle.path() + ": it has changed while it was read");
  }
  if (options_.before_unpacking) {
    options_.before_unpacking(name);
  }
  return cache().unpack(bundle, *listed);
}

// An image that was pulled by its digest is saved without a name, so that of the file counts too.
std::optional<FoundImage> Store::find_in_bundles(const std::string& name) {
  std::vector<Entry> named;
  std::ranges::copy_if(entries_, std::back_inserter(named), [&](const Entry& entry) {
    return std::ranges::any_of(entry.names, std::bind_front(is_same_image, name)) ||
           (name.find('@') != std::string::npos &&
            std::filesystem::path(entry.bundle).filename() == file_name_for(name));
  });
  if (named.empty()) {
    return std::nullopt;
  }
  const auto found = std::ranges::find(named, kOwnPlatform, &Entry::platform);
  if (found == named.end()) {
    refuse_platform(named.front().bundle, name, named.front().platform);
  }
  for (const Entry& other : named) {
    if (other.place == found->place && other.platform == kOwnPlatform &&
        other.digest != found->digest) {
      throw input::InputError(
          fmt::format("{} and {} have different images with the name {}; expected only one",
                      found->bundle, other.bundle, name));
    }
  }
  std::shared_ptr<const Image> image = cache().find(found->digest);
  if (!image) {
    Bundle bundle(found->bundle);
    image = unpack(bundle, found->digest, name);
  }
  return FoundImage{.name = name, .source = found->bundle, .image = image};
}

// An engine's id is not always the digest of the configuration.
std::optional<FoundImage> Store::find_in_engines(const std::string& name) {
  for (const std::string& engine : options_.engines) {
    const std::optional<std::string> id = id_in_engine(engine, name);
    if (!id) {
      continue;
    }
    const input::Json digest = cache().noted("engine " + *id);
    std::shared_ptr<const Image> image = digest.is_string() ? cache().find(digest) : nullptr;
    if (!image) {
      const WorkFolder work(cache().folder());
      save_from_engine(engine, name, work.path() + "/saved.tar");
      Bundle bundle(work.path() + "/saved.tar");
      const auto own = std::ranges::find(bundle.images(), kOwnPlatform, &ListedImage::platform);
      if (own == bundle.images().end()) {
        refuse_platform(engine, name,
                        bundle.images().empty() ? "nothing" : bundle.images().back().platform);
      }
      image = cache().find(digest_of(*own));
      image = image ? image : unpack(bundle, digest_of(*own), name);
      cache().note("engine " + *id, image->digest);
    }
    return FoundImage{.name = name, .source = engine, .image = image};
  }
  return std::nullopt;
}

std::optional<FoundImage> Store::find(const std::vector<std::string>& names) {
  if (!std::exchange(has_listed_, true)) {
    list_places();
  }
  const auto [known, is_new] = known_.try_emplace(names.front());
  std::optional<FoundImage>& found = known->second;
  for (const auto look : {&Store::find_in_bundles, &Store::find_in_engines}) {
    for (std::size_t i = 0; is_new && !found && i < names.size(); ++i) {
      found = (this->*look)(names[i]);
    }
  }
  return found;
}

std::shared_ptr<const Image> Store::find_unpacked(const std::string& digest) {
  std::error_code error;
  return std::filesystem::is_directory(options_.cache, error) ? cache().find(digest) : nullptr;
}

}  // namespace images
