// What a run has decided within its processes, which no message or event of its story shows.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "traces/story/story.h"

namespace trail {

struct Notes {
  // What the provider's client has made of an answer, or of its absence.
  struct Reading {
    story::Time_us at_us = 0;
    std::string host;
    std::string payment;   // such as "charge-p6.0-1"
    std::string standing;  // such as "declined"
  };
  using CommandPlace = std::pair<std::int64_t, std::int64_t>;  // its entry, and its position there

  std::vector<Reading> readings;
  // The coverage probes that a command has hit in the ledger's rules.
  std::map<CommandPlace, std::set<std::string>> branches;
};

}  // namespace trail
