// Looks for a run of libraft that loses an acknowledged command. `libraft --help` says how.
#include "tests/simnet/subjects/libraft/cluster.h"
#include "traces/trial/program.h"

int main(int count, char** arguments) {
  const trial::Trial raft{
      .name = "libraft",
      .about = "Three servers of libraft keep every command that they have acknowledged",
      .begin =
          [](trial::Run& run) { return std::make_unique<subject::Cluster>(run, LIBRAFT_REPAIRED); },
      .steps = subject::draw_steps,
      .lasts = std::chrono::seconds(60),
      .calm = std::chrono::seconds(20),
      // Crashes and cuts are steps, because the servers do not use simnet's network.
      .kinds = std::vector<faults::Kind>(),
      .may_mix_steps = true,
  };
  return trial::run_program(count, arguments, raft);
}
