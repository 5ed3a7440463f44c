#include "tests/driver/request.h"

#include <vector>

#include "system/input/format.h"

namespace driver {

std::string code_of_command(const std::string& type, const std::string& members) {
  const rpc::Json object = rpc::Json::parse(members);
  std::vector<std::string> initializers;
  for (const auto& [name, value] : object.items()) {
    if (name != "staff" && name != "reason") {
      initializers.push_back(fmt::format(".{} = {}", name, value.dump()));
    }
  }
  return fmt::format("{}{{{}}}", type, fmt::join(initializers, ", "));
}

}  // namespace driver
