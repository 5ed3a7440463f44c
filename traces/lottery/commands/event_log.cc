#include "traces/lottery/commands/event_log.h"

#include <algorithm>
#include <utility>

#include "faults/plan.h"
#include "properties/engine/trace/trace.h"
#include "system/lottery/protocol/entry_codec.h"
#include "system/lottery/protocol/events.h"
#include "system/rpc/parse.h"
#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/terminal/colour.h"

namespace cli {
namespace {

using faults::Json;
using traces::dumped;

constexpr std::size_t kFieldShown = 160;  // bytes; the text output cuts longer fields

// Simple words as they are, and everything else as JSON, so that no value can break the line.
std::string shown(const Json& value) {
  constexpr std::string_view kWord =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.:/";
  std::string text = traces::dumped(value);
  if (value.is_string()) {
    const auto& word = value.get_ref<const std::string&>();
    text = !word.empty() && word.find_first_not_of(kWord) == word.npos ? word : text;
  }
  return traces::shortened(text, kFieldShown);
}

bool is_part_of_word(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
}

// Whether `bytes` contain `word` as a whole word: user-12 does not contain user-1, but
// charge-p42.0-1 contains p42.0. `bytes` may be an encoded event, in which the length stands before
// each string.
bool names_word(std::string_view bytes, std::string_view word) {
  for (std::size_t at = bytes.find(word); at != std::string_view::npos;
       at = bytes.find(word, at + 1)) {
    const char before = at == 0 ? '\0' : bytes[at - 1];
    const std::size_t end = at + word.size();
    // The byte before is the length of this word: it is a whole string of an encoded event,
    // whatever byte follows.
    if (at > 0 && static_cast<unsigned char>(before) == word.size()) {
      return true;
    }
    if (!is_part_of_word(before) && (end == bytes.size() || !is_part_of_word(bytes[end]))) {
      return true;
    }
  }
  return false;
}

}  // namespace

void print_line(const Json& json) { traces::say("{}\n", traces::dumped(json)); }

void EventLog::line(simnet::Time at, const std::string& host, const std::string& name,
                    const Json& fields, const char* colour) const {
  std::string text;
  for (const auto& [member, value] : fields.items()) {
    text += "  " + member + "=" + shown(value);
  }
  const std::int64_t at_us = traces::microseconds(at);
  traces::say("{:6}.{:06}  {:10} {}{:18}{}{}\n", at_us / 1'000'000, at_us % 1'000'000, host,
              options_.colour ? colour : "", name, options_.colour ? terminal::kPlain : "", text);
}

void EventLog::on_event(simnet::Time at, const std::string& host, const env::EventRef& event) {
  const std::string& word = options_.followed;
  if (const auto* entry = event.as<lottery::EntryCommitted>(); entry != nullptr && !word.empty()) {
    committed_ = entry->payload;
  }
  if (!told(at) || !(word.empty() || host == word || names_word(event.encode(), word))) {
    return;
  }
  ++lines_;
  const std::string name(event.name());
  if (!options_.json) {
    line(at, host, name, rpc::parse(event.describe()), terminal::kDim);
    return;
  }
  print_line({{"type", "event"},
              {"at_us", traces::microseconds(at)},
              {"host", host},
              {"name", name},
              {"fields", rpc::parse(event.describe())}});
}

void EventLog::on_tracepoint(simnet::Time at, const std::string& host,
                             const probe::Tracepoint& point) {
  const std::string& word = options_.followed;
  Json fields = Json::object();
  if (const auto* began = point.as<lottery::CommandBegan>()) {
    command_ = *began;
  } else if (const auto* purchase = point.as<lottery::PurchaseChanged>();
             purchase != nullptr && (purchase->purchase == word || purchase->user == word)) {
    fields = {{"purchase", purchase->purchase}, {"state", purchase->state}};
  } else if (const auto* account = point.as<lottery::AccountChanged>();
             account != nullptr && !word.empty() && names_word(account->account, word)) {
    fields = {{"account", account->account}};
  }
  if (fields.empty() || !command_ || !told(at)) {
    return;
  }
  fields["entry"] = command_->entry;
  fields["by"] =
      lottery::command_to_json(lottery::decode_entry(committed_).commands.at(command_->position))
          .at("type");
  ++lines_;
  if (!options_.json) {
    line(at, host, "ledger.changed", fields, terminal::kDim);
    return;
  }
  print_line({{"type", "row"},
              {"at_us", traces::microseconds(at)},
              {"host", host},
              {"fields", std::move(fields)}});
}

void EventLog::on_fault(simnet::Time at, const faults::Fault& fault, bool strikes) {
  const auto has = [this](const auto& names) {
    return std::ranges::count(names, options_.followed) > 0;
  };
  if (!told(at) || !(options_.followed.empty() || has(fault.hosts) || has(fault.peers) ||
                     has(fault.bridges) || has(fault.regions))) {
    return;
  }
  ++lines_;
  Json fields = faults::to_json(fault);
  if (!options_.json) {
    fields.erase("kind");
    fields.erase("at_ms");
    line(at, strikes ? "FAULT" : "fault ends", std::string(faults::to_string(fault.kind)), fields,
         strikes ? terminal::kRed : terminal::kGreen);
    return;
  }
  print_line({{"type", "fault"},
              {"at_us", traces::microseconds(at)},
              {"strikes", strikes},
              {"fault", std::move(fields)}});
}

}  // namespace cli
