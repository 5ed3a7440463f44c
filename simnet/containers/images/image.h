// An image that is unpacked in the cache.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "simnet/containers/images/file_tree.h"
#include "system/input/input.h"

namespace images {

// What its Dockerfile has set.
struct Defaults {
  struct Health {
    std::vector<std::string> test;  // as in Compose, with CMD or CMD-SHELL first
    // Each is zero if it is not set.
    std::chrono::nanoseconds interval{};
    std::chrono::nanoseconds start_interval{};
    std::chrono::nanoseconds timeout{};
  };

  std::vector<std::string> entrypoint;
  std::vector<std::string> command;
  std::vector<std::string> environment;
  std::string working_folder;
  std::string user;
  std::string stop_signal;
  std::vector<std::string> volumes;
  Health health;
};

// `configuration`: the whole document. Errors: input::Json::exception.
Defaults defaults_in(const input::Json& configuration);

struct Image {
  // For guests::Program::attributes_of. Null: the file is not of this image.
  std::optional<guests::FileAttributes> attributes_of(const std::string& real_path) const;

  std::string digest;  // of its configuration, which engines show as its id: "sha256:..."
  std::string root;    // a real folder
  Defaults defaults;
  Attributes attributes;
};

}  // namespace images
