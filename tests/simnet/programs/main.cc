// The trial of one system of systems.h. The name under which this program is called chooses it.
#include <filesystem>
#include <iostream>

#include "properties/linearizability/check.h"
#include "properties/linearizability/files/jsonl.h"
#include "tests/simnet/programs/systems.h"
#include "traces/trial/guest.h"
#include "traces/trial/program.h"

namespace programs {
namespace {

constexpr const char* kWorks = "it works when the faults are over";
constexpr const char* kAfterRestart = "it works after a server was started again";

class Watched : public trial::Scene {
 public:
  Watched(trial::Run& run, const System& system) : run_(run), system_(system) {
    const auto guest = [&](const guests::Program& program) {
      return trial::guest(run, program, [this](auto&, const std::string& line) { judge(line); });
    };
    for (const auto& [name, program] : system.servers) {
      run.add({.name = name, .program = guest(program), .standing = {.keeps = true}})
          .disk()
          .set_options(system.disk);
    }
    for (const auto& [name, program] : system.clients) {
      run.add({.name = name, .program = guest(program), .client = true, .spared = true});
    }
  }

  void end() override {
    if (run_.violations().empty() && run_.world().now() - worked_ > std::chrono::seconds(3)) {
      run_.violated(kWorks, "nothing has worked in the last three seconds");
    }
    if (!history_.empty()) {
      check_history();
    }
  }

 private:
  void judge(const std::string& line) {
    if (line.starts_with("wrong: ")) {
      run_.violated(system_.promise, line.substr(line.find(' ') + 1));
    } else if (line.starts_with(R"({"process")")) {
      history_ += line + '\n';
    } else if (line.starts_with("ok ")) {
      worked_ = run_.world().now();
      if (std::ranges::any_of(run_.world().hosts(),
                              [](const auto& host) { return host->incarnation() > 1; })) {
        run_.reached(kAfterRestart);
      }
    }
  }

  void check_history() {
    using namespace linearizability;
    ModelOptions model;
    model.kind = ModelKind::register_;
    const CheckReport report = check(read_jsonl(history_, {"history"}), model, {});
    if (report.verdict != Verdict::linearizable) {
      run_.violated(system_.promise, report.witness ? "no order of the operations explains a read"
                                                    : "the history cannot be decided");
    }
  }

  trial::Run& run_;
  const System& system_;
  std::string history_;
  simnet::Time worked_{};
};

}  // namespace
}  // namespace programs

int main(int count, char** arguments) {
  const std::map<std::string, programs::System> all = programs::all_systems();
  const auto found = all.find(std::filesystem::path(arguments[0]).filename());
  if (found == all.end()) {
    std::cerr << arguments[0]
              << ": expected to be called by a link that tests/simnet/programs/run makes\n";
    return 2;
  }
  const programs::System& system = found->second;
  trial::Trial tried{
      .name = found->first,
      .about = "Whether " + system.promise,
      .begin = [&](trial::Run& run) { return std::make_unique<programs::Watched>(run, system); },
      .lasts = std::chrono::seconds(system.lasts_s),
      .calm = std::chrono::seconds(system.calm_s),
      .kinds = system.faults};
  if (std::ranges::count(system.faults, faults::Kind::crash) != 0) {
    tried.sometimes = {{programs::kAfterRestart, 50}};
  }
  return trial::run_program(count, arguments, tried);
}
