#include "traces/lottery/witness/narration.h"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <utility>

#include "properties/lottery/evidence/catalogue.h"
#include "traces/story/subject.h"
#include "traces/story/words.h"

namespace witness {
namespace {

using story::EventKind;

EventKind kind_of_event(std::string_view name) {
  static const std::map<std::string_view, EventKind> kKinds{
      {"bank.declined", {.weight = 7}},
      {"bank.moved", {.weight = 9}},
      {"client.done", {.weight = 0}},
      {"client.intent", {.weight = 6}},
      {"client.looked", {.reads = true}},
      {"client.replied", {.weight = 5}},
      {"client.saw", {.weight = 5, .reads = true}},
      {"controller.planned", {.decides = true}},
      {"edge.spares", {.decides = true}},
      {"ledger.applied", {.weight = 4, .of_entry = true}},
      {"ledger.committed", {.weight = 4, .of_entry = true}},
      {"ledger.recovered", {.weight = 2, .of_entry = true}},
      {"ledger.restored", {.weight = 5, .of_entry = true}},
      {"page.balance", {.weight = 5}},
      {"page.showed", {.weight = 4}},
      {"page.status", {.weight = 4}},
      {"provider.applied", {.decides = true}},
      {"raft.appended", {.weight = 2}},
      {"raft.commit", {.weight = 0}},
      {"raft.elected", {.weight = 7, .decides = true}},
      {"raft.hard_state", {.weight = 6}},
      {"raft.opened", {.weight = 4}},
      {"raft.snapshot", {.weight = 5}},
      {"server.ended", {.decides = true}},
      {"traffic.answered", {.weight = 2}},
      {"traffic.asked", {.decides = true}},
      {"traffic.breaker", {.decides = true}},
      {"traffic.ejected", {.decides = true}},
      {"worker.bank_call", {.weight = 8}},
      {"worker.provider_call", {.weight = 8}},
  };
  const auto found = kKinds.find(name);
  return found == kKinds.end() ? EventKind{.of_entry = name.starts_with("ledger.")} : found->second;
}

// Whether an id contains another one between hyphens, as "charge-p165.0-3" contains "p165.0".
bool has_part(std::string_view id, std::string_view part) {
  const std::size_t at = id.find(part);
  const std::size_t end = at + part.size();
  return at != std::string_view::npos && (at == 0 || id[at - 1] == '-') &&
         (end == id.size() || id[end] == '-');
}

// Adds the purchases that the ids contain, and the keys and purchases of the bank's rows that they
// or the text name. Removes the buyers, whose other actions would only distract.
void follow_purchases(std::vector<std::string>& ids, const story::Story& story,
                      const story::Violation& violation) {
  std::vector<std::string> named = ids;
  for (const story::PurchaseChange& change : story.purchases) {
    if (std::ranges::any_of(named,
                            [&](const std::string& id) { return has_part(id, change.purchase); })) {
      story::add_once(ids, change.purchase);
    }
  }
  named = ids;
  const std::set<std::int64_t>& rows = violation.mentions.bank_rows;
  for (const story::BankRow& row : story.bank) {
    if (std::ranges::count(named, row.purchase) + std::ranges::count(named, row.key) > 0 ||
        rows.contains(row.sequence)) {
      story::add_once(ids, row.key);
      story::add_once(ids, row.purchase);
    }
  }
  for (const story::PurchaseChange& change : story.purchases) {
    if (std::ranges::count(ids, change.purchase) > 0) {
      std::erase(ids, change.user);
    }
  }
}

// Its engine starts with the first call, because choosing steps needs no words.
class Vocabulary {
 public:
  template <class... Arguments>
  std::string call(const char* function, const Arguments&... arguments) {
    if (!script_) {
      script_.emplace("words.js", std::string(story::words_script()).append(words_script()));
    }
    return script_->call<std::string>(function, arguments...);
  }

 private:
  std::optional<script::Script> script_;
};

}  // namespace

story::Narration narration() {
  const auto words = std::make_shared<Vocabulary>();
  return {
      .describe =
          [words](const story::Event& event) {
            return words->call("event_text", event.name, event.fields);
          },
      .headline =
          [](std::string_view id) {
            const properties::PropertyRow* const row = properties::find_property(id);
            return std::string(row == nullptr ? "" : row->headline);
          },
      .setting = [words](const std::string& name,
                         std::int64_t value) { return words->call("setting_text", name, value); },
      .tables = tables_of,
      .kind = kind_of_event,
      .follow = follow_purchases,
      .about_reads = {"S8", "S26"},
      .about_log = {"S9", "S10", "S20"},
      .sources = {{"client", "user"},
                  {"worker", "worker"},
                  {"bank", "bank"},
                  {"ledger", "ledger"},
                  {"raft", "Raft"}},
      .states = {"HELD", "CHARGING", "ABANDONING", "REFUNDING"},
      .regions = {"home", "bank", "centre", "east", "west"}};
}

}  // namespace witness
