// `report` writes what a campaign has found as one HTML page: for each finding why it
// fails, and whether it still does with this program.
#include <CLI/CLI.hpp>
#include <ctime>
#include <filesystem>
#include <memory>
#include <ranges>

#include "faults/input.h"
#include "traces/commands/campaign_report.h"
#include "traces/commands/coverage_chart.h"
#include "traces/commands/review.h"
#include "traces/terminal/system_words.h"
#include "traces/commands/systems.h"
#include "traces/terminal/words.h"
#include "traces/fuzz/campaign_file.h"
#include "traces/fuzz/notes.h"
#include "properties/engine/observed/coverage.h"
#include "properties/engine/processes/machine.h"
#include "system/text/text.h"
#include "traces/view/page.h"
#include "properties/engine/trace/writer.h"

namespace commands {
namespace {

using faults::Json;
using fuzz::FindingView;
using view::html_text;

constexpr const char* kStyle = R"(
:root { color-scheme: light dark; --soft: #566072; --line: #d9dde5; --bad: #b3202a; --good: #1d7a4c; }
@media (prefers-color-scheme: dark) { :root { --soft: #a3adbe; --line: #323948; --bad: #ff8087; --good: #74d6a2; } }
body { font: 15px/1.5 system-ui, "Noto Sans", "DejaVu Sans", sans-serif; max-width: 62rem; margin: 0 auto; padding: 1rem; }
h1 { font-size: 1.6rem; } h2 { font-size: 1.2rem; margin-top: 2.2rem; } h3 { margin: 0 0 .3rem; font-size: 1.1rem; }
p { margin: .3rem 0; overflow-wrap: anywhere; } .soft { color: var(--soft); } .bad { color: var(--bad); } .good { color: var(--good); }
article { border: 1px solid var(--line); border-left: 4px solid var(--bad); border-radius: 6px; padding: .8rem 1rem; margin: 1rem 0; }
article.fixed { border-left-color: var(--good); }
table { border-collapse: collapse; width: 100%; } td, th { text-align: left; vertical-align: top; padding: .2rem .8rem .2rem 0; border-top: 1px solid var(--line); overflow-wrap: anywhere; }
td + td { overflow-wrap: normal; } td + td + td { overflow-wrap: anywhere; } td.n, th.n { text-align: right; white-space: nowrap; } code { font-size: .9em; overflow-wrap: anywhere; } .wide { overflow-x: auto; }
table.race { table-layout: fixed; margin: .6rem 0 1rem; } table.race td { overflow-wrap: anywhere; }
.charts { display: flex; flex-wrap: wrap; gap: 1rem 2rem; margin: .6rem 0; } figure { margin: 0; flex: 0 1 19rem; }
svg path { fill: none; stroke: var(--good); stroke-width: 2; } svg .axes { stroke: var(--line); stroke-width: 1; } svg text { fill: var(--soft); font-size: 12px; }
)";

std::string element(const std::string& tag, const std::string& content) {
  return "<" + tag + ">" + content + "</" + tag.substr(0, tag.find(' ')) + ">";
}

std::string cell(const std::string& text) { return element("td", html_text(text)); }
std::string number(std::uint64_t value) { return element("td class=n", std::to_string(value)); }

std::string day(std::int64_t seconds) {
  const std::time_t time = seconds;
  char text[32];
  std::strftime(text, sizeof text, "%Y-%m-%d %H:%M UTC", std::gmtime(&time));
  return text;
}

// A column for each request. `race`: the member of what `explain --json` prints.
std::string race_table(const Json& race) {
  const Json& columns = race.at("columns");
  std::string titles;
  for (const Json& title : columns) {
    titles += element("th", html_text(title.get<std::string>()));
  }
  std::string rows = element("tr", titles);
  for (const Json& row : race.at("rows")) {
    const std::string answer = row.at("answer");
    const std::string call = row.at("call").get<std::string>() + (answer.empty() ? "" : " → " + answer);
    std::string cells;
    for (std::size_t column = 0; column < columns.size(); ++column) {
      cells += cell(row.at("column") == column ? call : "");
    }
    rows += element("tr", cells);
  }
  return element("table class=race", rows);
}

// The steps that led to the failure, as a table. `told`: what `explain --json` prints.
std::string steps_of(const Json& told) {
  std::string rows;
  for (const Json& step : told.at("steps")) {
    const std::string at = fmt::format("{:.1f} s", step.at("at_us").get<double>() / 1e6);
    const std::string more = step.at("more");
    const std::string mark = step.value("mark", "");
    rows += element(
        "tr", element("td class=n", at) +
                  cell((mark.empty() ? "" : mark + " ") + step.at("who").get<std::string>()) +
                  cell(step.at("what").get<std::string>() + (more.empty() ? "" : ", " + more)));
  }
  for (const Json& cause : told.at("causes")) {
    const std::string at = fmt::format("{:.1f} s", cause.at("at_us").get<double>() / 1e6);
    rows += element("tr", element("td class=n", at) + cell("Needed") +
                              cell(cause.at("what").get<std::string>() +
                                   "; without it: " + cause.at("without").get<std::string>()));
  }
  const char* const note = told.at("causes").is_null() ? "Which faults it needs is not known."
                           : told.at("causes").empty() ? "It needs no fault."
                                                       : "Its trace has no other faults.";
  std::string stacks;
  for (const Json& trace : told.value("stack_traces", Json::array())) {
    const std::vector<std::string> lines = trace.at("lines");
    stacks += element("pre", html_text(fmt::format("{}", fmt::join(lines, "\n"))));
  }
  const std::string race = told.contains("race") ? race_table(told.at("race")) : "";
  return element("div class=wide", race + element("table", rows) + stacks) +
         element("p class=soft", note);
}

std::string companions_of(const FindingView& finding) {
  std::string text = "Faults that go with it: ";
  for (const fuzz::Companion& each : finding.companions) {
    text += fmt::format("{}{} struck {} of its {} runs, and {:.0f} % of all",
                        &each == finding.companions.data() ? "" : "; ", each.fault, each.with,
                        each.runs, 100 * each.usual);
  }
  return text;
}

std::string merged_of(const FindingView& finding) {
  std::string text;
  for (const FindingView& other : finding.merged) {
    const std::string what =
        fmt::format("Same cause: {}, in {} runs, such as seed {}: {} ", other.name, other.count,
                    other.smallest.seed, other.message);
    text += element("p", html_text(what) + element("code", html_text(best_trace(other))));
  }
  return text;
}

std::string statuses_of(const fuzz::Overview& overview) {
  std::string rows;
  for (const FindingView* finding : by_status(overview)) {
    const char* const tag = finding->status == fuzz::Status::fixed ? "td class=good"
                            : finding->status == fuzz::Status::unknown ||
                                    finding->status == fuzz::Status::not_reproduced
                                ? "td class=soft"
                                : "td class=bad";
    rows += element("tr", element(tag, title_of(finding->status)) + cell(finding->name) +
                              element("td", element("code", html_text(best_trace(*finding)))));
  }
  return element("p", tally_of(overview)) + element("div class=wide", element("table", rows));
}

std::string article_of(const runs::System& system, const FindingView& finding,
                       const Explanations& explanations) {
  const std::string& trace = best_trace(finding);
  const bool kept = !trace.empty() && std::filesystem::exists(trace);
  const Json told = explanations.contains(trace) ? explanations.at(trace) : Json();
  const bool fixed = finding.status == fuzz::Status::fixed;
  const bool holds = fixed || told.contains("holds");
  const bool fails = !holds && told.contains("headline");
  std::string text = element("h3", html_text(fails ? told.at("headline").get<std::string>()
                                                   : finding.message.substr(0, 200)));
  text += element("p", html_text(fails ? told.at("what").get<std::string>() : finding.message));
  text += !finding.retried.empty()
              ? element(fixed ? "p class=good" : "p class=soft", html_text(retried_text(finding)))
          : fails ? steps_of(told)
          : holds ? element("p class=soft", "Its trace does not fail with this program.")
          : kept  ? element("p class=soft", "This program cannot run its trace.")
                  : element("p class=soft", "There is no trace to run again.");
  const std::string where = fmt::format("In {} runs, with program {}, {}", finding.count,
                                        finding.build, fmt::join(finding.scenarios, ", "));
  text += element("p class=soft", html_text(where)) + merged_of(finding);
  if (!finding.companions.empty()) {
    text += element("p", html_text(companions_of(finding)));
  }
  text += element("p", element("code", html_text(reproduce(system, finding))));
  if (kept) {
    text +=
        element("p", element("code", html_text(system.about.name + " view " + commands::quoted(trace))));
  }
  const std::string status = element("strong", title_of(finding.status));
  return element(fixed ? "article class=fixed" : "article",
                 element("p", status + ": " + html_text(finding.name)) + text);
}

std::string scenarios_of(const fuzz::Overview& overview) {
  std::string rows = element("tr",
                             "<th>scenario</th><th class=n>runs</th><th class=n>failed</th>"
                             "<th class=n>seeds</th><th class=n>their events</th>"
                             "<th class=n>ms a seed</th>");
  for (const auto& [name, totals] : overview.scenarios) {
    const auto held = totals.verdicts.find("holds");
    const std::uint64_t good = held == totals.verdicts.end() ? 0 : held->second;
    const auto seeds = std::max<std::uint64_t>(1, totals.seeds());
    rows += element("tr", cell(name) + number(totals.runs) + number(totals.runs - good) +
                              number(totals.seeds()) + number(totals.events) +
                              number(static_cast<std::uint64_t>(totals.wall_us) / 1000 / seeds));
  }
  return element("div class=wide", element("table", rows));
}

// How rates changed from program to program.
std::string builds_of(const fuzz::Overview& overview) {
  std::string rows =
      element("tr",
              "<th>program</th><th>begun</th><th class=n>runs</th><th class=n>failed, "
              "of 1000</th><th class=n>events per s</th><th class=n>rare situations "
              "reached</th>");
  for (const fuzz::BuildTotals& build : overview.builds) {
    const auto runs = std::max<std::uint64_t>(1, build.runs);
    const auto wall_us = static_cast<std::uint64_t>(std::max<std::int64_t>(1, build.wall_us));
    rows += element("tr", cell(build.build) + cell(day(build.started_s)) + number(build.runs) +
                              number(build.failed * 1000 / runs) +
                              number(build.events * 1'000'000 / wall_us) + number(build.probes));
  }
  return element("div class=wide", element("table", rows));
}

std::string campaigns_of(const fuzz::Overview& overview) {
  std::string rows = element(
      "tr", "<th>begun</th><th>program</th><th>scenarios</th><th>share</th><th class=n>s</th>");
  for (const fuzz::CampaignRow& campaign : overview.campaigns) {
    rows += element("tr", cell(day(campaign.started_s)) + cell(campaign.build) +
                              cell(campaign.scenarios) +
                              cell(fmt::format("{}/{}", campaign.shard, campaign.shards)) +
                              number(static_cast<std::uint64_t>(campaign.wall_ms) / 1000));
  }
  return element("div class=wide", element("table", rows));
}

std::string coverage_of(const runs::System& system, const fuzz::Overview& overview) {
  const std::vector<std::string> known =
      overview.quotas ? std::vector(overview.quotas->begin(), overview.quotas->end())
                      : system.about.probes;
  std::string missed;
  std::size_t count = 0;
  for (const std::string& name : known) {
    if (!overview.probes.contains(name)) {
      missed += (count++ == 0 ? "" : ", ") + element("code", html_text(name));
    }
  }
  std::string text = coverage_charts(overview.search);
  if (count > 0) {
    const std::string title = fmt::format("Never reached: {} of {} probes", count, known.size());
    text += element("details", element("summary", title) + element("p", missed));
  } else if (!known.empty()) {
    text += element("p", fmt::format("All {} probes were reached.", known.size()));
  }
  return text.empty() ? "" : element("h2", "Coverage") + text;
}

std::string checks_of(const fuzz::Overview& overview) {
  std::string rows;
  for (const auto& [check, status] : statuses_of_checks(overview)) {
    const char* const tag = status == fuzz::CheckStatus::passed   ? "td class=good"
                            : status == fuzz::CheckStatus::failed ? "td class=bad"
                                                                  : "td class=soft";
    rows += element("tr", element(tag, title_of(status)) + cell(check));
  }
  return rows.empty() ? "" : element("h2", "Checks") + element("table", rows);
}

std::string verdict_of(const traces::Conclusion& conclusion) {
  using enum traces::Conclusion::Kind;
  const char* const tag = conclusion.kind == pass   ? "p class=good"
                          : conclusion.kind == fail ? "p class=bad"
                                                    : "p";
  std::string text = element(tag, element("strong", html_text(conclusion.headline())));
  for (const std::string& reason : conclusion.reasons()) {
    text += element("p", html_text(reason));
  }
  for (const std::string& caveat : conclusion.caveats()) {
    text += element("p class=soft", html_text(caveat));
  }
  return text;
}

std::string aimed_search_of(const aim::Coverage& coverage) {
  constexpr std::size_t kListed = 200;
  std::string items;
  for (const std::string& aim : coverage.left | std::views::take(kListed)) {
    items += element("li", html_text(aim));
  }
  const std::string title =
      fmt::format("Not tried: {}{}", coverage.untried(),
                  coverage.untried() > kListed ? ", of which these are next" : "");
  return element("h2", "Aimed search") +
         element("p", fmt::format("{}, in {} runs.", words_of(coverage), coverage.runs)) +
         (items.empty() ? "" : element("details", element("summary", title) + element("ul", items)));
}

std::string page_of(const runs::System& system, const fuzz::Overview& overview,
                    const Explanations& explanations) {
  const std::vector<const FindingView*> all = by_status(overview);
  const std::string title = fmt::format("{} finding{} in {} runs", all.size(),
                                        all.size() == 1 ? "" : "s", sum_of(overview).runs);
  std::string body = element("h1", title);
  body += element("p class=soft", html_text("Run again by " + title_of(system.about)));
  body += verdict_of(conclusion_of(overview)) + statuses_of(overview);
  for (const FindingView* finding : all) {
    body += article_of(system, *finding, explanations);
  }
  body += checks_of(overview);
  body += overview.evidence.aimed ? aimed_search_of(*overview.evidence.aimed) : "";
  body += coverage_of(system, overview);
  body += element("h2", "Scenarios") + scenarios_of(overview);
  if (overview.search.branches > 0) {
    body += element("p", fmt::format("The tables leave out {} branches of these runs, of which {} failed.",
                                     overview.search.branches, overview.search.failed));
  }
  body += element("h2", "From program to program") + builds_of(overview);
  body += element("h2", "Campaigns") + campaigns_of(overview);
  return "<!doctype html>\n<html lang=en><meta charset=utf-8>"
         "<meta name=viewport content=\"width=device-width\">" +
         element("title", title) + element("style", kStyle) + element("body", body) + "</html>\n";
}

struct PageOptions {
  std::string db;
  std::string out;
  bool force = false;
  std::string findings;  // empty: the folder of the last campaign
  std::string summary;
};

int write_page(const runs::System& system, const PageOptions& options) {
  check_distinct(
      {{"the database", options.db}, {"--output", options.out}, {"--summary", options.summary}});
  traces::check_can_save(options.out, options.force, "--output");
  if (!options.summary.empty()) {
    traces::check_can_save(options.summary, true, "--summary");
  }
  if (std::error_code error;
      !options.findings.empty() && !std::filesystem::is_directory(options.findings, error)) {
    throw faults::InputError("--findings: " + options.findings + " is no folder");
  }
  fuzz::CampaignFile file(options.db, fuzz::Access::read);
  fuzz::Overview overview = fuzz::overview(file.database());
  const fuzz::LastCampaign last = fuzz::last_campaign(file.database());
  KnownChoice choice;
  for (const auto& [name, totals] : overview.scenarios) {
    choice.scenarios.push_back(name);
  }
  for (const FindingView& finding : overview.findings) {
    choice.except.insert(finding.trace);  // its explanation runs it
  }
  const KnownFindings known =
      try_known_findings(system, options.findings.empty() ? last.folder : options.findings,
                         terminal::processors(), nullptr, choice);
  const Explanations explanations = review_database(system, known, last.known, overview);
  overview.code = code_of(overview.findings);
  // No search has run since the latest campaign found these, so nothing shows that they are gone.
  for (const FindingView& finding : overview.not_reproduced) {
    if (!last.known.contains(finding.id)) {
      overview.evidence.blind_spots.insert(
          {.kind = traces::BlindSpot::Kind::stale_trace, .subject = best_trace(finding)});
    }
  }
  traces::save_text(page_of(system, overview, explanations), options.out, options.force,
                    "--output");
  traces::say("{}: {} findings\n", options.out, by_status(overview).size());
  print_statuses(stdout, overview);
  traces::say("{}", rows_of(conclusion_of(overview)));
  write_reports(overview, report_context(system, overview), {"", "", nullptr, options.summary});
  return kHolds;
}

}  // namespace

CLI::App& report_command(CLI::App& program, const Choose& choose, Action& action) {
  auto options = std::make_shared<PageOptions>();
  CLI::App* report = program.add_subcommand(
      "report",
      "Write what a campaign has found as one HTML page: why each finding fails, and whether it\n"
      "still does with this program");
  report->add_option("db", options->db, "The database that `fuzz` or `campaign merge` wrote")
      ->required();
  report->add_option("-o,--output", options->out, "The file for the page")->required();
  report->add_flag("--force", options->force, "Replace the file if it exists");
  report->add_option("--findings", options->findings,
                     "The folder with the traces of earlier findings; default: that of the last\n"
                     "campaign in the database");
  report->add_option("--summary", options->summary, kSummaryHelp);
  report->callback([choose, options, &action] {
    action = [&] { return write_page(*choose({.campaign = options->db}).system, *options); };
  });
  return *report;
}

}  // namespace commands
