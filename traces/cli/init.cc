// `drawproof init`: says what a Compose project lacks for a test, and writes the file with the
// rest.
#include <algorithm>
#include <filesystem>

#include "traces/cli/command.h"
#include "traces/commands/words.h"
#include "traces/compose/project/loader.h"
#include "traces/compose/project/schema_files.h"
#include "traces/text.h"
#include "traces/writer.h"

namespace cli {
namespace {

using compose::Project;
using compose::Service;

constexpr const char* kOwnFileText =
    R"(# drawproof lays this over {file}. `docker compose` does not read it.
services:
  # It stands in for Stripe, also at https://api.stripe.com. Give your shop the key sk_test_1, and
  # the webhook secret whsec_test.
  {bank}:
    x-drawproof: {{builtin: bank}}
    # command: --events {address}/webhook

  # Faults strike while the buyers run. A buyer should try again after an error, and exit with 0.
  # Without an `image`, a service has the programs of this machine.
  {buyer}:
    x-drawproof: {{role: client}}
    deploy: {{replicas: 2}}
    depends_on: {awaited}
    command:
      - sh
      - -c
      - |
        # Fill in: what one customer does. A plain $ is written $$.
        curl -sS --retry 30 --retry-delay 1 --retry-all-errors {address}/ || true

  # It runs when the faults are over and the servers are healthy again.
  {check}:
    x-drawproof: {{role: final}}
    command:
      - sh
      - -c
      - |
        # Fill in: ask your shop or its database, and exit with 1 if something is wrong.
        echo "the final check is not filled in yet: see {own_file}"
        exit 1

# Instead of that service, drawproof can read the database itself. It compares the final rows of
# the `tables` with those of runs in which one request comes after the other, and it runs each of
# the `checks`, which must return no rows. {source_of_tables}
# x-drawproof:
#   tables: [{tables}]
#   checks:
#     nothing is oversold: SELECT id FROM products WHERE stock < 0
)";

// A shop usually has a port, and no other service depends on it.
const Service* likely_shop(const Project& project) {
  const auto rank = [&](const Service& service) {
    const bool is_awaited = std::ranges::any_of(project.services, [&](const Service& other) {
      return other.depends_on.contains(service.name);
    });
    return std::pair(!service.port.empty(), !is_awaited);
  };
  const auto found = std::ranges::max_element(project.services, {}, rank);
  return found == project.services.end() ? nullptr : &*found;
}

std::string free_name(const Project& project, std::string name) {
  while (std::ranges::count(project.services, name, &Service::name) != 0) {
    name.insert(0, "test-");
  }
  return name;
}

std::string own_file_text(const Project& project, const Service& shop,
                          const std::set<std::string>& tables) {
  return fmt::format(
      kOwnFileText,
      fmt::arg("tables", tables.empty() ? "orders" : fmt::format("{}", fmt::join(tables, ", "))),
      fmt::arg("source_of_tables", tables.empty() ? "Fill in the tables of stock and money."
                                                  : "These tables are from your schema."),
      fmt::arg("file", input::harmless(std::filesystem::path(project.file).filename().string())),
      fmt::arg("own_file", compose::kOwnFile), fmt::arg("bank", free_name(project, "bank")),
      fmt::arg("buyer", free_name(project, "buyer")),
      fmt::arg("check", free_name(project, "check")),
      fmt::arg("address", "http://" + shop.name + (shop.port.empty() ? "" : ":" + shop.port)),
      fmt::arg("awaited", fmt::format("{{\"{}\": {{condition: service_{}}}}}", shop.name,
                                      shop.health ? "healthy" : "started")));
}

void say_row(const char* label, const std::string& text) {
  traces::say("{:10}{}\n", label, input::harmless(text));
}

void say_survey(const Project& project) {
  for (const auto& [name, missing] : project.missing_images) {
    say_row("Missing", fmt::format("the image {}, for {}. To get it:", name,
                                   fmt::join(missing.services, ", ")));
    say_row("", "  " + missing.command);
  }
  for (const std::string& problem : project.problems) {
    say_row("To fix", problem);
  }
  for (const std::string& note : project.notes) {
    say_row("Note", project.redactor.redacted(note));
  }
  compose::Words unchecked;
  for (const Service& service : project.services) {
    if (service.image && !service.health && service.role == compose::Role::server) {
      unchecked.push_back(service.name);
    }
  }
  if (!unchecked.empty()) {
    say_row("Note", fmt::format("nobody notices if these never recover, because they have no "
                                "healthcheck: {}",
                                fmt::join(unchecked, ", ")));
  }
}

int run_init(const Choice& choice, bool force) {
  namespace fs = std::filesystem;
  compose::Words files = choice.files();
  const fs::path folder = fs::path(files.front()).parent_path();
  const std::string own_file = folder / compose::kOwnFile;
  const bool is_kept = fs::exists(own_file) && !force;
  files.erase(std::remove(files.begin() + 1, files.end(), own_file), files.end());
  if (is_kept) {
    files.push_back(own_file);
  }
  const Project project =
      compose::read_project(files.front(), from_environment,
                            {.more_files = {files.begin() + 1, files.end()}, .is_survey = true});
  say_survey(project);
  const Service* const shop = likely_shop(project);
  if (shop == nullptr) {
    throw faults::InputError(project.file + ": expected services");
  }
  if (is_kept) {
    say_row("Kept", own_file + "; --force replaces it");
  } else {
    const std::set<std::string> tables = compose::likely_tables(folder);
    traces::save_text(own_file_text(project, *shop, tables), own_file, force, "init");
    files.push_back(own_file);
    say_row("Wrote", own_file + ", with a bank, a buyer and a final check to fill in");
    if (!tables.empty()) {
      say_row("Tables",
              fmt::format("it proposes to compare {} with serial runs", fmt::join(tables, ", ")));
    }
  }
  std::string command = "drawproof test";
  for (const std::string& file : files) {
    command += " -f " + commands::quoted(file);
  }
  say_row("Next", command + " --seed 1 --no-faults");
  return kHolds;
}

}  // namespace

void add_init(CLI::App& program, Choice& choice, Action& action) {
  const auto force = std::make_shared<bool>(false);
  CLI::App& init = *program.add_subcommand(
      "init",
      "List what a Compose project lacks for `test`, such as images. Write compose.drawproof.yaml\n"
      "beside it, with a bank, a buyer and a final check to fill in");
  choice.require_file(init);
  init.add_flag("--force", *force, "Replace that file if it exists");
  init.callback([&choice, &action, force] {
    action = [&choice, force] { return run_init(choice, *force); };
  });
}

}  // namespace cli
