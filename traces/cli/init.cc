// `drawproof init`: says what a Compose project lacks for a test, writes the file with the
// rest, and suggests checks.
#include <unistd.h>
#include <CLI/CLI.hpp>

#include <algorithm>
#include <chrono>
#include <filesystem>

#include "properties/engine/trace/writer.h"
#include "system/text/text.h"
#include "traces/cli/command.h"
#include "traces/compose/compose.h"
#include "traces/compose/init/own_file.h"
#include "traces/compose/init/suggested_checks.h"
#include "traces/compose/project/loader.h"
#include "traces/terminal/words.h"

namespace cli {
namespace {

using compose::Project;
using compose::Service;

constexpr const char* kChecksLater =
    "none yet. Run `drawproof init` again when the project starts and its buyers buy";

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
  if (!project.unsimulated_keys.empty()) {
    say_row("Note", fmt::format("not simulated: {}", fmt::join(project.unsimulated_keys, ", ")));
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

// Empty: this machine lacks it.
std::filesystem::path find_program(const std::string& name) {
  for (const std::string& folder : compose::split_at(':', from_environment("PATH").value_or(""))) {
    if (std::filesystem::path file = std::filesystem::path(folder) / name;
        file.is_absolute() && ::access(file.c_str(), X_OK) == 0) {
      return file;
    }
  }
  return {};
}

// `wanted`: the file that --script names; empty: the most promising one.
std::optional<compose::Script> choose_script(const std::vector<compose::Script>& scripts,
                                             const std::filesystem::path& folder,
                                             const std::string& wanted) {
  const auto found = std::ranges::find_if(scripts, [&](const compose::Script& it) {
    std::error_code ignored;
    return wanted.empty() || std::filesystem::equivalent(folder / it.file, wanted, ignored);
  });
  if (found == scripts.end() && !wanted.empty()) {
    throw faults::InputError(
        "--script " + wanted +
        ": expected a file below the folder of the Compose file that is a script for k6 or Locust, "
        "a Postman collection, or a shell script that calls the shop with curl");
  }
  return found == scripts.end() ? std::nullopt : std::optional(*found);
}

void say_buyers(const compose::Proposal& proposal, const std::vector<compose::Script>& scripts) {
  constexpr std::size_t kMostOthers = 5;
  const std::string address = proposal.front_door.address();
  if (const std::optional<compose::Script>& script = proposal.script) {
    say_row("Buyers", fmt::format("{} ({}), at {}", script->file, script->tool,
                                  script->calls_localhost ? "the published ports" : address));
    compose::Words others;
    for (const compose::Script& other : scripts) {
      if (other.file != script->file && others.size() < kMostOthers) {
        others.push_back(other.file);
      }
    }
    if (!others.empty()) {
      say_row("", fmt::format("--force --script FILE takes another: {}", fmt::join(others, ", ")));
    }
    for (const std::string& url : script->remote_imports) {
      say_row("To fix", fmt::format("{} imports {}, and the simulation is offline. Save that file "
                                    "beside the script, and import it by its path",
                                    script->file, url));
    }
    if (script->keeps_its_load) {
      say_row("", "each run plays all its scenarios, so reduce them to a few users");
    }
    if (proposal.program.empty() && !script->image.empty()) {
      say_row("Missing", fmt::format("the program {}, unless you have its image. To get that:",
                                     script->command.front()));
      say_row("", "  docker pull " + script->image);
    }
  } else {
    say_row("Buyers", "no script was found, so they only fetch " + address + "/. Add a purchase");
  }
  if ((!proposal.script || proposal.script->image.empty()) && find_program("curl").empty()) {
    say_row("Missing", "the program curl. Install it, or give the buyers an `image` that has it");
  }
}

// Returns whether the project has checks now.
bool add_checks(const compose::Words& files, const std::string& own_file) {
  compose::SuggestedChecks found;
  try {
    found = compose::checks_for({.file = files.front(),
                                 .called_as = "drawproof",
                                 .environment = from_environment,
                                 .more_files = compose::Words(files.begin() + 1, files.end())});
    if (!found.checks.empty()) {
      compose::append_checks(found.checks, own_file);
    }
  } catch (const faults::InputError& error) {
    say_row("To fix", error.what());
    say_row("Checks", kChecksLater);
    return false;
  }
  say_row("Checks", !found.checks.empty() ? "added to " + own_file + ". Read and edit them:"
                    : found.known > 0     ? "the project has all that the runs suggest"
                                          : "none, because the buyers have changed no stock, money "
                                            "or orders in a database that can be read");
  for (const suggest::Check& check : found.checks) {
    say_row("", "  " + check.name);
  }
  for (const std::string& name : found.broken) {
    say_row("Broken", fmt::format("\"{}\" fails without faults, with one request at a time", name));
  }
  for (const std::string& total : found.unchecked) {
    say_row("Unchecked", total + ", because nothing else has changed in step with it");
  }
  return found.known + found.checks.size() > 0;
}

struct InitOptions {
  bool force = false;
  std::string script;
};

// Returns whether the project has buyers that may buy something.
bool write_own_file(const Project& project, const std::string& own_file,
                    const InitOptions& options) {
  const std::filesystem::path folder = std::filesystem::path(own_file).parent_path();
  const compose::FrontDoor front_door = compose::front_door_of(project);
  const std::vector<compose::Script> scripts = compose::find_scripts(folder, front_door.address());
  const std::optional<compose::Script> script = choose_script(scripts, folder, options.script);
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const compose::Proposal proposal{
      .front_door = front_door,
      .client_name = "buyer",
      .script = script,
      .program = script ? find_program(script->command.front()) : "",
      .date = std::max<std::chrono::seconds>(std::chrono::ceil<std::chrono::minutes>(now),
                                             simnet::kUsualDate)};
  traces::save_text(own_file_text(project, proposal), own_file, options.force, "init");
  say_row("Wrote", own_file);
  if (compose::needs_clients(project)) {
    say_buyers(proposal, scripts);
  }
  return script || !compose::needs_clients(project);
}

int run_init(const Choice& choice, const InitOptions& options) {
  namespace fs = std::filesystem;
  compose::Words files = choice.files();
  const fs::path folder = fs::path(files.front()).parent_path();
  const std::string own_file = folder / compose::kOwnFile;
  const bool is_kept = fs::exists(own_file) && !options.force;
  files.erase(std::remove(files.begin() + 1, files.end(), own_file), files.end());
  if (is_kept) {
    files.push_back(own_file);
  }
  const Project project =
      compose::read_project(files.front(), from_environment,
                            {.more_files = {files.begin() + 1, files.end()}, .is_survey = true});
  say_survey(project);
  if (project.services.empty()) {
    throw faults::InputError(project.file + ": expected services");
  }
  bool can_run = project.missing_images.empty() && project.problems.empty();
  if (is_kept) {
    say_row("Kept", own_file + "; --force replaces it");
  } else {
    can_run = write_own_file(project, own_file, options) && can_run;
    files.push_back(own_file);
  }
  if (!can_run) {
    say_row("Checks", kChecksLater);
  }
  const bool has_checks = can_run && add_checks(files, own_file);
  std::string command = "drawproof test";
  for (const std::string& file : files) {
    command += " -f " + commands::quoted(file);
  }
  say_row("Next", command + (has_checks ? "" : " --seed 1 --no-faults"));
  return kHolds;
}

}  // namespace

void add_init(CLI::App& program, Choice& choice, Action& action) {
  const auto options = std::make_shared<InitOptions>();
  CLI::App& init = *program.add_subcommand(
      "init",
      "List what a Compose project lacks for `test`, such as images. Write compose.drawproof.yaml\n"
      "beside it, with a bank and buyers that run a script of yours. Run the project without\n"
      "faults, and add the checks that those runs suggest");
  choice.require_file(init);
  init.add_flag("--force", options->force, "Replace that file if it exists");
  init.add_option("--script", options->script,
                  "The script of the buyers: for k6 or Locust, a Postman collection, or a shell "
                  "script. Default: the most promising one");
  init.callback([&choice, &action, options] {
    action = [&choice, options] { return run_init(choice, *options); };
  });
}

}  // namespace cli
