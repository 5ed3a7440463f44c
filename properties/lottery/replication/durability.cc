#include "properties/lottery/replication/durability.h"

#include <string>

#include "simnet/host.h"
#include "system/lottery/protocol/events.h"
#include "system/replica/events.h"

namespace properties {
namespace {

constexpr std::string_view kJournal = "-journal";
constexpr std::string_view kHistory = "log-past-";

// log-past-0 is followed by log-past-0-2, and that by log-past-0-3.
std::string successor_of(const std::string& history) {
  const std::size_t dash = history.find('-', kHistory.size());
  const int copy = dash == std::string::npos ? 1 : std::stoi(history.substr(dash + 1));
  return history.substr(0, dash) + "-" + std::to_string(copy + 1);
}

// The host whose task runs, if it can be held to what it does.
const simnet::Host* answerable_host(const Outside* outside) {
  const simnet::Host* const host = outside != nullptr ? outside->running_host() : nullptr;
  return host != nullptr && !host->dying() && host->used_disk() != nullptr &&
                 host->used_disk()->stats().lied_syncs == 0
             ? host
             : nullptr;
}

template <class... Events>
bool is_any_of(const env::EventRef& event) {
  return ((event.as<Events>() != nullptr) || ...);
}

}  // namespace

void Durability::judge(const Claim& claim, std::string_view file, bool is_safe) {
  expect(is_safe, claim.at, "{} {} {}, but a power loss now could take a part of its {}",
         claim.host.name(), claim.deed, claim.what, file);
}

// Also what an earlier process has left in the system's memory, for this one relies on it. But a
// process that has read damage goes on elsewhere, and leaves that part as it is.
void Durability::need_file(const Claim& claim, std::string_view file) {
  const simnet::AtRisk risk = claim.disk.at_risk(file);
  const bool is_unsynced = claim.disk.stats().rotten_reads == 0 ? risk.content : risk.own_writes;
  judge(claim, file, !is_unsynced && (!risk.name || claim.disk.image(file)->size() == 0));
}

void Durability::need_log(const Claim& claim) {
  need_file(claim, "log-1");
  need_file(claim, "log-2");
}

// Emptying the journal is the commit. While it is not empty, pages of the next one may be written.
void Durability::need_database(const Claim& claim, const std::string& file) {
  const std::string journal = file + std::string(kJournal);
  const simnet::FileImage* const image = claim.disk.image(journal);
  const simnet::AtRisk risk = claim.disk.at_risk(file);
  judge(claim, file,
        !risk.name && !claim.disk.at_risk(journal).truncation &&
            (!risk.own_writes || (image != nullptr && image->size() != 0)));
}

// An earlier process may have left blocks that the books do not list.
void Durability::need_archive(const Claim& claim) {
  for (const std::string& file : claim.disk.files()) {
    if (file.starts_with("archive-")) {
      judge(claim, file, !claim.disk.at_risk(file).own_writes);
    }
  }
}

// What an earlier process left unsynced in a file that has a successor is in the successor too.
void Durability::need_history(const Claim& claim) {
  for (const std::string& file : claim.disk.files()) {
    if (!file.starts_with(kHistory)) {
      continue;
    }
    if (claim.disk.image(successor_of(file)) == nullptr) {
      need_file(claim, file);
    } else {
      const simnet::AtRisk risk = claim.disk.at_risk(file);
      judge(claim, file, !risk.own_writes && !risk.name);
    }
  }
}

void Durability::on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
  const bool is_of_vote = is_any_of<replica::Opened, replica::HardStateSaved>(event);
  const bool is_of_log = is_any_of<replica::LogAppended, replica::SnapshotInstalled>(event);
  const bool is_of_bank = is_any_of<lottery::BankMoved, lottery::BankDeclined>(event);
  if (!is_of_vote && !is_of_log && !is_of_bank &&
      !is_any_of<lottery::NotificationKept, lottery::FleetApplied>(event)) {
    return;
  }
  const simnet::Host* const host = answerable_host(evidence.outside);
  if (host == nullptr) {
    return;
  }
  const Claim claim{at, *host, *host->used_disk(), "reports", event.name()};
  if (is_of_vote || is_of_log) {
    recovered_[host->id()] = host->incarnation();
    need_log(claim);
  }
  if (is_of_vote) {
    need_file(claim, "log-head");
    need_file(claim, "log-founders");
  }
  if (is_any_of<replica::SnapshotInstalled>(event)) {
    need_database(claim, "books.db");
    need_archive(claim);
  } else if (is_of_bank) {
    need_database(claim, claim.disk.image("bank.db") != nullptr ? "bank.db" : "payments.db");
  } else if (is_any_of<lottery::NotificationKept>(event)) {
    need_database(claim, "journal.db");
  } else if (is_any_of<lottery::FleetApplied>(event)) {
    need_file(claim, "fleet.json");
  }
}

void Durability::on_drop(simnet::Time at, std::string_view file, const Outside& outside) {
  const simnet::Host* const host = answerable_host(&outside);
  if (host == nullptr) {
    return;
  }
  const Claim claim{at, *host, *host->used_disk(), "drops", file};
  if (file.ends_with(kJournal)) {
    const std::string_view database = file.substr(0, file.size() - kJournal.size());
    judge(claim, database, !claim.disk.at_risk(database).own_writes);
    if (!claim.disk.at_risk(file).own_writes) {  // else it is a rollback
      need_archive(claim);
    }
  } else if (file == "log-1" || file == "log-2") {
    need_file(claim, "log-head");
    if (recovered_[host->id()] == host->incarnation()) {  // else it cuts off a torn record
      need_log(claim);
      need_history(claim);
      need_database(claim, "books.db");
    }
  }
}

template Checker make_property<Durability>(const SharedEvidence&);

}  // namespace properties
