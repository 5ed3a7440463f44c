#include "traces/lottery/report.h"

#include <algorithm>
#include <cstdio>

#include "properties/lottery/evidence/catalogue.h"
#include "properties/lottery/reference/games.h"
#include "properties/lottery/evidence/repeats.h"
#include "system/input/utf8.h"
#include "system/lottery/protocol/game.h"
#include "system/lottery/protocol/money.h"
#include "system/traffic/events.h"
#include "traces/commands/replay.h"
#include "traces/terminal/system_words.h"
#include "properties/engine/trace/conclusion.h"
#include "traces/lottery/curves.h"
#include "traces/lottery/exit_code.h"
#include "traces/version.h"
#include "traces/terminal/paper.h"
#include "system/text/text.h"
#include "properties/engine/trace/trace.h"

namespace cli {
namespace {

using properties::Report;
using properties::Verdict;
using traces::hex;
using traces::seconds;

void print_purchases(const Report& report, bool knows_payments) {
  std::int64_t total = 0;
  std::string states;
  for (const auto& [state, count] : report.tally.purchases_by_state) {
    total += count;
    states += fmt::format("  {} {}", state, count);
  }
  traces::say("Purchases      {}{}\nTickets sold   {}\n", total, states, report.tally.tickets_sold);
  if (!knows_payments) {
    traces::say("Bank           not read\n");
    return;
  }
  traces::say("Bank           {} charges, {} refunds, {} declines\n", report.tally.charges,
              report.tally.refunds, report.tally.declines);
}

void print_requests(const Report& report) {
  traces::say("Intents        {} of {} users, begun {}, satisfied {}\n", report.intents,
              report.users, report.tally.intents, report.tally.intents_satisfied);
  traces::say(
      "Users          {} requests pressed twice, {} repeated because the outcome was "
      "unknown\n",
      report.double_presses, report.retries);
}

void print_draw(const properties::Tally::DrawTally& draw) {
  constexpr std::size_t kNumbersShown = 10;
  constexpr std::size_t kWinnersShown = 4;
  traces::say("{:14} {}, {} tickets", draw.draw, draw.state, draw.tickets);
  if (!draw.numbers.empty()) {
    traces::say(", {} {}", draw.game == lottery::kSpecial ? "winning tickets" : "numbers",
                properties::joined(draw.numbers, ", ", kNumbersShown));
  }
  std::int64_t won = 0;
  for (const auto& winner : draw.winners) {
    won += winner.amount;
  }
  traces::say("\n{:14} {} prizes, {} for {} winners", "", draw.prizes, lottery::money(won),
              draw.winners.size());
  for (std::size_t i = 0; i < std::min(kWinnersShown, draw.winners.size()); ++i) {
    traces::say("{} {} {}", i == 0 ? ":" : ",", draw.winners[i].user,
                lottery::money(draw.winners[i].amount));
  }
  traces::say("{}\n", draw.winners.size() > kWinnersShown ? ", ..." : "");
}

void print_draws(const Report& report) {
  for (const auto& draw : report.tally.draws) {
    if (!draw.game.empty()) {
      print_draw(draw);
    }
  }
  if (report.tally.payouts > 0) {
    traces::say("Paid out       {} in {} payouts to winners\n",
                lottery::money(report.tally.paid_out), report.tally.payouts);
  }
}

void print_faults(const Report& report) {
  traces::say("Faults        {}", report.faults.empty() ? " none" : "");
  for (const auto& [kind, count] : report.faults) {
    traces::say(" {} {} ", faults::to_string(kind), count);
  }
  traces::say(
      "\nProcesses      {} starts, {} crashes, {} power losses ({} inside a disk "
      "call), {} ended when asked, {} stopped themselves\n",
      report.hosts.boots, report.hosts.process_crashes, report.hosts.power_losses,
      report.hosts.power_cuts, report.hosts.exits, report.hosts.fail_stops);
}

void print_idle(const Report& report) {
  constexpr std::size_t kShown = 5;
  if (report.idle.empty()) {
    return;
  }
  traces::say("Never struck  ");
  for (std::size_t i = 0; i < std::min(kShown, report.idle.size()); ++i) {
    const faults::Fault& fault = report.idle[i];
    traces::say("{} {} at {:.1f} s", i == 0 ? "" : ",", faults::to_string(fault.kind),
                static_cast<double>(fault.at_ms) / 1000);
  }
  const std::size_t more = report.idle.size() - std::min(kShown, report.idle.size());
  traces::say("{}\n", more == 0 ? "" : fmt::format(" and {} more", more));
}

void print_served(const Report& report) {
  const auto ejected = report.emitted.find(std::string(traffic::ServerEjected::kEventName));
  traces::say("{}{}\n", traces::counts_text("Served by", report.served),
              ejected == report.emitted.end()
                  ? ""
                  : fmt::format("; left out for a while: {}", ejected->second));
}

void print_traffic(const Report& report, const RunFigures& figures) {
  const auto& net = report.network;
  traces::say(
      "Packets        {} sent, {} lost, {} stopped by partitions, {} duplicated, {} "
      "retransmitted\n",
      net.sent, net.lost, net.blocked, net.duplicated, net.retransmitted);
  const properties::Cost& cost = report.cost;
  const auto purchases = std::max<std::uint64_t>(1, cost.purchases);
  traces::say(
      "Cost           per purchase: {} events, {} packets, {} disk calls, {:.1f} log entries, "
      "{} steps of SQLite\n",
      cost.events / purchases, cost.packets / purchases, cost.disk_calls / purchases,
      static_cast<double>(cost.log_entries) / static_cast<double>(purchases),
      cost.sqlite_steps / purchases);
  traces::say("Time           {:.1f} s virtual in {:.2f} s, {} events, {:.0f} events/s\n",
              seconds(report.end), figures.wall_s, report.events,
              figures.wall_s > 0 ? static_cast<double>(report.events) / figures.wall_s : 0.0);
}

const char* verdict_on(const properties::PropertyResult& property) {
  return !property.violations.empty() ? "VIOLATED"
         : !property.applies          ? "no verdict"
         : property.checks == 0       ? "not checked"
                                      : "holds";
}

// The beginning and the end of a long text.
std::string clipped(const std::string& text) {
  constexpr std::size_t kBegin = 220;
  constexpr std::size_t kEnd = 100;
  if (text.size() <= kBegin + kEnd + 20) {
    return text;
  }
  return text.substr(0, input::start_of_character(text, kBegin)) + " ... " +
         text.substr(input::start_of_character(text, text.size() - kEnd));
}

void print_violations(const properties::PropertyResult& property, bool verbose) {
  constexpr std::size_t kIndent = 7;
  constexpr std::size_t kShown = 2;
  std::size_t left_out = 0;
  std::size_t shown = 0;
  for (const properties::Repeats& found : properties::each_once(property.violations)) {
    if (!verbose && shown++ >= kShown) {
      ++left_out;
      continue;
    }
    const std::string again = found.times > 1 ? fmt::format(" and {} times more until {:.3f} s",
                                                            found.times - 1, seconds(found.last))
                                              : "";
    const std::string text = fmt::format("at {:.3f} s{}: {}", seconds(found.first->at), again,
                                         verbose ? found.first->what : clipped(found.first->what));
    traces::say("{:{}}{}\n", "", kIndent,
                terminal::wrapped(text, terminal::paper_width(), kIndent, kIndent));
  }
  if (left_out > 0) {
    traces::say("{:{}}and {} more (--verbose lists them)\n", "", kIndent, left_out);
  }
}

bool all_checked(const Report& report) {
  return std::all_of(report.properties.begin(), report.properties.end(),
                     [](const auto& property) { return property.checks > 0 || !property.applies; });
}

const char* words_of_pass(const Report& report) {
  return all_checked(report)
             ? "PASS. Nothing was oversold, nobody was charged twice, everything came to rest."
             : "PASS for the properties that this run has reached.";
}

}  // namespace

traces::Conclusion conclusion_of(const Report& report, const RunFigures& figures) {
  const int code = exit_code(report.verdict);
  return traces::decide(figures.divergence.empty() ? code : worse(code, kNonDeterminism),
                        figures.blind_spots);
}

void print_properties(const Report& report, bool verbose) {
  std::size_t holding = 0;
  std::size_t open = 0;
  traces::say("\n");
  for (const auto& property : report.properties) {
    const std::string_view verdict = verdict_on(property);
    holding += verdict == "holds" ? 1 : 0;
    open += verdict == "no verdict" || verdict == "not checked" ? 1 : 0;
    if (verbose || verdict == "VIOLATED") {
      traces::say("  {:26} {:12} {:9} checks  {}\n", properties::label_of(property.id),
                  verdict.data(), property.checks, property.statement);
      print_violations(property, verbose);
    }
  }
  if (report.properties.size() - holding - open > 1) {
    traces::say("What went wrong first may have caused the rest.\n");
  }
  if (!verbose) {
    traces::say("Properties     {} hold{} (--verbose lists them)\n", holding,
                open == 0 ? "" : fmt::format(", {} had nothing to judge", open));
  }
  for (const auto& abort : report.aborts) {
    traces::say("  ABORT at {:.3f} s on {}: {}\n", seconds(abort.at), abort.host, abort.what);
  }
  for (const auto& stop : report.fail_stops) {
    traces::say("  STOPPED ITSELF at {:.3f} s on {}: {}\n", seconds(stop.at), stop.host, stop.what);
  }
  if (report.unreadable > 0) {
    traces::say("  At {} events the database could not be read; it was compared at the next.\n",
                report.unreadable);
  }
}

void print_header(const RunOptions& options) {
  traces::say("drawproof {} ({})  scenario {}  seed {}{}\n", version(), commit(),
              options.scenario.name, options.seed, options.no_faults ? "  no faults" : "");
  traces::say("{}{}\n", options.scenario.about, options.scenario.about.empty() ? "" : "\n");
  std::fflush(stdout);
}

void print_outcome(const Report& report, bool knows_payments) {
  print_purchases(report, knows_payments);
  print_draws(report);
}

void print_phones(const Report& report) {
  if (report.phones > 0) {
    const auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(report.slowest_news);
    traces::say("Results        pushed to {} phones, to the last at most {} ms after the first\n",
                report.phones, ms.count());
  }
}

void print_report(const RunOptions& options, const Report& report, const RunFigures& figures) {
  print_outcome(report);
  print_requests(report);
  print_faults(report);
  print_idle(report);
  print_served(report);
  print_curves(report);
  print_phones(report);
  print_traffic(report, figures);
  traces::say("{}", commands::row_of_probes(properties::never_reached(properties::no_probes()),
                                            {report.probes.begin(), report.probes.end()}));
  print_properties(report, options.verbose);
  traces::say("\nDigest         {}{}\n", hex(report.digest),
              figures.repeated && figures.divergence.empty() ? ", the same in a second run" : "");
  if (!figures.divergence.empty()) {
    traces::say("NOT DETERMINISTIC: {}\n", figures.divergence);
  }
  for (const std::string& note : figures.notes) {
    traces::say("{}\n", note);
  }
  const traces::Conclusion conclusion = conclusion_of(report, figures);
  traces::say("{}", figures.is_stopped && conclusion.exit_code == kInterrupted
                        ? commands::kStoppedRow
                        : rows_of(conclusion, words_of_pass(report)));
  traces::say("Run it again   {}{}\n", options.reproduce(options.seed),
              figures.divergence.empty() ? "" : " --repeat-check");
}

}  // namespace cli
