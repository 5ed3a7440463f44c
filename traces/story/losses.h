// Finds out what a power loss has taken from a disk, and when that was written.
//
// Limits: of several unsynced changes of one file, the last one is named.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "simnet/disk.h"
#include "traces/story/story.h"

namespace story {

class Losses {
 public:
  struct When {
    Time_us at_us = 0;
    Place place = kNoPlace;
  };

  void note_change(When when, HostIndex host, std::string_view file);
  void before_power_loss(const simnet::Disk& disk);
  // Adds two spans of the family "disk" for each file that has lost something: "unsynced" from the
  // change to now, and "lost" now. Their details are words.
  void after_power_loss(When when, HostIndex host, const simnet::Disk& disk,
                        std::vector<Span>& spans);

 private:
  struct Content {
    std::vector<std::byte> live;
    std::vector<std::byte> durable;
    bool is_name_at_risk = false;
  };

  std::map<HostIndex, std::map<std::string, When, std::less<>>> changes_;
  std::map<std::string, Content> before_;  // of all files; empty for those that are safe
};

}  // namespace story
