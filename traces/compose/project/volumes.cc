#include "traces/compose/project/volumes.h"

#include <algorithm>
#include <filesystem>

#include "simnet/guests/disk_names.h"
#include "system/text/text.h"
#include "traces/compose/project/entries.h"
#include "traces/compose/project/service_files.h"

namespace compose {
namespace {

// They begin the names in Service::sources.
constexpr std::string_view kOfVolume = "volume ";
constexpr std::string_view kOfFolder = "folder ";

// Empty: its image has no folder there.
std::string folder_in_image(const Service& service, const std::string& path) {
  const std::string real = find_real(service.image_roots, {}, path).real;
  std::error_code error;
  return std::filesystem::is_directory(real, error) ? real : "";
}

// An engine mounts at the end of a link, such as at /run for /var/run.
std::string mount_point(const Service& service, const std::string& target) {
  std::string path = service.image ? find_real(service.image_roots, {}, target).path : target;
  return path == "/" ? target : path;
}

void add_bind_mount(const Value& item, const VolumeEntry& entry, Service& service) {
  std::error_code error;
  const std::string source = std::filesystem::weakly_canonical(
      std::filesystem::absolute(item.path(entry.source), error), error);
  const bool is_missing = !std::filesystem::exists(source, error) && !error && entry.may_be_missing;
  service.program.mounts[entry.target] = is_missing ? "" : item.real_path(entry.source);
  service.sources[entry.target] =
      std::string(kOfFolder) + source.substr(0, source.find_last_not_of('/') + 1);
  if (is_missing) {
    item.reading.project.add_note(entry.source + " does not exist, so it is an empty folder");
  }
}

// The folder that the local driver mounts, as with `o: bind`. Empty: it is an ordinary volume.
std::string bound_folder_of(const Value& volume) {
  const Value options = volume["driver_opts"];
  if (!options.is_map() || volume["driver"].text_or("local") != "local") {
    return {};
  }
  const Words flags = split_at(',', options["o"].text_or(""));
  const bool binds = std::ranges::count(flags, "bind") + std::ranges::count(flags, "rbind") > 0;
  return binds ? options["device"].text_or("") : "";
}

void add_volume(const Value& item, const VolumeEntry& entry, const Value& declared,
                Service& service) {
  service.program.mounts[entry.target] =
      entry.copies_image ? folder_in_image(service, entry.target) : "";
  if (entry.source.empty()) {
    return;
  }
  if (std::ranges::count(declared.members(), entry.source, &Value::key) == 0) {
    item.fail(entry.source + " is not among the volumes at the top; a path begins with ./");
  }
  const std::string below = entry.subpath.empty() ? "" : item.guest_path("/" + entry.subpath);
  if (const std::string folder = bound_folder_of(declared[entry.source]); !folder.empty()) {
    const std::string of_image = service.program.mounts[entry.target];
    add_bind_mount(
        declared[entry.source]["driver_opts"]["device"],
        {.source = folder + below, .target = entry.target, .subpath = {}, .may_be_missing = true},
        service);
    // Unlike a bind mount, an empty volume gets the files of the image.
    std::string& real = service.program.mounts[entry.target];
    if (std::error_code error; real.empty() || std::filesystem::is_empty(real, error)) {
      real = of_image;
    }
    return;
  }
  service.sources[entry.target] =
      std::string(kOfVolume) + entry.source + (below == "/" ? "" : below);
  for (const char* const key : {"external", "driver_opts"}) {
    if (const Value given = declared[entry.source][key]; given && given.node.text != "false") {
      given.refuse(fmt::format("the volume {} would be a new, ordinary one", entry.source));
    }
  }
}

void add_mount(const Value& item, const Value& declared, Service& service) {
  VolumeEntry entry = volume_entry(item);
  entry.target = mount_point(service, entry.target);
  service.sources.erase(entry.target);
  service.program.read_only_mounts.erase(entry.target);
  if (entry.is_read_only) {
    service.program.read_only_mounts.insert(entry.target);
  }
  if (entry.type == VolumeEntry::Type::bind) {
    add_bind_mount(item, entry, service);
  } else if (entry.type == VolumeEntry::Type::volume) {
    add_volume(item, entry, declared, service);
  } else {
    service.program.mounts[entry.target].clear();
    service.program.memory_folders.insert(entry.target);
  }
}

// Such a volume shows the image's files even below a bind mount. Elsewhere they show anyway.
void add_volumes_of_image(Service& service) {
  Mounts& mounts = service.program.mounts;
  for (const std::string& written : service.defaults().volumes) {
    const std::string target = mount_point(service, "/" + written);
    const auto hides_it = [&](const auto& mount) { return guests::is_within(target, mount.first); };
    if (std::ranges::any_of(mounts, hides_it) || folder_in_image(service, target).empty()) {
      mounts.try_emplace(target, folder_in_image(service, target));
    }
  }
}

bool overlap(const std::string& a, const std::string& b) {
  return guests::is_within(a, b) || guests::is_within(b, a);
}

}  // namespace

void read_volumes(const Value& keys, const Value& declared, Service& service) {
  for (const Value& item : keys["volumes"].items()) {
    keys.reading.attempt([&] { add_mount(item, declared, service); });
  }
  for (const Value& item : keys["tmpfs"].items()) {
    const std::string text = item.text();
    service.program.memory_folders.insert(
        mount_point(service, item.guest_path(text.substr(0, text.find(':')))));
    if (text.find(':') != std::string::npos) {
      keys.reading.ignored.insert("the options of tmpfs");
    }
  }
  add_volumes_of_image(service);
  if (keys["read_only"].is_true()) {
    service.program.read_only_mounts.insert("/");
    for (const std::string& written : service.defaults().volumes) {  // these stay writable
      const std::string target = mount_point(service, "/" + written);
      service.program.mounts.try_emplace(target, folder_in_image(service, target));
    }
  }
}

// A volume gets its first files from the first service whose image has some.
void share_volumes(Project& project) {
  std::vector<std::string> of_machines;
  Values first_files;
  for (const Service& service : project.services) {
    for (const auto& [target, source] : service.sources) {
      of_machines.insert(of_machines.end(), service.machines.size(), source);
      std::error_code error;
      if (const std::string& real = service.program.mounts.at(target);
          source.starts_with(kOfVolume) && !real.empty() &&
          (!first_files.contains(source) ||
           std::filesystem::is_empty(first_files[source], error))) {
        first_files[source] = real;
      }
    }
  }
  for (Service& service : project.services) {
    for (const auto& [target, source] : service.sources) {
      if (std::ranges::count_if(of_machines, std::bind_front(overlap, source)) > 1) {
        service.program.shared_mounts[target] = source;
      }
      if (first_files.contains(source)) {
        service.program.mounts[target] = first_files.at(source);
      }
    }
  }
}

}  // namespace compose
