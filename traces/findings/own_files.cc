#include "traces/findings/own_files.h"

#include <filesystem>
#include <fstream>
#include <string_view>

#include "faults/input.h"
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

// "7 e92a2710f2b1f12b", as `--digests` writes it, or a line of sha256sum and its like.
bool is_line_of_digests(std::string_view line) {
  constexpr std::size_t kFewestDigits = 16;
  const auto is_hash = [](std::string_view word) {
    return word.size() >= kFewestDigits && word.find_first_not_of("0123456789abcdef") == word.npos;
  };
  const std::size_t space = line.find(' ');
  if (space == 0 || space == line.npos) {
    return false;
  }
  const std::string_view first = line.substr(0, space);
  const std::string_view rest = line.substr(space + 1);
  if (first.find_first_not_of("0123456789") == first.npos && is_hash(rest)) {
    return true;
  }
  return is_hash(first) && (rest.starts_with(' ') || rest.starts_with('*'));
}

// A report may be damaged, or be in the format of another tool.
bool has_name_of_report(const std::filesystem::path& path, FileKind kind) {
  const std::string name = path.filename();
  const auto has = [&name](const char* word) { return name.find(word) != std::string::npos; };
  switch (kind) {
    case FileKind::junit:
      return name.ends_with(".xml") && (has("junit") || has("report") || has("result"));
    case FileKind::sarif:
      return name.ends_with(".sarif") || name.ends_with("sarif.json");
    case FileKind::digests:
      return has("digests") && (name.ends_with(".txt") || !path.has_extension());
    default:
      return false;
  }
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
      return has("<testsuite");
    case FileKind::sarif:
      return has(R"("runs")") && (has(R"("driver")") || has("sarif") || has(R"("2.1.0")"));
    case FileKind::digests:
      return is_line_of_digests(head.substr(0, head.find_first_of("\r\n")));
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

bool may_renew(const std::string& path, FileKind kind, bool force) {
  return force || is_own_file(path, kind) || has_name_of_report(path, kind);
}

void check_place_of_finding(const std::string& path) {
  if (!may_renew(path, FileKind::trace, false)) {
    throw faults::InputError("--findings: " + path +
                             " exists and is no trace; move it, or name another folder");
  }
}

bool may_replace(const std::string& path, FileKind kind, bool force) {
  return force || is_own_file(path, kind);
}

}  // namespace commands
