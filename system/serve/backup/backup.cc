#include "system/serve/backup/backup.h"

#include <sodium.h>

#include <algorithm>
#include <filesystem>
#include <optional>

#include "system/lottery/protocol/protocol.h"
#include "system/lottery/protocol/sha256.h"
#include "system/lottery/rules/schema.h"
#include "system/rpc/codec.h"
#include "system/rpc/frame.h"
#include "system/rpc/http.h"
#include "system/rpc/parse.h"
#include "system/serve/backup_offer.h"
#include "system/serve/currency.h"
#include "system/serve/new_folder.h"
#include "system/serve/payments.h"

namespace serve {
namespace {

// The name comes from another machine, or from a file.
bool is_plain_name(std::string_view name) {
  return !name.empty() && name.front() != '.' &&
         name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-") == name.npos;
}

BackupFile described(const std::string& name, const std::string& path) {
  constexpr std::size_t kRead_bytes = 1 << 20;
  const store::PlainFile file(on_disk(path));
  crypto_hash_sha256_state state;
  crypto_hash_sha256_init(&state);
  std::uint64_t bytes = 0;
  for (std::string piece; !(piece = file.read(bytes, kRead_bytes)).empty(); bytes += piece.size()) {
    crypto_hash_sha256_update(&state, reinterpret_cast<const unsigned char*>(piece.data()),
                              piece.size());
  }
  lottery::Digest digest{};
  crypto_hash_sha256_final(&state, digest.data());
  return {name, static_cast<std::int64_t>(bytes), lottery::hex_of(digest)};
}

// What one server sends.
struct Fetch {
  std::string server;
  std::string folder;
  std::vector<std::string> names = {};
  std::string problem = {};  // empty: all has arrived
  std::optional<store::PlainFile> file = {};
  std::uint64_t bytes = 0;  // of that file

  // False: nothing follows.
  bool take(BackupFrame kind, std::string_view body) {
    if (file && (kind == BackupFrame::file || kind == BackupFrame::end)) {
      file->sync();
    }
    if (kind == BackupFrame::file && is_plain_name(body)) {
      file.emplace(on_disk(folder + "/" + names.emplace_back(body)));
      bytes = 0;
    } else if (kind == BackupFrame::bytes && file) {
      file->write(bytes, body);
      bytes += body.size();
    } else if (kind != BackupFrame::wait) {
      problem = kind == BackupFrame::refusal ? body
                : kind == BackupFrame::end   ? ""
                                             : "it is of another release";
      return false;
    }
    return true;
  }
};

env::awaitable<void> fetch_from(env::Env* env, Fetch* fetch) {
  env::Endpoint server{fetch->server, kBackupPort};
  env::Result<env::Stream> stream = co_await env->connect(std::move(server), kBackupSilence / 6);
  if (!stream) {
    fetch->problem = "it does not run, or cannot be reached (" + stream.error().message() + ")";
    co_return;
  }
  const std::string wish(kBackupWish);
  stream->expires_at(env->now() + kBackupSilence);
  co_await rpc::write_frame(*stream, wish);
  for (rpc::FrameReader reader;;) {
    stream->expires_at(env->now() + kBackupSilence);
    const env::Result<std::string> frame = co_await reader.next(*stream);
    if (!frame || frame->empty()) {
      fetch->problem = "the connection broke";
      co_return;
    }
    try {
      if (!fetch->take(static_cast<BackupFrame>(frame->front()),
                       std::string_view(*frame).substr(1))) {
        co_return;
      }
    } catch (const store::Error& error) {
      fetch->problem = error.what();
      co_return;
    }
  }
}

// From the first server of that role that gives it. Returns the names of the files.
std::vector<std::string> fetch_part(Office& office, lottery::Role role, const std::string& backup) {
  const std::string part(lottery::traits_of(role).name);
  std::string problems;
  for (const lottery::Site& site : office.plan().sites) {
    if (site.role != role) {
      continue;
    }
    NewFolder folder(backup + "/" + part);
    Fetch fetch{site.name, folder.path()};
    office.wait_for([&] { return fetch_from(&office.env(), &fetch); });
    if (fetch.problem.empty()) {
      folder.keep();
      std::ranges::for_each(fetch.names, [&](std::string& name) { name = part + "/" + name; });
      return fetch.names;
    }
    problems += (problems.empty() ? "" : "; ") + site.name + ": " + fetch.problem;
  }
  throw NoBackup("no backup was made. " + problems);
}

env::awaitable<void> ask_for_currency(env::Env* env, std::string edge, std::string* currency) {
  rpc::HttpClient client(*env, {std::move(edge), lottery::kHttpPort});
  rpc::HttpRequest request{"GET", "/v1/calendar"};
  const env::Result<rpc::HttpResponse> answer =
      co_await client.request(std::move(request), std::chrono::seconds(3));
  const rpc::Json calendar = rpc::try_parse(answer ? answer->body : "");
  if (calendar.is_object() && calendar.value("currency", rpc::Json()).is_string()) {
    *currency = calendar.at("currency").get<std::string>();
  }
}

// What the books do not say of the money. Returns the names of the files.
std::vector<std::string> copy_marks(Office& office, const std::string& backup) {
  std::string currency;
  std::vector<std::string> names;
  if (office.data().empty()) {
    for (const lottery::Site& site : office.plan().sites) {
      if (site.role == lottery::Role::edge && currency.empty()) {
        office.wait_for([&] { return ask_for_currency(&office.env(), site.name, &currency); });
      }
    }
  } else {
    currency = noted_currency(office.data());
    currency = currency.empty() ? "eur" : currency;
    if (const std::string mark = office.data() + "/" + kLiveMark; std::filesystem::exists(mark)) {
      replace_file(backup, names.emplace_back(kLiveMark),
                   [&](const std::string&) { return read_file(mark); });
    }
  }
  if (!currency.empty()) {
    note_currency(backup, currency);
    names.emplace_back(kCurrencyFile);
  }
  return names;
}

}  // namespace

Backup take_backup(Office& office, const std::string& folder) try {
  NewFolder target(folder);
  std::vector<std::string> names{kSecretsFile};
  write_secrets(folder, office.plan().secrets);
  for (const auto role : {lottery::Role::ledger, lottery::Role::bank, lottery::Role::auditor}) {
    std::ranges::move(fetch_part(office, role, folder), std::back_inserter(names));
  }
  std::ranges::move(copy_marks(office, folder), std::back_inserter(names));
  Backup backup;
  {
    store::Database books(on_disk(folder + "/ledger/books.db"));
    backup.entry = lottery::read_meta(books, "applied_index");
    backup.at_us = lottery::read_meta(books, "last_now_us");
  }
  std::error_code none;
  std::filesystem::remove(folder + "/ledger/books.db-journal", none);
  for (const std::string& name : names) {
    backup.files.push_back(described(name, folder + "/" + name));
  }
  replace_file(folder, kBackupList,
               [&](const std::string&) { return rpc::to_json(backup).dump(1) + "\n"; });
  target.keep();
  return backup;
} catch (const store::Error& error) {
  throw StartError(std::string("no backup was made. ") + error.what());
}

Backup read_backup(const std::string& folder) {
  const std::string list = folder + "/" + kBackupList;
  if (!std::filesystem::exists(list)) {
    throw StartError(folder + ": expected a folder that `drawproof backup` has finished, with " +
                     kBackupList);
  }
  Backup backup;
  try {
    backup = rpc::decode_known<Backup>(read_file(list), list + ": file");
  } catch (const rpc::CodecError& error) {
    throw StartError(error.what());
  }
  if (backup.format != Backup().format) {
    throw StartError(list + ": format " + std::to_string(backup.format) +
                     ", and this program knows format 1 only");
  }
  for (const BackupFile& file : backup.files) {
    const std::size_t slash = file.name.find('/');
    if (!is_plain_name(file.name.substr(0, slash)) || !is_plain_name(file.name.substr(slash + 1))) {
      throw StartError(list + ": files[].name: expected a file of the backup, got \"" + file.name +
                       "\"");
    }
  }
  return backup;
}

void require_intact(const BackupFile& file, const std::string& path, const std::string& folder) {
  const std::string advice = ". Use another backup";
  if (!std::filesystem::is_regular_file(path)) {
    throw StartError(folder + "/" + file.name + ": the file is missing" + advice);
  }
  try {
    if (described(file.name, path).sha256 != file.sha256) {
      throw StartError(folder + "/" + file.name + ": the file is not as it was written" + advice);
    }
  } catch (const store::Error& error) {
    throw StartError(error.what());
  }
}

}  // namespace serve
