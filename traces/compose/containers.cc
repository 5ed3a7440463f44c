#include "traces/compose/containers.h"

#include <algorithm>

#include "properties/engine/processes/hang_limit.h"
#include "properties/engine/processes/this_program.h"
#include "traces/compose/files.h"
#include "traces/compose/project/secrets.h"
#include "traces/trial/bank.h"

namespace compose {

void Containers::set_up_network() {
  set_addresses();
  set_names();
}

// A machine whose usual address is taken gets one from the far end of 10.0.0.0/8.
void Containers::set_addresses() {
  const auto is_taken = [this](const boost::asio::ip::address_v4& address) {
    return std::ranges::any_of(project_.services,
                               [&](const Service& it) { return it.address == address; });
  };
  simnet::HostId spare = 0xfffe00;
  for (const Replica& replica : replicas_) {
    while (is_taken(replica.host->address())) {
      replica.host->set_address(simnet::address_of(++spare));
    }
    replica.host->set_address(replica.service.address.value_or(replica.host->address()));
  }
}

void Containers::set_names() {
  std::map<std::string, simnet::Names::Addresses> names;
  for (const Replica& replica : replicas_) {
    const Service& service = replica.service;
    if (service.is_bank || service.has_outside_name()) {
      tls_access_.add(service, *replica.host);
    }
    if (service.is_bank) {
      bank_watch_.add_bank(replica.host->id());
    }
    Words aliases = service.aliases;
    aliases.push_back(replica.host->name());
    if (const auto more = service.docker_names.find(replica.host->name());
        more != service.docker_names.end()) {
      aliases.insert(aliases.end(), more->second.begin(), more->second.end());
    }
    for (std::string& alias : aliases) {
      std::ranges::transform(alias, alias.begin(), [](unsigned char c) { return std::tolower(c); });
      if (std::ranges::count(names[alias], replica.host->address()) == 0) {
        names[alias].emplace_back(replica.host->address());
      }
    }
  }
  for (auto& [alias, addresses] : names) {
    if (run_.world().find(alias) == nullptr) {
      run_.world().names().set(alias, std::move(addresses));
    }
  }
}

void Containers::forward_published_ports(guests::Program& program) const {
  for (const Replica& replica : replicas_) {
    for (const Port& port : replica.service.ports) {
      if (port.published != 0 && !replica.service.is_in_host_network) {
        program.forwarded_ports.try_emplace(port.published, replica.host->address(), port.inner);
      }
    }
  }
}

guests::Program Containers::program_of(Replica& replica,
                                       const std::function<void(int code)>& on_exit) {
  const Service& service = replica.service;
  const auto keep_line = [this, &replica](simnet::Host&, const std::string& line) {
    replica.lines.add(run_.cleaned(line));
  };
  guests::Program program = service.is_bank
                                ? trial::bank_program(run_, *replica.host, terminal::this_program(),
                                                      service.program.arguments)
                                : trial::told(run_, service.program, keep_line, keep_line);
  program.on_exit = [on_exit, tell = std::move(program.on_exit)](simnet::Host& host, int code) {
    tell(host, code);
    on_exit(code);
  };
  program.is_simulator_alone = true;
  program.on_terminate = [&replica](simnet::Host&) { replica.is_asked_to_end = true; };
  program.on_network_use = [&replica](simnet::Host&) { replica.has_used_network = true; };
  if (const runs::HangLimit limit = runs::hang_limit(); limit.is_given) {
    // Stops a guest that computes without end. Later runs have a limit of their own, which is to
    // end them first, so they get a second more.
    const std::int64_t limit_s = limit.seconds() + (watchers_.observed == nullptr ? 1 : 0);
    program.patience_s = static_cast<int>(std::min<std::int64_t>(program.patience_s, limit_s));
  }
  if (service.role == Role::server) {
    program.holds_sockets = [this](simnet::Host& host) {
      return watchers_.head_start.holds_sockets_of(host.id());
    };
  }
  if (!service.is_bank) {
    connect(replica, program);
  } else {
    bank_watch_.connect(program, project_.has_row_checks());
  }
  return program;
}

void Containers::connect(Replica& replica, guests::Program& program) {
  Words environment{"HOSTNAME=" +
                    (program.hostname.empty() ? replica.host->name() : program.hostname)};
  std::ranges::copy(program.environment.value_or(Words()), std::back_inserter(environment));
  program.environment = std::move(environment);
  program.on_real_file = [this](const std::string& path) {
    if (opened_.insert(path).second && is_mounted(project_, path)) {
      hide_secrets_of_file(path, project_.secret_names, run_.redactor());
    }
  };
  program.before_lock = std::bind_front(&trial::Run::tries_lock, &run_);
  watchers_.reports.connect(replica.service, program);
  program.shared_folders = shared_folders_;
  tls_access_.connect(program);
  watchers_.retries.connect(replica, program);
  if (replica.service.is_in_host_network) {
    forward_published_ports(program);
  }
  database_tls_.connect(program);
  watchers_.quiet.connect(program);
  if (watchers_.observed != nullptr) {
    program.on_unknown_host = [this, &replica](const std::string& name) {
      constexpr std::size_t kMostNames = 20;
      if (name.find('.') == std::string::npos || name.ends_with(".arpa")) {
        return;
      }
      replica.unknown_host = run_.cleaned(name);
      if (watchers_.observed->outside_names.size() < kMostNames) {
        watchers_.observed->outside_names.insert(replica.unknown_host);
      }
    };
  }
}

}  // namespace compose
