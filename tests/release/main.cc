// The program that people install, as a cluster of guests: README.md.
#include <fstream>
#include <iostream>
#include <sstream>

#include "tests/release/installation.h"
#include "tests/release/relay.h"
#include "traces/trial/guest.h"
#include "traces/trial/program.h"

namespace release {
namespace {

using namespace std::chrono_literals;

constexpr std::uint16_t kWebsite = 8080;
constexpr std::uint16_t kProxy = 80;
constexpr const char* kData = "/lottery/data/";
constexpr const char* kRecord = "/lottery/users.json";
constexpr const char* kSoldUnderFaults = "the first users get tickets";

// Decides as systemd does with the unit that comes with the program (systemd.service(5),
// systemd.unit(5)).
class InitSystem {
 public:
  InitSystem() { std::getline(std::ifstream(DRAWPROOF_UNIT), unit_, '\0'); }

  bool starts_again(const simnet::Host& host, int code) {
    std::vector<simnet::Time>& ends = ends_[host.name()];
    ends.push_back(host.world().now());
    const bool too_often = ends.size() >= 5 && ends.back() - ends[ends.size() - 5] < 9s;
    return says("Restart=always") && !says("RestartPreventExitStatus=" + std::to_string(code)) &&
           (!too_often || says("StartLimitIntervalSec=0"));
  }

 private:
  bool says(const std::string& line) const { return unit_.find("\n" + line + "\n") != unit_.npos; }

  std::string unit_;
  std::map<std::string, std::vector<simnet::Time>> ends_;
};

class Lottery final : public trial::Scene {
 public:
  Lottery(trial::Run& run, std::string drawproof, const Installation& installation)
      : run_(run), drawproof_(std::move(drawproof)) {
    for (const auto& [name, role] : installation.roles) {
      add_server(name, role, installation.files.at(name));
    }
    add_users();
    judge_ = &run.add({.name = "judge", .client = true, .boots = false});
  }

  void end() override {
    for (const auto step : {&Lottery::serve_last_users, &Lottery::end_servers, &Lottery::audit}) {
      if (run_.violations().empty()) {
        (this->*step)();
      }
    }
  }

 private:
  guests::Program command(std::vector<std::string> words, Files files) const {
    return {.file = drawproof_,
            .arguments = std::move(words),
            .restart = guests::Restart::never,
            .environment = std::vector<std::string>(),
            .files = std::move(files)};
  }

  void add_server(const std::string& name, const std::string& role, Files files) {
    files[kData] = "";
    guests::Program server = command({"serve", "--deployment", kDeployment, "--site", name,
                                      "--data", kData + name, "--password-memory", "1"},
                                     std::move(files));
    server.on_exit = [this](simnet::Host& host, int code) {
      if (!init_.starts_again(host, code)) {
        run_.violated("no server stays down",
                      host.name() + " is not started again: " + last_lines_[host.name()]);
      } else if (code == 0) {
        host.exit();
      } else {
        host.request_stop("");
      }
    };
    simnet::Host::Program program = trial::guest(
        run_, server,
        [this](simnet::Host& host, const std::string& line) { last_lines_[host.name()] = line; });
    if (role == "edge") {
      program = with_relay(program, kProxy, {boost::asio::ip::address_v4::loopback(), kWebsite});
    }
    servers_.push_back(
        &run_.add({.name = name,
                   .program = program,
                   .standing = {.keeps = role == "ledger" || role == "bank" || role == "auditor",
                                .copies = role == "ledger"}}));
  }

  // One crowd after the other.
  void add_users() {
    guests::Program load = command({"load", "--users", "4", "--time", "10s", "--record", kRecord},
                                   {{"/lottery/", ""}});
    load.on_exit = [this](simnet::Host& host, int) {
      if (++crowds_ != last_crowd_) {
        host.request_stop("");
      }
    };
    const auto heard = [this](simnet::Host&, const std::string& line) {
      if (line.find("pay CONFIRMED") != line.npos) {
        last_served_ = crowds_ + 1;
        if (run_.world().now() < simnet::Time(60s)) {
          run_.reached(kSoldUnderFaults);
        }
      }
    };
    users_ = &run_.add({.name = "users",
                        .program = with_relay(trial::guest(run_, load, heard), kWebsite,
                                              {run_.world().find("edge-1")->address(), kProxy}),
                        .client = true,
                        .spared = true});
  }

  void wait(simnet::Duration longest, const std::function<bool()>& done) {
    simnet::World& world = run_.world();
    for (const simnet::Time end = world.now() + longest; !done() && world.now() < end;) {
      world.run_until(world.now() + 100ms);
    }
  }

  // The present crowd may have come while faults struck.
  void serve_last_users() {
    last_crowd_ = crowds_ + 2;
    wait(3min, [this] { return crowds_ == last_crowd_; });
    if (last_served_ != last_crowd_) {
      run_.violated("it sells again when the faults are over", "users get no ticket");
    }
  }

  void end_servers() {
    for (simnet::Host* server : servers_) {
      server->terminate(run_.world().now() + 24h);
    }
    wait(20s, [this] { return std::ranges::none_of(servers_, &simnet::Host::up); });
    for (const simnet::Host* server : servers_) {
      if (server->up()) {
        run_.violated("a server ends when it is asked to",
                      server->name() + " still runs after 20 s");
      }
    }
  }

  void audit() {
    Files files = files_of(*users_, "/lottery/");
    for (simnet::Host* server : servers_) {
      files.merge(files_of(*server, kData));
    }
    const Ended ended = run_on(*judge_, command({"audit", kData, "--record", kRecord}, files));
    std::istringstream lines(ended.printed);
    std::string first;
    for (std::string line; std::getline(lines, line);) {
      run_.tell(*judge_, "prints \"" + line + "\"");
      first = first.empty() && line.starts_with("       at ") ? line.substr(line.find(": ") + 2)
                                                              : first;
    }
    if (ended.code != 0) {
      run_.violated("the audit finds nothing",
                    "judge says: " + (first.empty() ? ended.printed : first));
    }
  }

  trial::Run& run_;
  const std::string drawproof_;
  InitSystem init_;
  std::vector<simnet::Host*> servers_;
  simnet::Host* users_ = nullptr;
  simnet::Host* judge_ = nullptr;
  std::map<std::string, std::string> last_lines_;  // by server
  int crowds_ = 0;                                 // that have left; they are numbered from 1
  int last_crowd_ = 0;
  int last_served_ = 0;
};

}  // namespace
}  // namespace release

int main(int count, char** arguments) try {
  const char* const chosen = std::getenv("DRAWPROOF");
  const std::string drawproof = chosen != nullptr ? chosen : DRAWPROOF_PROGRAM;
  const release::Installation installation(drawproof);
  return trial::run_program(
      count, arguments,
      {.name = "release",
       .about = "Runs `drawproof serve` on twelve machines while users buy, and audits their disks",
       .begin =
           [&](trial::Run& run) {
             return std::make_unique<release::Lottery>(run, drawproof, installation);
           },
       .calm = std::chrono::seconds(20),
       .sometimes = {{release::kSoldUnderFaults, 30}}});
} catch (const std::runtime_error& error) {
  std::cerr << arguments[0] << ": " << error.what() << '\n';
  return 2;
}
