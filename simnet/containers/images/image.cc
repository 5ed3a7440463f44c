#include "simnet/containers/images/image.h"

#include "simnet/guests/disk_names.h"

namespace images {
namespace {

// Engines write null for what is not set.
template <class Member>
void take_member(const input::Json& object, const char* name, Member& into) {
  if (object.contains(name) && !object.at(name).is_null()) {
    object.at(name).get_to(into);
  }
}

}  // namespace

Defaults defaults_in(const input::Json& configuration) {
  const input::Json given = configuration.value("config", input::Json());
  Defaults defaults;
  take_member(given, "Entrypoint", defaults.entrypoint);
  take_member(given, "Cmd", defaults.command);
  take_member(given, "Env", defaults.environment);
  take_member(given, "WorkingDir", defaults.working_folder);
  take_member(given, "User", defaults.user);
  take_member(given, "StopSignal", defaults.stop_signal);
  std::map<std::string, input::Json> volumes;
  take_member(given, "Volumes", volumes);
  for (const auto& [path, nothing] : volumes) {
    defaults.volumes.push_back(path);
  }
  const input::Json health =
      given.contains("Healthcheck") ? given.at("Healthcheck") : input::Json();
  take_member(health, "Test", defaults.health.test);
  for (const auto& [name, time] : {std::pair("Interval", &defaults.health.interval),
                                   {"StartInterval", &defaults.health.start_interval},
                                   {"Timeout", &defaults.health.timeout}}) {
    std::int64_t count_ns = 0;
    take_member(health, name, count_ns);
    constexpr std::chrono::nanoseconds kLongest = std::chrono::hours(12);
    *time = std::clamp(std::chrono::nanoseconds(count_ns), {}, kLongest);
  }
  return defaults;
}

std::optional<guests::FileAttributes> Image::attributes_of(const std::string& real_path) const {
  if (!guests::is_within(real_path, root)) {
    return std::nullopt;
  }
  const auto found = attributes.find(real_path.substr(root.size()));
  return found == attributes.end() ? guests::FileAttributes() : found->second;
}

}  // namespace images
