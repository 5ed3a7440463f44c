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
    std::string object;    // at the provider; may be empty
    std::string standing;  // such as "declined"
  };
  // A call that a fault has made fail within its caller, so the network does not show that.
  struct Loss {
    story::Time_us at_us = 0;
    std::string host;
    std::string operation;  // such as "GET /v1/transfers"
    std::string request;    // its first bytes
    bool is_of_request = false;
  };
  struct Mark {
    story::Time_us at_us = 0;
    std::string host;
    std::string name;
  };
  using CommandPlace = std::pair<std::int64_t, std::int64_t>;  // its entry, and its position there

  std::vector<Reading> readings;
  std::vector<Loss> losses;
  std::vector<Mark> archived;  // purchases
  // Coverage probes: those of workers and desks, and those that a command has hit in the rules.
  std::vector<Mark> probes;
  std::map<CommandPlace, std::set<std::string>> branches;
  std::map<CommandPlace, std::set<std::string>>
      writes;  // the purchases and accounts that it changed
};

}  // namespace trail
