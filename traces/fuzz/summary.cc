// Whatever users have written stands in code spans and code blocks, where Markdown has no syntax.
#include <algorithm>

#include "properties/engine/observed/coverage.h"
#include "properties/engine/trace/writer.h"
#include "system/text/text.h"
#include "traces/fuzz/reports.h"

namespace fuzz {
namespace {

// GitHub drops a summary of more than 1 MiB.
constexpr std::size_t kSummaryExplains = 30;  // findings
constexpr std::size_t kSummaryLine_bytes = 500;
constexpr std::size_t kSummaryBlock_bytes = 8 << 10;

std::string fence_for(const std::string& text, std::size_t least) {
  std::string fence(least, '`');
  while (text.find(fence) != std::string::npos) {
    fence += '`';
  }
  return fence;
}

// Valid UTF-8 without the terminal's colours, and without control characters but line breaks.
std::string summary_text(const std::string& text, std::size_t most) {
  std::string plain;
  for (std::size_t at = 0; at < text.size() && plain.size() <= most; ++at) {
    if (text.compare(at, 2, "\x1b[") == 0) {
      at = std::min(text.find_first_not_of("0123456789;", at + 2), text.size());
    } else {
      plain += text[at] != '\n' && static_cast<unsigned char>(text[at]) < ' ' ? ' ' : text[at];
    }
  }
  return traces::legible(plain.size() > most ? plain + "..." : plain);
}

std::string code_span(const std::string& text) {
  std::string line = summary_text(text, kSummaryLine_bytes);
  std::ranges::replace(line, '\n', ' ');
  const std::string fence = fence_for(line, 1);
  const std::string gap = line.empty() || fence.size() > 1 ? " " : "";
  return fence + gap + line + gap + fence;
}

std::string named_with_trace(const FindingView& finding) {
  const std::string& trace = best_trace(finding);
  return code_span(finding.name) + (trace.empty() ? ", no trace" : ", trace " + code_span(trace));
}

std::string summary_item(const FindingView& finding, const ReportContext& context) {
  std::string text = fmt::format("- **{}**: {}\n  - {}\n", title_of(finding.status),
                                 named_with_trace(finding), code_span(finding.message));
  if (!finding.retried.empty()) {
    text += "  - " + code_span(retried_text(finding)) + "\n";
  } else if (finding.status != Status::fixed) {
    text += fmt::format("  - in {} runs; to reproduce: {}\n", finding.count,
                        code_span(context.reproduce(finding)));
  }
  for (const FindingView& other : finding.merged) {
    text += "  - same cause: " + named_with_trace(other) + "\n";
  }
  return text;
}

std::string summary_details(const FindingView& finding) {
  const std::string text = summary_text(finding.explanation, kSummaryBlock_bytes);
  const std::string fence = fence_for(text, 3);
  return fmt::format("\n<details><summary>Why: {}</summary>\n\n{}\n{}{}{}\n\n</details>\n",
                     xml_text(finding.name), fence, text, text.ends_with('\n') ? "" : "\n", fence);
}

}  // namespace

std::string retried_text(const FindingView& finding) {
  const char* const title =
      finding.status == Status::fixed ? "fixed: " : "could not be reproduced: ";
  return finding.retried.empty() ? "" : title + finding.retried;
}

std::vector<std::string> warnings_of(const Overview& overview, const ReportContext& context) {
  std::vector<std::string> warnings = conclusion_of(overview).caveats();
  warnings.insert(warnings.end(), context.warnings.begin(), context.warnings.end());
  return warnings;
}

std::string tally_of(const Overview& overview) {
  const auto count = [&](Status status) {
    return std::ranges::count(overview.findings, status, &FindingView::status);
  };
  const auto unknown = count(Status::unknown);
  const std::size_t lost = overview.not_reproduced.size();
  return fmt::format("{} new, {} still failing, {} fixed{}{}", count(Status::is_new),
                     count(Status::still_failing), overview.fixed.size(),
                     lost == 0 ? "" : fmt::format(", {} could not be reproduced", lost),
                     unknown == 0 ? "" : fmt::format(", {} not tried", unknown));
}

std::string summary(const Overview& overview, const ReportContext& context) {
  std::uint64_t runs = 0;
  for (const auto& [name, totals] : overview.scenarios) {
    runs += totals.runs;
  }
  const traces::Conclusion conclusion = conclusion_of(overview);
  std::string text = fmt::format("\n## drawproof: {}\n\n**{}**. The database has {} runs.\n\n",
                                 tally_of(overview), conclusion.headline(), runs);
  for (const std::string& reason : conclusion.reasons()) {
    text += code_span(reason) + "\n\n";
  }
  if (const std::shared_ptr<const aim::Coverage>& aimed = overview.evidence.aimed) {
    text += fmt::format("Aimed search: {}, in {} runs.\n\n", words_of(*aimed), aimed->runs);
  }
  for (const auto& [check, status] : statuses_of_checks(overview)) {
    text += fmt::format("{0}{1}{0} check: {2}\n\n", status == CheckStatus::passed ? "" : "**",
                        title_of(status), code_span(check));
  }
  for (const std::string& warning : warnings_of(overview, context)) {
    text += code_span(warning) + "\n\n";
  }
  std::string details;
  std::size_t explained = 0;
  for (const FindingView* finding : by_status(overview)) {
    text += summary_item(*finding, context);
    if (!finding->explanation.empty() && explained++ < kSummaryExplains) {
      details += summary_details(*finding);
    }
  }
  return traces::inert(text + details);
}

}  // namespace fuzz
