#include "system/serve/backup/remains.h"
#include "system/probe/invariant.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "system/lottery/protocol/entry_codec.h"
#include "system/lottery/rules/ledger_state.h"
#include "system/replica/log.h"
#include "system/rpc/codec.h"
#include "system/serve/currency.h"
#include "system/serve/data_folder.h"
#include "system/serve/origin.h"
#include "system/store/read_only_disk.h"

namespace serve {
namespace {

// Books are saved now and then, so the latest entries are in the log alone.
void catch_up(lottery::LedgerState& ledger, const env::DatabaseFile& log) {
  for (const raft::Entry& stored : replica::Log(log, {}).read().entries) {
    if (std::cmp_equal(stored.index, ledger.applied_index() + 1)) {
      const bool has_commands = stored.kind == raft::EntryKind::command && !stored.data.empty();
      lottery::Entry entry = has_commands ? lottery::decode_entry(stored.data) : lottery::Entry();
      entry.index = static_cast<std::int64_t>(stored.index);
      ledger.apply(entry);
    }
  }
}

class RemainsReader {
 public:
  explicit RemainsReader(std::int64_t entry) : latest_(entry) {}

  void read(const std::string& folder) {
    if (std::filesystem::exists(folder + "/journal.db")) {
      attempt(folder + "/journal.db", [&] { read_journal(folder); });
    }
    if (std::filesystem::exists(folder + "/books.db")) {
      attempt(folder + "/books.db", [&] { read_books(folder); });
    }
  }

  Remains& found() { return found_; }

 private:
  template <class Read>
  void attempt(const std::string& file, const Read& read) {
    try {
      read();
    } catch (const store::Error& error) {
      found_.problems.push_back(file + ": " + error.what());
    } catch (const rpc::CodecError& error) {
      found_.problems.push_back(file + ": " + error.what());
    } catch (const probe::BrokenInvariant& error) {  // the log may not belong to this database
      found_.problems.push_back(file + ": " + error.what());
    }
  }

  void read_journal(const std::string& folder) {
    const store::ReadOnlyDisk disk;
    store::Database journal(disk.file(folder + "/journal.db"));
    store::Query row = journal.query("SELECT payload FROM notifications WHERE kind = 'paid_out'");
    while (row.step()) {
      const auto payout = rpc::decode_known<lottery::PayoutView>(row.text(0));
      found_.payees[{payout.payout, payout.amount}] = payout.user;
    }
  }

  void read_books(const std::string& folder) {
    const store::ReadOnlyDisk disk;
    store::Database books(disk.file(folder + "/books.db"));
    lottery::LedgerState ledger(books);
    attempt(folder + "/log-1", [&] { catch_up(ledger, disk.file(folder + "/log")); });
    if (ledger.applied_index() <= latest_) {
      return;
    }
    read_payees(books);
    store::Query sessions = books.query(
        "SELECT id, user, version, data FROM sessions WHERE user = ?1 OR (user = ?2 AND id GLOB ?3 "
        "|| '*') ORDER BY id",
        lottery::kRegistrar, lottery::kLedgerItself, lottery::kRulesNote);
    found_.sessions = sessions.all([](const store::Query& row) {
      return lottery::SessionView{row.text(0), row.text(1), row.integer(2), row.text(3)};
    });
    found_.ledger = folder;
    found_.at_us = ledger.last_now_us();
    latest_ = ledger.applied_index();
  }

  // The second list has the payouts that an earlier restore had lost.
  void read_payees(store::Database& books) {
    for (store::Query row = books.query("SELECT id, amount, user FROM payouts"); row.step();) {
      found_.payees[{row.text(0), row.integer(1)}] = row.text(2);
    }
    store::Query note =
        books.query("SELECT id, data FROM sessions WHERE user = ?1 AND id GLOB ?2 || 'w*'",
                    lottery::kLedgerItself, lottery::kSettledNote);
    while (note.step()) {
      const auto settled = rpc::decode_known<lottery::SettledStray>(note.text(1));
      found_.payees[{note.text(0).substr(lottery::kSettledNote.size()), settled.amount}] =
          settled.customer;
    }
  }

  std::int64_t latest_;  // entry
  Remains found_;
};

}  // namespace

Remains read_remains(const std::vector<std::string>& folders, const Secrets& secrets,
                     const std::vector<std::string>& restores, std::int64_t entry) {
  RemainsReader reader(entry);
  for (const std::string& folder : folders) {
    const std::vector<std::string> all = DataFolder::find_all(folder);
    if (all.empty()) {
      throw StartError("--remains: " + folder +
                       ": expected a folder of `drawproof serve`, with its file `lock`, or a "
                       "folder with several");
    }
    for (const std::string& data : all) {
      const DataFolder at_rest(data, DataFolder::Use::read);
      for (const std::string& server : at_rest.servers()) {
        const std::string own = std::filesystem::path(data) / server;
        const std::optional<std::string> restore = restore_of(own, secrets);
        if (restore && std::ranges::count(restores, *restore) != 0) {
          reader.read(own);
          reader.found().currency = std::max(reader.found().currency, noted_currency(data));
        }
      }
    }
  }
  return std::move(reader.found());
}

}  // namespace serve
