#include "properties/universe/garbled/origin.h"

#include <utility>

#include "system/lottery/protocol/entry_codec.h"
#include "system/lottery/rules/ledger_state.h"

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

}  // namespace

std::string garbled_text(const lottery::Command& command) {
  constexpr std::size_t kShown_bytes = 600;
  lottery::Entry alone;
  alone.commands = {command};
  return lottery::entry_text(lottery::encode_entry(alone)).substr(0, kShown_bytes);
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

std::string origin_of_difference(std::vector<lottery::Entry> entries) {
  entries.resize(first_differing(entries, 0).first);
  if (entries.empty()) {
    return {};
  }
  for (const lottery::Command& command : std::exchange(entries.back().commands, {})) {
    entries.back().commands.push_back(command);
    if (const std::string found = first_differing(entries, entries.size() - 1).second;
        !found.empty()) {
      return "after " + garbled_text(command) + ": " + found;
    }
  }
  return {};
}

}  // namespace properties
