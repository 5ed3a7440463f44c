#include "properties/engine/processes/this_program.h"

#include <charconv>
#include <chrono>
#include <cstdlib>
#include <fstream>

#include "simnet/digest.h"

namespace terminal {
namespace {

std::string variable(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

bool in_ci() { return !variable("CI").empty() || !variable("GITHUB_ACTIONS").empty(); }

}  // namespace

std::filesystem::path this_program() {
  std::error_code error;
  return std::filesystem::read_symlink("/proc/self/exe", error);
}

// Reads the file in pieces. A program may have 50 MB, and this process and its forks would keep
// that memory.
std::uint64_t hash_of_this_program() {
  std::ifstream file("/proc/self/exe", std::ios::binary);
  std::string piece(64 << 10, '\0');
  std::uint64_t hash = 0;
  while (file.read(piece.data(), static_cast<std::streamsize>(piece.size())) || file.gcount() > 0) {
    const auto size = static_cast<std::size_t>(file.gcount());
    hash = simnet::hash_bytes(std::to_string(hash) + piece.substr(0, size));
  }
  return hash;
}

// As GitHub and GitLab name it.
std::string commit_in_ci() {
  const std::string github = variable("GITHUB_SHA");
  return github.empty() ? variable("CI_COMMIT_SHA") : github;
}

std::uint64_t new_seed_base(const std::string& commit) {
  constexpr std::size_t kDigits = 12;  // as many as the short hash of a commit has
  const std::string known = commit.empty() ? commit_in_ci() : commit;
  const std::string hash = known.substr(0, std::min(kDigits, known.find('+')));
  std::uint64_t base = 0;
  const auto [end, error] = std::from_chars(hash.data(), hash.data() + hash.size(), base, 16);
  if (in_ci() && error == std::errc() && end == hash.data() + hash.size()) {
    return base;
  }
  constexpr std::uint64_t kSpread = 1'000'000'000;  // keeps seeds short enough to type
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return simnet::hash_bytes(std::to_string(now.count())) % kSpread;
}

}  // namespace terminal
