#include "system/serve/origin.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <cstring>
#include <filesystem>

#include "system/replica/log.h"
#include "system/store/database.h"
#include "system/store/read_only_disk.h"

namespace serve {
namespace {

constexpr const char* kOriginFile = "origin";
constexpr std::string_view kLotteryLine = "lottery ";
constexpr const char* kRestoreLine = "\nrestored ";

std::string lottery_line(const Secrets& secrets) {
  return std::string(kLotteryLine) + origin_of(secrets);
}

std::string restore_line(const Secrets& secrets) {
  return secrets.restored.empty() ? "" : kRestoreLine + secrets.restored;
}

std::string origin_text(const std::string& file, const std::string& server,
                        const Secrets& secrets) {
  struct statx found{};
  if (::statx(AT_FDCWD, file.c_str(), 0, STATX_INO | STATX_BTIME, &found) != 0) {
    throw StartError(file + ": the file cannot be read");
  }
  const statx_timestamp born =
      (found.stx_mask & STATX_BTIME) != 0 ? found.stx_btime : statx_timestamp{};
  return lottery_line(secrets) + restore_line(secrets) + "\nserver " + server + "\nfile " +
         std::to_string(found.stx_ino) + " " + std::to_string(born.tv_sec) + " " +
         std::to_string(born.tv_nsec) + "\n";
}

// 0 when the database has no such table yet.
std::int64_t figure_of(const std::string& file, const char* table, const char* sql) {
  if (!std::filesystem::exists(file)) {
    return 0;
  }
  const store::ReadOnlyDisk disk;
  store::Database database(disk.file(file));
  if (!database.query("SELECT 1 FROM sqlite_schema WHERE name = ?1", table).step()) {
    return 0;
  }
  return database.integer(sql);
}

void require_no_less(const std::string& folder, const std::string& what, std::int64_t has,
                     const std::string& other, std::int64_t known) {
  if (has < known) {
    throw StartError(folder + ": it is older than " + other + ": it ends with " + what + " " +
                     std::to_string(has) + ", and the other knows of " + what + " " +
                     std::to_string(known) +
                     ". Put back its latest folder, or make a new one with `drawproof restore`");
  }
}

}  // namespace

void require_same_lottery(const std::string& folder, const Secrets& secrets) {
  const std::string file = folder + "/" + kOriginFile;
  const std::string text = std::filesystem::exists(file) ? read_file(file) : "";
  if (text.starts_with(kLotteryLine) && !text.starts_with(lottery_line(secrets))) {
    throw StartError(folder + ": it belongs to a lottery with another " + kSecretsFile +
                     ". Put back the folder or the secrets of this one");
  }
}

std::optional<std::string> restore_of(const std::string& folder, const Secrets& secrets) {
  const std::string file = folder + "/" + kOriginFile;
  const std::string text = std::filesystem::exists(file) ? read_file(file) : "";
  if (!text.starts_with(lottery_line(secrets))) {
    return std::nullopt;
  }
  const std::size_t begin = text.find(kRestoreLine);
  const std::string rest =
      begin == std::string::npos ? "" : text.substr(begin + std::strlen(kRestoreLine));
  return rest.substr(0, rest.find('\n'));
}

bool is_copy(const std::string& data, const std::string& server, const Secrets& secrets) {
  const std::string folder = data + "/" + server;
  const std::string file = folder + "/" + kOriginFile;
  if (!std::filesystem::exists(file)) {
    return false;
  }
  require_same_lottery(folder, secrets);
  const std::string text = read_file(file);
  if (text.starts_with(kLotteryLine) && text.find("\nserver ") != std::string::npos &&
      !text.starts_with(lottery_line(secrets) + restore_line(secrets) + "\nserver ")) {
    throw StartError(folder + ": it and " + kSecretsFile +
                     " are not of the same restore. A restored lottery begins with one ledger: "
                     "empty the folders of the others, and add them again");
  }
  return text != origin_text(file, server, secrets);
}

void adopt(const std::string& data, const std::string& server, const Secrets& secrets) {
  replace_file(data + "/" + server, kOriginFile,
               [&](const std::string& file) { return origin_text(file, server, secrets); });
}

// The id of a purchase or payout names its entry of the log: p12.0 or w12.0.
void require_same_age(const std::string& ledger, const std::string& bank) {
  const std::string journal = bank + "/bank.db";
  try {
    const std::int64_t paid =
        figure_of(journal, "outcomes",
                  "SELECT max(CAST(substr(reference, 2) AS INTEGER)) FROM outcomes WHERE number > "
                  "(SELECT max(number) FROM outcomes) - 10000");
    if (paid != 0) {
      const raft::Index last =
          replica::read_head(store::ReadOnlyDisk().file(ledger + "/log")).last_index;
      require_no_less(ledger, "entry", static_cast<std::int64_t>(last), bank, paid);
    }
    require_no_less(bank, "payment",
                    figure_of(journal, "journal", "SELECT max(sequence) FROM journal"), ledger,
                    figure_of(ledger + "/books.db", "meta", "SELECT settled_sequence FROM meta"));
  } catch (const store::Error&) {
    // The server whose file it is says so when it starts.
  }
}

}  // namespace serve
