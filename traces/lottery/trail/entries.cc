#include "traces/lottery/trail/entries.h"

#include <map>
#include <set>
#include <string>

#include "simnet/calls/call.h"
#include "system/text/json_text.h"

namespace trail {
namespace {

using faults::Json;

// The calls that have proposed a command, by its JSON and in the order of time.
using Proposals = std::multimap<std::string, std::size_t>;

Proposals proposals_of(const std::vector<calls::Call>& calls) {
  Proposals proposals;
  for (std::size_t i = 0; i < calls.size(); ++i) {
    if (calls[i].protocol == calls::Protocol::rpc && !calls[i].request.writes.empty()) {
      for (const calls::Parameter& command : calls[i].request.parameters) {
        proposals.emplace(command.value.value_or(""), i);
      }
    }
  }
  return proposals;
}

// The last one that has arrived in time, and that no earlier entry has taken.
std::optional<std::size_t> take_proposal(Proposals& proposals, const Json& command,
                                         story::Time_us at_us, const story::Story& story) {
  auto [it, end] = proposals.equal_range(traces::dumped(command));
  auto last = end;
  for (; it != end; ++it) {
    const story::Time_us arrived_us = (*story.calls)[it->second].request_transfer.arrived_us;
    last = arrived_us != calls::kNever && arrived_us <= at_us ? it : last;
  }
  return last == end ? std::nullopt : std::optional(proposals.extract(last).mapped());
}

Json member_or(const Json& json, const char* name, const Json& otherwise) {
  const auto found = json.find(name);
  return found != json.end() && found->type() == otherwise.type() ? *found : otherwise;
}

}  // namespace

std::vector<Entry> entries_of(const story::Story& story, story::Time_us until_us) {
  Proposals proposals = proposals_of(*story.calls);
  std::map<story::HostIndex, Json> committed;  // the last entry of each replica
  std::set<std::string> known;
  std::vector<Entry> entries;
  for (const story::Event& event : story.events) {
    const bool is_applied = event.name == "ledger.applied";
    if (event.at_us > until_us || !(is_applied || event.name == "ledger.committed")) {
      continue;
    }
    const Json fields = Json::parse(event.fields, nullptr, false);
    if (!is_applied) {
      committed[event.host] = member_or(fields, "entry", Json::object());
      continue;
    }
    const Json commands = member_or(committed[event.host], "commands", Json::array());
    const Json replies = member_or(fields, "replies", Json::array());
    if (commands.empty() || commands.size() != replies.size() ||
        !known.insert(traces::dumped(Json::array({fields.at("index"), commands}))).second) {
      continue;
    }
    Entry entry{.index = fields.at("index"),
                .at_us = event.at_us,
                .now_us = committed[event.host].value("now_us", std::int64_t{0})};
    for (std::size_t i = 0; i < commands.size(); ++i) {
      entry.commands.push_back({.request = commands[i],
                                .status = replies[i].value("status", std::int64_t{0}),
                                .reply = member_or(replies[i], "body", Json::object()),
                                .call = take_proposal(proposals, commands[i], event.at_us, story)});
    }
    entries.push_back(std::move(entry));
  }
  return entries;
}

}  // namespace trail
