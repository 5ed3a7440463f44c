#include "traces/lottery/trail/subject.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <regex>

#include "simnet/calls/call.h"
#include "system/text/json_text.h"
#include "traces/story/call_rows.h"

namespace trail {
namespace {

using faults::Json;

constexpr auto kAboutStock = std::to_array<std::string_view>({"S1", "S2", "L2"});

bool has_id(std::string_view text, std::string_view id) {
  const auto is_in_word = [&](std::size_t at) {
    return at < text.size() && std::isalnum(static_cast<unsigned char>(text[at])) != 0;
  };
  for (std::size_t at = text.find(id); at != std::string_view::npos; at = text.find(id, at + 1)) {
    if ((at == 0 || !is_in_word(at - 1)) && !is_in_word(at + id.size())) {
      return true;
    }
  }
  return false;
}

void add_matches(const std::regex& pattern, std::string_view text, std::set<std::string>& to) {
  for (std::cregex_iterator it(text.data(), text.data() + text.size(), pattern), end; it != end;
       ++it) {
    to.insert(it->str());
  }
}

std::set<std::string> matches_of(const char* pattern, std::string_view text) {
  std::set<std::string> found;
  add_matches(std::regex(pattern), text, found);
  return found;
}

// The commands and replies of the entries that the violation mentions.
std::string mentioned_commands(const story::Violation& violation, const std::vector<Entry>& all) {
  std::string text;
  for (const Entry& entry : all) {
    if (violation.mentions.entries.contains(entry.index)) {
      for (const Command& command : entry.commands) {
        text += traces::dumped(command.request) + traces::dumped(command.reply);
      }
    }
  }
  return text;
}

bool has_few_purchases(const story::Story& story, const story::Violation& violation) {
  constexpr std::size_t kFew = 4;
  std::set<std::string> purchases;
  for (const story::PurchaseChange& change : story.purchases) {
    if (change.at_us <= violation.at_us) {
      purchases.insert(change.purchase);
    }
  }
  return purchases.size() <= kFew;
}

}  // namespace

Subject::Subject(const story::Story& story, const story::Violation& violation,
                 const std::vector<Entry>& entries)
    : users_(matches_of(R"(\b(user|player|curious)-\d+)", violation.what)),
      ids_(matches_of(kProviderId, violation.what)) {
  add_references_in(violation.what);
  for (const story::BankRow& row : story.bank) {
    if (violation.mentions.bank_rows.contains(row.sequence)) {
      references_.insert(row.purchase);
    }
  }
  for (const story::Event& event : story.events) {
    if (event.name == "bank.moved" && is_named_in(std::string_view(event.fields))) {
      references_.insert(story::member_of(event, "reference"));
    }
  }
  references_.erase("");
  draws_ = matches_of(R"(\bdraw-\d+)", violation.what);
  if (std::smatch sku;
      std::regex_search(violation.what, sku, std::regex(R"(\[draw-\d+,(\w+)\])"))) {
    sku_ = sku.str(1);
  }
  is_about_stock_ = std::ranges::count(kAboutStock, violation.property) != 0 ||
                    violation.what.find("STOCK[") != std::string::npos;
  if (references_.empty() && users_.empty()) {
    add_references_in(is_about_stock_ ? "" : mentioned_commands(violation, entries));
    add_purchases_changed_by_mentioned_entries(story, violation);
  }
  const bool has_all_of_draw =
      is_about_stock_ &&
      (references_.empty() || violation.property != "S5" || has_few_purchases(story, violation));
  if (sku_.empty() && (references_.empty() || has_all_of_draw)) {
    ids_.insert(draws_.begin(), draws_.end());
  }
  if (references_.empty()) {
    ids_.insert(users_.begin(), users_.end());
  }
  const bool is_about_payout = violation.what.find("withdraw") != std::string::npos;
  for (const story::PurchaseChange& change : story.purchases) {
    if ((ids_.contains(change.user) && !is_about_payout) ||
        (has_all_of_draw && sku_.empty() && ids_.contains(change.draw))) {
      references_.insert(change.purchase);
    }
  }
  for (const Entry& entry : entries) {
    for (const Command& command : entry.commands) {
      const std::string user = command.reply.value("user", "");
      const std::string reference =
          command.reply.value("purchase", command.reply.value("payout", ""));
      const bool is_of_sku = has_all_of_draw && draws_.contains(command.reply.value("draw", "")) &&
                             command.reply.value("sku", "") == sku_;
      const bool is_of_user =
          ids_.contains(user) && (!is_about_payout || reference.starts_with('w'));
      if ((is_of_user || is_of_sku) && !reference.empty()) {
        references_.insert(reference);
      }
      if (references_.contains(reference) && !user.empty()) {
        users_.insert(user);
      }
    }
  }
  if (is_about_payout && !references_.empty()) {
    std::erase_if(ids_, [&](const std::string& it) { return users_.contains(it); });
  }
  ids_.insert(references_.begin(), references_.end());
  const std::vector<story::CallRow> rows = story::call_rows(story);
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const std::optional<calls::Answer>& answer = (*story.calls)[i].answer;
    if (answer && rows[i].is_http() && is_bank(story, rows[i].callee)) {
      add_objects_in(Json::parse(answer->body, nullptr, false));
    }
  }
  for (const story::Event& event : story.events) {
    if (event.name == "bank.moved") {
      add_objects_in(Json::parse(event.fields, nullptr, false));
    }
  }
  add_customers_of_staff(entries);
}

// A lost payment has no user in the ledger until staff name one.
void Subject::add_customers_of_staff(const std::vector<Entry>& entries) {
  for (const Entry& entry : entries) {
    for (const Command& command : entry.commands) {
      const std::string customer = command.request.value("customer", "");
      if (!customer.empty() && is_named_in(command.request)) {
        users_.insert(customer);
      }
    }
  }
}

void Subject::add_references_in(std::string_view text) {
  references_.merge(matches_of(R"(\b[pw]\d+\.\d+)", text));
}

// An entry may change purchases that its commands do not name, as when their holds run out.
void Subject::add_purchases_changed_by_mentioned_entries(const story::Story& story,
                                                         const story::Violation& violation) {
  for (const story::PurchaseChange& change : story.purchases) {
    if (violation.mentions.entries.contains(change.entry)) {
      references_.insert(change.purchase);
    }
  }
}

// Each item of a list is judged by itself.
void Subject::add_objects_in(const Json& json) {
  static const std::regex kObject(kProviderId);
  if (!json.is_object()) {
    return;
  }
  const auto list = json.find("data");
  for (const Json& item : list != json.end() && list->is_array() ? *list : Json::array({json})) {
    if (is_named_in(item)) {
      add_matches(kObject, traces::dumped(item), ids_);
    }
  }
}

// A drill gives the charges that it loses the entry 0.
bool Subject::may_concern_restore() const {
  return references_.empty() || std::ranges::any_of(references_, [](const std::string& it) {
           return it.starts_with("w") || it.starts_with("p0.");
         });
}

bool Subject::has_stock(std::string_view account) const {
  const auto is_named = [&](const std::string& draw) { return has_id(account, draw); };
  return is_about_stock_ && account.starts_with("STOCK[") &&
         std::ranges::any_of(draws_, is_named) && (sku_.empty() || has_id(account, sku_));
}

bool Subject::has_user(std::string_view text) const {
  return std::ranges::any_of(users_, [&](const std::string& it) { return has_id(text, it); });
}

bool Subject::is_named_in(std::string_view text) const {
  return std::ranges::any_of(ids_, [&](const std::string& it) { return has_id(text, it); });
}

bool Subject::is_named_in(const Json& json) const {
  return is_named_in(std::string_view(traces::dumped(json)));
}

}  // namespace trail
