#include "system/serve/secrets.h"

#include <fcntl.h>
#include <sys/random.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "system/lottery/protocol/calendar.h"
#include "system/lottery/protocol/sha256.h"
#include "system/rpc/codec.h"

namespace serve {
namespace {

constexpr std::int64_t kSecretsFormat = 1;
constexpr std::int64_t kFormatOfARole = 2;
constexpr std::int64_t kSecondInUs = 1'000'000;
constexpr std::int64_t kBeaconRounds = 100'000;  // of its first chain, which each start computes

void write_file(const std::string& path, const TextOfFile& text_of) {
  const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  const std::string text = file >= 0 ? text_of(path) : "";
  const bool written =
      file >= 0 && ::write(file, text.data(), text.size()) == static_cast<ssize_t>(text.size()) &&
      ::fsync(file) == 0;
  const int error = errno;
  if (file >= 0) {
    ::close(file);
  }
  if (!written) {
    throw StartError(path + ": the file cannot be written: " + std::strerror(error));
  }
}

}  // namespace

bool sync_folder(const std::string& path) {
  const int folder = ::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  const bool synced = folder >= 0 && ::fsync(folder) == 0;
  const int error = errno;
  if (folder >= 0) {
    ::close(folder);
  }
  errno = error;
  return synced;
}

std::string new_secret() {
  lottery::Digest bytes{};
  if (::getrandom(bytes.data(), bytes.size(), 0) != static_cast<ssize_t>(bytes.size())) {
    throw StartError("the operating system has no random numbers");
  }
  return lottery::hex_of(bytes);
}

Secrets new_secrets(std::int64_t draw_every_s) {
  const lottery::Calendar calendar = lottery::six_digits(draw_every_s * kSecondInUs);
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const std::int64_t now_us = std::chrono::duration_cast<std::chrono::microseconds>(now).count();
  Secrets secrets;
  secrets.servers = new_secret();
  secrets.site = new_secret();
  secrets.seeds = new_secret();
  secrets.beacon = new_secret();
  secrets.last_round = now_us / calendar.beacon_period_us + kBeaconRounds;
  secrets.draw_every_s = draw_every_s;
  return secrets;
}

// The secret of the seeds cannot change while a draw is open, which is always.
std::string origin_of(const Secrets& secrets) {
  return secrets.origin.empty() ? lottery::hex_of(lottery::sha256("origin " + secrets.seeds))
                                : secrets.origin;
}

Secrets secrets_for(const Secrets& whole, const std::string& role) {
  Secrets part;
  part.format = kFormatOfARole;
  part.role = role == "provider" ? "app" : role;
  part.origin = origin_of(whole);
  part.last_round = whole.last_round;
  part.draw_every_s = whole.draw_every_s;
  part.restored = whole.restored;
  const bool is_app = part.role == "app";
  part.servers = is_app || role == "edge" ? whole.servers : "";
  part.seeds = is_app || role == "backoffice" ? whole.seeds : "";
  part.beacon = role == "beacon" ? whole.beacon : "";
  // An edge signs forms, and no sign-ins.
  part.site = is_app           ? whole.site
              : role == "edge" ? lottery::hex_of(lottery::sha256("edge " + whole.site))
                               : "";
  return part;
}

std::string read_file(const std::string& file) {
  std::ifstream stream(file);
  if (!stream) {
    throw StartError(file + ": the file cannot be read");
  }
  std::ostringstream text;
  text << stream.rdbuf();
  constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";  // of editors on Windows
  return text.str().substr(text.view().starts_with(kByteOrderMark) ? kByteOrderMark.size() : 0);
}

Secrets read_secrets(const std::string& file) {
  Secrets secrets;
  try {
    secrets = rpc::decode_known<Secrets>(read_file(file), "file");
  } catch (const rpc::CodecError& error) {
    throw StartError(file + ": " + error.what() +
                     ". Open draws depend on it; put it back from a backup");
  }
  if (secrets.format != (secrets.role.empty() ? kSecretsFormat : kFormatOfARole)) {
    throw StartError(file + ": format " + std::to_string(secrets.format) +
                     ", and this program knows format " + std::to_string(kSecretsFormat) +
                     " only, or 2 for one role");
  }
  return secrets;
}

// Half a file would lock everybody out of his account.
void write_secrets(const std::string& folder, const Secrets& secrets) {
  replace_file(folder, kSecretsFile,
               [&](const std::string&) { return rpc::encode(secrets) + "\n"; });
}

void replace_file(const std::string& folder, const std::string& name, const TextOfFile& text_of) {
  const std::string file = folder + "/" + name;
  write_file(file + ".part", text_of);
  std::filesystem::rename(file + ".part", file);
  if (!sync_folder(folder)) {
    throw StartError(folder + ": the folder cannot be written: " + std::strerror(errno));
  }
}

}  // namespace serve
