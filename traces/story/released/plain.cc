#include "traces/story/plain.h"

#include <algorithm>

#include "traces/story/call_messages.h"
#include "traces/story/databases.h"

namespace story {
namespace {

// ", key ..." if the request has an idempotency key.
std::string key_in(std::string_view request) {
  constexpr std::string_view kHeader = "\nidempotency-key: ";
  const auto found = std::ranges::search(request, kHeader, {},
                                         [](char c) { return c >= 'A' && c <= 'Z' ? c | ' ' : c; });
  return found.empty()
             ? ""
             : ", key " + readable(first_line({found.end(), request.end()}), kLabel_bytes);
}

}  // namespace

std::optional<Dissected> dissect_plain(std::string_view bytes, std::uint16_t, bool request) {
  const std::string_view line = first_line(bytes);
  if (request && line.find(" HTTP/1.") != line.npos) {
    return Dissected{bytes.size(), "request",
                     readable(line.substr(0, line.rfind(' ')), kLabel_bytes) + key_in(bytes),
                     readable(bytes, kDetail_bytes)};
  }
  if (!request && line.starts_with("HTTP/1.")) {
    return Dissected{bytes.size(), "reply", readable(line.substr(line.find(' ') + 1), kLabel_bytes),
                     readable(bytes, kDetail_bytes)};
  }
  if (const std::optional<Dissected> known = dissect_database(bytes, request)) {
    return Dissected{bytes.size(), known->kind, readable(known->label, kStatement_bytes),
                     readable(known->label, kDetail_bytes), known->asks};
  }
  return as_text(bytes, {});
}

}  // namespace story
