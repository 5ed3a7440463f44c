#include "tests/e2e/release/server.h"

#include <fstream>

#include "tests/e2e/release/relay.h"
#include "traces/trial/guest.h"

namespace release {

using namespace std::chrono_literals;

guests::Program command(const std::string& drawproof, std::vector<std::string> words, Files files) {
  return {.file = drawproof,
          .arguments = std::move(words),
          .restart = guests::Restart::never,
          .environment = std::vector<std::string>(),
          .files = std::move(files)};
}

Server::Server(trial::Run& run, const Releases& releases, const Installation& installation,
               const std::string& name)
    : run_(run), runs_(releases.earlier.empty() ? Runs::later : Runs::earlier) {
  Files files = installation.files.at(name);
  files[kData] = "";
  const auto add = [&](Runs which, const std::string& file, std::vector<std::string> words) {
    guests::Program program = command(file, std::move(words), files);
    program.on_exit = [this, which](simnet::Host&, int code) { ended(which, code); };
    program.on_left_open = [this](simnet::Host&, int) { ++left_open_; };
    programs_[which] = trial::guest(
        run, program, [this](simnet::Host&, const std::string& line) { last_line_ = line; });
  };
  const std::vector<std::string> serve{"serve", "--deployment", kDeployment,  "--site",
                                       name,    "--data",       kData + name, "--password-memory",
                                       "1"};
  add(Runs::later, releases.later, serve);
  if (!releases.earlier.empty()) {
    add(Runs::earlier, releases.earlier, serve);
  }
  const std::string& role = installation.roles.at(name);
  simnet::Host::Program program = [this](simnet::Host& host) { return programs_.at(runs_)(host); };
  if (role == "edge") {
    program = with_relay(program, kProxy, {boost::asio::ip::address_v4::loopback(), kWebsite});
  }
  host_ = &run.add({.name = name,
                    .program = program,
                    .standing = {.keeps = role == "ledger" || role == "bank" || role == "auditor",
                                 .copies = role == "ledger"}});
}

void Server::upgrade() {
  if (runs_ != Runs::later) {
    change_to(Runs::later);
  }
}

void Server::go_back() {
  if (runs_ == Runs::later && programs_.contains(Runs::earlier)) {
    change_to(Runs::earlier);
    run_.reached("a server goes back");
  }
}

void Server::change_to(Runs runs) {
  runs_ = runs;
  host_->terminate(run_.world().now() + 2s);
}

void Server::ended(Runs which, int code) {
  if (const int open = std::exchange(left_open_, 0);
      open > 0 && which == Runs::later && code == 0) {
    run_.violated("no descriptor leaks",
                  host_->name() + " ends with " + std::to_string(open) + " open");
  }
  last_failure_ = code == 0 ? last_failure_ : run_.world().now();
  if (!starts_again(code)) {
    if (which == Runs::later) {
      run_.violated("no server stays down", host_->name() + " is not started again: " + last_line_);
      return;
    }
    run_.reached("the earlier release stays down");  // which only the later one can mend
    runs_ = Runs::later;
  }
  code == 0 ? host_->exit() : host_->request_stop("");
}

// Decides as systemd does with the unit that comes with the program (systemd.service(5),
// systemd.unit(5)).
bool Server::starts_again(int code) {
  static const std::string unit = [] {
    std::string text;
    std::getline(std::ifstream(DRAWPROOF_UNIT), text, '\0');
    return text;
  }();
  const auto says = [](const std::string& line) {
    return unit.find("\n" + line + "\n") != unit.npos;
  };
  ends_.push_back(run_.world().now());
  const bool too_often = ends_.size() >= 5 && ends_.back() - ends_[ends_.size() - 5] < 9s;
  return says("Restart=always") && !says("RestartPreventExitStatus=" + std::to_string(code)) &&
         (!too_often || says("StartLimitIntervalSec=0"));
}

}  // namespace release
