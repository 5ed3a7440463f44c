#include "properties/lottery/universe/garbled/origin.h"

#include <utility>

#include "system/lottery/protocol/entry_codec.h"
#include "system/lottery/rules/ledger_state.h"
#include "system/rpc/parse.h"

namespace properties {
namespace {

// How many entries have been applied when the books first differ, and how they do. The entries
// before `compared_from` are known to leave them equal.
std::pair<std::size_t, std::string> first_differing(std::vector<lottery::Entry>& entries,
                                                    std::size_t compared_from) {
  store::Database books({":memory:", ""});
  lottery::LedgerState ledger(books);
  ReferenceLedger reference;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    entries[i].index = ledger.applied_index() + 1;
    ledger.apply(entries[i]);
    reference.apply(entries[i]);
    if (std::string found = i < compared_from ? "" : books_difference(books, reference);
        !found.empty()) {
      return {i + 1, std::move(found)};
    }
  }
  return {};
}

// The last accepted commands before the final one that concern its purchase, payment or user. Only
// one of each type is kept, so that a frequent type does not hide the others.
std::string history_of_last_command(const std::vector<lottery::Entry>& entries) {
  constexpr std::size_t kShown = 6;
  const rpc::Json last = lottery::command_to_json(entries.back().commands.back());
  std::string id;
  for (const char* const member : {"purchase", "payment", "payout", "user", "customer"}) {
    id = id.empty() ? last.value(member, "") : id;
  }
  store::Database books({":memory:", ""});
  lottery::LedgerState ledger(books);
  std::vector<std::pair<std::size_t, std::string>> found;  // the type of each, and its words
  for (const lottery::Entry& entry : entries) {
    const std::vector<lottery::Reply> replies = ledger.apply(entry);
    for (std::size_t i = 0; i + (&entry == &entries.back() ? 1 : 0) < replies.size(); ++i) {
      const lottery::Command& command = entry.commands[i];
      if (!id.empty() && replies[i].status < 300 &&
          (garbled_text(command) + replies[i].body).find('"' + id + '"') != std::string::npos) {
        std::erase_if(found, [&](const auto& it) { return it.first == command.index(); });
        const rpc::Json reply = rpc::try_parse(replies[i].body);
        const std::string state = reply.is_object() ? reply.value("state", "") : "";
        found.emplace_back(command.index(),
                           garbled_text(command) + (state.empty() ? "" : " → " + state));
      }
    }
  }
  std::string text;
  for (std::size_t i = found.size() - std::min(found.size(), kShown); i < found.size(); ++i) {
    text += (text.empty() ? "; earlier commands about it: " : ", ") + found[i].second;
  }
  return text;
}

}  // namespace

std::string garbled_text(const lottery::Command& command) {
  constexpr std::size_t kShown_bytes = 400;
  return lottery::command_to_json(command)
      .dump(-1, ' ', false, rpc::Json::error_handler_t::replace)
      .substr(0, kShown_bytes);
}

std::string books_difference(store::Database& books, const ReferenceLedger& reference) {
  for (const Differences& found : {compare_rest(books, reference),
                                   compare_accounts(read_accounts(books), reference.books())}) {
    if (found.count > 0) {
      return found.first.front();
    }
  }
  return {};
}

std::string origin_of_difference(std::vector<lottery::Entry> entries, std::string_view noticed) {
  entries.resize(first_differing(entries, 0).first);
  if (entries.empty()) {
    return {};
  }
  for (const lottery::Command& command : std::exchange(entries.back().commands, {})) {
    entries.back().commands.push_back(command);
    if (const std::string found = first_differing(entries, entries.size() - 1).second;
        !found.empty()) {
      const std::string text = garbled_text(command);
      return "after " + (noticed.ends_with(text) ? "the same command" : text) + ": " + found +
             history_of_last_command(entries);
    }
  }
  return {};
}

}  // namespace properties
