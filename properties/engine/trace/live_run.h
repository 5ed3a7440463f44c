// A run between two of its events, for tools that pause it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "properties/engine/trace/blind_spot.h"
#include "simnet/time.h"

namespace simnet {
class World;
}
namespace guests {
class Started;
}
namespace faults {
class Nemesis;
}

namespace traces {

// A database whose program keeps a transaction open across events, and can redo it after a crash.
// The state of the system is then in the connection, and the file lags behind.
struct OpenDatabase {
  std::int64_t changes = 0;  // grows with each changed row
  // With what is not committed. It may read the disk, so call it in a fork.
  std::function<std::string()> image;
};

struct LiveRun {
  simnet::World& world;
  faults::Nemesis& nemesis;
  // What the tasks of these hosts (none: of all) wait for, in at most so many lines. May be empty.
  std::function<std::string(const std::set<std::string>& hosts, std::size_t most)> waits = {};
  // The guest that runs on this host; null: none does. Empty for a system without guests.
  std::function<guests::Started*(const std::string& host)> guest_of = {};
  // What a guest has written, as one line without secrets. Set if `guest_of` is.
  std::function<std::string(std::string_view text)> cleaned = {};
  // What its checks could not judge; complete only after the last event. Set if `guest_of` is.
  std::function<BlindSpots()> blind_spots = {};
  // Null: the file is no such database, or is not open. May be empty.
  std::function<std::optional<OpenDatabase>(const std::string& host, const std::string& file)>
      open_database = {};
};

// Called before each event with its time, and with Time::max() after the last one.
using Between = std::function<void(const LiveRun&, simnet::Time next)>;

struct RunHow {
  // End the run as soon as a safety property is violated. The rest of the run cannot change which
  // property was violated first.
  bool stop_when_unsafe = false;
  bool heeds_interrupts = true;  // Ctrl-C ends the run early
  // From this virtual second on, the run makes other random choices (simnet::Tape::turn).
  std::int64_t turn_at_s = 0;
  std::uint64_t future = 0;  // 0: it does not
  Between between = {};
  bool from_second_0 = false;  // although there is a snapshot of the system's start-up
};

}  // namespace traces
