#include "system/serve/backup_offer.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "system/env/async.h"
#include "system/rpc/frame.h"
#include "system/store/gradual_copy.h"

namespace serve {
namespace {

// What is done in one go, while users wait.
constexpr int kCopiedPages = 1024;
constexpr std::size_t kSent_bytes = 256 << 10;
constexpr std::uint64_t kFreed_bytes = 16 << 20;
constexpr env::Duration kCopyPause = std::chrono::milliseconds(10);

std::string name_of(const env::DatabaseFile& file) {
  return file.path.substr(file.path.rfind('/') + 1);
}

// Some is left for what the server writes meanwhile. Where nobody can tell, the copy shows it.
bool has_room_for_copy(const std::string& file) {
  constexpr std::uint64_t kLeft_bytes = 16 << 20;
  std::error_code no_size;
  std::error_code no_space;
  const std::uint64_t bytes = std::filesystem::file_size(file, no_size);
  const std::uint64_t room = std::filesystem::space(file, no_space).available;
  return no_size || no_space || room >= bytes + bytes / 8 + kLeft_bytes;
}

class BackupOffer {
 public:
  BackupOffer(env::Env& env, store::BackupSource source)
      : env_(env), source_(std::move(source)), copy_(env.database_file("backup-copy")) {}

  env::awaitable<void> serve(env::Stream stream) {
    rpc::FrameReader reader;
    stream.expires_at(env_.now() + kBackupSilence);
    const env::Result<std::string> wish = co_await reader.next(stream);
    std::string refusal;
    if (!wish || *wish != kBackupWish) {
      refusal = "it is of another release";
    } else if (std::exchange(busy_, true)) {
      refusal = "it is making another backup";
    } else {
      refusal = co_await answer(&stream);
      co_await free_copy();
    }
    const BackupFrame last = refusal.empty() ? BackupFrame::end : BackupFrame::refusal;
    co_await say(&stream, last, std::move(refusal));
    co_await rpc::linger(env_, stream);
  }

  // A file system takes most of a second to free gigabytes at once.
  env::awaitable<void> free_copy() {
    busy_ = true;
    try {
      while (store::PlainFile::exists(copy_) && store::PlainFile(copy_).size() > 0) {
        const std::uint64_t size = store::PlainFile(copy_).size();
        store::PlainFile(copy_).truncate(size - std::min(size, kFreed_bytes));
        co_await env::sleep_for(env_, kCopyPause);
      }
    } catch (const store::Error&) {
      // The next backup, or the next start, tries again.
    }
    busy_ = false;
  }

 private:
  // False: the caller is gone.
  env::awaitable<bool> say(env::Stream* stream, BackupFrame kind, std::string body = {}) {
    body.insert(body.begin(), static_cast<char>(kind));
    stream->expires_at(env_.now() + kBackupSilence);
    const env::error_code error = co_await rpc::write_frame(*stream, body);
    co_return !error;
  }

  // Returns why it has not sent everything.
  env::awaitable<std::string> answer(env::Stream* stream) {
    if (source_.is_current && !co_await source_.is_current()) {
      co_return "no leader confirms that it is up to date";
    }
    const std::string no_room =
        "its disk has no room for a copy of " + name_of(source_.database->file());
    if (!has_room_for_copy(source_.database->file().path)) {
      co_return no_room;
    }
    try {
      const bool sent = co_await copy_and_send(stream);
      co_return sent ? "" : "the connection broke, or one of its files was removed meanwhile";
    } catch (const store::NoRoomForCopy&) {
      co_return no_room;
    } catch (const store::Error& error) {
      co_return error.what();  // nothing of the server's own was being changed
    }
  }

  bool commit() {
    try {
      if (source_.commit) {
        source_.commit();
      }
      return true;
    } catch (const store::Error& error) {
      env_.fail_stop(error.what());
      return false;
    }
  }

  env::awaitable<bool> copy_and_send(env::Stream* stream) {
    store::GradualCopy copy(*source_.database, copy_);
    do {
      std::string nothing;
      if (!co_await say(stream, BackupFrame::wait, std::move(nothing))) {
        co_return false;
      }
      co_await env::sleep_for(env_, kCopyPause);
      if (!commit()) {
        co_return false;
      }
    } while (!copy.go_on(kCopiedPages));
    const std::shared_ptr<void> held = source_.hold ? source_.hold() : nullptr;
    std::vector<store::FilePart> parts =
        source_.other_files ? source_.other_files() : std::vector<store::FilePart>();
    parts.push_back({copy_, store::PlainFile(copy_).size()});
    for (const store::FilePart& part : parts) {
      std::string name = name_of(&part == &parts.back() ? source_.database->file() : part.file);
      if (!co_await say(stream, BackupFrame::file, std::move(name)) ||
          !co_await send(stream, &part)) {
        co_return false;
      }
    }
    co_return true;
  }

  env::awaitable<bool> send(env::Stream* stream, const store::FilePart* part) {
    const store::PlainFile file(part->file);
    for (std::uint64_t at = 0; at < part->bytes;) {
      std::string piece = file.read(at, std::min<std::uint64_t>(kSent_bytes, part->bytes - at));
      at += piece.size();
      if (piece.empty() || !co_await say(stream, BackupFrame::bytes, std::move(piece))) {
        co_return false;
      }
    }
    co_return true;
  }

  env::Env& env_;
  const store::BackupSource source_;
  const env::DatabaseFile copy_;
  bool busy_ = false;
};

}  // namespace

void offer_backups(env::Env& env, store::BackupSource source) {
  const auto offer = std::make_shared<BackupOffer>(env, std::move(source));
  env::spawn(env, offer->free_copy());  // which a crash has left
  rpc::serve_streams(env, kBackupPort,
                     [offer](env::Stream stream) { return offer->serve(std::move(stream)); });
}

}  // namespace serve
