#include "traces/cli/probe_report.h"

#include "traces/text.h"

namespace cli {
namespace {

constexpr std::size_t kLineWidth = 100;

// Prints a list of words that begins after a title of 15 columns, in lines of at most kLineWidth.
void print_wrapped(const std::vector<std::string>& words) {
  std::size_t column = 15;
  for (const std::string& word : words) {
    if (column > 15 && column + word.size() + 1 > kLineWidth) {
      traces::say("\n{:>15}", "");
      column = 15;
    }
    traces::say("{} ", word);
    column += word.size() + 1;
  }
  traces::say("\n");
}

}  // namespace

void print_probes_reached(const properties::ProbeCounts& counts) {
  const std::size_t never = properties::never_reached(counts).size();
  traces::say("Probes         {} of {} rare situations reached\n", counts.size() - never,
              counts.size());
}

void print_probes(const properties::ProbeCounts& counts) {
  print_probes_reached(counts);
  const std::vector<std::string> never = properties::never_reached(counts);
  if (!never.empty()) {
    traces::say("Never reached  ");
    print_wrapped(never);
  }
}

std::optional<std::vector<properties::MissedProbe>> missed_quota(const RunOptions& options,
                                                                 const properties::ProbeCounts& sum,
                                                                 std::uint64_t seeds) {
  if (!options.quota || seeds != options.range->count()) {
    return std::nullopt;
  }
  return properties::missed(*options.quota, sum, seeds);
}

void print_quota(const std::vector<properties::MissedProbe>& missed) {
  if (missed.empty()) {
    traces::say("Quota          reached by every probe that has one\n");
  }
  for (const properties::MissedProbe& probe : missed) {
    traces::say("QUOTA MISSED   {}: reached {} times of at least {}\n", probe.name, probe.reached,
                probe.at_least);
  }
}

faults::Json quota_json(const std::vector<properties::MissedProbe>& missed) {
  faults::Json list = faults::Json::array();
  for (const properties::MissedProbe& probe : missed) {
    list.push_back(
        {{"probe", probe.name}, {"reached", probe.reached}, {"at_least", probe.at_least}});
  }
  return list;
}

}  // namespace cli
