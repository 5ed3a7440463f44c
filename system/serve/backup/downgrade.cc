#include "system/serve/backup/downgrade.h"

#include <chrono>
#include <filesystem>
#include <list>

#include "system/lottery/backoffice/calendar.h"
#include "system/lottery/protocol/entry_codec.h"
#include "system/lottery/rules/schema.h"
#include "system/replica/log.h"
#include "system/serve/backup/new_folder.h"
#include "system/serve/data_folder.h"
#include "system/serve/origin.h"
#include "system/serve/words.h"
#include "system/store/archive.h"

namespace serve {
namespace {

namespace fs = std::filesystem;

constexpr std::int64_t kFirstBooks = 8;
constexpr int kFirstFolder = 2;

[[noreturn]] void refuse(const std::string& folder, const std::string& why) {
  throw StartError(folder + ": it cannot go back to release 0.1.0, because " + why +
                   ". Nothing was changed");
}

void require_old_entries(const std::string& folder, const replica::StoredLog& log) {
  for (const raft::Entry& stored : log.entries) {
    if (stored.kind == raft::EntryKind::command && !stored.data.empty()) {
      const lottery::Entry entry = lottery::decode_entry(stored.data);
      if (entry.now_us < 0 || lottery::format_of(entry.commands) != lottery::kFirstFormat) {
        refuse(folder, "that does not understand entry " + std::to_string(stored.index));
      }
    }
  }
}

void require_possible(const std::string& folder) {
  store::Database books(on_disk(folder + "/books.db"));
  const std::int64_t version = store::version_of(books);
  const replica::StoredLog log = replica::Log(on_disk(folder + "/log"), {}).read();
  if (version == 0 || !log.whole || log.head.install || log.head.distrusted_up_to == UINT64_MAX ||
      lottery::read_meta(books, "applied_index") < std::int64_t(log.head.mark.index)) {
    refuse(folder, "it still lacks something: let it run until it has caught up with the others");
  }
  store::require_known(lottery::books_schema(), version);
  if (version >= 10 && !store::Archive(books).empty()) {
    refuse(folder, "old purchases have moved to the archive");
  }
  if (books
          .query("SELECT 1 FROM sessions WHERE user = ?1 AND id GLOB ?2", lottery::kLedgerItself,
                 std::string(lottery::kFormatNote) + "*")
          .step()) {
    refuse(folder, "the ledgers have agreed on a later format of entries");
  }
  require_old_entries(folder, log);
}

// The new file has the latest record, so whatever is still in the other one does no harm.
void rewrite_log(const std::string& folder) {
  const std::string file = folder + "/log-1";
  const std::string head =
      replica::Log(on_disk(folder + "/log"), {}).write_as_first_release(on_disk(file + ".part"));
  fs::rename(file + ".part", file);
  if (!sync_folder(folder)) {
    throw StartError(folder + ": the folder cannot be written");
  }
  store::SavedText(on_disk(folder + "/log-head")).save(head);
  store::PlainFile other(on_disk(folder + "/log-2"));
  other.truncate(0);
  other.sync();
}

// That release has no second chain of values. The first one of a lottery that this release has
// begun lasts less than twelve days.
void require_lasting_beacon(const std::string& data, const Secrets& secrets) {
  const std::int64_t period_us =
      lottery::six_digits(secrets.draw_every_s * 1'000'000).beacon_period_us;
  const auto needed = std::chrono::system_clock::now().time_since_epoch() + std::chrono::days(12);
  if (secrets.last_round < needed / std::chrono::microseconds(period_us)) {
    refuse(data, "that would sell nothing after " + utc_time(secrets.last_round * period_us) +
                     ", when the beacon's first chain ends");
  }
}

// Returns the folders of its ledgers.
std::vector<std::string> check(const DataFolder& folder) {
  const std::string& data = folder.path();
  std::vector<std::string> ledgers;
  for (const std::string& server : folder.servers()) {
    const fs::path own = fs::path(data) / server;
    if (was_restored(own)) {
      refuse(data, "it was restored from a backup");
    }
    if (fs::exists(own / "log-1")) {
      require_possible(ledgers.emplace_back(own));
    }
  }
  if (const std::string secrets = data + "/" + kSecretsFile; fs::exists(secrets)) {
    require_lasting_beacon(data, read_secrets(secrets));
  }
  return ledgers;
}

}  // namespace

void downgrade(const std::vector<std::string>& folders) try {
  std::list<DataFolder> reserved;
  std::vector<std::string> ledgers;
  for (const std::string& data : folders) {
    if (reserved.emplace_back(data, DataFolder::Use::look).format() != kFirstFolder) {
      std::ranges::move(check(reserved.back()), std::back_inserter(ledgers));
    }
  }
  for (const std::string& ledger : ledgers) {
    rewrite_log(ledger);
    store::Database books(on_disk(ledger + "/books.db"));
    store::migrate(books, lottery::books_schema(), kFirstBooks);
  }
  for (DataFolder& folder : reserved) {
    folder.write_format(kFirstFolder);
  }
} catch (const store::Error& error) {
  throw StartError(std::string(error.what()) + ". `drawproof doctor` says what to do");
} catch (const fs::filesystem_error& error) {
  throw StartError(error.what());
}

}  // namespace serve
