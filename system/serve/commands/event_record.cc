#include "system/serve/commands/event_record.h"

#include <fcntl.h>
#include <unistd.h>

#include <boost/algorithm/hex.hpp>
#include <chrono>

#include "system/input/input.h"

namespace cli {
namespace {

// Accounts are sessions in the ledger, so its events contain what is stored of a password.
std::string without_passwords(std::string text) {
  constexpr std::string_view kHash = "$argon2";
  for (std::size_t at = text.find(kHash); at != std::string::npos; at = text.find(kHash, at)) {
    text.replace(at, text.find_first_of("\"\\", at) - at, "...");
  }
  return text;
}

}  // namespace

EventRecord::EventRecord(const std::string& option, const std::string& path, bool packed)
    : option_(option), path_(path), packed_(packed) {
  open();
}

void EventRecord::open() {
  if (path_.empty()) {
    return;
  }
  // For its owner alone: it tells who has bought what.
  if (const int made = ::open(path_.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600); made >= 0) {
    ::close(made);
  }
  std::ofstream file(path_, std::ios::app);
  if (!file) {
    throw input::InputError(option_ + ": " + path_ + " cannot be written");
  }
  const std::lock_guard lock(mutex_);
  file_ = std::move(file);
}

void EventRecord::add(std::string_view host, const env::EventRef& event) {
  const std::lock_guard lock(mutex_);
  if (!file_.is_open()) {
    return;
  }
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  file_ << "{\"at_us\":" << std::chrono::duration_cast<std::chrono::microseconds>(now).count()
        << ",\"host\":\"" << host << "\",\"event\":\"" << event.name() << "\",";
  if (packed_) {
    file_ << "\"packed\":\"" << boost::algorithm::hex_lower(std::string(event.encode())) << "\"}\n";
  } else {
    file_ << "\"data\":" << without_passwords(event.describe()) << "}\n" << std::flush;
  }
}

}  // namespace cli
