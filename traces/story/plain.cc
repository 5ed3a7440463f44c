#include "traces/story/plain.h"

#include <algorithm>

#include "traces/story/databases.h"

namespace story {
namespace {

constexpr std::size_t kLabel_bytes = 60;
constexpr std::size_t kStatement_bytes = 120;
constexpr std::size_t kDetail_bytes = 400;

bool printable(char c) { return c >= ' ' && c <= '~'; }

std::string_view first_line(std::string_view bytes) {
  return bytes.substr(0, std::min(bytes.find_first_of("\r\n"), bytes.size()));
}

// The text with a space for each byte that is no printable ASCII.
std::string readable(std::string_view bytes, std::size_t most) {
  std::string text(bytes.substr(0, most));
  std::ranges::replace_if(
      text, [](char c) { return !printable(c); }, ' ');
  return text + (bytes.size() > most ? "..." : "");
}

// ", key ..." if the request has an idempotency key.
std::string key_in(std::string_view request) {
  constexpr std::string_view kHeader = "\nidempotency-key: ";
  const auto found =
      std::ranges::search(request, kHeader, {}, [](char c) { return c >= 'A' && c <= 'Z' ? c | ' ' : c; });
  return found.empty() ? "" : ", key " + readable(first_line({found.end(), request.end()}), kLabel_bytes);
}

// Secrets are replaced after decoding, which needs the true lengths, and before a text is cut.
Dissected dissect(std::string_view bytes, bool request, const traces::Redactor& redactor) {
  const std::string shown = redactor.redacted_piece(bytes);
  const std::string_view line = first_line(shown);
  Dissected found{bytes.size(), "data", {}, readable(shown, kDetail_bytes), false};
  if (request && line.find(" HTTP/1.") != line.npos) {
    found.kind = "request";
    found.label = readable(line.substr(0, line.rfind(' ')), kLabel_bytes) + key_in(shown);
    found.asks = true;
  } else if (!request && line.starts_with("HTTP/1.")) {
    found.kind = "reply";
    found.label = readable(line.substr(line.find(' ') + 1), kLabel_bytes);
    found.asks = true;
  } else if (const std::optional<Dissected> known = dissect_database(bytes, request)) {
    const std::string words = redactor.redacted_piece(known->label);
    found = {bytes.size(), known->kind, readable(words, kStatement_bytes),
             readable(words, kDetail_bytes), known->asks};
  } else if (!line.empty() && std::ranges::all_of(line, printable)) {
    found.label = "\"" + readable(line, kLabel_bytes) + "\"";
  } else {
    found.label = std::to_string(bytes.size()) + " bytes";
    found.detail.clear();
  }
  return found;
}

}  // namespace

std::optional<Dissected> dissect_plain(std::string_view bytes, std::uint16_t, bool request) {
  return dissect(bytes, request, {});
}

Dissect dissect_redacted(const traces::Redactor& redactor) {
  return [&redactor](std::string_view bytes, std::uint16_t, bool request) {
    return dissect(bytes, request, redactor);
  };
}

}  // namespace story
