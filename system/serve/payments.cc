#include "system/serve/payments.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <sstream>

#include "system/input/plain_word.h"
#include "system/lottery/protocol/entry_codec.h"
#include "system/lottery/rules/ledger_state.h"
#include "system/lottery/rules/schema.h"
#include "system/replica/log.h"
#include "system/serve/new_folder.h"
#include "system/store/database.h"
#include "system/store/read_only_disk.h"

namespace serve {
namespace {

// A key is ASCII, so this is enough for files in UTF-16 as well.
std::string without_marks(std::string text) {
  std::erase(text, '\0');
  for (const std::string_view mark : {"\xEF\xBB\xBF", "\xFF\xFE", "\xFE\xFF"}) {
    text.erase(0, text.starts_with(mark) ? mark.size() : 0);
  }
  std::ranges::replace(text, '\r', '\n');
  return text;
}

// Errors: store::Error, as for the next two.
bool has_rows(const std::string& ledger, const std::string& table) {
  if (!std::filesystem::exists(ledger + "/books.db")) {
    return false;
  }
  store::ReadOnlyDisk disk;
  store::Database books(disk.file(ledger + "/books.db"));
  return books.query("SELECT 1 FROM sqlite_schema WHERE name = ?1", table).step() &&
         books.query("SELECT 1 FROM " + table).step();
}

// Whether `is_it` holds for an entry that the log has and the books lack, as after a crash. A
// ledger that is alone applies them all when it starts.
template <class Predicate>
bool any_entry_after(raft::Index applied, const env::DatabaseFile& file, const Predicate& is_it) {
  replica::Log log(file, {});
  std::vector<raft::Entry> entries = log.missed_by(applied);
  if (entries.empty() && log.begins_after(applied)) {
    throw store::Error(SQLITE_CORRUPT, "the log begins later than the books end");
  }
  std::ranges::move(log.read().entries, std::back_inserter(entries));
  return std::ranges::any_of(entries, [&](const raft::Entry& stored) {
    if (stored.index <= applied) {
      return false;
    }
    lottery::Entry entry;
    if (stored.kind == raft::EntryKind::command && !stored.data.empty()) {
      try {
        entry = lottery::decode_entry(stored.data);
      } catch (const rpc::CodecError& error) {
        throw store::Error(SQLITE_CORRUPT, error.what());
      }
    }
    entry.index = static_cast<std::int64_t>(stored.index);
    return is_it(entry);
  });
}

bool log_adds_provider(const std::string& ledger) {
  store::ReadOnlyDisk disk;
  store::Database books(disk.file(ledger + "/books.db"));
  const std::int64_t applied =
      store::version_of(books) == 0 ? 0 : lottery::read_meta(books, "applied_index");
  const auto uses_provider = [](const lottery::Entry& entry) {
    return std::ranges::any_of(entry.commands, [](const lottery::Command& command) {
      return std::holds_alternative<lottery::UseProvider>(command);
    });
  };
  return any_entry_after(static_cast<raft::Index>(applied), disk.file(ledger + "/log"),
                         uses_provider);
}

}  // namespace

void read_payment_keys(const std::string& file, lottery::PaymentOptions& options) {
  constexpr std::uintmax_t kLongestFile = 65'536;
  std::error_code unknown;
  if (const std::uintmax_t bytes = std::filesystem::file_size(file, unknown);
      !unknown && bytes > kLongestFile) {
    throw StartError(file + ": expected a file with two keys, of at most 64 KiB");
  }
  std::istringstream lines(without_marks(read_file(file)));
  for (std::string line; std::getline(lines, line);) {
    line.erase(std::min(line.find('#'), line.size()));
    std::ranges::replace_if(
        line, [](char c) { return !input::is_plain_word({&c, 1}, "_+/-"); }, ' ');
    std::istringstream words(line);
    for (std::string word; words >> word;) {
      const bool is_api_key = word.starts_with("sk_") || word.starts_with("rk_");
      if (!is_api_key && !word.starts_with("whsec_")) {
        continue;
      }
      std::string& key = is_api_key ? options.api_key : options.event_secret;
      if (!key.empty() && key != word) {
        throw StartError(file + ": expected one " +
                         (is_api_key ? "secret key" : "secret for events") + ", and found two");
      }
      key = word;
    }
  }
  if (options.api_key.empty()) {
    throw StartError(file +
                     ": expected a line with the provider's secret key (sk_...), and one with the "
                     "secret of its events (whsec_...)");
  }
}

void require_no_provider(const std::string& ledger) try {
  if (has_rows(ledger, "provider") || log_adds_provider(ledger)) {
    throw StartError(ledger +
                     ": this lottery takes its money through a payment provider, and cannot go "
                     "back to the built-in bank. Start it with --payments");
  }
} catch (const store::Error&) {
  // The ledger says so when it starts. Its rules give the built-in bank no payment of a provider.
}

}  // namespace serve
