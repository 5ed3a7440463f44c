#include "traces/lottery/trail/trail.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <regex>
#include <set>

#include "properties/lottery/evidence/catalogue.h"
#include "system/bank/money.h"
#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/lottery/trail/command_rows.h"
#include "traces/lottery/trail/failure_rows.h"
#include "traces/lottery/trail/http_rows.h"

namespace trail {
namespace {

using Kind = Row::Kind;

constexpr std::size_t kLines = 24;  // a last one may say that the run is over
constexpr std::size_t kRecords = 3;

// Beside the outcomes, these judge commands and calls about money or prizes.
constexpr auto kAboutMoney =
    std::to_array<std::string_view>({"S5", "S7", "S12", "S21", "S47", "S76", "S85"});
// These also fail for reasons in which no record of money is wrong, and then name no payment.
constexpr auto kSometimesAboutMoney =
    std::to_array<std::string_view>({"S15", "S48", "S67", "S70", "S84", "L1"});
// These fail just before the command that they are about is applied.
constexpr auto kAboutSteps = std::to_array<std::string_view>({"S56", "S76"});
constexpr story::Time_us kUntilApplied_us = 500'000;

bool is_about_money(const story::Violation& violation) {
  static const std::regex kPayment(R"(\b[pw]\d+\.\d+)");
  if (std::ranges::count(kSometimesAboutMoney, violation.property) != 0) {
    return std::regex_search(violation.what, kPayment);
  }
  const properties::PropertyRow* const row = properties::find_property(violation.property);
  return row != nullptr &&
         (row->is_about_outcomes() || std::ranges::count(kAboutMoney, violation.property) != 0);
}

// Movements of money, acts of staff, restarts of the ledger, archiving, and faults.
std::vector<Row> event_rows(const Sources& sources) {
  const story::Story& story = sources.story;
  story::Words words(story);
  std::set<std::string> movements;  // a bank tells of them again after a restart
  std::vector<Row> rows;
  for (std::size_t i = 0; i < story.events.size(); ++i) {
    const story::Event& event = story.events[i];
    const bool is_named = sources.subject.is_named_in(std::string_view(event.fields));
    const bool moves = event.name == "bank.moved" && is_named && !sources.subject.is_about_stock();
    const bool is_of_staff =
        (event.name == "restore.ended" && sources.subject.may_concern_restore()) ||
        (is_named && (event.name.starts_with("clerk.") || event.name.starts_with("staff.") ||
                      event.name.starts_with("restore.")));
    const bool is_restart =
        event.name == "ledger.recovered" && story::member_of(event, "applied_index") != "0";
    if (event.at_us <= sources.until_us && (moves || is_of_staff || is_restart) &&
        (!moves || movements.insert(event.fields).second)) {
      rows.push_back(row_of(words.line({.of = story::Step::Of::event, .index = i}), event.name,
                            moves        ? Kind::essential
                            : is_restart ? Kind::lease
                                         : Kind::decision));
    }
  }
  std::set<std::string> archived;  // each replica moves it
  for (const Notes::Mark& moved : sources.notes.archived) {
    if (moved.at_us <= sources.until_us && !sources.subject.is_about_stock() &&
        sources.subject.references().contains(moved.name) && archived.insert(moved.name).second) {
      rows.push_back(row_of({.at_us = moved.at_us,
                             .who = "ledger",
                             .what = "moves " + moved.name + " to the archive",
                             .more = ""},
                            "archived", Kind::decision));
    }
  }
  for (const story::Step& step : sources.violation.steps) {
    if (step.of == story::Step::Of::span && story.spans[step.index].family != "down") {
      // Known causes are listed again below the timeline.
      const Kind kind = story.causes ? Kind::start : Kind::change;
      rows.emplace_back(row_of(words.line(step), story.spans[step.index].kind, kind)).is_change =
          true;
    }
  }
  return rows;
}

// If the bank has charged a purchase once, and money has moved for it after it was confirmed, the
// mistake is most likely not in the steps up to the confirmation.
void demote_plain_charges(const Sources& sources, std::vector<Row>& rows) {
  if (sources.subject.is_about_stock() || sources.subject.references().size() != 1) {
    return;
  }
  for (const story::PurchaseChange& change : sources.story.purchases) {
    if (change.state != "CONFIRMED" || !sources.subject.references().contains(change.purchase)) {
      continue;
    }
    int charges = 0;
    bool moves_later = false;
    for (const story::BankRow& row : sources.story.bank) {
      if (row.purchase == change.purchase && row.at_us <= sources.until_us) {
        charges += row.kind == "charge" ? 1 : 0;
        moves_later = moves_later || (row.kind != "charge" && row.at_us > change.at_us);
      }
    }
    for (Row& row : rows) {
      if (charges == 1 && moves_later && row.kind != Kind::essential &&
          row.step.line.who != "FAULT" && row.step.line.at_us < change.at_us) {
        row.kind = Kind::idle;
      }
    }
  }
}

// The story has no rows of payouts, so this is what the ledger has last replied about it.
std::string state_of_payout(const std::vector<Entry>& entries, const std::string& reference) {
  std::string state;
  for (const Entry& entry : entries) {
    for (const Command& command : entry.commands) {
      if (command.reply.value("payout", command.reply.value("reference", "")) == reference) {
        state = command.reply.value("state", state);
      }
    }
  }
  return state.empty() ? "no row" : "last replied " + state;
}

std::vector<std::string> records_of(const Sources& sources,
                                    const std::map<std::string, std::string>& states) {
  std::vector<std::string> records;
  if (sources.subject.references().size() > kRecords) {
    return records;
  }
  for (const std::string& reference : sources.subject.references()) {
    const auto state = states.find(reference);
    std::vector<std::string> moves;
    for (const story::BankRow& row : sources.story.bank) {
      if (row.purchase == reference && row.at_us <= sources.until_us) {
        moves.push_back(fmt::format("{} {}", row.kind, bank::money(row.amount)));
      }
    }
    records.push_back(fmt::format(
        "{}  ledger: {};  bank: {}", reference,
        state == states.end() ? state_of_payout(sources.entries, reference) : state->second,
        moves.empty() ? "no row" : fmt::format("{}", fmt::join(moves, ", "))));
  }
  return records;
}

}  // namespace

std::optional<commands::Trail> trail_to(const story::Story& story, const Notes& notes,
                                        const story::Violation& violation) {
  if (violation.property == "S60") {  // it happens after the run, and its message has the steps
    return commands::Trail();
  }
  if (!story.calls || !is_about_money(violation)) {
    return std::nullopt;
  }
  const bool is_about_step = std::ranges::count(kAboutSteps, violation.property) != 0;
  const story::Time_us until_us = violation.at_us + (is_about_step ? kUntilApplied_us : 0);
  const std::vector<Entry> entries = entries_of(story, until_us);
  const Subject subject(story, violation, entries);
  const Phrases phrases(subject, entries.empty() ? 0 : entries[0].now_us - entries[0].at_us);
  const std::vector<story::CallRow> calls = calls_as_callers_saw_them(story, notes);
  const Sources sources{.story = story,
                        .violation = violation,
                        .until_us = until_us,
                        .notes = notes,
                        .entries = entries,
                        .subject = subject,
                        .phrases = phrases,
                        .calls = calls};
  auto [rows, bases, states] = command_rows(sources);
  if (rows.empty() && violation.property != "S85") {
    return std::nullopt;
  }
  const story::Time_us last_command_us = rows.empty() ? 0 : rows.back().step.line.at_us;
  std::ranges::move(http_rows(sources, std::move(bases), last_command_us),
                    std::back_inserter(rows));
  std::ranges::move(event_rows(sources), std::back_inserter(rows));
  std::ranges::move(failure_rows(sources), std::back_inserter(rows));
  demote_plain_charges(sources, rows);
  return commands::Trail{.records = records_of(sources, states),
                         .steps = fitted(std::move(rows), kLines)};
}

}  // namespace trail
