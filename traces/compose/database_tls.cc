#include "traces/compose/database_tls.h"

#include <algorithm>
#include <array>

#include "simnet/calls/decoder.h"

namespace compose {
namespace {

// PostgreSQL's manual, "Message Formats".
constexpr std::string_view kSslRequest("\0\0\0\x08\x04\xD2\x16\x2F", 8);

constexpr char kClientSsl = 0x08;  // in the second byte of MySQL's capabilities

// MySQL's "Protocol::SSLRequest": a packet of 32 bytes, the second one of its connection.
bool is_mysql_ssl_request(std::string_view bytes) {
  constexpr std::string_view kHead("\x20\0\0\x01", 4);
  return bytes.starts_with(kHead) && bytes.size() > kHead.size() + 1 &&
         (bytes[kHead.size() + 1] & kClientSsl) != 0;
}

// Null: the bytes are no greeting that offers TLS. MySQL's "Protocol::HandshakeV10" has the
// server's version as text, 13 bytes, and then the capabilities.
std::optional<std::string> greeting_without_tls(std::string_view bytes) {
  constexpr std::size_t kVersionAt = 5;
  constexpr std::size_t kToSecondByteOfCapabilities = 15;
  if (calls::recognise(calls::Side::callee, bytes) != calls::Protocol::mysql) {
    return std::nullopt;
  }
  const std::size_t end_of_version = std::min(bytes.find('\0', kVersionAt), bytes.size());
  const std::size_t at = end_of_version + kToSecondByteOfCapabilities;
  if (at >= bytes.size() || (bytes[at] & kClientSsl) == 0) {
    return std::nullopt;
  }
  std::string greeting(bytes);
  greeting[at] = static_cast<char>(greeting[at] & ~kClientSsl);
  return greeting;
}

// In the words of PostgreSQL, PgBouncer, MySQL and MariaDB. A login may also fail because the
// server is still starting.
bool asks_for_tls(const calls::Answer& answer) {
  constexpr std::array kWords{"SSL", "no encryption", "insecure transport", "Access denied"};
  return answer.has_failed && std::ranges::any_of(kWords, [&](const char* word) {
           return answer.status.find(word) != std::string::npos;
         });
}

}  // namespace

void DatabaseTls::connect(guests::Program& program) {
  program.rewrite_opening = std::bind_front(&DatabaseTls::rewrite, this);
}

const std::string& DatabaseTls::service_at(simnet::HostId host) const {
  return std::ranges::find(replicas_, host, [](const Replica& it) { return it.host->id(); })
      ->service.name;
}

std::optional<guests::Opening> DatabaseTls::rewrite(simnet::Host& host, const simnet::TcpEnd& end,
                                                    std::string_view bytes) {
  const TlsLinks::value_type outward{service_at(host.id()), service_at(end.peer_host())};
  const TlsLinks::value_type inward{outward.second, outward.first};
  if (awaited_.erase(end.id()) > 0) {
    if (bytes == "S") {
      encrypted_.insert(inward);
    } else if (is_mysql_ssl_request(bytes)) {
      encrypted_.insert(outward);
    }
    return std::nullopt;
  }
  const bool is_client = bytes == kSslRequest;
  const std::optional<std::string> greeting = greeting_without_tls(bytes);
  if (!is_client && !greeting) {
    return std::nullopt;
  }
  const TlsLinks::value_type& link = is_client ? outward : inward;
  if (!declined_.contains(link)) {
    awaited_.insert(end.peer_id());
    return std::nullopt;
  }
  connections_[is_client ? end.id() : end.peer_id()] = {.link = link, .was_asked_for = is_client};
  return guests::Opening{.to_peer = greeting.value_or(""), .to_guest = is_client ? "N" : ""};
}

TlsLinks DatabaseTls::needed(const std::vector<calls::Call>& calls) const {
  std::map<simnet::EndId, const calls::Call*> logins;
  for (const calls::Call& call : calls) {
    logins.try_emplace(call.connection, &call);
  }
  TlsLinks working;
  TlsLinks refused;
  for (const auto& [end, connection] : connections_) {
    const auto login = logins.find(end);
    if (login == logins.end()) {
      if (connection.was_asked_for) {  // and the client has left when it was declined
        refused.insert(connection.link);
      }
    } else if (const std::optional<calls::Answer>& answer = login->second->answer) {
      if (asks_for_tls(*answer)) {
        refused.insert(connection.link);
      } else if (!answer->has_failed) {
        working.insert(connection.link);
      }
    }
  }
  TlsLinks links = declined_;
  std::erase_if(links,
                [&](const auto& it) { return working.contains(it) && !refused.contains(it); });
  return links;
}

}  // namespace compose
