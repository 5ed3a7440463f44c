// `drawproof verify-draw` recomputes draws from their public records: anybody can check the numbers
// and the winners without trusting whoever ran the lottery.
#include <CLI/CLI.hpp>
#include <memory>

#include "properties/lottery/reference/games.h"
#include "traces/lottery/commands/commands.h"
#include "traces/lottery/draw_file.h"
#include "traces/lottery/exit_code.h"
#include "system/text/text.h"

namespace cli {
namespace {

bool print_check(const properties::DrawRecord& record) {
  const properties::DrawCheck check = properties::check(record);
  traces::say("{}  {}, {} tickets\n", record.draw, record.state, record.tickets.size());
  if (record.numbers.empty()) {
    traces::say("  no numbers{}\n", record.seed.empty() ? " yet" : ", because nobody took part");
  } else {
    traces::say("  numbers   {}\n", properties::joined(record.numbers, " "));
  }
  for (std::size_t i = 0; i < record.tiers.size(); ++i) {
    traces::say("  tier {}   {} winners, {} each\n", i + 1, record.tiers[i].winners,
                record.tiers[i].amount);
  }
  for (const std::string& wrong : check.wrong) {
    traces::say("  WRONG    {}\n", wrong);
  }
  if (check.wrong.empty()) {
    traces::say("  correct  tickets, seed, beacon, numbers and prizes fit together\n");
  }
  if (check.wrong.empty() && !record.beacon.chain.empty() && !record.beacon_value.empty()) {
    traces::say("  correct  drand {} has signed round {} with {}\n", record.beacon.chain,
                record.beacon.round, record.beacon_value);
  }
  return check.wrong.empty();
}

int verify(const std::string& file) {
  bool correct = true;
  for (const properties::DrawRecord& record : read_draw_file(file)) {
    correct = print_check(record) && correct;
  }
  return correct ? kHolds : kSafetyViolated;
}

}  // namespace

void add_verify_draw(CLI::App& program, Action& action) {
  auto file = std::make_shared<std::string>();
  CLI::App* command = program.add_subcommand(
      "verify-draw",
      "Recompute draws from their public records: do the numbers follow from the operator's seed,\n"
      "the tickets and the beacon, and are these the winners? The exit code is 1 if not");
  command->add_option("file", *file, "Written by `run --save-draws`")->required();
  command->callback([file, &action] { action = [file] { return verify(*file); }; });
}

}  // namespace cli
