#include "system/serve/restore.h"

#include <filesystem>

#include "system/lottery/auditor/auditor.h"
#include "system/lottery/bank/bank_books.h"
#include "system/lottery/protocol/entry_codec.h"
#include "system/lottery/protocol/money.h"
#include "system/replica/log.h"
#include "system/serve/backup.h"
#include "system/serve/new_folder.h"
#include "system/serve/origin.h"
#include "system/serve/reconcile.h"
#include "system/serve/words.h"

namespace serve {
namespace {

namespace fs = std::filesystem;

constexpr const char* kRestoreReport = "restored.txt";
constexpr raft::NodeId kOnlyMember = 1;
constexpr const char* kOnlyLedger = "ledger-1";

void copy_durably(const std::string& from, const std::string& to) {
  fs::copy_file(from, to, fs::copy_options::overwrite_existing);
  fs::permissions(to, fs::perms::owner_read | fs::perms::owner_write);
  store::PlainFile(on_disk(to)).sync();
}

void copy_files(const Backup& backup, const std::string& from, const std::string& data) {
  for (const BackupFile& file : backup.files) {
    const std::string to =
        data + "/" +
        (file.name.starts_with("ledger/") ? kOnlyLedger + file.name.substr(6) : file.name);
    make_private_folder(fs::path(to).parent_path());
    if (fs::is_regular_file(from + "/" + file.name)) {
      copy_durably(from + "/" + file.name, to);
    }
    require_intact(file, to, from);
  }
}

std::vector<std::string> journal_row(const std::string& bank, std::int64_t sequence) {
  store::Database books(on_disk(bank));
  store::Query row = books.query("SELECT * FROM journal WHERE sequence = ?1", sequence);
  return row.step() ? row.texts() : std::vector<std::string>();
}

// `known`: the last row of its journal of which the backup knows.
void take_later_bank(fs::path folder, const std::string& own, std::int64_t known,
                     const Secrets& secrets) {
  if (!fs::exists(folder / "bank.db") && fs::exists(folder / "bank" / "bank.db")) {
    folder /= "bank";
  }
  if (!fs::exists(folder / "bank.db")) {
    throw StartError("--bank: " + folder.string() + ": expected a folder with bank.db");
  }
  std::optional<DataFolder> at_rest;
  if (fs::exists(folder / ".." / "lock")) {
    at_rest.emplace(fs::weakly_canonical(folder / ".."), DataFolder::Use::look);
  }
  require_same_lottery(folder, secrets);
  const std::vector<std::string> expected = journal_row(own, known);
  for (const std::string ending : {"", "-journal"}) {
    if (fs::exists(folder / ("bank.db" + ending))) {
      copy_durably(folder / ("bank.db" + ending), own + ending);
    }
  }
  if (journal_row(own, known) != expected) {
    throw StartError(
        "--bank: " + folder.string() + ": it is older than the backup, or has gone on " +
        "from another one: it lacks payment " + std::to_string(known) + " of this one");
  }
}

void set_back(store::Database& bank, std::int64_t known) {
  store::Transaction transaction(bank);
  bank.run(
      "DELETE FROM outcomes WHERE number > coalesce((SELECT number FROM outcomes JOIN journal"
      " USING (key) WHERE sequence = ?1), 0)",
      known);
  bank.run("DELETE FROM journal WHERE sequence > ?1", known);
  transaction.commit();
}

// Whatever the log has behind the books may not be committed, and is replaced.
Reconciled go_on_alone(const std::string& folder, lottery::LedgerState& ledger,
                       store::Database& books, store::Database& bank) {
  constexpr std::size_t kEntriesPerRecord = 4096;
  replica::Log log(on_disk(folder + "/log"), {});
  const raft::Term term = log.recover(ledger.applied_index()).hard_state.term + 1;
  std::vector<raft::Entry> entries;
  const auto add = [&](std::int64_t index, raft::EntryKind kind, std::string data) {
    entries.push_back({static_cast<raft::Index>(index), term, kind, std::move(data)});
    if (entries.size() == kEntriesPerRecord || kind == raft::EntryKind::configuration) {
      log.save(raft::HardState{term, raft::kNobody}, std::exchange(entries, {}));
    }
  };
  const Reconciled reconciled = reconcile(ledger, books, bank, [&](const lottery::Entry& entry) {
    add(entry.index, raft::EntryKind::command, lottery::encode_entry(entry));
  });
  add(ledger.applied_index() + 1, raft::EntryKind::configuration,
      raft::encode(raft::Configuration{{kOnlyMember}, {}}));
  log.trust();
  ledger.commit();
  return reconciled;
}

std::string line_of(const Sum& sum, const char* what) {
  return sum.count == 0 ? ""
                        : "  " + counted(sum.count, "payment") + " of together " +
                              lottery::money(sum.amount) + ": " + what + "\n";
}

std::string bank_report(const Reconciled& done) {
  std::string text =
      line_of(done.completed, "the backup has the reservation, so the ticket counts") +
      line_of(done.to_refund, "the ticket is lost, and the lottery refunds it when it starts") +
      line_of(done.refunded_before, "refunded already");
  for (const auto& [id, amount] : done.lost_payouts) {
    text += "  payout " + id + " of " + lottery::money(amount) +
            ": somebody has this money, and may still have it as his balance. Ask the bank who\n";
  }
  return text.empty() ? "The bank has moved no money since.\n" : "The bank has gone on:\n" + text;
}

std::string provider_report(lottery::LedgerState& ledger) {
  return ledger.provider(0).since_us == 0
             ? ""
             : "The payment provider has gone on. Let the time of --confirm-within pass before "
               "you start, so that no payment is begun again. Then `drawproof payments` lists what "
               "was charged or paid out for purchases and balances that are lost. Refund these "
               "charges at the provider.\n";
}

std::string draws_report(store::Database& books) {
  std::string names;
  store::Query draw = books.query(
      "SELECT id FROM draws WHERE (state = 'OPEN' OR state = 'CLOSED') AND game <> '' "
      "ORDER BY closes_at_us");
  while (draw.step()) {
    names += (names.empty() ? "" : ", ") + draw.text(0);
  }
  return names.empty() ? ""
                       : "These draws have the tickets of the backup. If they were drawn since, "
                         "they may get other numbers now: " +
                             names + ".\n";
}

std::string log_report(const std::string& folder) {
  const raft::Index first = replica::Log(on_disk(folder + "/log"), {}).first_kept();
  return first <= 1 ? ""
                    : "The log begins with entry " + std::to_string(first) +
                          ", so `audit` needs --checkpoint: one that you have saved, or "
                          "ledger/books.db in a copy of the backup.\n";
}

std::string restore_books(const std::string& data, const std::string& later_bank,
                          const Secrets& secrets) {
  const std::string folder = data + "/" + kOnlyLedger;
  const std::string bank_file = data + "/bank/bank.db";
  store::Database books(on_disk(folder + "/books.db"));
  lottery::LedgerState ledger(books);
  {
    store::Database journal(on_disk(data + "/auditor/journal.db"));
    store::migrate(journal, lottery::journal_schema());
    journal.run("DELETE FROM notifications WHERE sequence > ?1",
                ledger.outbox(INT64_MAX / 2, 1).last);
  }
  std::optional<store::Database> bank(on_disk(bank_file));
  const std::int64_t known = last_known_row(books, *bank);
  if (!later_bank.empty()) {
    bank.reset();
    take_later_bank(later_bank, bank_file, known, secrets);
    bank.emplace(on_disk(bank_file));
  }
  store::migrate(*bank, lottery::bank_schema());
  if (later_bank.empty()) {
    set_back(*bank, known);
  }
  const Reconciled done = go_on_alone(folder, ledger, books, *bank);
  return (later_bank.empty() ? "The bank has gone back with it, and knows of no later payment. If "
                               "its folder is still there, restore again with --bank.\n"
                             : bank_report(done)) +
         provider_report(ledger) + draws_report(books) + log_report(folder);
}

}  // namespace

std::string restore(const std::string& backup, const std::string& data,
                    const std::string& bank) try {
  const Backup list = read_backup(backup);
  NewFolder folder(data);
  copy_files(list, backup, data);
  Secrets secrets = read_secrets(data + "/" + kSecretsFile);
  const std::string report =
      "This lottery was restored as it was at " + utc_time(list.at_us) + ", entry " +
      std::to_string(list.entry) +
      ". Accounts, reservations, prizes and purchases from a balance of a later time are lost. "
      "Everybody has to sign in again.\n" +
      restore_books(data, bank, secrets);
  secrets.servers = new_secret();
  secrets.site = new_secret();
  secrets.restored = new_secret().substr(0, 16);
  write_secrets(data, secrets);
  for (const char* server : {kOnlyLedger, "bank", "auditor"}) {
    adopt(data, server, secrets);
  }
  replace_file(data, kRestoreReport, [&](const std::string&) { return report; });
  DataFolder::mark(data);  // last: without it, `serve` does not take the folder
  folder.keep();
  return report;
} catch (const store::Error& error) {
  throw StartError(std::string("nothing was restored. ") + error.what());
} catch (const fs::filesystem_error& error) {
  throw StartError(std::string("nothing was restored. ") + error.what());
}

std::string restore_report(const std::string& data) {
  const std::string file = data + "/" + kRestoreReport;
  return fs::exists(file) ? read_file(file) : "";
}

}  // namespace serve
