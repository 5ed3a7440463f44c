
#include "traces/cli/report_json.h"
#include "faults/input.h"
#include "system/rpc/codec.h"
#include "traces/cli/curves.h"
#include "traces/cli/report.h"
#include "traces/cli/trace_of.h"
#include "traces/cli/version.h"
#include "traces/text.h"

namespace cli {
namespace {

using faults::Json;
using properties::Report;
using traces::hex;
using traces::microseconds;

}  // namespace

Json properties_json(const std::vector<properties::PropertyResult>& results) {
  Json list = Json::array();
  for (const auto& result : results) {
    Json entry;
    entry["id"] = result.id;
    entry["statement"] = result.statement;
    entry["checks"] = result.checks;
    entry["applies"] = result.applies;
    entry["violations"] = Json::array();
    for (const auto& violation : result.violations) {
      entry["violations"].push_back(
          {{"at_us", microseconds(violation.at)}, {"what", violation.what}});
    }
    list.push_back(std::move(entry));
  }
  return list;
}

std::string_view verdict_word(properties::Verdict verdict) {
  return traces::to_string(outcome_of(verdict));
}

void print_json(const RunOptions& options, const Report& report, const RunFigures& figures) {
  Json json;
  json["version"] = 1;
  json["program"] = version();
  json["commit"] = commit();
  json["scenario"] = options.scenario.name;
  json["seed"] = options.seed;
  json["verdict"] = verdict_word(report.verdict);
  json["digest"] = hex(report.digest);
  if (figures.repeated) {
    json["repeat_check"] = figures.divergence.empty() ? "same" : figures.divergence;
  }
  json["settled"] = report.settled;
  json["purchases"] = report.tally.purchases_by_state;
  json["tickets_sold"] = report.tally.tickets_sold;
  json["charges"] = report.tally.charges;
  json["refunds"] = report.tally.refunds;
  json["declines"] = report.tally.declines;
  json["draws"] = Json::array();
  for (const auto& draw : report.tally.draws) {
    Json winners = Json::array();
    for (const auto& winner : draw.winners) {
      winners.push_back({{"user", winner.user}, {"amount", winner.amount}});
    }
    json["draws"].push_back({{"draw", draw.draw},
                             {"game", draw.game},
                             {"state", draw.state},
                             {"tickets", draw.tickets},
                             {"numbers", draw.numbers},
                             {"prizes", draw.prizes},
                             {"winners", std::move(winners)}});
  }
  json["payouts"] = report.tally.payouts;
  json["paid_out"] = report.tally.paid_out;
  json["intents"] = {{"users", report.users},
                     {"given", report.intents},
                     {"begun", report.tally.intents},
                     {"satisfied", report.tally.intents_satisfied}};
  json["double_presses"] = report.double_presses;
  json["retries"] = report.retries;
  json["faults"] = Json::object();
  for (const auto& [kind, count] : report.faults) {
    json["faults"][std::string(faults::to_string(kind))] = count;
  }
  json["never_struck"] = Json::array();
  for (const faults::Fault& fault : report.idle) {
    json["never_struck"].push_back(faults::to_json(fault));
  }
  json["process_crashes"] = report.hosts.process_crashes;
  json["power_losses"] = report.hosts.power_losses;
  json["power_cuts"] = report.hosts.power_cuts;
  json["packets"] = report.network.sent;
  json["served"] = report.served;
  json["cost"] = rpc::to_json(report.cost);
  json["recovery_s"] = recovery_s(report);
  json["phones"] = report.phones;
  json["slowest_news_ms"] =
      std::chrono::duration_cast<std::chrono::milliseconds>(report.slowest_news).count();
  const Curves curves = curves_of(report);
  json["slice_s"] = curves.slice_s;
  for (const story::Curve& curve : curves.curves) {
    json["curves"][curve.name] = curve.values;
  }
  json["virtual_us"] = microseconds(report.end);
  json["wall_s"] = figures.wall_s;
  json["events"] = report.events;
  json["emitted"] = report.emitted;
  json["probes"] = report.probes;
  json["properties"] = properties_json(report.properties);
  json["aborts"] = Json::array();
  for (const auto& abort : report.aborts) {
    json["aborts"].push_back(
        {{"at_us", microseconds(abort.at)}, {"host", abort.host}, {"what", abort.what}});
  }
  json["fail_stops"] = Json::array();
  for (const auto& stop : report.fail_stops) {
    json["fail_stops"].push_back(
        {{"at_us", microseconds(stop.at)}, {"host", stop.host}, {"what", stop.what}});
  }
  json["unreadable"] = report.unreadable;
  if (!figures.explanation.empty()) {
    json["explanation"] = Json::parse(figures.explanation, nullptr, false);
  }
  json["reproduce"] = options.reproduce(options.seed);
  json["plan"] = faults::to_json(options.plan_for(options.seed));
  traces::say("{}\n", json.dump(2, ' ', false, Json::error_handler_t::replace));
}

}  // namespace cli
