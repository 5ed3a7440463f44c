// The list of all properties. A new property needs a row in catalogue.cc, from which the oracle,
// `drawproof properties` and docs/lottery/properties.md follow.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <string_view>

namespace properties {

class Audience;
class Excuses;
class Past;
class Property;
class Pulse;

// What several properties of one oracle read. A property names what it needs in its constructor.
struct SharedEvidence {
  Excuses& excuses;
  Past& past;
  Audience& audience;
  Pulse& pulse;
  std::unique_ptr<Property>& excuses_owner;  // is empty once the row of Excuses has been made
};

using Checker = std::unique_ptr<Property>;
// Defined in evidence/property.h. The source of a property ends by instantiating it.
template <class Class>
Checker make_property(const SharedEvidence& shared);

struct PropertyRow {
  std::string_view id;        // in traces and JSON; S for safety, L for liveness
  std::string_view name;      // for people, beside the id
  std::string_view headline;  // of a violation
  std::string_view statement;
  Checker (*make)(const SharedEvidence&) = nullptr;

  bool is_liveness() const { return id.starts_with('L'); }
  // It judges what has become of money and tickets, by the books, the bank's journal and what users
  // have asked for. The others compare with a second statement of the rules, which may share a
  // mistake of the design, or are not about money.
  bool is_about_outcomes() const;
};

// In the order in which they are checked and reported.
std::span<const PropertyRow> property_rows();
// Null: there is none.
const PropertyRow* find_property(std::string_view id);
// "S3 no-double-charge". Any other text, such as "abort", stays as it is.
std::string label_of(std::string_view id);

}  // namespace properties
