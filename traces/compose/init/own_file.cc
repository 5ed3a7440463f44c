#include "traces/compose/init/own_file.h"

#include <algorithm>

#include "properties/engine/trace/writer.h"
#include "system/input/options.h"
#include "system/text/text.h"
#include "traces/compose/project/container.h"
#include "traces/compose/project/date.h"

namespace compose {
namespace {

constexpr const char* kHead =
    R"(# drawproof lays this over {file}. `docker compose` does not read it.
x-drawproof:
  date: {date}  # at which each run begins
)";

constexpr const char* kRetries =
    R"(  # The clients need not retry. If a fault fails a request, the simulator repeats it or lets the
  # client give up, and the checks decide.
  retries: requests
)";

constexpr const char* kBank = R"(
  # It stands in for Stripe, also at https://api.stripe.com. Give your shop the key sk_test_1, and
  # the webhook secret whsec_test.
  {name}:
    x-drawproof: {{builtin: bank}}
    # command: --events {address}/webhook
)";

constexpr const char* kClient = R"(
  # Faults strike while the clients run. Without faults they must exit with 0. Without an `image`,
  # a service has the programs of this machine.
  {name}:
    x-drawproof: {{role: client}}
    depends_on: {{"{shop}": {{condition: service_{condition}}}}}
{keys})";

std::string free_name(const Project& project, std::string name) {
  while (std::ranges::count(project.services, name, &Service::name) != 0) {
    name.insert(0, "test-");
  }
  return name;
}

// JSON's strings are YAML's too.
std::string yaml_text(const std::string& text) {
  return faults::Json(traces::escaped(traces::legible(text), {{'$', "$$"}})).dump();
}

std::string yaml_list(Words words) {
  std::ranges::transform(words, words.begin(), yaml_text);
  return fmt::format("[{}]", fmt::join(words, ", "));
}

Words keys_for_script(const Script& script, const std::filesystem::path& program) {
  Words keys{"volumes: [\".:/repository\"]", "working_dir: /repository"};
  if (program.empty() && !script.image.empty()) {
    keys.push_back("image: " + script.image);
  }
  keys.push_back("entrypoint: " + script.command.front());
  keys.push_back("command: " + yaml_list({script.command.begin() + 1, script.command.end()}));
  Words variables;
  if (!program.empty() &&
      std::ranges::count(split_at(':', kUsualPath), program.parent_path().string()) == 0) {
    variables.emplace_back("PATH: \"${PATH}\"");
  }
  for (const auto& [name, value] : script.environment) {
    variables.push_back(yaml_text(name) + ": " + yaml_text(value));
  }
  if (!variables.empty()) {
    keys.push_back(fmt::format("environment: {{{}}}", fmt::join(variables, ", ")));
  }
  if (script.calls_localhost) {
    keys.emplace_back("network_mode: host  # so that the published ports are at localhost");
  }
  return keys;
}

std::string keys_of_client(const Proposal& proposal) {
  Words keys;
  if (proposal.script) {
    keys = keys_for_script(*proposal.script, proposal.program);
  } else {
    keys = {"command:",
            "  - sh",
            "  - -ec",
            "  - |",
            "    # Add what one customer does. A plain $ is written $$.",
            fmt::format("    curl -sS -o /dev/null {}/", proposal.front_door.address())};
  }
  if (!proposal.script || !proposal.script->plays_several_users) {
    keys.insert(keys.begin(), "deploy: {replicas: 2}");
  }
  return fmt::format("    {}\n", fmt::join(keys, "\n    "));
}

}  // namespace

bool needs_clients(const Project& project) {
  return std::ranges::count(project.services, Role::client, &Service::role) == 0;
}

std::string own_file_text(const Project& project, const Proposal& proposal) {
  std::string text = fmt::format(
      kHead, fmt::arg("date", date_text(proposal.date)),
      fmt::arg("file", input::harmless(std::filesystem::path(project.file).filename().string())));
  std::string services;
  if (std::ranges::none_of(project.services, &Service::is_bank)) {
    services += fmt::format(kBank, fmt::arg("name", free_name(project, "bank")),
                            fmt::arg("address", proposal.front_door.address()));
  }
  if (needs_clients(project)) {
    const Service& shop = *proposal.front_door.service;
    text += kRetries;
    services += fmt::format(kClient, fmt::arg("name", free_name(project, proposal.client_name)),
                            fmt::arg("shop", shop.name),
                            fmt::arg("condition", shop.health ? "healthy" : "started"),
                            fmt::arg("keys", keys_of_client(proposal)));
  }
  return services.empty() ? text : text + "\nservices:" + services;
}

}  // namespace compose
