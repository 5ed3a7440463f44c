// All properties of a run behind one interface. Call observe() for every event, then finish() once.
//
// Decisions:
// - One mistake may violate several properties. An oversold ticket is also a wrong row and a wrong
//   reply. All violations are reported.
// - Lost data is a violation of S9 even if faults excuse it, and the message names them. The swarm
//   draws no such faults.
// - Durability is judged when it is claimed (S53). A missing sync may show only after a power loss
//   and the loss of another file, which hardly any universe has in that order.
// - Books that went back before their last commit are a violation of S5. The numbers of the entries
//   say when the books are committed, so nobody has to take the ledger's word for it.
#pragma once

#include <functional>
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

#include "properties/lottery/evidence/audience.h"
#include "properties/lottery/evidence/excuses.h"
#include "properties/lottery/monitors/subscriptions.h"
#include "properties/lottery/pages/past.h"
#include "properties/lottery/evidence/property.h"
#include "properties/lottery/evidence/pulse.h"
#include "system/probe/tracepoint.h"

namespace properties {

class Durability;

class Oracle {
 public:
  Oracle();  // creates all properties

  // Called with the rows of each event that folded entries, if the books could be read.
  using Reader = std::function<void(simnet::Time, const Evidence&)>;
  void set_reader(Reader reader) { reader_ = std::move(reader); }
  // `outside` must exist as long as events come.
  void set_outside(const Outside& outside) { outside_ = &outside; }

  // Mutes all properties but those with PropertyRow::is_about_outcomes().
  void judge_outcomes_only();

  // See Reference::begin_from(). What users have seen cannot be judged then.
  void begin_from(store::Database& books, RequestHash hash);
  void observe(simnet::Time at, const env::EventRef& event);
  void observe(simnet::Time at, const probe::Tracepoint& point);
  // A fault has emptied the disk of this replica.
  void disk_was_lost(std::int64_t node, bool learner) { reference_.lose_disk(node, learner); }
  // See Durability::on_drop(). REQUIRES: set_outside().
  void file_is_dropped(simnet::Time at, std::string_view file);
  void miss_provider() { reference_.miss_provider(); }
  void finish(const FinalState& final);

  const std::vector<std::unique_ptr<Property>>& properties() const { return properties_; }
  const Property& property(std::string_view id) const;  // REQUIRES: there is one
  const Reference& reference() const { return reference_; }
  bool holds() const;
  std::uint64_t checks() const;

  // The first violations of every property, earliest first.
  std::vector<Violation> violations() const;

  Tally tally() const { return reference_.tally(); }
  const Pulse& pulse() const { return pulse_; }
  const Audience& audience() const { return audience_; }
  const Excuses& excuses() const { return *excuses_; }
  // Events whose checks were cut short because the books could not be read.
  std::uint64_t unreadable() const { return unreadable_; }

 private:
  Reference reference_;
  Pulse pulse_;
  Audience audience_;
  Past past_;
  std::vector<std::unique_ptr<Property>> properties_;
  std::vector<Property*> event_readers_;
  bool has_observed_ = false;
  Excuses* excuses_ = nullptr;  // one of them, like the next
  Durability* durability_ = nullptr;
  Subscriptions monitors_;
  std::uint64_t unreadable_ = 0;
  Reader reader_;
  const Outside* outside_ = nullptr;
};

}  // namespace properties
