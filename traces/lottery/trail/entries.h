// The entries of the ledger's log in a story, with the replies to their commands.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "faults/input.h"
#include "traces/story/story.h"

namespace trail {

struct Command {
  faults::Json request;
  std::int64_t status = 0;
  faults::Json reply;  // an object
  // The call that has proposed it, in Story::calls. Null: the ledger has, or the call is not known.
  std::optional<std::size_t> call = {};

  bool is_refused() const {
    constexpr std::int64_t kFirstRefusal = 400;
    return status >= kFirstRefusal;
  }
};

struct Entry {
  std::int64_t index = 0;
  story::Time_us at_us = 0;  // when a replica has first applied it
  std::int64_t now_us = 0;   // the ledger's time of day
  std::vector<Command> commands = {};
};

// Those up to that time. An index comes twice if replicas have applied different commands under it.
std::vector<Entry> entries_of(const story::Story& story, story::Time_us until_us);

}  // namespace trail
