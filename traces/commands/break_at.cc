#include "traces/commands/break_at.h"

#include <csignal>
#include <fstream>

#include "faults/input.h"
#include "system/input/options.h"
#include "system/text/text.h"

namespace commands {
namespace {

bool parse_count(std::string_view text, std::uint64_t& number) {
  return input::parse_number(text, number) && number > 0;
}

// Whether a debugger is attached to this process.
bool is_traced() {
  std::ifstream status("/proc/self/status");
  for (std::string line; std::getline(status, line);) {
    if (line.starts_with("TracerPid:")) {
      return line.find_first_of("123456789") != std::string::npos;
    }
  }
  return false;
}

}  // namespace

BreakAt parse_break(const std::string& text, const std::string& option) {
  BreakAt at;
  if (text == "violation") {
    at.violation = true;
    return at;
  }
  const std::size_t colon = text.find(':');
  if (colon == std::string::npos) {
    if (parse_count(std::string_view(text).substr(text.starts_with('#') ? 1 : 0), at.number)) {
      return at;
    }
  } else {
    const std::size_t second = text.find(':', colon + 1);
    at.host = text.substr(0, colon);
    at.name = text.substr(colon + 1, second == std::string::npos ? second : second - colon - 1);
    const bool counted = second == std::string::npos ||
                         parse_count(std::string_view(text).substr(second + 1), at.number);
    if (!at.host.empty() && !at.name.empty() && counted) {
      at.host = at.host == "*" ? "" : at.host;
      return at;
    }
  }
  throw faults::InputError(
      option +
      ": expected \"violation\", the number of an event, HOST:NAME or HOST:NAME:N, for "
      "instance db-2:raft.elected, got \"" +
      text + "\"");
}

bool Break::is_event(simnet::Time at, const std::string& host, std::string_view name) {
  ++events_;
  return !wanted_.violation && (wanted_.host.empty() || wanted_.host == host) &&
         (wanted_.name.empty() || wanted_.name == name) && ++matching_ == wanted_.number &&
         meet(at, std::string(name) + " on " + host);
}

bool Break::is_violation(simnet::Time at) {
  return wanted_.violation && met_.empty() && meet(at, "the first violation");
}

bool Break::meet(simnet::Time at, const std::string& what) {
  met_ = fmt::format("{} at {:.6f} s, event {} of all", what, traces::seconds(at), events_);
  return true;
}

bool Break::trap() const {
  if (!is_traced()) {
    return true;
  }
  traces::say(stderr, "\ndrawproof: {}\n", met_);
  std::raise(SIGTRAP);  // what emits the event is on the stack
  return false;
}

}  // namespace commands
