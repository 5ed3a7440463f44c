#include "traces/compose/project/service_reader.h"

#include <algorithm>
#include <array>

#include "system/input/options.h"
#include "system/text/text.h"
#include "traces/compose/project/caches.h"
#include "traces/compose/project/container.h"
#include "traces/compose/project/environment.h"
#include "traces/compose/project/grants.h"
#include "traces/compose/project/health_check.h"
#include "traces/compose/project/loader.h"
#include "traces/compose/project/machine_program.h"
#include "traces/compose/project/merge.h"
#include "traces/compose/project/networks.h"
#include "traces/compose/project/service_keys.h"
#include "traces/compose/project/temporary_files.h"
#include "traces/compose/project/test_commands.h"
#include "traces/compose/project/volumes.h"

namespace compose {
namespace {

void check_service_keys(const Value& keys) {
  Node::Ptr others = std::make_shared<Node>(keys.node);
  for (const std::string& key : kRefusedKeys) {
    if (const Value refused = keys[key]) {
      others = with_member(others, key, nullptr);
      keys.reading.attempt([&] {
        refused.fail(key == "volumes_from" ? "not supported; give both services a named volume"
                                           : "not supported");
      });
    }
  }
  Value(keys.reading, *others, keys.key).allow(kServiceKeys, kIgnoredKeys);
  for (const char* const key : {"pid", "ipc"}) {
    if (const std::string mode = keys[key].text_or(""); mode.find(':') != std::string::npos) {
      keys[key].refuse("a namespace cannot be shared with another container");
    }
  }
  for (const char* const key : {"pre_stop", "devices", "gpus"}) {
    if (keys[key]) {
      keys[key].refuse("it is not simulated");
    }
  }
  if (keys.key.empty() ||
      !std::ranges::all_of(keys.key, [](char c) { return is_name_character(c) || c == '.'; })) {
    keys.fail("expected a name of letters, digits, '-', '_' and '.'");
  }
}

void read_restart(const Value& restart, Service& service) {
  const std::string word = restart.text_or("no");
  if (word.starts_with("on-failure:") &&
      input::parse_number(word.substr(11), service.most_restarts)) {
    service.restart = guests::Restart::on_failure;
  } else if (word != "no" && word != "false") {
    service.restart = restart.choice({"no", "on-failure", "always", "unless-stopped"}) == 1
                          ? guests::Restart::on_failure
                          : guests::Restart::always;
  }
}

// As in Compose, its condition takes the place of `restart`.
void read_restart_policy(const Value& policy, Service& service) {
  using enum guests::Restart;
  policy.allow({"condition", "max_attempts"}, {"delay", "window"});
  constexpr std::array kByCondition{never, on_failure, always, never, always, always};
  if (const Value condition = policy["condition"]) {
    service.restart = kByCondition.at(
        condition.choice({"none", "on-failure", "any", "no", "always", "unless-stopped"}));
  }
  const std::uint64_t most =
      policy["max_attempts"] ? policy["max_attempts"].number(0, UINT32_MAX) : 0;
  service.most_restarts = most == 0 ? UINT64_MAX : most;
}

}  // namespace

bool is_name_character(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '_';
}

ServiceReader::ServiceReader(const Value& top, ServiceSettings settings, ServiceImages& images)
    : top_(top),
      reading_(top.reading),
      project_(top.reading.project),
      settings_(std::move(settings)),
      images_(images) {}

void ServiceReader::read(const Value& keys) {
  check_service_keys(keys);
  if (!is_in_profile(keys)) {
    has_left_out_any_ = true;
    project_.notes.push_back(keys.key +
                             " is left out, because COMPOSE_PROFILES names none of its profiles");
    return;
  }
  Service& service = project_.services.emplace_back(
      Service{.name = keys.key, .place = keys.node.place, .machines = {}});
  reading_.attempt([&] { read_own_keys(keys["x-drawproof"], service); });
  reading_.attempt([&] { read_machines(keys, service); });
  reading_.attempt([&] { read_restart(keys["restart"], service); });
  if (const Value deploy = keys["deploy"]; deploy.is_map() && deploy["restart_policy"]) {
    reading_.attempt([&] { read_restart_policy(deploy["restart_policy"], service); });
  }
  if (reading_.is_survey) {
    reading_.attempt([&] { service.image_name = keys["image"].text_or(""); });
  }
  const Service without_files = service;
  bool can_run = false;
  reading_.attempt([&] { can_run = choose_roots(keys, service); });
  reading_.attempt([&] {
    read_volumes(keys, top_["volumes"], service);
    if (service.image && images_.has_run_without_image(service) &&
        lacks_program_in_image(keys, service)) {
      service = without_files;
      service.program.roots = settings_.machine_roots;
      read_volumes(keys, top_["volumes"], service);
    }
  });
  reading_.attempt([&] { read_grants(keys, top_, service); });
  if (!service.is_bank) {
    reading_.attempt(
        [&] { service.health = read_health(keys["healthcheck"], service.defaults().health); });
  }
  if (reading_.is_survey) {  // its env files count even if it cannot run
    reading_.attempt([&] { environment_of(keys); });
  }
  if (can_run) {
    read_program(keys, service);
  }
}

void ServiceReader::read_own_keys(const Value& own, Service& service) {
  own.allow({"role", "faults", "builtin", "root", "retries"});
  service.role = own["role"] ? static_cast<Role>(own["role"].choice({"server", "client", "final"}))
                             : Role::server;
  service.is_bank = own["builtin"] && own["builtin"].choice({"bank"}) == 0;
  if (service.role != Role::server) {
    service.retries = read_retries(own["retries"], settings_.retries.value_or(Retries::own));
    service.has_default_retries = !own["retries"] && !settings_.retries;
  } else if (own["retries"]) {
    own["retries"].fail("expected only for a service whose role is client or final");
  }
  const Kinds& usual = settings_.faults;
  if (const Value given = own["faults"]) {
    service.faults = read_faults(given, usual.empty() ? usual_faults() : usual);
  } else if (service.role != Role::final) {
    const bool is_spared = service.role == Role::client || service.is_bank;
    std::ranges::copy_if(usual, std::back_inserter(service.faults), [&](faults::Kind kind) {
      return !is_spared || shape_of(kind).family == faults::Family::network;
    });
  }
  std::ranges::copy_if(
      service.faults, std::back_inserter(project_.faults),
      [this](faults::Kind kind) { return std::ranges::count(project_.faults, kind) == 0; });
}

bool ServiceReader::choose_roots(const Value& keys, Service& service) {
  Words& roots = service.program.roots = read_roots(keys["x-drawproof"]["root"], settings_.roots);
  const bool has_image = keys["image"] || keys["build"];
  bool can_run = true;
  if (has_image && (!roots.empty() || service.is_bank)) {
    reading_.ignored.insert("image");
  } else if (has_image && !service.machines.empty()) {
    can_run = images_.find(keys, service);
  } else if (has_image) {
    can_run = names_program(keys);
  }
  roots = service.image ? Words{service.image->root} : roots;
  std::ranges::remove_copy(roots, std::back_inserter(service.image_roots), "/");
  roots = roots.empty() ? settings_.machine_roots : roots;
  return can_run;
}

bool ServiceReader::lacks_program_in_image(const Value& keys, const Service& service) {
  const std::string program = program_only_on_machine(keys, service, settings_.machine_roots);
  if (!program.empty()) {
    project_.add_note(
        fmt::format("the image {} lacks {}, so the files of this machine stand in for it in {}",
                    service.image_name, program, service.name));
  }
  return !program.empty();
}

void ServiceReader::read_program(const Value& keys, Service& service) {
  read_container(keys, service);
  if (!service.is_bank) {
    find_test_commands(service, project_);
  }
  service.caches = settings_.has_usual_caches ? usual_caches(service.program) : Words();
  service.caches.insert(service.caches.end(), settings_.caches.begin(), settings_.caches.end());
  mount_temporary_files(service, project_);
  for (const std::string& machine : service.machines) {
    if (!machines_.insert(machine).second || machines_.size() > kMostMachines) {
      keys.fail(fmt::format("expected at most {} machines with different names, got {}",
                            kMostMachines, machine));
    }
  }
}

}  // namespace compose
