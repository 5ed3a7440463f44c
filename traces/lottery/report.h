// Prints the report of a run as text or as JSON.
#pragma once

#include <string>
#include <vector>

#include "properties/lottery/universe/universe.h"
#include "properties/engine/trace/conclusion.h"
#include "traces/lottery/run_options.h"

namespace cli {

struct RunFigures {
  double wall_s = 0;
  std::string divergence;  // where the second run of --repeat-check differed; empty: nowhere
  bool repeated = false;
  std::vector<std::string> notes;  // lines that are printed before the verdict
  std::string explanation;         // of a failure, as JSON; empty: none
  traces::BlindSpots blind_spots;
  bool is_stopped = false;  // before its end, as the user has asked
};

traces::Conclusion conclusion_of(const properties::Report& report, const RunFigures& figures);

// What is violated, with the first findings; the rest only if `verbose`.
void print_properties(const properties::Report& report, bool verbose);
// Purchases, what the bank did, and the draws.
void print_outcome(const properties::Report& report, bool knows_payments = true);
void print_header(const RunOptions& options);
void print_report(const RunOptions& options, const properties::Report& report,
                  const RunFigures& figures);
void print_json(const RunOptions& options, const properties::Report& report,
                const RunFigures& figures);

}  // namespace cli
