#include "traces/lottery/trail/trail.h"

#include <algorithm>
#include <array>
#include <map>
#include <regex>

#include "properties/catalogue.h"
#include "system/bank/money.h"
#include "system/lottery/protocol/session_messages.h"
#include "traces/lottery/trail/phrases.h"
#include "traces/lottery/trail/rows.h"
#include "traces/story/call_rows.h"
#include "traces/story/json.h"
#include "traces/text.h"

namespace trail {
namespace {

using Kind = Row::Kind;
using story::Time_us;

constexpr std::size_t kLines = 24;  // a last one may say that the run is over
constexpr std::size_t kRecords = 3;
constexpr Time_us kAtOnce_us = 100'000;  // from an answer to the command that rests on it

// Beside the outcomes, these judge commands and calls about money or prizes.
constexpr auto kAboutMoney =
    std::to_array<std::string_view>({"S5", "S7", "S12", "S21", "S47", "S76"});

constexpr auto kConclusions = std::to_array<std::string_view>(
    {"end_bank_calls", "return_payout", "settle_stray", "confirm_restore"});

bool is_about_money(const std::string& property) {
  const properties::PropertyRow* const row = properties::find_property(property);
  return row != nullptr &&
         (row->is_about_outcomes() || std::ranges::count(kAboutMoney, property) != 0);
}

// These name purchases or users, but move no money. The ledger's own notes are claims and counts on
// which payments depend.
bool is_housekeeping(const Command& command) {
  const std::string type = command.request.value("type", "");
  return type.ends_with("_job") || type.ends_with("_lock") || type == "lease_jobs" ||
         type == "ack_outbox" || type == "put_plan" ||
         (type == "session_put" && command.request.value("user", "") != lottery::kLedgerItself);
}

class TrailMaker {
 public:
  TrailMaker(const story::Story& story, const story::Violation& violation)
      : story_(story),
        violation_(violation),
        entries_(entries_of(story, violation.at_us)),
        subject_(story, violation, entries_),
        phrases_(subject_, entries_.empty() ? 0 : entries_[0].now_us - entries_[0].at_us),
        calls_(story::call_rows(story)),
        words_(story) {}

  std::optional<commands::Trail> make() {
    for (const Entry& entry : entries_) {
      add_entry(entry);
    }
    if (rows_.empty()) {
      return std::nullopt;
    }
    if (!subject_.is_about_stock()) {
      add_calls();
    }
    add_events();
    for (const story::Step& step : violation_.steps) {
      if (step.of == story::Step::Of::span && story_.spans[step.index].family != "down") {
        add(words_.line(step), story_.spans[step.index].kind, Kind::essential);
      }
    }
    return commands::Trail{.records = records(), .steps = fitted(std::move(rows_), kLines)};
  }

 private:
  bool is_bank(story::HostIndex host) const { return trail::is_bank(story_, host); }

  void add(story::Line line, const std::string& event, Kind kind, bool is_change = false) {
    line.what = with_short_ids(line.what);
    rows_.push_back({.step = {.line = std::move(line), .event = event},
                     .kind = kind,
                     .is_change = is_change || kind == Kind::essential});
  }

  // What the entry has changed of the subject's purchases, wallets and stock.
  std::vector<std::string> changes_by(const Entry& entry) {
    std::vector<std::string> changes;
    for (const story::PurchaseChange& it : story_.purchases) {
      if (it.entry == entry.index && subject_.references().contains(it.purchase)) {
        const std::string was = std::exchange(states_[it.purchase], it.state);
        if (!was.empty() && was != it.state) {
          changes.push_back(fmt::format("{} is now {}", it.purchase, it.state));
        }
      }
    }
    for (const story::AccountChange& it : story_.accounts) {
      if (it.entry != entry.index) {
        continue;
      }
      const std::int64_t free = it.posted - it.outgoing;
      const std::int64_t was = std::exchange(balances_[it.account], free);
      const bool is_shown =
          (it.unit == "money" && violation_.what.find(it.account) != std::string::npos) ||
          (it.account.starts_with("WALLET[") && subject_.has_user(it.account)) ||
          subject_.has_stock(it.account);
      if (is_shown && free != was) {
        changes.push_back(it.unit == "money"
                              ? fmt::format("{} {}{} = {}", it.account, free > was ? "+" : "",
                                            bank::money(free - was), bank::money(free))
                              : fmt::format("{} free", free));
      }
      const std::int64_t unsold = std::exchange(unsold_[it.account], it.posted);
      if (is_shown && it.unit != "money" && unsold != 0 && it.posted > unsold) {
        changes.push_back(fmt::format("the unsold stock grows from {} to {}", unsold, it.posted));
      }
    }
    return changes;
  }

  bool concerns(const Command& command) const {
    const std::string type = command.request.value("type", "");
    if (type.find("draw_") != std::string::npos || type.ends_with("_draw")) {
      return !command.is_refused() && subject_.is_named_in(command.request);
    }
    if (type ==
        "record_movement") {  // its cursor may be a row of the subject, and so may the reply's
      faults::Json row = command.request;
      row.erase("after");
      return subject_.is_named_in(row);
    }
    return type.ends_with("_restore") || type == "mark_restored" ||
           (!is_housekeeping(command) &&
            (subject_.is_named_in(command.request) || subject_.is_named_in(command.reply)));
  }

  // The books are read after a whole entry, so its changes go with the last command that may have
  // made them.
  void add_entry(const Entry& entry) {
    const std::vector<std::string> changes = changes_by(entry);
    std::vector<const Command*> shown;
    const auto choose = [&](const auto& is_chosen) {
      for (const Command& command : entry.commands) {
        if (is_chosen(command)) {
          shown.push_back(&command);
        }
      }
    };
    const auto is_lease = [](const Command* it) {
      return it->request.value("type", "").starts_with("lease_");
    };
    choose([&](const Command& it) { return concerns(it); });
    if (shown.empty() && !changes.empty()) {
      choose([&](const Command& it) {
        const std::string user = it.request.value("user", "");
        const bool is_of_another_user = !user.empty() && !subject_.has_user(user);
        return !is_housekeeping(it) && !is_lease(&it) && !is_of_another_user;
      });
    }
    const auto last_write = std::find_if(shown.rbegin(), shown.rend(), [&](const Command* it) {
      return !is_lease(it) && !it->is_refused();
    });
    for (const Command* const command : shown) {
      const bool has_changes = command == (last_write == shown.rend() ? shown.back() : *last_write);
      add_command(entry, *command, has_changes ? changes : std::vector<std::string>());
    }
  }

  void add_command(const Entry& entry, const Command& command,
                   const std::vector<std::string>& changes) {
    const std::string request = phrases_.request_of(command);
    const std::string reply = phrases_.reply_of(command);
    std::string what = request + " → " + reply;
    // Several workers copy each row of the bank, and the ledger refuses all but the first.
    const bool is_copy = command.is_refused() && request.starts_with("record_movement");
    const bool is_news = told_.insert(what).second && !is_copy;
    const std::string repeats_reply = command.reply.value("purchase", "") + " is now " + reply;
    for (const std::string& change : changes) {
      what += change == repeats_reply ? "" : "; " + change;
    }
    const bool is_of_user = command.request.contains("user") && command.request.contains("key");
    const Kind kind = is_of_user && !subject_.is_about_stock() ? Kind::start
                      : !changes.empty()                       ? Kind::change
                      : request.starts_with("lease_")          ? Kind::lease
                      : is_news                                ? Kind::decision
                                                               : Kind::idle;
    add({.at_us = entry.at_us, .who = "ledger", .what = what, .more = ""}, "ledger.applied", kind,
        !changes.empty());
    if (command.call && !is_of_user && kind >= Kind::decision) {
      note_basis_of(command, calls_[*command.call], kind);
      if (command.request.contains("staff")) {
        note_requests_served_during(calls_[*command.call], kind);
      }
    }
  }

  // A worker proposes a command as soon as it has its answer or event. It serves many payments at
  // once, so a call counts only if it is about the subject. But the commands that conclude from an
  // absence may rest on any list.
  void note_basis_of(const Command& command, const story::CallRow& proposal, Kind kind) {
    const std::string type = command.request.value("type", "");
    const bool may_rest_on_absence = std::ranges::count(kConclusions, type) != 0;
    const bool copies_a_row = type == "record_movement" || type == "record_settlement";
    std::optional<std::size_t> basis;
    for (std::size_t i = 0; i < calls_.size(); ++i) {
      const story::CallRow& call = calls_[i];
      const Time_us known_us = is_bank(call.caller) ? call.arrived_us
                               : call.caller == proposal.caller && is_bank(call.callee)
                                   ? call.returned_us
                                   : story::kNever;
      if (known_us != story::kNever && known_us <= proposal.sent_us &&
          known_us + kAtOnce_us >= proposal.sent_us &&
          (is_about_subject(i) || (may_rest_on_absence && !is_bank(call.caller))) &&
          !(basis && is_bank(call.caller) && !is_bank(calls_[*basis].caller))) {
        basis = i;
      }
    }
    if (basis) {
      bases_[*basis] = std::max(bases_[*basis], copies_a_row ? Kind::lease : kind);
    } else {
      add_reads_before(proposal, kind);
    }
  }

  bool is_to_desk(std::size_t index) const {
    return (*story_.calls)[index].request.body.find(R"("staff")") != std::string::npos;
  }

  // The confirmation of a restore names no payment, but settles many.
  void note_requests_served_during(const story::CallRow& proposal, Kind kind) {
    for (std::size_t i = 0; i < calls_.size(); ++i) {
      const story::CallRow& row = calls_[i];
      if (row.is_http() && row.callee == proposal.caller && is_to_desk(i) &&
          row.arrived_us != story::kNever && row.arrived_us <= proposal.sent_us &&
          (row.answered_us == story::kNever || row.answered_us >= proposal.sent_us)) {
        bases_[i] = std::max(bases_[i], kind);
      }
    }
  }

  // A command that follows no answer of the bank rests on what its proposer has read in the ledger.
  void add_reads_before(const story::CallRow& proposal, Kind kind) {
    for (std::size_t i = 0; i < calls_.size(); ++i) {
      const story::CallRow& row = calls_[i];
      const calls::Request& request = (*story_.calls)[i].request;
      if (row.caller == proposal.caller && row.protocol == calls::Protocol::rpc &&
          request.only_reads() && row.returned_us != story::kNever &&
          row.returned_us <= proposal.sent_us && row.returned_us + kAtOnce_us >= proposal.sent_us &&
          subject_.is_named_in(std::string_view(request.parameters.at(0).value.value_or(""))) &&
          request.operation != "read session" && !bases_.contains(i)) {
        bases_[i] = kind;
        add({.at_us = row.returned_us,
             .who = story_.hosts[row.caller].name,
             .what = phrases_.read_of((*story_.calls)[i]),
             .more = ""},
            "request", kind);
      }
    }
  }

  bool is_about_subject(std::size_t index) const {
    const calls::Call& call = (*story_.calls)[index];
    const calls::Request& request = call.request;
    const std::string_view path = std::string_view(request.text).substr(0, request.text.find('?'));
    // The cursor of a list may be the subject's row.
    const bool is_cursor =
        path.ends_with("balance_transactions") && request.text.find("source=") == std::string::npos;
    return subject_.is_named_in(std::string_view((is_cursor ? "" : request.text) + " " +
                                                 request.idempotency_key + " " + request.body +
                                                 " " + (call.answer ? call.answer->body : "")));
  }

  void add_calls() {
    const Time_us last_command_us = rows_.back().step.line.at_us;
    for (std::size_t i = 0; i < calls_.size(); ++i) {
      const story::CallRow& row = calls_[i];
      const calls::Call& call = (*story_.calls)[i];
      // A list that has the subject's row matters only if nothing has come of it.
      const bool is_idle_poll = (call.request.text.starts_with("GET /v1/balance_transactions") ||
                                 call.request.text.starts_with("GET /v1/settlement")) &&
                                row.sent_us < last_command_us;
      if (!row.is_http() || !(is_bank(row.caller) || is_bank(row.callee) || is_to_desk(i)) ||
          row.sent_us > violation_.at_us ||
          !(bases_.contains(i) || (!is_idle_poll && is_about_subject(i)))) {
        continue;
      }
      const bool is_answered = call.answer && !row.is_unanswered();
      const bool has_failed = !is_answered || row.has_failed;
      const bool is_event = is_bank(row.caller);
      const std::string answer =
          is_answered ? phrases_.answer_of(call.request, *call.answer) : "no answer";
      const Kind own = is_event                                ? Kind::read
                       : has_failed                            ? Kind::failure
                       : call.request.text.starts_with("POST") ? Kind::decision
                                                               : Kind::read;
      const Kind kind = bases_.contains(i) ? std::max(own, bases_.at(i)) : own;
      // A look is told when its answer comes, because that is what the next decision rests on.
      const bool is_look = is_answered && call.request.text.starts_with("GET");
      add({.at_us = is_look ? std::min(row.returned_us, violation_.at_us) : row.sent_us,
           .who = story_.hosts[row.caller].name,
           .what = (is_event ? "sends " : "") + phrases_.request_of(call) +
                   (is_event && !has_failed ? "" : " → " + answer),
           .more = ""},
          event_of(row), kind);
    }
  }

  // As the general explanation names the step.
  std::string event_of(const story::CallRow& row) const {
    if (!is_bank(row.callee) || story_.hosts[row.caller].role != "app") {
      return "request";
    }
    return story_.hosts[row.callee].role == "bank" ? "worker.bank_call" : "worker.provider_call";
  }

  void add_events() {
    for (std::size_t i = 0; i < story_.events.size(); ++i) {
      const story::Event& event = story_.events[i];
      const bool is_named = subject_.is_named_in(std::string_view(event.fields));
      const bool moves = event.name == "bank.moved" && is_named && !subject_.is_about_stock();
      const bool is_of_staff =
          event.name == "restore.ended" ||
          (is_named && (event.name.starts_with("clerk.") || event.name.starts_with("staff.") ||
                        event.name.starts_with("restore.")));
      const bool is_restart =
          event.name == "ledger.recovered" && story::member_of(event, "applied_index") != "0";
      if (event.at_us <= violation_.at_us && (moves || is_of_staff || is_restart) &&
          (!moves || told_.insert(event.fields).second)) {
        add(words_.line({.of = story::Step::Of::event, .index = i}), event.name,
            moves        ? Kind::essential
            : is_restart ? Kind::lease
                         : Kind::decision);
      }
    }
  }

  // The story has no rows of payouts, so this is what the ledger has last replied about it.
  std::string state_of_payout(const std::string& reference) const {
    std::string state;
    for (const Entry& entry : entries_) {
      for (const Command& command : entry.commands) {
        if (command.reply.value("payout", command.reply.value("reference", "")) == reference) {
          state = command.reply.value("state", state);
        }
      }
    }
    return state.empty() ? "no row" : "last replied " + state;
  }

  std::vector<std::string> records() const {
    std::vector<std::string> records;
    if (subject_.references().size() > kRecords) {
      return records;
    }
    for (const std::string& reference : subject_.references()) {
      const auto state = states_.find(reference);
      std::vector<std::string> moves;
      for (const story::BankRow& row : story_.bank) {
        if (row.purchase == reference && row.at_us <= violation_.at_us) {
          moves.push_back(fmt::format("{} {}", row.kind, bank::money(row.amount)));
        }
      }
      records.push_back(
          fmt::format("{}  ledger: {};  bank: {}", reference,
                      state == states_.end() ? state_of_payout(reference) : state->second,
                      moves.empty() ? "no row" : fmt::format("{}", fmt::join(moves, ", "))));
    }
    return records;
  }

  const story::Story& story_;
  const story::Violation& violation_;
  const std::vector<Entry> entries_;
  const Subject subject_;
  const Phrases phrases_;
  const std::vector<story::CallRow> calls_;
  story::Words words_;
  std::vector<Row> rows_;
  std::map<std::size_t, Kind> bases_;             // by their indices in `calls_`
  std::set<std::string> told_;                    // commands with their replies, and movements
  std::map<std::string, std::string> states_;     // of purchases
  std::map<std::string, std::int64_t> balances_;  // of accounts, less what is pending
  std::map<std::string, std::int64_t> unsold_;    // of accounts, with what is pending
};

}  // namespace

std::optional<commands::Trail> trail_to(const story::Story& story,
                                        const story::Violation& violation) {
  if (violation.property == "S60") {  // it happens after the run, and its message has the steps
    return commands::Trail();
  }
  if (!story.calls || !is_about_money(violation.property)) {
    return std::nullopt;
  }
  // A user or a draw may be stuck for any reason, so no record of money is known to be wrong.
  static const std::regex kPayment(R"(\b[pw]\d+\.\d+)");
  if (violation.property == "L1" && !std::regex_search(violation.what, kPayment)) {
    return std::nullopt;
  }
  return TrailMaker(story, violation).make();
}

}  // namespace trail
