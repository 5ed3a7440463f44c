#include "properties/lottery/universe/standstill.h"

namespace properties {
namespace {

std::string place_of(const std::source_location& where) {
  const std::string file = where.file_name();
  const std::size_t folder = file.rfind("system/");
  return (folder == std::string::npos ? file : file.substr(folder)) + ":" +
         std::to_string(where.line());
}

}  // namespace

std::vector<PendingWait> pending_waits(const std::vector<std::unique_ptr<sim_env::SimEnv>>& envs) {
  std::vector<PendingWait> result;
  for (const auto& env : envs) {
    for (const env::Waiting& waiting : env->waits()) {
      const env::Wait& wait = waiting.wait();
      std::string what(wait.what);
      what += wait.whom.empty() ? "" : " " + std::string(wait.whom);
      result.push_back({std::string(env->host_name()), place_of(wait.where), std::move(what),
                        simnet::Time(wait.since.time_since_epoch()), !wait.whom.empty()});
    }
  }
  return result;
}

}  // namespace properties
