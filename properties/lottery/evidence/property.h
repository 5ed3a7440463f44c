// The base class of all properties. A property checks one statement about the system. It counts its
// checks and records violations; it never repairs or stops anything.
#pragma once

#include <concepts>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "properties/lottery/evidence/catalogue.h"
#include "properties/lottery/evidence/book_rows.h"
#include "properties/lottery/reference/sentence.h"
#include "simnet/time.h"
#include "system/env/event.h"
#include "system/input/format.h"

namespace store {
class Database;
}

namespace properties {

struct Violation {
  std::string property;  // "S3"
  simnet::Time at;       // virtual time of the check that failed
  std::string what;      // one sentence with the ids and figures involved
  Mentions mentions = {};
};

// What one replica of the ledger left on its disk.
struct FinalReplica {
  std::int64_t node = 0;
  std::map<std::int64_t, std::string> log;  // entries that the log still holds, by index
  std::int64_t log_first = 1;               // older entries were dropped from the log
  std::int64_t applied_index = 0;
  store::Database* books = nullptr;
  bool may_vote = true;  // its disk says so
  bool excused = false;  // a fault struck its disk that it need not survive
  // The entry up to which the books had been committed. Not known of a lottery that ran for real.
  std::optional<std::int64_t> durable_index = std::nullopt;
  // Its disk has never named it a voter, so the ledger cannot go on from what it holds.
  bool only_learns = false;
};

struct Span {
  simnet::Time from;
  simnet::Time until;
};

// See universe/garbled/garbled_replay.h.
struct GarbledReplay {
  std::uint64_t commands = 0;  // whose replies were compared
  std::string difference;      // between ledger and reference; empty: there is none
};

// The state after the end of a universe, when all hosts have stopped.
struct FinalState {
  simnet::Time at;
  std::vector<FinalReplica> replicas;  // those whose disk can be read; not empty
  bool healed = false;                 // faults ended and the grace period for liveness has passed
  bool faultless = false;              // no fault struck, but for restarts that were planned
  std::string unfinished;              // what was not finished by then; empty: everything was
  bool foreseen = true;                // the planner knew earlier draws like this one
  // The times in which no fault began, ended or was under way, except those that users should
  // hardly notice: the loss of one region, or a server that is slow.
  std::vector<Span> steady = {};
  // In words, the faults that can have taken from replicas what they had stored.
  std::vector<std::string> excusing_faults = {};
  GarbledReplay garbled = {};
  std::set<std::string> draws_not_awaited = {};  // a test has ended before their numbers were due

  // The replica that has applied the most entries.
  const FinalReplica& furthest() const;
};

class Property {
 public:
  virtual ~Property() = default;
  // REQUIRES: it is called before any other function.
  void set_row(const PropertyRow& row) { row_ = &row; }
  std::string_view id() const { return row_->id; }
  std::string_view statement() const { return row_->statement; }
  // From now on it records no violation. It still reads all events, so the run stays the same.
  void mute() { is_muted_ = true; }
  bool is_muted() const { return is_muted_; }
  // Whether it judges only universes in which no fault struck.
  virtual bool without_faults_only() const { return false; }
  // Whether many universes give it nothing to judge.
  virtual bool waits_for_its_case() const { return false; }
  // Before any event, if the reference begins from a checkpoint.
  virtual void begin_from(const Reference&) {}
  // By default the next two judge nothing.
  // `evidence.reference` has already folded the event. May throw store::Error when the books cannot
  // be read; the property then continues with the next event.
  virtual void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence);
  virtual void at_end(const FinalState& final, const Reference& reference);

  // False once an event has shown that on_event() is not overridden.
  bool reads_events() const { return reads_events_; }
  bool holds() const { return violation_count_ == 0; }
  std::uint64_t checks() const { return checks_; }
  const std::vector<Violation>& violations() const { return violations_; }  // the first ones
  std::uint64_t violation_count() const { return violation_count_; }        // all

  // Keeps the first violations and counts the rest.
  void violated(simnet::Time at, Sentence what);

 protected:
  void checked(std::uint64_t count = 1) { checks_ += count; }
  // One check; `describe` returns the sentence and runs only when `good` is false.
  template <std::invocable Describe>
  void expect(bool good, simnet::Time at, Describe describe) {
    ++checks_;
    if (!good) {
      violated(at, describe());
    }
  }
  template <class... Values>
  void expect(bool good, simnet::Time at, fmt::format_string<const Values&...> sentence,
              const Values&... values) {
    expect(good, at, [&] { return sentence_of<Values...>(sentence, values...); });
  }

 private:
  static constexpr std::size_t kKept = 8;
  const PropertyRow* row_ = nullptr;
  bool reads_events_ = true;
  bool is_muted_ = false;
  std::uint64_t checks_ = 0;
  std::uint64_t violation_count_ = 0;
  std::vector<Violation> violations_;
};

// Many universes give it nothing to judge.
class OccasionalProperty : public Property {
 public:
  bool waits_for_its_case() const final { return true; }
};

template <class Class>
Checker make_property(const SharedEvidence& shared) {
  if constexpr (std::is_same_v<Class, Excuses>) {
    return std::move(shared.excuses_owner);
  } else if constexpr (std::is_constructible_v<Class, Excuses&>) {
    return std::make_unique<Class>(shared.excuses);
  } else if constexpr (std::is_constructible_v<Class, Past&>) {
    return std::make_unique<Class>(shared.past);
  } else if constexpr (std::is_constructible_v<Class, Audience&>) {
    return std::make_unique<Class>(shared.audience);
  } else if constexpr (std::is_constructible_v<Class, Pulse&>) {
    return std::make_unique<Class>(shared.pulse);
  } else {
    return std::make_unique<Class>();
  }
}

}  // namespace properties
