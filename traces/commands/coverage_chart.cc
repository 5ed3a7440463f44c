#include "traces/commands/coverage_chart.h"

#include <algorithm>
#include <array>
#include <map>

#include "system/text/text.h"

namespace commands {
namespace {

constexpr std::int64_t kChartWidth = 280;
constexpr std::int64_t kChartHeight = 100;

std::string coverage_chart(const fuzz::SearchTotals& search, std::size_t kind) {
  constexpr std::array kTitles{"probes", "pairs of probes", "abstract states"};
  const auto& growth = search.growth.at(kind);
  const std::int64_t end_us = std::max({search.spent_us, growth.back().first, std::int64_t{1}});
  const std::uint64_t most = search.features.at(kind);
  std::map<std::int64_t, std::int64_t> heights;  // by column
  for (const auto& [at_us, count] : growth) {
    heights[at_us * kChartWidth / end_us] = static_cast<std::int64_t>(count * kChartHeight / most);
  }
  std::string path = fmt::format("M0 {}", kChartHeight);
  for (const auto& [column, height] : heights) {
    path += fmt::format("H{}V{}", column, kChartHeight - height);
  }
  return fmt::format(
      R"svg(<figure><figcaption>{0} {1}</figcaption><svg role=img aria-label="{0} {1} after {2:.0f} s" )svg"
      R"svg(viewBox="-2 -4 {3} {4}"><path class=axes d="M0 0V{5}H{6}"/><path d="{7}H{6}"/>)svg"
      R"svg(<text y="{8}">0</text><text x="{6}" y="{8}" text-anchor=end>{2:.0f} s</text></svg></figure>)svg",
      most, kTitles.at(kind), traces::seconds(end_us), kChartWidth + 4, kChartHeight + 22,
      kChartHeight, kChartWidth, path, kChartHeight + 14);
}

}  // namespace

std::string coverage_charts(const fuzz::SearchTotals& search) {
  std::string charts;
  for (std::size_t kind = 0; kind < search.growth.size(); ++kind) {
    charts += search.growth.at(kind).empty() ? "" : coverage_chart(search, kind);
  }
  return charts.empty()
             ? ""
             : "<p class=soft>What the latest program has reached, over the summed time of its "
               "runs. "
               "The search does not see the probes that count faults.</p><div class=charts>" +
                   charts + "</div>";
}

}  // namespace commands
