#include "properties/lottery/oracle.h"

#include <algorithm>
#include <map>
#include <stdexcept>

#include "properties/lottery/replication/durability.h"

namespace properties {
namespace {

std::int64_t shown_index(const lottery::EntryApplied& event) { return event.index; }
std::int64_t shown_index(const lottery::LedgerRecovered& event) { return event.applied_index; }
std::int64_t shown_index(const lottery::LedgerRestored& event) { return event.applied_index; }

// The books that the event brings, if they have reached the same index as the reference.
store::Database* books_in(const env::EventRef& event, std::int64_t index) {
  const auto at_index = [index](const auto* shown) -> store::Database* {
    return shown->books != nullptr && shown_index(*shown) == index ? shown->books : nullptr;
  };
  if (const auto* applied = event.as<lottery::EntryApplied>()) {
    return at_index(applied);
  }
  if (const auto* recovered = event.as<lottery::LedgerRecovered>()) {
    return at_index(recovered);
  }
  if (const auto* restored = event.as<lottery::LedgerRestored>()) {
    return at_index(restored);
  }
  return nullptr;
}

}  // namespace

Oracle::Oracle() {
  auto excuses = std::make_unique<Excuses>();
  excuses_ = excuses.get();
  std::unique_ptr<Property> excuses_owner = std::move(excuses);
  const SharedEvidence shared{*excuses_, past_, audience_, pulse_, excuses_owner};
  for (const PropertyRow& row : property_rows()) {
    Property& property = *properties_.emplace_back(row.make(shared));
    property.set_row(row);
    event_readers_.push_back(&property);
    if (auto* const monitor = dynamic_cast<Monitor*>(&property)) {
      monitors_.add(*monitor);
    } else if (auto* const durability = dynamic_cast<Durability*>(&property)) {
      durability_ = durability;
    }
  }
}

void Oracle::judge_outcomes_only() {
  for (const auto& property : properties_) {
    if (!find_property(property->id())->is_about_outcomes()) {
      property->mute();
    }
  }
}

void Oracle::begin_from(store::Database& books, RequestHash hash) {
  reference_.begin_from(books, hash);
  for (const auto& property : properties_) {
    property->begin_from(reference_);
  }
}

// Rows cannot be read when the disk has just lost its power. This proves nothing, and the
// properties read again at the next event. An interrupted property stays consistent, because it
// compares whole rows and not changes.
void Oracle::observe(simnet::Time at, const env::EventRef& event) {
  reference_.observe(event);
  pulse_.observe(at, event);
  audience_.observe(at, event, reference_);
  Evidence evidence{reference_, books_in(event, reference_.applied_index()), {}, {}, outside_};
  past_.observe(event, evidence);
  bool readable = true;
  try {
    gather(evidence);
  } catch (const store::Error&) {
    readable = false;
    evidence.books = nullptr;
    evidence.accounts.clear();
    evidence.purchases.clear();
  }
  if (reader_ && evidence.books != nullptr && !reference_.folded().empty()) {
    reader_(at, evidence);
  }
  for (Property* const property : event_readers_) {
    try {
      property->on_event(at, event, evidence);
    } catch (const store::Error&) {
      readable = false;
    }
  }
  if (!std::exchange(has_observed_, true)) {
    std::erase_if(event_readers_, [](const Property* each) { return !each->reads_events(); });
  }
  if (!readable) {
    ++unreadable_;
    excuses_->grant(at, Excuse::unreadable_books, outside_);
  }
}

void Oracle::observe(simnet::Time at, const probe::Tracepoint& point) {
  if (const auto context = Monitor::Context::of(at, outside_, reference_)) {
    monitors_.deliver(*context, point);
  }
}

void Oracle::file_is_dropped(simnet::Time at, std::string_view file) {
  durability_->on_drop(at, file, *outside_);
}

void Oracle::finish(const FinalState& final) {
  for (const auto& property : properties_) {
    try {
      property->at_end(final, reference_);
    } catch (const store::Error& error) {
      if (reference_.committed_index() == 0) {
        continue;  // the ledger never committed an entry
      }
      property->violated(
          final.at,
          std::string("what is left on the ledger's disk cannot be read: ") + error.what());
    }
  }
}

const Property& Oracle::property(std::string_view id) const {
  for (const auto& property : properties_) {
    if (property->id() == id) {
      return *property;
    }
  }
  throw std::invalid_argument("no property " + std::string(id));
}

bool Oracle::holds() const {
  return std::all_of(properties_.begin(), properties_.end(),
                     [](const auto& property) { return property->holds(); });
}

std::uint64_t Oracle::checks() const {
  std::uint64_t checks = 0;
  for (const auto& property : properties_) {
    checks += property->checks();
  }
  return checks;
}

std::vector<Violation> Oracle::violations() const {
  std::multimap<simnet::Time, Violation> by_time;  // keeps the order of equal times
  for (const auto& property : properties_) {
    for (const Violation& violation : property->violations()) {
      by_time.emplace(violation.at, violation);
    }
  }
  std::vector<Violation> all;
  for (auto& [at, violation] : by_time) {
    all.push_back(std::move(violation));
  }
  return all;
}

}  // namespace properties
