// The report of a run as JSON.
#include "system/rpc/codec.h"
#include "system/rpc/parse.h"
#include "traces/lottery/curves.h"
#include "traces/lottery/report.h"
#include "traces/lottery/trace_of.h"
#include "traces/version.h"
#include "system/text/text.h"

namespace cli {
namespace {

using faults::Json;
using properties::Report;
using traces::hex;
using traces::json_list;
using traces::microseconds;

Json property_json(const properties::PropertyResult& result) {
  const auto violation = [](const properties::Violation& it) -> Json {
    return {{"at_us", microseconds(it.at)}, {"what", it.what}};
  };
  return {{"id", result.id},
          {"statement", result.statement},
          {"checks", result.checks},
          {"applies", result.applies},
          {"violations", json_list(result.violations, violation)}};
}

Json draw_json(const properties::Tally::DrawTally& draw) {
  const auto winner = [](const auto& it) -> Json {
    return {{"user", it.user}, {"amount", it.amount}};
  };
  return {{"draw", draw.draw},
          {"game", draw.game},
          {"state", draw.state},
          {"tickets", draw.tickets},
          {"numbers", draw.numbers},
          {"prizes", draw.prizes},
          {"winners", json_list(draw.winners, winner)}};
}

Json abort_json(const simnet::Abort& abort) {
  return {{"at_us", microseconds(abort.at)}, {"host", abort.host}, {"what", abort.what}};
}

}  // namespace

void print_json(const RunOptions& options, const Report& report, const RunFigures& figures) {
  Json json = {{"version", 1}, {"program", version()}, {"commit", commit()}};
  json["scenario"] = options.scenario.name;
  json["seed"] = options.seed;
  json["verdict"] = to_string(outcome_of(report.verdict));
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
  json["draws"] = json_list(report.tally.draws, draw_json);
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
  json["never_struck"] = json_list(report.idle, [](const auto& fault) { return to_json(fault); });
  json["blind_spots"] = json_of(figures.blind_spots);
  json["conclusion"] = json_of(conclusion_of(report, figures));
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
  json["properties"] = json_list(report.properties, property_json);
  json["aborts"] = json_list(report.aborts, abort_json);
  json["fail_stops"] = json_list(report.fail_stops, abort_json);
  json["unreadable"] = report.unreadable;
  if (!figures.explanation.empty()) {
    json["explanation"] = rpc::try_parse(figures.explanation);
  }
  json["reproduce"] = options.reproduce(options.seed);
  json["plan"] = faults::to_json(options.plan_for(options.seed));
  traces::say("{}", traces::indented(json));
}

}  // namespace cli
