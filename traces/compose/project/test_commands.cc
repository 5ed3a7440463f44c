#include "traces/compose/project/test_commands.h"

#include <array>
#include <filesystem>

#include "system/input/format.h"
#include "traces/compose/project/service_files.h"

namespace compose {
namespace {

// In the order of TestCommand::Kind.
constexpr std::array kCommandPrefixes{
    "first_",   "parallel_driver_", "serial_driver_", "singleton_driver_",
    "anytime_", "eventually_",      "finally_"};

void add_test_command(TestCommand command, Service& service, Project& project) {
  namespace fs = std::filesystem;
  std::error_code error;
  const fs::file_status status = fs::status(
      find_real(service.program.roots, service.program.mounts, command.path()).real, error);
  const bool is_program = fs::is_regular_file(status) &&
                          (status.permissions() & fs::perms::owner_exec) != fs::perms::none;
  const auto* const prefix = std::ranges::find_if(
      kCommandPrefixes, [&](const char* it) { return command.name.starts_with(it); });
  const bool has_prefix = prefix != kCommandPrefixes.end();
  if (is_program && has_prefix) {
    command.kind = static_cast<TestCommand::Kind>(prefix - kCommandPrefixes.begin());
    service.test_commands.push_back(std::move(command));
  } else if (is_program || has_prefix) {
    project.add_note(fmt::format("{}: {} is left out, because {}", service.name, command.path(),
                                 has_prefix
                                     ? "it is not an executable file"
                                     : fmt::format("its name begins with none of {}, helper_",
                                                   fmt::join(kCommandPrefixes, ", "))));
  }
}

}  // namespace

void find_test_commands(Service& service, Project& project) {
  for (const std::string& folder : names_in_folder(service.program, kTemplatesFolder)) {
    for (const std::string& name :
         names_in_folder(service.program, std::string(kTemplatesFolder) + "/" + folder)) {
      if (!folder.starts_with("helper_") && !name.starts_with("helper_")) {
        add_test_command({.template_name = folder, .name = name}, service, project);
      }
    }
  }
}

}  // namespace compose
