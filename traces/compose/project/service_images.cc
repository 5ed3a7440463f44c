#include "traces/compose/project/service_images.h"

#include <filesystem>

#include "simnet/containers/images/image_name.h"
#include "system/text/text.h"
#include "traces/compose/project/container.h"
#include "traces/compose/project/loader.h"
#include "traces/terminal/words.h"

namespace compose {
namespace {

std::string cache_folder(const Variables::Lookup& outside, const std::string& usual_folder) {
  for (const auto& [name, below] : {std::pair("DRAWPROOF_CACHE", ""),
                                    {"XDG_CACHE_HOME", "/drawproof"},
                                    {"HOME", "/.cache/drawproof"}}) {
    if (const std::string folder = outside(name).value_or(""); !folder.empty()) {
      return folder + below;
    }
  }
  return usual_folder + "/cache";
}

images::StoreOptions store_options(const Value& places, const Variables::Lookup& outside,
                                   const std::string& usual_folder) {
  images::StoreOptions options{
      .cache = cache_folder(outside, usual_folder),
      .places = split_at(':', outside("DRAWPROOF_IMAGES").value_or("")),
      .engines = split_at(
          ',', outside("DRAWPROOF_ENGINES").value_or(outside("PATH") ? "docker,podman" : "none"))};
  std::erase(options.engines, "none");
  std::erase(options.places, "");
  for (const Value& item : places.items()) {
    options.places.push_back(item.real_path(item.text()));
  }
  if (std::error_code error; std::filesystem::is_directory(usual_folder, error)) {
    options.places.push_back(usual_folder);
  }
  options.before_unpacking = [](const std::string& name) {
    traces::say(stderr, "drawproof: unpacking the image {}, which is done once\n", name);
  };
  return options;
}

}  // namespace

ServiceImages::ServiceImages(const Value& places, const Variables::Lookup& outside,
                             const ReadOptions& options)
    : reading_(places.reading),
      options_(options),
      usual_folder_(
          std::filesystem::path(reading_.project.file).replace_filename("drawproof-images")),
      store_(store_options(places, outside, usual_folder_)) {}

// Older versions of Compose, and Podman's, join the names with "_".
Words ServiceImages::names_of(const Value& keys) const {
  Words names{keys["image"].text_or("")};
  if (!keys["image"]) {
    const std::string project = reading_.variables.find("COMPOSE_PROJECT_NAME").value_or("");
    names = {project + "-" + keys.key, project + "_" + keys.key};
  }
  if (!images::is_valid_name(names.front())) {
    keys.fail("expected the name of an image, such as postgres:17, got \"" + names.front() + "\"");
  }
  return names;
}

std::string ServiceImages::advice_for(const Value& keys, const std::string& name) const {
  using commands::quoted;
  const Project& project = reading_.project;
  std::string command = "docker pull --platform linux/amd64 " + name;
  if (keys["build"]) {
    command = "docker compose -f " + quoted(project.file);
    for (const std::string& file : project.more_files) {
      // Docker would refuse our own file, whose services have no image.
      command += std::filesystem::path(file).filename() == kOwnFile ? "" : " -f " + quoted(file);
    }
    command += " build " + keys.key;
  }
  return fmt::format("{} && mkdir -p {} && docker save -o {} {}", command, quoted(usual_folder_),
                     quoted(usual_folder_ + "/" + images::file_name_for(name)), name);
}

bool ServiceImages::find(const Value& keys, Service& service) {
  Words names;
  try {
    names = names_of(keys);
  } catch (const faults::InputError&) {
    if (!has_run_without_image(service) || !names_program(keys)) {
      throw;
    }
    return true;
  }
  std::optional<images::FoundImage> found = store_.find(names);
  if (const auto digest = options_.image_digests.find(service.name);
      !found && digest != options_.image_digests.end()) {
    found = {.name = names.front(),
             .source = "the cache",
             .image = store_.find_unpacked(digest->second)};
  }
  if (found && found->image) {
    constexpr std::size_t kShown_bytes = 19;  // as engines show an id
    service.image = found->image;
    service.image_name = found->name;
    reading_.project.add_note(fmt::format("the image {} is {}, from {}", found->name,
                                          found->image->digest.substr(0, kShown_bytes),
                                          found->source));
    return true;
  }
  if (has_run_without_image(service) && names_program(keys)) {
    reading_.project.add_note(
        fmt::format("the image {} is missing, so {} runs on the files of this machine, as when the "
                    "trace was made",
                    names.front(), service.name));
    return true;
  }
  MissingImage& missing = reading_.project.missing_images[names.front()];
  missing.command = missing.command.empty() ? advice_for(keys, names.front()) : missing.command;
  missing.services.push_back(service.name);
  return false;
}

void share_attributes(Project& project) {
  std::vector<std::shared_ptr<const images::Image>> all;
  for (const Service& service : project.services) {
    if (service.image && std::ranges::count(all, service.image) == 0) {
      all.push_back(service.image);
    }
  }
  const auto attributes_of = [all](const std::string& real_path) {
    std::optional<guests::FileAttributes> found;
    for (const auto& image : all) {
      found = found ? found : image->attributes_of(real_path);
    }
    return found;
  };
  for (Service& service : project.services) {
    if (!all.empty()) {
      service.program.attributes_of = attributes_of;
    }
  }
}

}  // namespace compose
