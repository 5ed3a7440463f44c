#include "traces/cli/program.h"
#include "traces/lottery/commands/bundle.h"

int main(int argc, char** argv) {
  const auto lottery = cli::bundled_lottery(argc > 0 ? argv[0] : "drawproof");
  return cli::run_program(argc, argv, lottery.get());
}
