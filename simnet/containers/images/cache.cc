#include "simnet/containers/images/cache.h"

#include <openssl/evp.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "system/crypto/sha256.h"
#include "system/text/text.h"

namespace images {
namespace {

namespace fs = std::filesystem;
using input::Json;

constexpr std::string_view kAlgorithm = "sha256:";
constexpr int kImageVersion = 1;  // of image.json; release 0.4.0 has written it without the member

std::string hash_of_text(const std::string& text) { return crypto::hex_of(crypto::sha256(text)); }

input::InputError cache_error(const fs::filesystem_error& error) {
  return input::InputError(
      fmt::format("the cache of images: {}: {}; DRAWPROOF_CACHE names another folder",
                  error.path1().string(), error.code().message()));
}

void write_json(const std::string& path, const Json& json) {
  std::ofstream file(path);
  file << json.dump();
  if (!file.flush()) {
    throw fs::filesystem_error("", path, {errno, std::generic_category()});
  }
}

// Null if it is missing or damaged.
Json json_in_file(const std::string& path) {
  std::ifstream file(path);
  const Json json = Json::parse(file, nullptr, false);
  return json.is_discarded() ? Json() : json;
}

// A path need not be UTF-8, so it is stored in hexadecimal.
Json json_of_attributes(const Attributes& attributes) {
  Json list = Json::array();
  for (const auto& [path, it] : attributes) {
    list.push_back({crypto::hex_of_bytes(path), it.user, it.group,
                    it.permissions ? Json(*it.permissions) : Json()});
  }
  return list;
}

// Those of processes that were killed.
void remove_old_work(const fs::path& work) {
  std::error_code ignored;
  for (const fs::directory_entry& entry : fs::directory_iterator(work, ignored)) {
    if (entry.last_write_time(ignored) + std::chrono::days(1) < fs::file_time_type::clock::now()) {
      fs::remove_all(entry.path(), ignored);
    }
  }
}

}  // namespace

std::string digest_of(const ListedImage& image) {
  return std::string(kAlgorithm) + hash_of_text(image.configuration);
}

WorkFolder::WorkFolder(const std::string& cache) : path_(cache + "/unfinished/XXXXXX") {
  remove_old_work(cache + "/unfinished");
  if (::mkdtemp(path_.data()) == nullptr) {
    throw cache_error(fs::filesystem_error("", cache, {errno, std::generic_category()}));
  }
}

WorkFolder::~WorkFolder() {
  std::error_code ignored;
  fs::remove_all(path_, ignored);
}

Cache::Cache(const std::string& folder, const Limits& limits) : limits_(limits) {
  try {
    for (const char* const part : {"images", "sources", "unfinished"}) {
      if (const fs::path path = fs::path(folder) / part; fs::create_directories(path)) {
        fs::permissions(path, fs::perms::owner_all);
      }
    }
    folder_ = fs::canonical(folder);
  } catch (const fs::filesystem_error& error) {
    throw cache_error(error);
  }
}

std::shared_ptr<const Image> Cache::find(const std::string& digest) const {
  if (!digest.starts_with(kAlgorithm) ||
      digest.find_first_not_of("0123456789abcdef", kAlgorithm.size()) != std::string::npos) {
    return nullptr;
  }
  const std::string folder = folder_ + "/images/" + digest.substr(kAlgorithm.size());
  const Json stored = json_in_file(folder + "/image.json");
  // A later release may be using its files, so it is not replaced like a damaged one.
  if (stored.contains("version") && stored.at("version").is_number() &&
      stored.at("version") > kImageVersion) {
    throw input::InputError(
        fmt::format("{}/image.json: version: expected {}, got {}. A later release of drawproof has "
                    "written it; DRAWPROOF_CACHE names another folder",
                    folder, kImageVersion, stored.at("version").dump()));
  }
  if (std::error_code error; !fs::is_directory(folder + "/files", error)) {
    return nullptr;
  }
  try {
    Image image{.digest = digest,
                .root = folder + "/files",
                .defaults = defaults_in(stored.at("configuration")),
                .attributes = {}};
    for (const Json& row : stored.at("attributes")) {
      image.attributes[crypto::bytes_of_hex(row.at(0).get<std::string>())] = {
          .user = row.at(1),
          .group = row.at(2),
          .permissions =
              row.at(3).is_null() ? std::nullopt : std::optional(row.at(3).get<unsigned>())};
    }
    return std::make_shared<Image>(std::move(image));
  } catch (const Json::exception&) {
    return nullptr;
  }
}

void Cache::apply_layer(FileTree& tree, ByteSource packed, const std::string& where,
                        const std::string& expected_digest) const {
  const std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> hash(EVP_MD_CTX_new(),
                                                                     EVP_MD_CTX_free);
  EVP_DigestInit_ex(hash.get(), EVP_sha256(), nullptr);
  const ByteSource plain = TarReader::decompressed(std::move(packed), where);
  const ByteSource hashed = [&](std::span<char> into) {
    const std::size_t count = plain(into);
    EVP_DigestUpdate(hash.get(), into.data(), count);
    return count;
  };
  tree.apply(*TarReader::of_bytes(hashed, where), where);
  constexpr std::size_t kLargestPadding_bytes = 16 << 20;
  std::vector<char> buffer(kBuffer_bytes);
  for (std::size_t padding = 0; const std::size_t count = hashed(buffer);) {
    if ((padding += count) > kLargestPadding_bytes) {
      throw input::InputError(where + ": expected at most 16 MiB after its last file");
    }
  }
  crypto::Digest digest{};
  EVP_DigestFinal_ex(hash.get(), digest.data(), nullptr);
  if (const std::string found = std::string(kAlgorithm) + crypto::hex_of(digest);
      found != expected_digest) {
    throw input::InputError(fmt::format("{} is damaged: expected the digest {}, got {}", where,
                                        expected_digest, found));
  }
}

std::shared_ptr<const Image> Cache::unpack(Bundle& bundle, const ListedImage& listed) const {
  const std::string digest = digest_of(listed);
  const Json configuration = input::parse_json(listed.configuration, bundle.path());
  try {
    defaults_in(configuration);
    const std::vector<std::string> digests = configuration.at("rootfs").at("diff_ids");
    if (digests.size() != listed.layers.size() || digests.size() > limits_.layers) {
      throw input::InputError(
          fmt::format("{}: expected at most {} layers, and a digest for each; got {} and {}",
                      bundle.path(), limits_.layers, listed.layers.size(), digests.size()));
    }
    const WorkFolder work(folder_);
    bundle.prepare(work.path(), limits_);
    for (const char* const part : {"/contents", "/image"}) {
      fs::create_directory(work.path() + part);
    }
    FileTree tree(work.path() + "/contents", limits_);
    for (std::size_t i = 0; i < digests.size(); ++i) {
      apply_layer(tree, bundle.open(listed.layers[i]),
                  fmt::format("{}: layer {}", bundle.path(), i + 1), digests[i]);
    }
    const Attributes attributes = tree.write(work.path() + "/image/files");
    write_json(work.path() + "/image/image.json", {{"version", kImageVersion},
                                                   {"configuration", configuration},
                                                   {"attributes", json_of_attributes(attributes)}});
    // Another process may have been faster, and may be using its files.
    if (const std::string place = folder_ + "/images/" + digest.substr(kAlgorithm.size());
        !find(digest)) {
      std::error_code lost_race;
      fs::rename(place, work.path() + "/damaged", lost_race);
      fs::rename(work.path() + "/image", place, lost_race);
    }
  } catch (const Json::exception& error) {
    throw input::InputError(bundle.path() +
                            ": expected the configuration of an image: " + error.what());
  } catch (const fs::filesystem_error& error) {
    throw cache_error(error);
  }
  std::shared_ptr<const Image> image = find(digest);
  if (!image) {
    throw input::InputError(folder_ + ": the image " + digest + " cannot be put there");
  }
  return image;
}

Json Cache::noted(const std::string& key) const {
  return json_in_file(folder_ + "/sources/" + hash_of_text(key) + ".json");
}

void Cache::note(const std::string& key, const Json& value) const {
  try {
    const WorkFolder work(folder_);
    write_json(work.path() + "/note", value);
    fs::rename(work.path() + "/note", folder_ + "/sources/" + hash_of_text(key) + ".json");
  } catch (const fs::filesystem_error& error) {
    throw cache_error(error);
  }
}

}  // namespace images
