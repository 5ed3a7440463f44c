#include "system/serve/machine_keys.h"

#include <filesystem>

#include "system/serve/plan.h"

namespace serve {

std::vector<std::string> write_machine_keys(const std::string& folder) {
  const std::string deployment = folder + "/deployment.json";
  const Plan plan = plan_cluster(deployment, folder + "/keys", {});
  std::vector<std::string> names;
  for (const lottery::Site& site : plan.sites) {
    const std::string machine = folder + "/machines/" + site.name;
    std::vector<std::string> files{"authority.pem"};
    for (const lottery::Site& owner : plan.sites) {
      if (owner.name == site.name || (owner.spare && site.role == lottery::Role::provider)) {
        files.insert(files.end(), {owner.name + ".pem", owner.name + ".key"});
      }
    }
    if (std::error_code error;
        !std::filesystem::create_directories(machine + "/keys", error) && error) {
      throw StartError(machine + ": the folder cannot be made: " + error.message());
    }
    for (const std::string& file : files) {
      if (!std::filesystem::exists(plan.keys + "/" + file)) {
        throw StartError(plan.keys + "/" + file +
                         ": it is missing. Run the script `certificates` first");
      }
      replace_file(machine + "/keys", file,
                   [&](const std::string&) { return read_file(plan.keys + "/" + file); });
    }
    replace_file(machine, "deployment.json",
                 [&](const std::string&) { return read_file(deployment); });
    write_secrets(machine + "/keys",
                  secrets_for(plan.secrets, std::string(lottery::traits_of(site.role).name)));
    names.push_back(site.name);
  }
  return names;
}

}  // namespace serve
