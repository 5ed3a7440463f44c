#include "simnet/call_faults.h"

#include <fnmatch.h>

#include <algorithm>
#include <utility>

#include "simnet/host.h"
#include "simnet/random.h"

namespace simnet {
namespace {

bool is_among(const std::string& call, const std::vector<std::string>& patterns) {
  for (std::size_t at = 0; at < call.size();) {
    const std::string name = call.substr(at, call.find('\n', at) - at);
    at += name.size() + 1;
    if (std::ranges::any_of(patterns, [&](const std::string& pattern) {
          return ::fnmatch(pattern.c_str(), name.c_str(), 0) == 0;
        })) {
      return true;
    }
  }
  return false;
}

}  // namespace

CallFaults::RuleId CallFaults::add(CallRule rule) {
  const RuleId id = failures_.size();
  failures_.push_back(0);
  rules_.emplace(id, Active{std::move(rule)});
  return id;
}

const CallRule* CallFaults::strike(const std::string& call) {
  for (auto& [id, active] : rules_) {
    const CallRule& rule = active.rule;
    const bool follows = active.has_just_failed && is_among(call, rule.then);
    if (follows ||
        (is_among(call, rule.calls) && ratio(host_->random("call_fault"), rule.permille, 1000))) {
      active.has_just_failed = !follows;
      ++failures_[id];
      return &rule;
    }
  }
  return nullptr;
}

std::string name_http_call(std::uint16_t /*port*/, std::string_view bytes) {
  const std::string_view line = bytes.substr(0, bytes.find("\r\n"));
  const std::size_t version = line.rfind(" HTTP/1.");
  return std::string(version == std::string_view::npos
                         ? std::string_view()
                         : line.substr(0, std::min(version, line.find('?'))));
}

}  // namespace simnet
