#include "traces/commands/own_files.h"

#include <filesystem>
#include <fstream>
#include <string_view>

#include "traces/exports/shiviz.h"

namespace commands {
namespace {

// A page has its style sheet before its mark.
constexpr std::size_t kFileHead_bytes = 100'000;
// Where SQLite's header has fuzz::kApplicationId.
constexpr std::size_t kApplicationIdAt = 68;

std::string head_of_file(const std::string& path) {
  std::string head(kFileHead_bytes, '\0');
  std::ifstream file(path, std::ios::binary);
  file.read(head.data(), static_cast<std::streamsize>(head.size()));
  head.resize(static_cast<std::size_t>(file.gcount()));
  return head;
}

// A seed and 16 hexadecimal digits.
bool is_digest_line(std::string_view line) {
  constexpr std::size_t kDigits = 16;
  const std::size_t space = line.find_first_not_of("0123456789");
  return space != 0 && space != std::string_view::npos && line[space] == ' ' &&
         line.size() == space + 1 + kDigits &&
         line.find_first_not_of("0123456789abcdef", space + 1) == std::string_view::npos;
}

bool has_mark(std::string_view head, FileKind kind) {
  const auto has = [head](std::string_view mark) { return head.find(mark) != head.npos; };
  switch (kind) {
    case FileKind::trace:
      return head.starts_with('{') && has(R"("drawproof-trace")");
    case FileKind::page:
      return has(R"(<h1 id="title">drawproof</h1>)");
    case FileKind::exported:
      return head.starts_with(R"({"displayTimeUnit":"ms","otherData":{"scenario":)") ||
             head.starts_with(R"({"type":"run","format":"drawproof-events")") ||
             head.starts_with(exports::kShivizParser);
    case FileKind::junit:
      return has(R"(<testsuites name="drawproof )");
    case FileKind::sarif:
      return has(R"("driver")") && has(R"("name": "drawproof")");
    case FileKind::digests:
      return is_digest_line(head.substr(0, head.find('\n')));
    case FileKind::campaign:
      return head.starts_with("SQLite format 3") && head.find("dpf3") == kApplicationIdAt;
  }
  return false;
}

// These lead to a regular file if the shell has redirected the stream to one.
bool names_descriptor(const std::string& path) {
  return path == "/dev/stdout" || path == "/dev/stderr" || path.starts_with("/dev/fd/") ||
         path.starts_with("/proc/self/fd/");
}

}  // namespace

bool is_own_file(const std::string& path, FileKind kind) {
  std::error_code error;
  return !std::filesystem::is_regular_file(path, error) || names_descriptor(path) ||
         std::filesystem::is_empty(path, error) || has_mark(head_of_file(path), kind);
}

bool may_renew(const System& system, const std::string& path, FileKind kind, bool force) {
  return force || system.conventions().replaces_files || is_own_file(path, kind);
}

void check_place_of_finding(const System& system, const std::string& path) {
  if (!may_renew(system, path, FileKind::trace, false)) {
    throw faults::InputError("--findings: " + path +
                             " exists and is no trace; move it, or name another folder");
  }
}

bool may_replace(const System& system, const std::string& path, FileKind kind, bool force) {
  const Conventions conventions = system.conventions();
  return force || conventions.replaces_files ||
         (conventions.replaces_own_files && is_own_file(path, kind));
}

}  // namespace commands
