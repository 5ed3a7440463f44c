// Finds images by their names, first in archives and then in engines, and unpacks each once.
// Errors everywhere: input::InputError.
#pragma once

#include <functional>
#include <optional>

#include "simnet/containers/images/cache.h"

namespace images {

struct StoreOptions {
  std::string cache;                 // a folder; it is made only when an image is found
  std::vector<std::string> places;   // bundles (bundle.h), and folders with bundles
  std::vector<std::string> engines;  // programs
  std::function<void(const std::string& name)> before_unpacking = {};  // may be empty
  Limits limits = {};
};

struct FoundImage {
  std::string name;
  std::string source;  // a bundle or an engine
  std::shared_ptr<const Image> image = {};
};

class Store {
 public:
  explicit Store(StoreOptions options) : options_(std::move(options)) {}

  // The first of the names that is there. Null: none is. REQUIRES: is_valid_name() of each.
  std::optional<FoundImage> find(const std::vector<std::string>& names);
  // Null: it is not in the cache.
  std::shared_ptr<const Image> find_unpacked(const std::string& digest);

 private:
  struct Entry {
    std::string place;
    std::string bundle;
    std::vector<std::string> names;
    std::string digest;
    std::string platform;
  };

  Cache& cache();
  void list_places();
  void list_bundle(const std::string& path, const std::string& place);
  std::optional<FoundImage> find_in_bundles(const std::string& name);
  std::optional<FoundImage> find_in_engines(const std::string& name);
  std::shared_ptr<const Image> unpack(Bundle& bundle, const std::string& digest,
                                      const std::string& name);

  const StoreOptions options_;
  std::optional<Cache> cache_;
  bool has_listed_ = false;
  std::vector<Entry> entries_;
  std::map<std::string, std::optional<FoundImage>> known_;  // by name
};

}  // namespace images
