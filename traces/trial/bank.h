// A payment provider as a machine of a trial: `drawproof bank`, which runs as a guest. Other
// machines reach it as http://bank:12111. It needs x86-64, as all guests do.
//
//   trial::add_bank(run, "/usr/local/bin/drawproof", {"--faults", "charged_then_silent"});
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "traces/trial/guest.h"

namespace trial {

inline constexpr const char* kNobodyPaysTwice = "nobody pays twice";

// `options`: more of `drawproof bank`. Unless they say otherwise, its seed follows from that of the
// run. The run fails as soon as something looks paid twice.
inline guests::Program bank_program(Run& run, simnet::Host& host, const std::string& drawproof,
                                    std::vector<std::string> options) {
  const auto by_default = [&options](const std::string& name, const std::string& value) {
    const auto sets_it = [&](const std::string& it) {
      return it == name || it.starts_with(name + "=");
    };
    if (std::ranges::none_of(options, sets_it)) {
      options.insert(options.begin(), {name, value});
    }
  };
  by_default("--seed", std::to_string(host.random("bank.seed")));
  by_default("--public-url", "http://" + host.name() + ":12111");
  by_default("--listen", "0.0.0.0:12111");
  options.insert(options.begin(), "bank");
  const auto judge = [&run](simnet::Host&, const std::string& line) {
    if (line.starts_with("Paid twice") || line.starts_with("Refunded twice")) {
      run.violated(kNobodyPaysTwice, run.cleaned(line));
    }
  };
  return told(run,
              {.file = drawproof, .arguments = options, .environment = std::vector<std::string>()},
              judge);
}

// Only faults of the network strike the machine, because a provider's own are those of --faults.
inline simnet::Host& add_bank(Run& run, const std::string& drawproof,
                              std::vector<std::string> options = {}) {
  const auto program = [&run, drawproof, options](simnet::Host& host) {
    guests::Program bank = bank_program(run, host, drawproof, options);
    bank.restart = guests::Restart::on_failure;
    return guests::run(std::move(bank))(host);
  };
  return run.add({.name = "bank", .program = program, .spared = true, .is_provider = true});
}

}  // namespace trial
