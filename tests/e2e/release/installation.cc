#include "tests/e2e/release/installation.h"

#include "faults/input.h"
#include "simnet/world.h"

namespace release {

using namespace std::chrono_literals;

Files files_of(simnet::Host& host, const std::string& folder) {
  Files files;
  for (const std::string& name : host.disk().files()) {
    if (name.starts_with(folder)) {
      const auto bytes = host.disk().image(name)->live();
      files[name].assign(reinterpret_cast<const char*>(bytes.data()), bytes.size());
    }
  }
  return files;
}

Ended run_on(simnet::Host& host, guests::Program program) {
  Ended ended;
  program.environment.emplace();
  program.on_output = [&](simnet::Host&, std::string_view text) { ended.printed += text; };
  program.on_exit = [&](simnet::Host&, int code) { ended.code = code; };
  host.set_program(guests::run(std::move(program)));
  host.boot();
  simnet::World& world = host.world();
  for (const simnet::Time end = world.now() + 2min; !ended.code && world.now() < end;) {
    world.run_until(world.now() + 100ms);
  }
  host.stop_until(simnet::StopKind::exit, world.now() + 24h);
  return ended;
}

Installation::Installation(const Releases& releases) {
  simnet::World world(1);
  simnet::Host& desk = world.add_host({"desk", "here"});
  desk.clock().jump_wall(-24h);  // so that the certificates are valid for clocks that are behind
  const auto run = [&](const guests::Program& program) {
    if (const Ended ended = run_on(desk, program); ended.code != 0) {
      throw std::runtime_error(program.file + " has failed: " + ended.printed);
    }
  };
  const std::string keys = "/lottery/keys/";
  const auto certify = [&](const std::string& name, std::vector<std::string> words) {
    words.insert(words.begin(), {"req", "-x509", "-newkey", "ec", "-pkeyopt",
                                 "ec_paramgen_curve:prime256v1", "-noenc", "-subj", "/CN=" + name,
                                 "-keyout", keys + name + ".key", "-out", keys + name + ".pem"});
    run({"/usr/bin/openssl", words});
  };
  run({releases.earlier.empty() ? releases.later : releases.earlier,
       {"cluster", "new", "/lottery", "--draw-every", "20"}});
  certify("authority", {});
  auto deployment = faults::parse_json(files_of(desk, "/lottery/").at(kDeployment), kDeployment);
  for (faults::Json& site : deployment.at("sites")) {
    const std::string name = site.at("name");
    site["address"] = name + ":7100";
    roles[name] = site.at("role");
    files[name] = {};
  }
  files[kOperators] = {};
  for (const auto& [name, none] : files) {
    certify(name, {"-CA", keys + "authority.pem", "-CAkey", keys + "authority.key", "-addext",
                   "subjectAltName=DNS:" + name, "-addext", "basicConstraints=CA:FALSE"});
  }
  Files all = files_of(desk, keys);
  for (auto& [name, own] : files) {
    own[kDeployment] = deployment.dump();
    for (const std::string& file : {keys + "authority.pem", keys + "secrets.json",
                                    keys + name + ".pem", keys + name + ".key"}) {
      own[file] = all.at(file);
    }
  }
  certify(kOperators, {"-addext", std::string("subjectAltName=DNS:") + kOperators});
  stranger = files.at(kOperators);
  for (const std::string& file : {keys + kOperators + ".pem", keys + kOperators + ".key"}) {
    stranger[file] = files_of(desk, keys).at(file);
  }
}

}  // namespace release
