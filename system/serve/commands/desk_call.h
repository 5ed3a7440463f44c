// How commands reach the desk of staff (system/lottery/backoffice/desk.h) of a lottery that runs.
#pragma once

#include <CLI/CLI.hpp>
#include <memory>
#include <string>

#include "system/rpc/http.h"
#include "system/serve/commands/cluster_files.h"
#include "system/serve/office.h"

namespace cli {

struct DeskPlace {
  std::string data = "lottery-data";
  ClusterFiles cluster;

  void add_to(CLI::App& command);
  // Errors: serve::StartError.
  std::unique_ptr<serve::Office> open() const;
};

// --by and --reason.
void add_signature(CLI::App& command, std::string& staff, std::string& reason);

// Status 0: none has answered.
rpc::HttpResponse ask_any_desk(serve::Office& office, const rpc::HttpRequest& request,
                               env::Duration patience = std::chrono::seconds(30));

// As it is stored. Errors: input::InputError.
std::string account_name(const std::string& typed);
// A mark or a balance without an account would wait for whoever takes the name. Returns the exit
// code, and says why unless that is 0.
int require_account(serve::Office& office, const std::string& name);

// Says why it is no 200, and returns the exit code. `id`: what was asked about.
int tell_refusal(const rpc::HttpResponse& answer, const std::string& id);

}  // namespace cli
