#include "traces/fuzz/reports.h"
#include "system/text/text.h"
#include "properties/engine/trace/writer.h"

namespace fuzz {
namespace {

std::string attribute(const char* name, const std::string& value) {
  return std::string(" ") + name + "=\"" + xml_text(value) + "\"";
}

// A finding is named after the property that was violated first, but its runs may violate others.
bool fails(const FindingView& finding, const Rule& rule, const std::string& scenario) {
  return finding.violated.contains({scenario, rule.id}) ||
         (finding.merged.empty() && rule_of(finding) == rule.id &&
          finding.scenarios.contains(scenario));
}

// A run that dies judges no property.
bool is_skipped(const Rule& rule, const ScenarioTotals& totals) {
  std::uint64_t died = 0;
  for (const auto& [verdict, runs] : totals.verdicts) {
    died += verdict == to_string(Kind::crashed) || verdict == to_string(Kind::hung) ? runs : 0;
  }
  return totals.idle.contains(rule.id) || totals.runs == (kind_from(rule.id) ? 0 : died);
}

std::string body_of(const FindingView& finding, const ReportContext& context) {
  std::string text = finding.message + "\nin " + std::to_string(finding.count) +
                     " runs; to reproduce: " + context.reproduce(finding) +
                     merged_text(finding) + "\n";
  if (!finding.trace.empty()) {
    text += "trace: " + finding.trace + "\n";
  }
  return text + finding.explanation + finding.diagnostics;
}

// Puts all findings of a test case into one element, because Jenkins keeps only one per case.
std::string failure(const std::vector<const FindingView*>& findings, const ReportContext& context) {
  std::string text = "      <failure" + attribute("type", rule_of(*findings.front())) +
                     attribute("message", findings.front()->message) + ">";
  for (const FindingView* finding : findings) {
    text += xml_text(body_of(*finding, context)) + "\n";
  }
  return text + "</failure>\n";
}

struct Suite {
  std::string cases;
  std::size_t tests = 0;
  std::size_t failures = 0;
  std::size_t skipped = 0;
};

// `content`: empty if it passes.
void add_case(Suite& suite, const std::string& scenario, const std::string& name,
              const std::string& content) {
  ++suite.tests;
  suite.cases += "    <testcase" + attribute("classname", "drawproof." + scenario) +
                 attribute("name", name) + attribute("time", "0") +
                 (content.empty() ? "/>\n" : ">\n" + content + "    </testcase>\n");
}

void add_cases(Suite& suite, const Overview& overview, const ReportContext& context,
               const Rule& rule, const std::string& scenario) {
  std::vector<const FindingView*> findings;
  for (const FindingView& finding : overview.findings) {
    if (fails(finding, rule, scenario)) {
      findings.push_back(&finding);
    }
  }
  const std::string name = rule.id + (rule.statement.empty() ? "" : " " + rule.statement);
  if (findings.empty()) {
    const bool skipped = is_skipped(rule, overview.scenarios.at(scenario));
    suite.skipped += skipped ? 1 : 0;
    add_case(suite, scenario, name,
             skipped ? "      <skipped>no run gave it anything to judge</skipped>\n" : "");
  } else if (!context.has_case_per_finding || findings.size() == 1) {
    ++suite.failures;
    add_case(suite, scenario, name, failure(findings, context));
  } else {
    // The first has the name of the check, so that CI finds that case in each report.
    for (const FindingView* const finding : findings) {
      ++suite.failures;
      add_case(suite, scenario,
               finding == findings.front() ? name : rule.id + ": " + finding->cause.shape,
               failure({finding}, context));
    }
  }
}

// What the cases rest on, as the output of their suite.
std::string evidence_element(const Overview& overview, const ReportContext& context) {
  std::string text = rows_of(overview.evidence) + rows_of(conclusion_of(overview));
  for (const std::string& warning : context.warnings) {
    text += "Warning        " + warning + "\n";
  }
  return "    <system-out>" + xml_text(text) + "</system-out>\n";
}

std::string counts_of(std::size_t tests, std::size_t failures, std::int64_t wall_us,
                      std::size_t errors = 0) {
  return attribute("tests", std::to_string(tests)) +
         attribute("failures", std::to_string(failures)) +
         attribute("errors", std::to_string(errors)) +
         attribute("time", fmt::format("{}.{:03}", wall_us / 1'000'000, wall_us / 1000 % 1000));
}

}  // namespace

std::string rule_of(const FindingView& finding) {
  return finding.cause.property.empty() ? std::string(to_string(finding.cause.kind))
                                        : finding.cause.property;
}

std::string merged_text(const FindingView& finding) {
  std::string text;
  for (const FindingView& other : finding.merged) {
    text += fmt::format("\nsame cause: {}, seed {}: {}{}{}", other.name, other.smallest.seed,
                        other.message, other.trace.empty() ? "" : "; trace: ", best_trace(other));
  }
  return text;
}

std::string xml_text(const std::string& text) {
  std::string allowed = traces::legible(text);
  for (const char* absent : {"\xEF\xBF\xBE", "\xEF\xBF\xBF"}) {  // XML has no U+FFFE and U+FFFF
    for (std::size_t at = 0; (at = allowed.find(absent, at)) != allowed.npos;) {
      allowed.erase(at, 3);
    }
  }
  allowed =
      traces::escaped(allowed, {{'&', "&amp;"}, {'<', "&lt;"}, {'>', "&gt;"}, {'"', "&quot;"}});
  allowed = traces::escaped(allowed, {{'\t', "&#9;"}, {'\n', "&#10;"}, {'\r', "&#13;"}});
  std::erase_if(allowed, [](unsigned char c) { return c < 0x20; });
  return allowed;
}

std::string junit_case_of(const traces::Conclusion& conclusion, const std::string& classname) {
  if (conclusion.is_decided()) {
    return {};
  }
  return "    <testcase" + attribute("classname", classname) + attribute("name", "verdict") +
         attribute("time", "0") + ">\n      <error" + attribute("type", "inconclusive") +
         attribute("message", conclusion.headline()) + ">" + xml_text(rows_of(conclusion)) +
         "</error>\n    </testcase>\n";
}

std::string junit(const Overview& overview, const ReportContext& context) {
  std::string suites;
  std::size_t tests = 0;
  std::size_t failures = 0;
  std::int64_t wall_us = 0;
  for (const auto& [scenario, totals] : overview.scenarios) {
    Suite suite;
    for (const Rule& rule : all_rules(overview, context)) {
      add_cases(suite, overview, context, rule, scenario);
    }
    suites += "  <testsuite" + attribute("name", "drawproof." + scenario) +
              counts_of(suite.tests, suite.failures, totals.wall_us) +
              attribute("skipped", std::to_string(suite.skipped)) + ">\n" + suite.cases +
              evidence_element(overview, context) +
              "  </testsuite>\n";
    tests += suite.tests;
    failures += suite.failures;
    wall_us += totals.wall_us;
  }
  const std::string verdict = junit_case_of(conclusion_of(overview), "drawproof");
  const std::size_t errors = verdict.empty() ? 0 : 1;
  if (errors > 0) {
    suites += "  <testsuite" + attribute("name", "drawproof") + counts_of(1, 0, 0, errors) + ">\n" +
              verdict + "  </testsuite>\n";
  }
  return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites" +
         attribute("name", "drawproof fuzz") +
         counts_of(tests + errors, failures, wall_us, errors) + ">\n" + suites + "</testsuites>\n";
}

}  // namespace fuzz
