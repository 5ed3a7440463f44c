#include "system/serve/commands/cluster_files.h"

#include <filesystem>

namespace cli {

std::string ClusterFiles::keys_folder() const {
  return keys.empty() ? (std::filesystem::path(deployment).parent_path() / "keys").string() : keys;
}

CLI::Option* add_cluster_files(CLI::App& command, ClusterFiles& files) {
  CLI::Option* deployment =
      command.add_option("--deployment", files.deployment,
                         "The servers of a lottery in several processes (`drawproof cluster new`)");
  command
      .add_option("--keys", files.keys,
                  "Folder with their certificates and secrets; default: keys, beside that file")
      ->needs(deployment);
  return deployment;
}

serve::Plan plan_of(const ClusterFiles& files, const std::vector<std::string>& here) {
  return serve::plan_cluster(files.deployment, files.keys_folder(), here);
}

}  // namespace cli
