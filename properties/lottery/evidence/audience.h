// What the lottery's page shows on people's phones: the memory of L4 and of the report.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "properties/lottery/reference/reference.h"
#include "simnet/time.h"
#include "system/env/event.h"

namespace properties {

class Audience {
 public:
  // `reference`: after the event.
  void observe(simnet::Time at, const env::EventRef& event, const Reference& reference);

  std::size_t phones() const { return shown_.size(); }
  // Phones that lack the latest announcement of a draw, or the latest message to their owner.
  std::size_t behind(const ReferenceLedger& ledger) const;

  // When an announcement of a draw was made, and when it was first and last seen by phones that had
  // seen the one before.
  struct Spread {
    std::string draw;
    std::int64_t offset = 0;
    simnet::Time made;
    simnet::Time first;
    simnet::Time last;
    std::size_t phones = 0;
  };
  std::vector<Spread> spreads() const;
  // The longest time from first to last; zero when there is none.
  simnet::Duration longest_spread() const;

 private:
  void note_announcements(simnet::Time at, const ReferenceLedger& ledger);

  std::map<std::string, std::map<std::string, std::int64_t>> shown_;  // offset by user and topic
  std::map<std::string, std::vector<simnet::Time>> made_;             // by draw
  std::map<std::pair<std::string, std::int64_t>, Spread> spreads_;    // by draw and offset
};

}  // namespace properties
