#include "tests/e2e/release/mishaps/cluster.h"

#include <algorithm>

#include "faults/input.h"
#include "tests/e2e/release/relay.h"
#include "tests/e2e/release/server.h"
#include "traces/trial/guest.h"

namespace mishaps {
namespace {

constexpr std::uint16_t kToProvider = 12111;  // on the loopback, where a key may travel without TLS
constexpr const char* kKeyFile = "/lottery/payment-keys";
constexpr const char* kSecrets = "/lottery/keys/secrets.json";

release::Files moved(const release::Files& files, const std::string& from, const std::string& to) {
  release::Files result;
  for (const auto& [path, content] : files) {
    if (path.starts_with(from)) {
      result[to + path.substr(from.size())] = content;
    }
  }
  return result;
}

std::string machine_of(const std::string& site) {
  return site.starts_with("ledger-") || site == "bank" || site == "auditor" ? site : kFront;
}

// Each restore has a deployment and secrets of its own.
std::string home_after(int restores) {
  return "/lottery/restore-" + std::to_string(restores) + "/";
}

}  // namespace

Cluster::Cluster(trial::Run& run, std::string drawproof, const release::Installation& installation,
                 bool has_provider)
    : run_(run),
      drawproof_(std::move(drawproof)),
      installation_(installation),
      secrets_(installation.files.at(release::kOperators).at(kSecrets)) {
  for (const auto& [site, role] : installation.roles) {
    machines_[machine_of(site)].sites.push_back(site);
  }
  if (has_provider) {
    add_provider();
  }
  for (auto& [name, machine] : machines_) {
    machine.folder = new_folder();
    simnet::Host::Program program = [this, &own = machine](simnet::Host& host) {
      return start(own, host);
    };
    if (name == kFront) {
      program = release::with_relay(program, release::kProxy,
                                    {boost::asio::ip::address_v4::loopback(), release::kWebsite});
    }
    if (name == kFront && has_provider) {
      program = release::with_relay(program, kToProvider, {provider_->address(), release::kProxy});
    }
    machine.host =
        &run.add({.name = name, .program = program, .standing = {.keeps = name != kFront}});
  }
}

void Cluster::add_provider() {
  guests::Program bank = release::command(
      drawproof_,
      {"bank", "--listen", "0.0.0.0:80", "--public-url", "http://provider", "--data",
       "/provider/data", "--day", "2", "--seed", std::to_string(run_.world().seed()), "--events",
       "http://front/v1/payment-events", "--faults",
       "charged_then_silent=5,error_after_charge=5,events_lost=20,rows_late=10,balance_low=10"},
      {{"/provider/", ""}});
  bank.on_exit = [](simnet::Host& ended, int) { ended.exit(); };
  const auto heard = [this](simnet::Host&, const std::string& line) {
    if (line.starts_with("Paid twice")) {
      run_.violated("the provider sees nothing paid twice", line);
    }
  };
  provider_ =
      &run_.add({.name = kProvider, .program = trial::guest(run_, bank, heard), .spared = true});
}

std::string Cluster::new_folder() { return "/lottery/volume-" + std::to_string(++folders_) + "/"; }

release::Files Cluster::keys_of(const Names& sites) const {
  release::Files files;
  for (const std::string& site : sites) {
    files.merge(release::Files(installation_.files.at(site)));
  }
  faults::Json deployment = faults::Json::parse(files.at(release::kDeployment));
  faults::Json kept = faults::Json::array();
  for (faults::Json& site : deployment.at("sites")) {
    const std::string name = site.at("name");
    site["address"] = machine_of(name) + ":" + std::to_string(7100 + kept.size());
    if (site.at("role") != "ledger" || std::ranges::count(ledgers_, name) != 0) {
      kept.push_back(site);
    }
  }
  deployment["sites"] = kept;
  files[release::kDeployment] = deployment.dump();
  files[kSecrets] = secrets_;
  return moved(files, "/lottery/", home_after(restores_));
}

guests::Program Cluster::command(Names words) const {
  words.insert(words.end(), {"--deployment", home_after(restores_) + "deployment.json"});
  return release::command(drawproof_, std::move(words), keys_of({release::kOperators}));
}

std::shared_ptr<void> Cluster::start(Machine& machine, simnet::Host& host) {
  if (!machine.serves) {
    return std::make_shared<int>();
  }
  Names words{"serve",  "--deployment",          home_after(restores_) + "deployment.json",
              "--data", machine.folder + "data", "--password-memory",
              "1"};
  for (const std::string& site : machine.sites) {
    words.insert(words.end(), {"--site", site});
  }
  release::Files files = keys_of(machine.sites);
  files.merge(std::exchange(machine.delivered, {}));
  files[machine.folder] = "";
  if (has_provider() && host.name() == kFront) {
    files[kKeyFile] = "sk_test_1\nwhsec_test\n";
    words.insert(words.end(), {"--payments", "http://127.0.0.1:" + std::to_string(kToProvider),
                               "--payments-key-file", kKeyFile, "--payments-pages",
                               "http://provider", "--public-url", "http://front",
                               "--confirm-within", "8", "--reconcile-every", "3"});
  }
  guests::Program program = release::command(drawproof_, std::move(words), std::move(files));
  program.on_exit = [](simnet::Host& ended, int code) {
    code == 0 ? ended.exit() : ended.request_stop("");
  };
  return trial::guest(run_, program, [&machine](simnet::Host&, const std::string& line) {
    machine.said += line + "\n";
  })(host);
}

void Cluster::restart(Machine& machine, std::string folder) {
  machine.host->stop(simnet::StopKind::process);
  machine.unmounted = std::exchange(machine.folder, std::move(folder));
  machine.said.clear();
  machine.host->boot();
}

void Cluster::unmount(const std::string& machine) { restart(machines_.at(machine), new_folder()); }

void Cluster::mount_again(const std::string& machine) {
  restart(machines_.at(machine), machines_.at(machine).unmounted);
}

void Cluster::stop_all() {
  for (auto& [name, machine] : machines_) {
    machine.serves = false;
    machine.host->stop(simnet::StopKind::process);
  }
}

// As docs/lottery/run-a-cluster.md tells operators to do it.
void Cluster::go_on_from(const release::Files& restored) {
  ++restores_;
  ledgers_ = {kLedgers.front()};
  secrets_ = restored.at("secrets.json");
  for (auto& [name, machine] : machines_) {
    const std::string folder = new_folder();
    machine.delivered = moved(restored, name + "/", folder + "data/" + name + "/");
    machine.serves = name == kFront || !machine.delivered.empty();
    machine.delivered[folder + "data/lock"] = restored.at("lock");
    restart(machine, folder);
  }
}

bool Cluster::has_said(const std::string& machine, std::string_view words) const {
  return machines_.at(machine).said.find(words) != std::string::npos;
}

release::Files Cluster::folder_of(const std::string& machine, const std::string& to) const {
  const Machine& own = machines_.at(machine);
  return moved(release::files_of(*own.host, own.folder), own.folder + "data/", to);
}

release::Files Cluster::folder_of_provider() const {
  return has_provider() ? release::files_of(*provider_, "/provider/") : release::Files();
}

void Cluster::terminate() {
  const simnet::Time never = run_.world().now() + std::chrono::hours(24);
  for (auto& [name, machine] : machines_) {
    machine.serves = false;
    machine.host->terminate(never);
  }
  if (has_provider()) {
    provider_->terminate(never);
  }
}

bool Cluster::is_down() const {
  return std::ranges::none_of(machines_, [](const auto& each) { return each.second.host->up(); }) &&
         !(has_provider() && provider_->up());
}

}  // namespace mishaps
