#include "system/serve/backup/restore.h"

#include <filesystem>

#include "system/lottery/auditor/auditor.h"
#include "system/lottery/bank/bank_books.h"
#include "system/lottery/protocol/entry_codec.h"
#include "system/replica/log.h"
#include "system/serve/backup/ancestry.h"
#include "system/serve/backup/backup.h"
#include "system/serve/backup/reconcile.h"
#include "system/serve/backup/restore_report.h"
#include "system/serve/currency.h"
#include "system/serve/new_folder.h"
#include "system/serve/origin.h"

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

// Errors: StartError.
fs::path bank_folder(fs::path folder, const Secrets& secrets) {
  if (!fs::exists(folder / "bank.db") && fs::exists(folder / "bank" / "bank.db")) {
    folder /= "bank";
  }
  if (!fs::exists(folder / "bank.db")) {
    throw StartError("--bank: " + folder.string() + ": expected a folder with bank.db");
  }
  require_same_lottery(folder, secrets);
  return folder;
}

// Without it, what the bank has paid out since would be paid again. Empty: there is none.
std::string bank_among(const std::vector<std::string>& remains, const Secrets& secrets) {
  for (const std::string& folder : remains) {
    for (const std::string& data : DataFolder::find_all(folder)) {
      if (fs::exists(data + "/bank/bank.db") && restore_of(data + "/bank", secrets)) {
        return data + "/bank";
      }
    }
  }
  return {};
}

// Empty: the folder of this server is in no data folder.
std::string data_around(const fs::path& folder) {
  return fs::exists(folder / ".." / "lock") ? fs::weakly_canonical(folder / "..").string() : "";
}

// `known`: the last row of its journal of which the backup knows.
void take_later_bank(const fs::path& folder, const std::string& own, std::int64_t known) {
  std::optional<DataFolder> at_rest;
  if (!data_around(folder).empty()) {
    at_rest.emplace(data_around(folder), DataFolder::Use::read);
  }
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
                       store::Database& books, store::Database& bank, const Remains& remains) {
  constexpr std::size_t kEntriesPerRecord = 4096;
  replica::Log log(on_disk(folder + "/log"), {});
  const raft::Term term = log.recover(ledger.applied_index()).hard_state.term + 1;
  if (log.head().last_index < static_cast<raft::Index>(ledger.applied_index())) {
    throw StartError("the log of this backup ends at entry " +
                     std::to_string(log.head().last_index) + ", expected " +
                     std::to_string(ledger.applied_index()) + " or later. Restore another backup");
  }
  std::vector<raft::Entry> entries;
  const auto add = [&](std::int64_t index, raft::EntryKind kind, std::string data) {
    entries.push_back({static_cast<raft::Index>(index), term, kind, std::move(data)});
    if (entries.size() == kEntriesPerRecord || kind == raft::EntryKind::configuration) {
      log.save(raft::HardState{term, raft::kNobody}, std::exchange(entries, {}));
    }
  };
  const Reconciled reconciled = reconcile(
      ledger, books, bank,
      [&](const lottery::Entry& entry) {
        add(entry.index, raft::EntryKind::command, lottery::encode_entry(entry));
      },
      remains);
  add(ledger.applied_index() + 1, raft::EntryKind::configuration,
      raft::encode(raft::Configuration{{kOnlyMember}, {}}));
  log.trust();
  ledger.commit();
  return reconciled;
}

std::string restore_books(const std::string& data, const std::string& later_bank,
                          const Remains& remains) {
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
    take_later_bank(later_bank, bank_file, known);
    bank.emplace(on_disk(bank_file));
  }
  store::migrate(*bank, lottery::bank_schema());
  if (later_bank.empty()) {
    set_back(*bank, known);
  }
  const Reconciled done = go_on_alone(folder, ledger, books, *bank, remains);
  const bool has_provider = ledger.provider(0).since_us != 0;
  return accounts_report(remains, done) + bank_report(done, !later_bank.empty(), has_provider) +
         draws_report(books) + log_report(folder);
}

// The data folder around the bank counts without being named.
Remains remains_for(const Backup& backup, const Secrets& secrets, const std::string& bank,
                    std::vector<std::string> folders) {
  std::vector<std::string> restores{secrets.restored};
  if (!bank.empty()) {
    restores.push_back(restore_of(bank, secrets).value_or(secrets.restored));
    folders.push_back(data_around(bank));
    std::erase(folders, "");
  }
  return read_remains(folders, secrets, restores, backup.entry);
}

}  // namespace

std::string restore(const std::string& backup, const std::string& data, const std::string& bank,
                    const std::vector<std::string>& remains) try {
  const Backup list = read_backup(backup);
  NewFolder folder(data);
  copy_files(list, backup, data);
  Secrets secrets = read_secrets(data + "/" + kSecretsFile);
  const std::string later_bank =
      bank.empty() ? bank_among(remains, secrets) : bank_folder(bank, secrets).string();
  const std::string ancestry = ancestry_after(later_bank, secrets, list.entry);
  const Remains left = remains_for(list, secrets, later_bank, remains);
  if (noted_currency(data).empty() && !left.currency.empty()) {
    note_currency(data, left.currency);
  }
  const std::string books = restore_books(data, later_bank, left);
  const std::string report = losses_report(list) + books;
  secrets.servers = new_secret();
  secrets.site = new_secret();
  secrets.restored = new_secret().substr(0, 16);
  write_secrets(data, secrets);
  for (const char* server : {kOnlyLedger, "bank", "auditor"}) {
    adopt(data, server, secrets);
  }
  replace_file(data + "/bank", kAncestryFile, [&](const std::string&) { return ancestry; });
  replace_file(data, kRestoreReport, [&](const std::string&) { return report; });
  DataFolder::mark(data);  // last: without it, `serve` does not take the folder
  folder.keep();
  return report + next_steps_report(data);
} catch (const store::Error& error) {
  throw StartError(std::string("nothing was restored. ") + error.what());
} catch (const rpc::CodecError& error) {
  throw StartError(std::string("nothing was restored. ") + error.what());
} catch (const fs::filesystem_error& error) {
  throw StartError(std::string("nothing was restored. ") + error.what());
}

std::string restore_report(const std::string& data) {
  const std::string file = data + "/" + kRestoreReport;
  return fs::exists(file) ? read_file(file) : "";
}

}  // namespace serve
