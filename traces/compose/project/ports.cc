#include "traces/compose/project/ports.h"

#include <charconv>

namespace compose {
namespace {

// 0: the text does not begin with one.
std::uint16_t port_in(const std::string& text) {
  std::uint16_t port = 0;
  std::from_chars(text.data(), std::to_address(text.end()), port);
  return port;
}

// "80", "8080:80", "127.0.0.1:8080:80/tcp", or the long form.
Port port_of(const Value& item) {
  if (item.is_map()) {
    const bool is_tcp = item["protocol"].text_or("tcp") == "tcp";
    return is_tcp ? Port{.inner = port_in(item["target"].text_or("")),
                         .published = port_in(item["published"].text_or(""))}
                  : Port();
  }
  const std::string text = item.text_or("");
  const Words parts = split_at(':', text);
  if (parts.empty() || text.ends_with("/udp")) {
    return {};
  }
  return {.inner = port_in(parts.back()),
          .published = port_in(parts.size() > 1 ? parts[parts.size() - 2] : "")};
}

}  // namespace

std::vector<Port> ports_of(const Value& keys) {
  std::vector<Port> ports;
  for (const char* const key : {"ports", "expose"}) {
    for (const Value& item : keys[key].items()) {
      try {
        ports.push_back(port_of(item));
      } catch (const faults::InputError&) {
        continue;
      }
    }
  }
  std::erase_if(ports, [](const Port& it) { return it.inner == 0; });
  return ports;
}

}  // namespace compose
