#include "system/serve/backup/ancestry.h"

#include <filesystem>
#include <sstream>

#include "system/serve/origin.h"

namespace serve {
namespace {

// The lottery between two restores.
std::string era_of(const std::string& restored) { return restored.empty() ? "first" : restored; }

}  // namespace

// A line for each earlier era, the oldest first, with the last entry of it that still counts.
std::string ancestry_after(const std::string& bank, const Secrets& secrets, std::int64_t entry) {
  const std::string own = era_of(secrets.restored);
  const std::string file = bank + "/" + kAncestryFile;
  std::istringstream lines(!bank.empty() && std::filesystem::exists(file) ? read_file(file) : "");
  std::string earlier;
  std::string given_up;
  bool is_past_own = false;
  std::string era;
  for (std::int64_t last = 0; lines >> era >> last;) {
    if (era == own && entry > last) {
      throw StartError("--bank: " + bank +
                       ": its lottery was restored from an earlier backup, and has gone another "
                       "way than this one. Use that backup, one that was made since, or the bank's "
                       "folder from before that restore");
    }
    if (era != own) {
      (is_past_own ? given_up : earlier) +=
          era + " " + std::to_string(is_past_own ? 0 : last) + "\n";
    }
    is_past_own = is_past_own || era == own;
  }
  const std::string latest =
      bank.empty() ? own : era_of(restore_of(bank, secrets).value_or(secrets.restored));
  return earlier + own + " " + std::to_string(entry) + "\n" + given_up +
         (latest == own ? "" : latest + " 0\n");
}

}  // namespace serve
