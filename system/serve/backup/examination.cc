#include "system/serve/backup/examination.h"

#include <filesystem>
#include <optional>

#include "system/lottery/auditor/auditor.h"
#include "system/lottery/bank/bank_books.h"
#include "system/lottery/rules/schema.h"
#include "system/replica/log.h"
#include "system/serve/backup/backup.h"
#include "system/serve/data_folder.h"
#include "system/serve/origin.h"
#include "system/serve/words.h"
#include "system/store/archive.h"
#include "system/store/read_only_disk.h"

namespace serve {
namespace {

namespace fs = std::filesystem;

constexpr const char* kFromBackup =
    "Make a new folder from the latest backup, with `drawproof restore`";
constexpr const char* kWithBank = ", and give it the bank's folder as --bank";
constexpr const char* kNewJournal = "Move it away: the next start builds it again from the ledger";

// `if_damaged`: what to do if it is the file that is at fault.
std::string advice_on(const store::Error& error, const std::string& if_damaged) {
  const int kind = error.code() & 0xFF;
  if (error.code() == SQLITE_IOERR_DATA || kind == SQLITE_CORRUPT || kind == SQLITE_NOTADB ||
      kind == SQLITE_ERROR) {
    return if_damaged;
  }
  return kind == SQLITE_MISMATCH ? "Use the release that has written it"
         : kind == SQLITE_FULL   ? "Make room on the disk"
                                 : "Look after the disk and the rights of the files";
}

// Without the statement that has met it.
std::string cause_of(const store::Error& error) {
  const std::string text = error.what();
  const std::size_t statement = text.rfind(";: ");
  return statement == text.npos ? text : text.substr(statement + 3);
}

class Examiner {
 public:
  Examiner(const std::string& data, Depth depth)
      : folder_(data, DataFolder::Use::read), depth_(depth) {}

  Examination go() {
    tell(folder_.path(), "data folder of format " + std::to_string(folder_.format()));
    const std::vector<std::string> servers = folder_.servers();
    const auto has = [&](const char* name) { return std::ranges::count(servers, name) != 0; };
    // Those of a cluster lie elsewhere.
    if (fs::exists(path_of(kSecretsFile)) || (has("ledger-1") && has("bank") && has("edge-1"))) {
      as_a_start([&] { secrets_ = folder_.secrets({}); });
    }
    if (secrets_) {
      tell(path_of(kSecretsFile), "format " + std::to_string(secrets_->format) + ", a draw every " +
                                      counted(secrets_->draw_every_s, "second"));
      as_a_start([&] { folder_.require_log("ledger-1"); });
    }
    for (const std::string& server : servers) {
      look_at_server(server);
    }
    if (secrets_ && fs::exists(path_of("ledger-1/books.db")) && has("auditor") &&
        !fs::exists(path_of("auditor/journal.db"))) {
      found_.problems.push_back(
          path_of("auditor/journal.db") +
          ": the file is missing. The next start builds it again from the ledger");
    }
    if (secrets_ && !has_peers_ && found_.problems.empty()) {
      as_a_start([&] { require_same_age(path_of("ledger-1"), path_of("bank")); });
    }
    return found_;
  }

 private:
  std::string path_of(const std::string& name) const { return folder_.path() + "/" + name; }
  void tell(const std::string& place, const std::string& what) {
    found_.facts.push_back(place + ": " + what);
  }

  // A check of `serve`, in its words.
  template <class Check>
  void as_a_start(const Check& check) {
    try {
      check();
    } catch (const StartError& error) {
      found_.problems.emplace_back(error.what());
    }
  }

  template <class Read>
  void try_to_read(const std::string& place, const std::string& if_damaged, const Read& read) {
    try {
      read();
    } catch (const store::Error& error) {
      found_.problems.push_back(place + ": " + cause_of(error) + ". " +
                                advice_on(error, if_damaged));
    }
  }

  void look_at_server(const std::string& server) {
    const std::string folder = path_of(server);
    if (secrets_) {
      as_a_start([&] {
        if (is_copy(folder_.path(), server, *secrets_)) {
          tell(folder, "a copy, or moved to another disk");
        }
      });
    }
    if (fs::exists(folder + "/log-1") || fs::exists(folder + "/books.db")) {
      look_at_ledger(folder);
    }
    look_at_database(folder, lottery::bank_schema(), kFromBackup, [](store::Database& bank) {
      return counted(bank.integer("SELECT max(sequence) FROM journal"), "payment");
    });
    look_at_database(folder, lottery::journal_schema(), kNewJournal, [](store::Database& journal) {
      return counted(journal.integer("SELECT max(sequence) FROM notifications"), "notification");
    });
  }

  template <class Describe>
  void look_at_database(const std::string& folder, const store::Schema& schema,
                        const std::string& if_damaged, const Describe& describe) {
    const std::string file = folder + "/" + std::string(schema.name);
    if (!fs::exists(file)) {
      return;
    }
    try_to_read(file, if_damaged, [&] {
      store::Database database(disk_.file(file));
      if (!database.query("SELECT 1 FROM sqlite_schema").step()) {
        tell(file, "empty");
        return;
      }
      const std::int64_t version = store::version_of(database);
      store::require_known(schema, version);
      if (depth_ == Depth::whole) {
        store::Query check = database.query("PRAGMA quick_check(1)");
        if (check.step() && check.view(0) != "ok") {
          std::string what = check.text(0);
          throw store::Error(SQLITE_CORRUPT, "damaged: " + what.erase(0, what.rfind('\n') + 1));
        }
      }
      tell(file, "version " + std::to_string(version) + ", " + describe(database));
    });
  }

  struct LogRange {
    raft::Index cut = 0;    // the books must have this entry, unless `first` lets them be rebuilt
    raft::Index first = 0;  // 0: unknown
  };

  LogRange look_at_log(const std::string& folder, const std::string& if_lost) {
    LogRange range;
    try_to_read(folder + "/log-1", if_lost, [&] {
      replica::Log log(disk_.file(folder + "/log"), {});
      const replica::StoredLog stored = log.read();
      const raft::Configuration members = members_of(stored);
      has_peers_ = members.voters.size() + members.learners.size() > 1;
      range = {stored.head.mark.index, depth_ == Depth::whole ? log.first_kept() : 0};
      if (!stored.whole && !has_peers_) {
        throw store::Error(SQLITE_CORRUPT, "entries are missing");
      }
      if (range.first > 1 && !has_peers_ && has_history_before(folder, stored, range.first)) {
        found_.problems.push_back(
            folder + "/log-past-*: entries before " + std::to_string(range.first) +
            " are damaged or missing. Only an audit needs them: put the files back from a backup, "
            "or use ledger/books.db in a copy of one as --checkpoint");
      }
      tell(folder + "/log-*",
           std::string("format ") + (stored.head.written_twice ? "3" : "2") + ", entries " +
               std::to_string(range.first) + " to " + std::to_string(stored.head.last_index) +
               ", " + counted(std::ssize(members.voters), "voter") +
               (stored.head.distrusted_up_to != 0 || !stored.whole
                    ? "; it votes again when the others have sent what it has lost"
                    : ""));
    });
    return range;
  }

  // If it has none, operators have deleted it.
  bool has_history_before(const std::string& folder, const replica::StoredLog& stored,
                          raft::Index first) const {
    return std::ranges::any_of(
        replica::History(disk_.file(folder + "/log")).files(stored.head.sequence),
        [&](const env::DatabaseFile& file) {
          bool has_older = false;
          replica::LogFile(file, replica::Copies::one).read([&](const replica::Record& record) {
            has_older = has_older || record.kept + 1 < first;
          });
          return has_older;
        });
  }

  static raft::Configuration members_of(const replica::StoredLog& stored) {
    raft::Configuration members = stored.head.mark.configuration;
    for (const raft::Entry& entry : stored.entries) {
      if (entry.kind == raft::EntryKind::configuration) {
        members = raft::decode_configuration(entry.data);
      }
    }
    return members;
  }

  void look_at_ledger(const std::string& folder) {
    const auto if_lost = [&] {
      return has_peers_ || !secrets_ ? "If the other ledgers are well, empty " + folder +
                                           ": it gets everything from them"
                                     : std::string(kFromBackup) + kWithBank;
    };
    const bool has_log = fs::exists(folder + "/log-1") && fs::exists(folder + "/log-2");
    if (!has_log && fs::exists(folder + "/books.db") && fs::file_size(folder + "/books.db") > 0) {
      found_.problems.push_back(folder + (fs::exists(folder + "/log-1") ? "/log-2" : "/log-1") +
                                ": the file is missing. " + if_lost());
    }
    LogRange log = has_log ? look_at_log(folder, if_lost()) : LogRange();
    std::int64_t applied = 0;
    const auto look_at_books = [&] {
      const std::string rebuild =
          "Move books.db and archive-* away: the next start builds them again from the log";
      look_at_database(folder, lottery::books_schema(), log.first == 1 ? rebuild : if_lost(),
                       [&](store::Database& books) {
                         applied = lottery::read_meta(books, "applied_index");
                         return "up to entry " + std::to_string(applied) + archive_of(books);
                       });
    };
    const std::size_t problems = found_.problems.size();
    look_at_books();
    const bool lacks = found_.problems.size() > problems || applied < std::int64_t(log.cut);
    if (lacks && has_log && depth_ == Depth::start) {  // what to do depends on all of the log
      found_.problems.resize(problems);
      try_to_read(folder + "/log-1", if_lost(),
                  [&] { log.first = replica::Log(disk_.file(folder + "/log"), {}).first_kept(); });
      look_at_books();
    }
    if (found_.problems.size() == problems && applied < std::int64_t(log.cut) && !has_peers_ &&
        applied + 1 < std::int64_t(log.first)) {
      found_.problems.push_back(folder + "/books.db: it ends with entry " +
                                std::to_string(applied) + ", and the log begins with entry " +
                                std::to_string(log.first) + ". " + if_lost());
    }
  }

  std::string archive_of(store::Database& books) const {
    if (!books.query("SELECT 1 FROM sqlite_schema WHERE name = 'archive_files'").step()) {
      return {};
    }
    store::Archive archive(books);
    depth_ == Depth::whole ? archive.verify_all() : archive.verify();
    return ", " + counted(std::ssize(archive.files()), "month") + " in the archive";
  }

  const DataFolder folder_;
  store::ReadOnlyDisk disk_;
  const Depth depth_;
  std::optional<Secrets> secrets_;
  bool has_peers_ = false;  // its ledger
  Examination found_;
};

}  // namespace

Examination examine(const std::string& data, Depth depth) { return Examiner(data, depth).go(); }

Examination examine_backup(const std::string& folder) {
  const Backup backup = read_backup(folder);
  Examination found;
  found.facts.push_back(folder + ": backup of " + utc_time(backup.at_us) + ", entry " +
                        std::to_string(backup.entry) + ", " + std::to_string(backup.files.size()) +
                        " files");
  for (const BackupFile& file : backup.files) {
    try {
      require_intact(file, folder + "/" + file.name, folder);
    } catch (const StartError& error) {
      found.problems.emplace_back(error.what());
    }
  }
  return found;
}

}  // namespace serve
