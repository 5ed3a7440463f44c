// Published servers and libraries in trials. The name under which this program is called chooses
// one.
#include <filesystem>
#include <iostream>

#include "traces/trial/guest.h"
#include "traces/trial/program.h"

namespace {

using namespace std::chrono_literals;
using enum faults::Kind;
using Words = std::vector<std::string>;

constexpr const char* kRecovers = "it works again when the faults are over";
constexpr const char* kAfterRestart = "a server that was started again answers";

struct Subject {
  std::string promise;  // which the client watches
  std::optional<guests::Program> server;
  guests::Program client;
  std::vector<faults::Kind> kinds = {crash, power_loss, power_cut, partition, reset, restart};
  std::optional<guests::Program> repair =
      {};  // which an operator runs when the server has given up
};

// `file`: of Debian's packages, which tests/simnet/subjects/run has unpacked.
guests::Program packaged(const std::string& file, Words arguments, std::string configuration = {}) {
  return {.file = file,
          .arguments = std::move(arguments),
          .environment = Words(),
          .files = {{"/subject/data/", ""}, {"/subject/configuration", std::move(configuration)}},
          .roots = {SUBJECTS_FOLDER "/packages", "/"}};
}

guests::Program built(const std::string& name, Words arguments = {}) {
  return {.file = SUBJECTS_FOLDER "/" + name + ".guest",
          .arguments = std::move(arguments),
          .environment = Words()};
}

guests::Program redis(const std::string& append_only) {
  return packaged("/usr/bin/redis-server", {"/subject/configuration"},
                  "dir /subject/data\nprotected-mode no\nloglevel warning\nsave \"\"\nappendfsync "
                  "always\nappendonly " +
                      append_only);
}

Subject beanstalkd(const std::string& syncs, bool sync_keeps_name) {
  guests::Program server =
      packaged("/usr/bin/beanstalkd", {"-b", "/subject/data", "-s", "65536", syncs});
  server.sync_keeps_name = sync_keeps_name;
  return {"a job that was inserted stays", server, built("protocols", {"beanstalkd"})};
}

constexpr const char* kNginx = R"(daemon off; master_process off; pid /subject/pid; events {}
http {
  access_log off; sendfile on; client_body_temp_path /subject/uploads;
  proxy_temp_path /subject; fastcgi_temp_path /subject; uwsgi_temp_path /subject; scgi_temp_path /subject;
  server { listen 8080; root /subject/data; dav_methods PUT; }
})";

std::map<std::string, Subject> subjects() {
  std::map<std::string, Subject> all;
  all["redis-unattended"] =
      all["redis"] = {"what was acknowledged stays", redis("yes"), built("protocols", {"redis"})};
  all["redis"].repair = packaged("/usr/bin/redis-check-aof",
                                 {"--fix", "/subject/data/appendonlydir/appendonly.aof.manifest"});
  all["redis"].repair->input = "y\n";
  all["memcached"] = {"what was deleted stays away", packaged("/usr/bin/memcached", {}),
                      built("protocols", {"memcached"})};
  all["nginx"] = {
      "a download is the latest upload",
      packaged("/usr/sbin/nginx", {"-e", "stderr", "-c", "/subject/configuration"}, kNginx),
      built("protocols", {"nginx"})};
  all["mosquitto"] = {"a message that is sent twice with QoS 2 arrives once",
                      packaged("/usr/sbin/mosquitto", {"-c", "/subject/configuration"},
                               "listener 1883\nallow_anonymous true\nlog_type error\n"),
                      built("protocols", {"mosquitto"})};
  all["beanstalkd"] = beanstalkd("-f0", true);
  all["beanstalkd-unsynced"] = beanstalkd("-F", true);
  all["beanstalkd-posix"] = beanstalkd("-f0", false);
  all["libevent"] = {"an event that is activated is reported", {}, built("activator"), {}};
  all["cpp-httplib"] = {"a server that works answers each request",
                        built("keep_alive", {"server"}),
                        built("keep_alive", {"client"}),
                        {}};
  for (const std::string version : {"1.85", "1.91"}) {
    all["boost-redis-" + version] = {kRecovers, redis("no"), built("pinger-" + version)};
  }
  return all;
}

class Watched : public trial::Scene {
 public:
  Watched(trial::Run& run, const Subject& subject) : run_(run), promise_(subject.promise) {
    if (subject.server) {
      server_ =
          &run.add({.name = "server", .program = server_of(subject), .standing = {.keeps = true}});
    }
    run.add(
        {.name = "client",
         .program = trial::guest(run, subject.client, [this](auto&, auto& line) { judge(line); }),
         .client = true,
         .spared = true});
  }

  void end() override {
    if (run_.violations().empty() && run_.world().now() - worked_ > 10s) {
      run_.violated(kRecovers, "client gets no answer from server any more");
    }
  }

 private:
  simnet::Host::Program server_of(Subject subject) {
    if (!subject.repair) {
      return trial::guest(run_, *subject.server);
    }
    subject.server->on_exit = [this](simnet::Host&, int code) { gave_up_ = code != 0; };
    subject.repair->restart = guests::Restart::always;
    return [this, server = trial::guest(run_, *subject.server),
            repair = trial::guest(run_, *subject.repair)](simnet::Host& host) {
      return std::exchange(gave_up_, false) ? repair(host) : server(host);
    };
  }

  void judge(const std::string& line) {
    if (line.starts_with("wrong: ")) {
      run_.violated(promise_, line.substr(line.find(' ') + 1));
    } else if (line.starts_with("ok ")) {
      worked_ = run_.world().now();
      if (server_ != nullptr && server_->incarnation() > 1) {
        run_.reached(kAfterRestart);
      }
    }
  }

  trial::Run& run_;
  const std::string promise_;
  const simnet::Host* server_ = nullptr;
  bool gave_up_ = false;
  simnet::Time worked_{};
};

}  // namespace

int main(int count, char** arguments) {
  const std::map<std::string, Subject> all = subjects();
  const auto found = all.find(std::filesystem::path(arguments[0]).filename());
  if (found == all.end()) {
    std::cerr << arguments[0]
              << ": expected to be called by a link that tests/simnet/subjects/run makes\n";
    return 2;
  }
  const Subject& subject = found->second;
  trial::Trial tried{
      .name = found->first,
      .about = "Whether " + subject.promise,
      .begin = [&](trial::Run& run) { return std::make_unique<Watched>(run, subject); },
      .calm = 30s,
      .kinds = subject.kinds};
  if (!subject.kinds.empty()) {
    tried.sometimes = {{kAfterRestart, 50}};
  }
  return trial::run_program(count, arguments, tried);
}
