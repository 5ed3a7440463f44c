#include "traces/compose/project/test_commands.h"

#include <array>
#include <filesystem>

#include "traces/compose/project/service_files.h"

namespace compose {
namespace {

// In the order of TestCommand::Kind.
constexpr std::array kCommandPrefixes{
    "first_",   "parallel_driver_", "serial_driver_", "singleton_driver_",
    "anytime_", "eventually_",      "finally_"};

void add_test_command(const TestCommand& command, Service& service, Project& project) {
  namespace fs = std::filesystem;
  std::error_code error;
  const fs::file_status status = fs::status(
      find_real(service.program.roots, service.program.mounts, command.path()).real, error);
  if (fs::is_regular_file(status) &&
      (status.permissions() & fs::perms::owner_exec) != fs::perms::none) {
    service.test_commands.push_back(command);
  } else {
    project.add_note(service.name + ": " + command.path() +
                     " is left out, because it is not an executable file");
  }
}

}  // namespace

void find_test_commands(Service& service, Project& project) {
  for (const std::string& folder : names_in_folder(service.program, kTemplatesFolder)) {
    for (const std::string& name :
         names_in_folder(service.program, std::string(kTemplatesFolder) + "/" + folder)) {
      for (std::size_t kind = 0; kind < kCommandPrefixes.size(); ++kind) {
        if (name.starts_with(kCommandPrefixes.at(kind)) && !folder.starts_with("helper_")) {
          add_test_command(
              {.kind = static_cast<TestCommand::Kind>(kind), .template_name = folder, .name = name},
              service, project);
        }
      }
    }
  }
}

}  // namespace compose
