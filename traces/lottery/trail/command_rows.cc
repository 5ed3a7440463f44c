#include "traces/lottery/trail/command_rows.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <set>
#include <utility>

#include "system/bank/money.h"
#include "system/lottery/protocol/session_messages.h"
#include "system/text/text.h"
#include "traces/lottery/trail/http_rows.h"

namespace trail {
namespace {

using Kind = Row::Kind;
using story::Time_us;

constexpr std::int64_t kCreated = 201;  // the reply to a hold

constexpr auto kConclusions = std::to_array<std::string_view>(
    {"end_bank_calls", "return_payout", "settle_stray", "confirm_restore"});

// These name purchases or users, but move no money. The ledger's own notes are claims and counts on
// which payments depend.
bool is_housekeeping(const Command& command) {
  const std::string type = command.request.value("type", "");
  return type.ends_with("_job") || type.ends_with("_lock") || type == "lease_jobs" ||
         type == "ack_outbox" || type == "put_plan" ||
         (type == "session_put" && command.request.value("user", "") != lottery::kLedgerItself);
}

bool is_lease(const Command& command) {
  return command.request.value("type", "").starts_with("lease_");
}

bool is_of_user(const Command& command) {
  return command.request.contains("user") && command.request.contains("key");
}

std::int64_t position_of(const Command& command, const Entry& entry) {
  return &command - entry.commands.data();
}

// Whether the app server has passed on the key and the numbers of a user's request as they were.
bool says_the_same(const calls::Request& request, const faults::Json& command) {
  const faults::Json body = faults::Json::parse(request.body, nullptr, false);
  const auto is_same = [&](const char* name) {
    return !body.is_object() || !body.contains(name) ||
           body[name] == command.value(name, faults::Json());
  };
  return request.idempotency_key == command.value("key", "") && is_same("amount") &&
         is_same("count");
}

class CommandRowMaker {
 public:
  explicit CommandRowMaker(const Sources& sources) : sources_(sources) {}

  CommandRows make() && {
    for (const Entry& entry : sources_.entries) {
      add_entry(entry);
    }
    return std::move(made_);
  }

 private:
  void add(story::Line line, const std::string& event, Kind kind, bool is_change = false) {
    made_.rows.emplace_back(row_of(std::move(line), event, kind)).is_change = is_change;
  }

  // The last command of the entry that has changed this purchase or account. If the rules have not
  // reported that, it is the entry's last command.
  const Command* writer_of(const Entry& entry, const std::string& row) const {
    for (const Command& command : std::views::reverse(entry.commands)) {
      const auto writes = sources_.notes.writes.find({entry.index, position_of(command, entry)});
      if (writes != sources_.notes.writes.end() && writes->second.contains(row)) {
        return &command;
      }
    }
    return &entry.commands.back();
  }

  // What each command of the entry has changed of the subject's purchases, wallets and stock. The
  // rows are read after the whole entry.
  std::vector<std::vector<std::string>> changes_by(const Entry& entry) {
    std::vector<std::vector<std::string>> all(entry.commands.size());
    const auto changes_of = [&](const std::string& row) -> std::vector<std::string>& {
      return all.at(position_of(*writer_of(entry, row), entry));
    };
    for (const story::PurchaseChange& it : sources_.story.purchases) {
      if (it.entry == entry.index && sources_.subject.references().contains(it.purchase)) {
        const std::string was = std::exchange(made_.states[it.purchase], it.state);
        if (!was.empty() && was != it.state) {
          changes_of(it.purchase).push_back(fmt::format("{} is now {}", it.purchase, it.state));
        }
      }
    }
    for (const story::AccountChange& it : sources_.story.accounts) {
      if (it.entry != entry.index) {
        continue;
      }
      const std::int64_t free = it.posted - it.outgoing;
      const std::int64_t was = std::exchange(balances_[it.account], free);
      const bool is_shown =
          (it.unit == "money" && sources_.violation.what.find(it.account) != std::string::npos) ||
          (it.account.starts_with("WALLET[") && sources_.subject.has_user(it.account)) ||
          sources_.subject.has_stock(it.account);
      if (is_shown && free != was) {
        changes_of(it.account)
            .push_back(it.unit == "money"
                           ? fmt::format("{} {}{} = {}", it.account, free > was ? "+" : "",
                                         bank::money(free - was), bank::money(free))
                           : fmt::format("{} free", free));
      }
      const std::int64_t unsold = std::exchange(unsold_[it.account], it.posted);
      if (is_shown && it.unit != "money" && unsold != 0 && it.posted > unsold) {
        changes_of(it.account)
            .push_back(fmt::format("the unsold stock grows from {} to {}", unsold, it.posted));
      }
    }
    return all;
  }

  bool concerns(const Command& command) const {
    const std::string type = command.request.value("type", "");
    if (type.find("draw_") != std::string::npos || type.ends_with("_draw")) {
      return !command.is_refused() && sources_.subject.is_named_in(command.request);
    }
    if (type ==
        "record_movement") {  // its cursor may be a row of the subject, and so may the reply's
      faults::Json row = command.request;
      row.erase("after");
      return sources_.subject.is_named_in(row);
    }
    const bool is_of_restore = type.ends_with("_restore") || type == "mark_restored";
    return (is_of_restore && sources_.subject.may_concern_restore()) ||
           (!is_housekeeping(command) && (sources_.subject.is_named_in(command.request) ||
                                          sources_.subject.is_named_in(command.reply)));
  }

  void add_entry(const Entry& entry) {
    const std::vector<std::vector<std::string>> changes = changes_by(entry);
    for (const Command& command : entry.commands) {
      const std::vector<std::string>& own = changes.at(position_of(command, entry));
      if (!own.empty() || concerns(command) || is_accused(entry, command)) {
        add_command(entry, command, own);
      }
    }
  }

  // Whether the violation names this very command.
  bool is_accused(const Entry& entry, const Command& command) const {
    const std::string& what = sources_.violation.what;
    const std::string key = is_of_user(command) ? command.request.value("key", "") : "";
    return what.find(fmt::format("entry {}, command {}:", entry.index,
                                 position_of(command, entry))) != std::string::npos ||
           (!key.empty() && what.find(key) != std::string::npos &&
            sources_.subject.has_user(command.request.value("user", "")));
  }

  // The probes of its proposer just before, and then those of the rules. A lease is about many
  // payments, and that an event has told of one shows in the row before.
  std::string probes_of(const Entry& entry, const Command& command) const {
    constexpr Time_us kJustBefore_us = 200;
    std::vector<std::string> names;
    if (command.call && !is_of_user(command)) {
      const story::CallRow& proposal = sources_.calls[*command.call];
      for (const Notes::Mark& probe : sources_.notes.probes) {
        if (probe.at_us <= proposal.sent_us && probe.at_us + kJustBefore_us >= proposal.sent_us &&
            probe.host == sources_.caller_of(proposal) &&
            probe.name != "cashier.told_by_an_event" &&
            std::ranges::count(names, probe.name) == 0) {
          names.push_back(probe.name);
        }
      }
    }
    const auto branches = sources_.notes.branches.find({entry.index, position_of(command, entry)});
    if (branches != sources_.notes.branches.end()) {
      names.insert(names.end(), branches->second.begin(), branches->second.end());
    }
    return names.empty() || is_lease(command) ? "" : fmt::format(" [{}]", fmt::join(names, ", "));
  }

  Kind kind_of(const Entry& entry, const Command& command, bool is_news, bool has_changes) const {
    const std::string type = command.request.value("type", "");
    if (is_news &&
        (is_accused(entry, command) || (type == "end_bank_calls" && concerns(command)))) {
      return Kind::essential;
    }
    if (is_of_user(command) && !sources_.subject.is_about_stock()) {
      return is_news ? Kind::start : Kind::idle;
    }
    if (type == "credit_prizes" && !concerns(command) && !sources_.subject.references().empty() &&
        sources_.violation.what.find("WALLET[") == std::string::npos &&
        sources_.violation.what.find("prize") == std::string::npos) {
      return Kind::read;  // it only shows where a balance has come from
    }
    if (has_changes || (is_news && type.ends_with("_stray") && !command.is_refused())) {
      return Kind::change;
    }
    if (is_lease(command)) {
      return Kind::lease;
    }
    return is_news ? Kind::decision : Kind::idle;
  }

  void add_command(const Entry& entry, const Command& command,
                   const std::vector<std::string>& changes) {
    const story::CallRow* const proposal = command.call ? &sources_.calls[*command.call] : nullptr;
    const std::string request = sources_.phrases.request_of(command);
    const std::string reply = sources_.phrases.reply_of(command);
    std::string what = request + " → " + reply;
    // Several workers copy each row of the bank, and the ledger refuses all but the first.
    const bool is_copy = command.is_refused() && command.reply.value("error", "") != "unmatched" &&
                         request.starts_with("record_movement");
    const Kind kind =
        kind_of(entry, command, told_.insert(what).second && !is_copy, !changes.empty());
    const std::string repeats_reply = command.reply.value("purchase", "") + " is now " + reply;
    for (const std::string& change : changes) {
      what += change == repeats_reply ? "" : "; " + change;
    }
    if (changes.empty() && command.status == kCreated && sources_.subject.is_about_stock()) {
      what += "; the free stock stays the same";
    }
    if (proposal != nullptr && proposal->is_unanswered()) {
      what += "; the reply is lost";
    }
    what += probes_of(entry, command);
    add({.at_us = entry.at_us,
         .who = proposal == nullptr ? "ledger" : sources_.caller_of(*proposal),
         .what = (proposal == nullptr ? "" : "proposes ") + what,
         .more = ""},
        "ledger.applied", kind, !changes.empty());
    if (proposal != nullptr && is_of_user(command)) {
      note_request_if_changed(command, *proposal, kind);
    } else if (proposal != nullptr && !sources_.subject.is_about_stock() &&
               kind >= Kind::decision) {
      note_basis_of(command, *proposal, std::min(kind, Kind::change));
      if (command.request.contains("staff")) {
        note_requests_of_staff(*proposal, std::min(kind, Kind::decision));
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
    for (std::size_t i = 0; i < sources_.calls.size(); ++i) {
      const story::CallRow& call = sources_.calls[i];
      const Time_us known_us = sources_.is_bank(call.caller) ? call.arrived_us
                               : call.caller == proposal.caller && sources_.is_bank(call.callee)
                                   ? call.returned_us
                                   : story::kNever;
      if (known_us != story::kNever && known_us <= proposal.sent_us &&
          known_us + kAtOnce_us >= proposal.sent_us &&
          (is_about_subject(sources_, i) ||
           (may_rest_on_absence && !sources_.is_bank(call.caller))) &&
          !(basis && sources_.is_bank(call.caller) &&
            !sources_.is_bank(sources_.calls[*basis].caller))) {
        basis = i;
      }
    }
    if (basis) {
      made_.bases[*basis] = std::max(made_.bases[*basis], copies_a_row ? Kind::lease : kind);
    } else {
      add_reads_before(proposal, kind);
    }
  }

  // The calls of HTTP that the proposer was serving when it sent the proposal.
  std::vector<std::size_t> served_during(const story::CallRow& proposal) const {
    constexpr Time_us kLongestRequest_us = 30'000'000;
    std::vector<std::size_t> served;
    for (std::size_t i = 0; i < sources_.calls.size(); ++i) {
      const story::CallRow& row = sources_.calls[i];
      const Time_us end_us =
          row.answered_us == story::kNever ? row.arrived_us + kLongestRequest_us : row.answered_us;
      if (row.is_http() && row.callee == proposal.caller && row.arrived_us != story::kNever &&
          row.arrived_us <= proposal.sent_us && end_us >= proposal.sent_us) {
        served.push_back(i);
      }
    }
    return served;
  }

  // The confirmation of a restore names no payment, but settles many.
  void note_requests_of_staff(const story::CallRow& proposal, Kind kind) {
    for (const std::size_t i : served_during(proposal)) {
      if (is_to_desk(sources_, i)) {
        made_.bases[i] = std::max(made_.bases[i], kind);
      }
    }
  }

  // The command of a user stands for the request, unless it says something else.
  void note_request_if_changed(const Command& command, const story::CallRow& proposal, Kind kind) {
    const std::string key = command.request.value("key", "");
    std::vector<std::size_t> with_keys;
    std::optional<std::size_t> source;
    for (const std::size_t i : served_during(proposal)) {
      const calls::Request& request = sources_.call(i).request;
      if (says_the_same(request, command.request)) {
        return;
      }
      if (const std::string& own = request.idempotency_key; !own.empty()) {
        with_keys.push_back(i);
        source =
            key.find(own) != std::string::npos || own.find(key) != std::string::npos ? i : source;
      }
    }
    if (source || with_keys.size() == 1) {
      Kind& known = made_.bases[source.value_or(with_keys.front())];
      known = std::max(known, std::clamp(kind, Kind::decision, Kind::change));
    }
  }

  // A command that follows no answer of the bank rests on what its proposer has read in the ledger.
  void add_reads_before(const story::CallRow& proposal, Kind kind) {
    for (std::size_t i = 0; i < sources_.calls.size(); ++i) {
      const story::CallRow& row = sources_.calls[i];
      const calls::Request& request = sources_.call(i).request;
      if (row.caller == proposal.caller && row.protocol == calls::Protocol::rpc &&
          request.only_reads() && row.returned_us != story::kNever &&
          row.returned_us <= proposal.sent_us && row.returned_us + kAtOnce_us >= proposal.sent_us &&
          sources_.subject.is_named_in(
              std::string_view(request.parameters.at(0).value.value_or(""))) &&
          request.operation != "read session" && !made_.bases.contains(i)) {
        made_.bases[i] = kind;
        add({.at_us = row.returned_us,
             .who = sources_.story.hosts[row.caller].name,
             .what = sources_.phrases.read_of(sources_.call(i)),
             .more = ""},
            "request", kind);
      }
    }
  }

  const Sources& sources_;
  CommandRows made_;
  std::set<std::string> told_;                    // commands with their replies
  std::map<std::string, std::int64_t> balances_;  // of accounts, less what is pending
  std::map<std::string, std::int64_t> unsold_;    // of accounts, with what is pending
};

}  // namespace

CommandRows command_rows(const Sources& sources) { return CommandRowMaker(sources).make(); }

}  // namespace trail
