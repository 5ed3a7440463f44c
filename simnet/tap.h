// An observer of the packets and processes of a world, like a packet sniffer, for example to draw a
// run. A tap changes nothing: a run is the same with and without one.
#pragma once

#include <cstdint>
#include <string_view>

#include "simnet/packet.h"
#include "simnet/time.h"

namespace simnet {

class Disk;

// What happened to a packet at its time of arrival. A packet that a clogged link holds back is
// reported only when the link lets it through.
enum class Fate : std::uint8_t {
  arrived,
  lost,     // lost on the way, also by a detected flip
  cut,      // stopped by a rule of the network
  dark,     // the receiver has no power
  refused,  // the receiver answered with a reset
};

class Tap {
 public:
  virtual ~Tap() = default;
  // `from` and `to` are ids of hosts (World::host). `packet` is as the sender made it, before any
  // damage, and is valid only during the call. If a segment is retransmitted, or duplicated by the
  // network, `source` and `sequence` stay the same.
  virtual void on_sent(Time at, std::uint32_t from, std::uint32_t to, const Packet& packet) = 0;
  virtual void on_arrival(Time at, std::uint32_t from, std::uint32_t to, const Packet& packet,
                          Fate fate) = 0;
  // The host's process begins (true) or ends.
  virtual void on_process(Time at, std::uint32_t host, bool runs) = 0;
  // The host creates, writes, cuts, renames or removes a file.
  virtual void on_file(Time /*at*/, std::uint32_t /*host*/, std::string_view /*file*/) {}
  // Called before a power loss decides what becomes of unsynced data, and again when it is `over`.
  virtual void on_power_loss(Time /*at*/, std::uint32_t /*host*/, const Disk&, bool /*over*/) {}
};

}  // namespace simnet
