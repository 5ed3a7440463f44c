#include "simnet/calls/decoder.h"

#include <algorithm>
#include <array>

namespace calls {
namespace {

using namespace std::string_view_literals;

// In a pattern, '?' stands for any byte and '#' for a digit.
struct Opening {
  Side side;
  std::string_view pattern;
  Protocol protocol;
};

constexpr std::array kOpenings{
    Opening{Side::caller, "GET /", Protocol::http},
    Opening{Side::caller, "GET http", Protocol::http},  // to a proxy
    Opening{Side::caller, "HEAD ", Protocol::http}, Opening{Side::caller, "POST ", Protocol::http},
    Opening{Side::caller, "PUT ", Protocol::http}, Opening{Side::caller, "PATCH ", Protocol::http},
    Opening{Side::caller, "DELETE ", Protocol::http},
    Opening{Side::caller, "OPTIONS ", Protocol::http},
    Opening{Side::caller, "CONNECT ", Protocol::http},
    // The length, and the version 3 or the code that asks for TLS or GSSAPI.
    Opening{Side::caller, "\0\0??\0\3\0"sv, Protocol::postgres},
    Opening{Side::caller, "\0\0\0\x08\x04\xD2\x16"sv, Protocol::postgres},
    // The length, packet number 0, version 10, and the server's version as text.
    Opening{Side::callee, "?\0\0\0\x0A#"sv, Protocol::mysql},
    Opening{Side::caller, "*#", Protocol::redis}};

bool fits(char byte, char pattern) {
  return pattern == '#' ? byte >= '0' && byte <= '9' : pattern == '?' || pattern == byte;
}

}  // namespace

std::optional<Protocol> recognise(Side side, std::string_view first_bytes) {
  bool may_match = false;
  for (const Opening& opening : kOpenings) {
    const std::string_view bytes = first_bytes.substr(0, opening.pattern.size());
    if (opening.side != side ||
        !std::ranges::equal(bytes, opening.pattern.substr(0, bytes.size()), fits)) {
      continue;
    }
    if (bytes.size() == opening.pattern.size()) {
      return opening.protocol;
    }
    may_match = true;
  }
  return may_match ? std::nullopt : std::optional(Protocol::unknown);
}

std::unique_ptr<Decoder> decoder_for(Protocol protocol, Listener& listener) {
  switch (protocol) {
    case Protocol::http:
      return http_decoder(listener);
    case Protocol::postgres:
      return postgres_decoder(listener);
    case Protocol::mysql:
      return mysql_decoder(listener);
    case Protocol::redis:
      return redis_decoder(listener);
    case Protocol::unknown:
    case Protocol::rpc:
    case Protocol::sqlite:
      break;
  }
  return nullptr;
}

}  // namespace calls
