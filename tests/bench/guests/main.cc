// How fast guests run: the table of docs/reference/measurements.md.
#include <chrono>
#include <cstdio>
#include <filesystem>

#include "simnet/guests/program.h"
#include "simnet/world.h"

namespace {

using namespace std::chrono_literals;

struct Workload {
  const char* name;
  std::vector<std::string> hosts;  // of simnet/guests/examples/situations.cc
  double calls_per_line;
  double calls_per_s;  // besides those
  bool restarts;       // each virtual second
};

void measure(const Workload& workload, const std::string& file) {
  double lines = 0;
  simnet::World world(1);
  for (const std::string& what : workload.hosts) {
    simnet::Host& host = world.add_host({what, "here"});
    host.set_program(guests::run(
        {.file = file, .arguments = {what}, .on_output = [&](auto&, std::string_view text) {
           lines += text.ends_with('\n') ? 1 : 0;
         }}));
    host.boot();
  }
  const auto begin = std::chrono::steady_clock::now();
  std::chrono::duration<double> real{};
  double virtual_s = 0;
  for (; real < 1s; real = std::chrono::steady_clock::now() - begin, ++virtual_s) {
    world.run_until(world.now() + 1s);
    if (workload.restarts) {
      world.hosts().front()->stop_until(simnet::StopKind::process, world.now());
    }
  }
  const double calls = lines * workload.calls_per_line + virtual_s * workload.calls_per_s;
  std::printf(" %.0f s", virtual_s / real.count());
  std::printf(calls > 0 ? ", %.2f M calls |" : " |", calls / real.count() / 1e6);
}

}  // namespace

int main(int, char** arguments) {
  const std::filesystem::path folder = std::filesystem::absolute(arguments[0]).parent_path();
  std::puts("| guests | in one real second |\n|---|---|");
  for (const Workload& workload :
       {Workload{"two hosts exchange bytes", {"pong", "ping"}, 3, 0, false},
        Workload{"eight threads wake each second", {"workers"}, 2, 2, false},
        Workload{"writes that never wait", {"discard"}, 0, 1001, false},
        Workload{"a start each second", {"idle"}, 0, 0, true}}) {
    std::printf("| %s |", workload.name);
    measure(workload, folder / "situations.guest");
    std::puts("");
  }
}
