// Findings in the formats that CI systems read.
#pragma once

#include <cstdio>
#include <functional>
#include <string>
#include <vector>

#include "traces/fuzz/campaign_view.h"
#include "properties/engine/runs/description.h"

namespace fuzz {

struct Rule {
  std::string id;         // a property such as "S3", or the name of a Kind
  std::string statement;  // what must hold; empty: the id says it
};

struct ReportContext {
  std::string program_version;
  std::vector<Rule> properties;
  // Returns the command line that reproduces the finding.
  std::function<std::string(const FindingView&)> reproduce;
  // Where scenarios that have a name only are files: FOLDER/NAME.json. Empty: the name is the
  // place.
  std::string folder = "properties/scenarios";
  // Without a folder: the file that defines what is tried, and the line in it. Empty: the trace is
  // the place, if there is one.
  std::string source = {};
  std::uint32_t line = 1;
  bool has_case_per_finding = false;       // in JUnit, also if several break one rule
  std::vector<std::string> warnings = {};  // beside the blind spots of the overview
  // The place of a finding in the user's files, which replaces `source` and `line`. May be empty.
  std::function<runs::SourcePlace(const FindingView&)> place_of = {};
};

// The id of the rule that a finding breaks: the violated property, or else the name of its kind.
std::string rule_of(const FindingView& finding);

// All properties, and a rule for each kind of failure that is not a violated property.
std::vector<Rule> all_rules(const ReportContext& context);
// The same, and the rule for what is not simulated if a finding needs it.
std::vector<Rule> all_rules(const Overview& overview, const ReportContext& context);

// A line for each finding that was merged into this one, after a line break; empty: there is none.
std::string merged_text(const FindingView& finding);

// Such as "fixed: the faults struck and it holds". Empty: FindingView::retried is.
std::string retried_text(const FindingView& finding);

// The caveats of the verdict, and ReportContext::warnings.
std::vector<std::string> warnings_of(const Overview& overview, const ReportContext& context);

// Such as "1 new, 2 still failing, 0 fixed".
std::string tally_of(const Overview& overview);

// The findings by status, in Markdown, for the summary of a job.
std::string summary(const Overview& overview, const ReportContext& context);

// JUnit's XML as Jenkins and GitLab read it: a test suite per scenario, with a test case per rule.
// A property that had nothing to judge is skipped.
std::string junit(const Overview& overview, const ReportContext& context);

// SARIF 2.1.0 (OASIS): one result per finding. Its location is ReportContext::place_of, or else the
// file of the scenario.
Json sarif(const Overview& overview, const ReportContext& context);

// One workflow command of GitHub Actions per finding, each on its own line.
std::string annotations(const Overview& overview, const ReportContext& context);

// Escapes a text for an XML element or a quoted attribute (XML 1.0, sections 2.2 and 2.4). Control
// characters, which XML cannot express, are left out, and invalid UTF-8 is replaced.
std::string xml_text(const std::string& text);

// The test case that keeps a report without failures from looking green. Empty: the verdict is a
// pass or a failure.
std::string junit_case_of(const traces::Conclusion& conclusion, const std::string& classname);

// Where a campaign's reports for CI go.
struct ReportFiles {
  std::string junit;                 // empty: none
  std::string sarif;                 // empty: none
  std::FILE* annotations = nullptr;  // null: none
  std::string summary = {};          // empty: none
};

// Replaces the files, but appends the summary. Errors: faults::InputError that names the option.
void write_reports(const Overview& overview, const ReportContext& context,
                   const ReportFiles& files);

}  // namespace fuzz
