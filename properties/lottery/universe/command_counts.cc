#include "properties/lottery/universe/command_counts.h"

#include <boost/mp11/algorithm.hpp>

#include "properties/lottery/reference/reference.h"
#include "system/lottery/protocol/refusals.h"

namespace properties {
namespace {

constexpr std::string_view kCommand = "command.";
constexpr std::string_view kRefusal = "refusal.";

std::string name_of(const lottery::Command& command) {
  return std::visit(
      [](const auto& known) {
        return std::string(kCommand) + std::string(std::remove_cvref_t<decltype(known)>::kType);
      },
      command);
}

// The word of a refusal, with which its body begins: {"error":"sold_out",...
std::string_view word_of(std::string_view body) {
  constexpr std::string_view kBegin = "{\"error\":\"";
  if (!body.starts_with(kBegin)) {
    return {};
  }
  body.remove_prefix(kBegin.size());
  return body.substr(0, body.find('"'));
}

}  // namespace

CommandCounts::CommandCounts() {
  boost::mp11::mp_for_each<
      boost::mp11::mp_transform<boost::mp11::mp_identity, lottery::CommandVariant>>(
      [&](auto identity) {
        counts_[std::string(kCommand) + std::string(decltype(identity)::type::kType)] = 0;
      });
  boost::mp11::mp_for_each<boost::describe::describe_enumerators<lottery::Refusal>>(
      [&](auto refusal) { counts_[std::string(kRefusal) + refusal.name] = 0; });
}

void CommandCounts::add(const Reference& reference,
                        const std::function<void(std::string_view)>& on_count) {
  const auto count = [&](const std::string& name) {
    ++counts_[name];
    if (on_count) {
      on_count(name);
    }
  };
  for (const Folded& folded : reference.folded()) {
    for (const lottery::Command& command : folded.entry.commands) {
      count(name_of(command));
    }
    for (const lottery::Reply& reply : folded.replies) {
      if (const std::string_view word = word_of(reply.body); !word.empty()) {
        count(std::string(kRefusal) + std::string(word));
      }
    }
  }
}

void CommandCounts::add_to(ProbeCounts& counts) const { properties::add(counts, counts_); }

}  // namespace properties
