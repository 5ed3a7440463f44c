// The program that people install, as a cluster of guests: docs/lottery/testing.md.
//
// Limits:
// - Under faults it does not judge how long users are turned away.
// - The users' machine is struck only by faults of the network.
#include <iostream>
#include <sstream>

#include "tests/e2e/release/installation.h"
#include "tests/e2e/release/relay.h"
#include "tests/e2e/release/server.h"
#include "traces/trial/guest.h"
#include "traces/trial/program.h"

namespace release {
namespace {

using namespace std::chrono_literals;

constexpr std::chrono::seconds kCalm = 20s;
constexpr std::chrono::seconds kLongestPause = 10s;
constexpr const char* kNoFaults = "no faults";  // a step, so that a trace says it
constexpr const char* kBackups = "/backups/";
constexpr const char* kRecord = "/lottery/users.json";
constexpr const char* kSoldUnderFaults = "the first users get tickets";
constexpr const char* kRestored = "a backup is restored";

class Lottery final : public trial::Scene {
 public:
  Lottery(trial::Run& run, const Releases& releases, const Installation& installation)
      : run_(run), drawproof_(releases.later), stranger_(installation.stranger) {
    for (const auto& [name, role] : installation.roles) {
      servers_.try_emplace(name, run, releases, installation, name);
    }
    add_users();
    add_operators(installation.files.at(kOperators));
    judge_ = &run.add({.name = "judge", .client = true, .boots = false});
  }

  void act(const trial::Step& step) override {
    if (step.what == kNoFaults) {
      has_faults_ = false;
    } else if (step.what == "backup") {
      if (operators_->up()) {
        operators_->stop(simnet::StopKind::exit);
      }
      wants_backup_ = true;
      operators_->boot();
      bank_is_left_ = step.with.value("bank_is_left", false);
    } else if (const auto server = servers_.find(step.with.value("server", ""));
               server != servers_.end()) {
      step.what == "upgrade" ? server->second.upgrade() : server->second.go_back();
    }
  }

  void end() override {
    for (const auto step :
         {&Lottery::require_running, &Lottery::serve_last_users, &Lottery::require_no_long_pause,
          &Lottery::refuse_stranger, &Lottery::end_servers, &Lottery::audit, &Lottery::restore}) {
      if (run_.violations().empty()) {
        (this->*step)();
      }
    }
  }

 private:
  guests::Program command(std::vector<std::string> words, Files files) const {
    return release::command(drawproof_, std::move(words), std::move(files));
  }

  // Each backup has a folder of its own, and must be on the disk when the command says so.
  void add_operators(Files files) {
    files[kBackups] = "";
    const auto program = [this,
                          files = std::move(files)](simnet::Host& host) -> std::shared_ptr<void> {
      if (!wants_backup_) {  // the machine has only come back, and runs nothing
        return std::make_shared<int>();
      }
      const std::string folder = kBackups + std::to_string(++backups_);
      guests::Program backup = command({"backup", folder, "--deployment", kDeployment}, files);
      backup.on_left_open = [this](simnet::Host&, int) {
        run_.violated("no descriptor leaks", "operators end with one open");
      };
      backup.on_exit = [this, folder](simnet::Host& ended, int code) {
        if (code == 0) {
          last_backup_ = folder;
          wants_backup_ = false;
          run_.world().at(run_.world().now(), [&ended] { ended.stop(simnet::StopKind::power); });
        } else if (code != 3) {
          run_.violated("a backup is made, or a server is missing",
                        "operators get code " + std::to_string(code));
        }
      };
      return trial::guest(run_, backup)(host);
    };
    operators_ =
        &run_.add({.name = kOperators, .program = program, .client = true, .boots = false});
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

  // A server that cannot start tries again every second or two.
  void require_running() {
    for (const auto& [name, server] : servers_) {
      if (server.last_failure() > run_.world().now() - kCalm / 2) {
        run_.violated("servers start when the faults are over",
                      name + " says: " + server.last_line());
      }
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

  // Users repeat a request until it has an outcome, and each of the four wants a ticket every two
  // seconds. So if none hears an outcome, they are turned away.
  void require_no_long_pause() {
    if (has_faults_) {
      return;
    }
    std::istringstream record(files_of(*users_, "/lottery/").at(kRecord));
    std::vector<std::int64_t> heard_us;
    for (std::string line; std::getline(record, line);) {
      const faults::Json event = faults::parse_json(line, kRecord);
      if (heard_us.empty() || event.at("event") == "client.replied") {
        heard_us.push_back(event.at("at_us"));
      }
    }
    std::int64_t longest_us = 0;
    for (std::size_t i = 1; i < heard_us.size(); ++i) {
      longest_us = std::max(longest_us, heard_us[i] - heard_us[i - 1]);
    }
    const std::string what = "users hear " + std::to_string(heard_us.size()) + " outcomes, up to " +
                             std::to_string(longest_us / 1000) + " ms apart";
    run_.tell(*judge_, what);
    if (heard_us.size() < 2 || std::chrono::microseconds(longest_us) > kLongestPause) {
      run_.violated("a restart turns nobody away for long", what);
    }
  }

  void refuse_stranger() {
    if (run_on(*judge_,
               command({"backup", "/lottery/stolen", "--deployment", kDeployment}, stranger_))
            .code == 0) {
      run_.violated("a stranger gets no backup",
                    "judge has one, with a certificate of its own making");
    }
  }

  void end_servers() {
    for (auto& [name, server] : servers_) {
      server.host().terminate(run_.world().now() + 24h);
    }
    const auto is_up = [](const auto& server) { return server.second.host().up(); };
    wait(20s, [&] { return std::ranges::none_of(servers_, is_up); });
    for (const auto& server : servers_) {
      if (is_up(server)) {
        run_.violated("a server ends when it is asked to", server.first + " still runs after 20 s");
      }
    }
  }

  void judge(const char* property, std::vector<std::string> words, Files files) {
    const Ended ended = run_on(*judge_, command(std::move(words), std::move(files)));
    std::istringstream lines(ended.printed);
    std::string first;
    for (std::string line; std::getline(lines, line);) {
      run_.tell(*judge_, "prints \"" + line + "\"");
      first = first.empty() && line.starts_with("       at ") ? line.substr(line.find(": ") + 2)
                                                              : first;
    }
    if (ended.code != 0) {
      run_.violated(property, "judge says: " + (first.empty() ? ended.printed : first));
    }
  }

  void audit() {
    Files files = files_of(*users_, "/lottery/");
    for (auto& [name, server] : servers_) {
      files.merge(files_of(server.host(), kData));
    }
    judge("the audit finds nothing", {"audit", kData, "--record", kRecord}, std::move(files));
  }

  // With the bank as it is at the end, or with that of the backup.
  void restore() {
    if (!last_backup_.empty()) {
      run_.reached(kRestored);
      const char* const property = "a backup can be restored";
      std::vector<std::string> words{"restore", last_backup_, "--data", "/lottery/restored"};
      if (bank_is_left_) {
        words.insert(words.end(), {"--bank", kData + std::string("bank")});
      }
      judge(property, std::move(words), files_of(*operators_, last_backup_ + "/"));
      judge(property, {"audit", "/lottery/restored"}, {});
    }
  }

  trial::Run& run_;
  const std::string drawproof_;
  const Files& stranger_;
  bool has_faults_ = true;
  std::map<std::string, Server> servers_;
  simnet::Host* users_ = nullptr;
  simnet::Host* operators_ = nullptr;
  simnet::Host* judge_ = nullptr;
  int backups_ = 0;          // that were begun
  std::string last_backup_;  // that was finished
  bool wants_backup_ = false;
  bool bank_is_left_ = false;
  int crowds_ = 0;  // that have left; they are numbered from 1
  int last_crowd_ = 0;
  int last_served_ = 0;
};

// Each server changes at a moment of its own. Some go back before the last one has changed.
void add_upgrades(std::vector<trial::Step>& steps, const Installation& installation,
                  simnet::Random& random) {
  for (const auto& [name, role] : installation.roles) {
    const faults::Json server{{"server", name}};
    std::int64_t at_ms = random.between(5000, 40'000);
    steps.push_back({at_ms, "upgrade", server});
    if (random.ratio(1, 3)) {
      steps.push_back({at_ms += random.between(3000, 9000), "go back", server});
      steps.push_back({at_ms + random.between(3000, 9000), "upgrade", server});
    }
  }
}

}  // namespace
}  // namespace release

int main(int count, char** arguments) try {
  const char* const chosen = std::getenv("DRAWPROOF");
  const char* const earlier = std::getenv("DRAWPROOF_EARLIER");
  const bool has_faults = std::getenv("DRAWPROOF_NO_FAULTS") == nullptr;
  const release::Releases releases{earlier != nullptr ? earlier : "",
                                   chosen != nullptr ? chosen : DRAWPROOF_PROGRAM};
  const release::Installation installation(releases);
  return trial::run_program(
      count, arguments,
      {.name = earlier != nullptr ? "upgrade" : "release",
       .about = "Runs `drawproof serve` on twelve machines while users buy, and audits their disks",
       .begin =
           [&](trial::Run& run) {
             return std::make_unique<release::Lottery>(run, releases, installation);
           },
       .steps =
           [&](simnet::Random& random) {
             const faults::Json restored{{"bank_is_left", random.ratio(1, 2)}};
             std::vector<trial::Step> steps{{random.between(5000, 30'000), "backup", restored},
                                            {random.between(30'000, 59'000), "backup", restored}};
             if (earlier != nullptr) {
               release::add_upgrades(steps, installation, random);
             }
             if (!has_faults) {
               steps.push_back({0, release::kNoFaults});
             }
             return steps;
           },
       .calm = release::kCalm,
       .kinds = has_faults ? std::nullopt : std::optional(std::vector<faults::Kind>()),
       .sometimes = {{release::kSoldUnderFaults, 30}, {release::kRestored, 20}}});
} catch (const std::runtime_error& error) {
  std::cerr << arguments[0] << ": " << error.what() << '\n';
  return 2;
}
