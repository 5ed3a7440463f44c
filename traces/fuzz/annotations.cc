#include "traces/fuzz/reports.h"
#include "system/text/plain_text.h"
#include "system/text/text.h"

namespace fuzz {

// GitHub's runner expects percent signs and line breaks escaped everywhere. In a property, such as
// the title, colons and commas are escaped too, because they would end it.
std::string annotations(const Overview& overview, const ReportContext& context) {
  const auto escaped = [](const std::string& text) {
    return traces::inert(
        traces::plain_text(traces::escaped(text, {{'%', "%25"}, {'\r', "%0D"}, {'\n', "%0A"}})));
  };
  const auto property = [&](const std::string& text) {
    return traces::escaped(escaped(text), {{':', "%3A"}, {',', "%2C"}});
  };
  std::string lines;
  const traces::Conclusion conclusion = conclusion_of(overview);
  for (const std::string& reason : conclusion.reasons()) {
    lines += "::error title=" + property(conclusion.headline()) + "::" + escaped(reason) + "\n";
  }
  for (const std::string& warning : warnings_of(overview, context)) {
    lines += "::notice title=drawproof::" + escaped(warning) + "\n";
  }
  for (const FindingView& finding : overview.findings) {
    const std::string title = rule_of(finding) + " in " + finding.smallest.scenario +
                              (finding.is_branch ? ", branch of seed " : ", seed ") +
                              std::to_string(finding.smallest.seed);
    const std::string message = finding.message + "\nin " + std::to_string(finding.count) +
                                " runs; to reproduce: " + context.reproduce(finding) +
                                merged_text(finding) +
                                (finding.explanation.empty() ? "" : "\n\n" + finding.explanation);
    lines += "::error title=" + property(title);
    if (context.place_of) {
      const runs::SourcePlace place = context.place_of(finding);
      lines += fmt::format(",file={},line={}", property(place.file), place.line);
    }
    lines += "::" + escaped(message) + "\n";
  }
  return lines;
}

}  // namespace fuzz
