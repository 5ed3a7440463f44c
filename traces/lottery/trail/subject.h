// What a violation is about: purchases and payouts, with the provider's objects for them. If it
// names none, its users and draws stand in.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "faults/input.h"
#include "traces/lottery/trail/entries.h"
#include "traces/story/story.h"

namespace trail {

// A regular expression for the id of an object at the provider.
inline constexpr const char* kProviderId = R"(\b(pi|cs_test|ch|re|tr|dp|du|txn)_[0-9a-zA-Z]{8,})";

// The built-in bank or the provider.
inline bool is_bank(const story::Story& story, story::HostIndex host) {
  return story.hosts[host].role == "bank" || story.hosts[host].role == "payments";
}

class Subject {
 public:
  Subject(const story::Story& story, const story::Violation& violation,
          const std::vector<Entry>& entries);

  // The ids of purchases and payouts, such as "p6.0".
  const std::set<std::string>& references() const { return references_; }
  bool is_about_stock() const { return is_about_stock_; }
  // False for a purchase of this run, which no restore in a simulation loses.
  bool may_concern_restore() const;
  bool has_stock(std::string_view account) const;
  bool has_user(std::string_view text) const;

  // Also as a part of a key, such as "charge-p6.0-1".
  bool is_named_in(std::string_view text) const;
  bool is_named_in(const faults::Json& json) const;

 private:
  void add_references_in(std::string_view text);
  void add_purchases_changed_by_mentioned_entries(const story::Story& story,
                                                  const story::Violation& violation);
  void add_customers_of_staff(const std::vector<Entry>& entries);
  void add_objects_in(const faults::Json& json);

  std::set<std::string> references_;
  std::set<std::string> users_;
  std::set<std::string> draws_;
  std::set<std::string> ids_;  // all but `users_`, unless those stand in
  std::string sku_;            // the number whose stock the violation names; may be empty
  bool is_about_stock_ = false;
};

}  // namespace trail
