#include "simnet/digest.h"
#include "traces/fuzz/reports.h"
#include "system/text/text.h"

namespace fuzz {
namespace {

// The fingerprint of a cause is the same in every campaign, so that a viewer can tell which
// findings are new.
std::string fingerprint(const Cause& cause) {
  const std::string text = std::string(to_string(cause.kind)) + '\0' + cause.property + '\0' +
                           cause.place + '\0' + cause.shape;
  return traces::hex(simnet::hash_bytes(text));
}

// A relative or absolute path as a URI reference (RFC 3986): unreserved characters and '/'.
std::string uri_of(const std::string& path) {
  std::string uri;
  for (const char c : path) {
    const bool plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
                       std::string_view("-._~/").find(c) != std::string_view::npos;
    uri += plain ? std::string(1, c) : fmt::format("%{:02X}", static_cast<unsigned char>(c));
  }
  return uri;
}

// Viewers expect a file as the location, and take a finding in another file for another one. So it
// is the scenario, and not the trace, whose name has the seed.
Json location_of(const FindingView& finding, const ReportContext& context) {
  const std::string& name = finding.smallest.scenario;
  const std::string& folder = context.folder;
  const auto [file, line] =
      context.place_of
          ? context.place_of(finding)
          : runs::SourcePlace{context.source.empty() ? finding.trace : context.source, context.line};
  Json physical;
  if (folder.empty() && !file.empty()) {
    physical["artifactLocation"]["uri"] = (file.starts_with('/') ? "file://" : "") + uri_of(file);
  } else {
    physical["artifactLocation"]["uri"] =
        uri_of(folder.empty() || name.ends_with(".json") ? name : folder + "/" + name + ".json");
  }
  physical["region"]["startLine"] = line;
  return {{"physicalLocation", std::move(physical)}};
}

Json result_of(const FindingView& finding, const ReportContext& context,
               const std::vector<Rule>& rules) {
  Json json;
  json["ruleId"] = rule_of(finding);
  for (std::size_t i = 0; i < rules.size(); ++i) {
    if (rules[i].id == rule_of(finding)) {
      json["ruleIndex"] = i;
    }
  }
  json["kind"] = "fail";
  json["level"] = "error";
  json["message"]["text"] = finding.message + "\nIn " + std::to_string(finding.count) +
                            " runs. To reproduce: " + context.reproduce(finding) +
                            merged_text(finding) +
                            (finding.explanation.empty() ? "" : "\n\n" + finding.explanation);
  json["locations"] = Json::array({location_of(finding, context)});
  json["partialFingerprints"] = {{"drawproofCause/v1", fingerprint(finding.cause)},
                                 // By which GitHub knows an alert again.
                                 {"primaryLocationLineHash", fingerprint(finding.cause) + ":1"}};
  json["occurrenceCount"] = finding.count;
  json["properties"] = {{"scenario", finding.smallest.scenario},
                        {"seed", std::to_string(finding.smallest.seed)},
                        {"trace", finding.trace},
                        {"build", finding.build},
                        {"diagnostics", finding.diagnostics}};
  return json;
}

Json driver_of(const ReportContext& context, const std::vector<Rule>& rules) {
  const auto entry = [](const Rule& rule) -> Json {
    const std::string& statement = rule.statement.empty() ? rule.id : rule.statement;
    return {{"id", rule.id},
            {"shortDescription", {{"text", statement}}},
            {"fullDescription", {{"text", (rule.statement.empty() ? "" : rule.id + ": ") + statement}}},
            {"defaultConfiguration", {{"level", "error"}}}};
  };
  return {{"name", "drawproof"},
          {"version", context.program_version},
          {"rules", traces::json_list(rules, entry)}};
}

}  // namespace

std::vector<Rule> all_rules(const ReportContext& context) {
  std::vector<Rule> rules = context.properties;
  rules.push_back({"aborted", "no process of the system under test aborts"});
  rules.push_back({"crashed", "the process that runs a universe does not crash"});
  rules.push_back({"hung", "every run comes to its end"});
  rules.push_back({"non_determinism", "a seed has the same digest in every process"});
  return rules;
}

std::vector<Rule> all_rules(const Overview& overview, const ReportContext& context) {
  std::vector<Rule> rules = all_rules(context);
  if (std::ranges::any_of(overview.findings, [](const FindingView& finding) {
        return finding.cause.kind == Kind::unsupported;
      })) {
    rules.push_back({"unsupported", "the simulation has what its guests need"});
  }
  return rules;
}

Json sarif(const Overview& overview, const ReportContext& context) {
  const std::vector<Rule> rules = all_rules(overview, context);
  Json run;
  run["tool"]["driver"] = driver_of(context, rules);
  run["results"] = traces::json_list(overview.findings, [&](const FindingView& finding) {
    return result_of(finding, context, rules);
  });
  const traces::Conclusion conclusion = conclusion_of(overview);
  Json notifications = Json::array();
  for (const auto& [level, lines] :
       {std::pair("error", conclusion.reasons()), {"note", warnings_of(overview, context)}}) {
    for (const std::string& line : lines) {
      notifications.push_back({{"level", level}, {"message", {{"text", line}}}});
    }
  }
  run["invocations"] = Json::array({{{"executionSuccessful", conclusion.is_decided()},
                                     {"exitCode", conclusion.exit_code},
                                     {"toolExecutionNotifications", notifications}}});
  run["properties"] = json_of_evidence(overview);
  Json log;
  log["$schema"] =
      "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/"
      "sarif-schema-2.1.0.json";
  log["version"] = "2.1.0";
  log["runs"] = Json::array({std::move(run)});
  return log;
}

}  // namespace fuzz
