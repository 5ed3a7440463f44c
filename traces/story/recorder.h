// Watches any simulated system and makes a Story of it: its hosts, messages, faults and starts, and
// the events that the caller reports.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "faults/nemesis.h"
#include "traces/story/losses.h"
#include "traces/story/story.h"
#include "traces/story/wire.h"

namespace story {

// The span of a fault that strikes as it was planned.
Span span_of(const faults::Fault& fault, const std::vector<Host>& hosts);

class Recorder {
 public:
  explicit Recorder(Dissect dissect) : wire_(std::move(dissect), *this) {}

  // For World::set_tap(). It is valid as long as the recorder.
  simnet::Tap& tap() { return wire_; }
  // Sets that tap, and gives events and spans their places in this world, and faults their numbers.
  void watch(simnet::World& world, const faults::Nemesis& nemesis);
  // Also finds the calls (Story::calls). finish() gives the story to `describe`, which may be empty,
  // before it chooses steps. REQUIRES: see Wire::feed().
  void record_calls(calls::Log& log, std::function<void(Story&)> describe) {
    wire_.feed(log);
    describe_ = std::move(describe);
  }
  // REQUIRES: called for the hosts of the world in their order.
  void add_host(Host host);
  // REQUIRES: there is a host of this name.
  HostIndex host_of(const std::string& name) const { return hosts_.find(name)->second; }
  // `fields`: a JSON object.
  void add_event(simnet::Time at, HostIndex host, std::string name, std::string fields);
  // A fault strikes, or ends. For Nemesis::set_observer().
  void add_fault(simnet::Time at, const faults::Fault& fault, bool strikes);
  // The starts and ends of processes so far.
  const std::vector<Wire::Process>& processes() const { return wire_.processes(); }

  // The caller may add what only it knows. A span may end at kNever: at the end of the run.
  Story& story() { return story_; }
  // Puts everything in order and finds the steps of each violation. Call it once.
  Story finish(Recipe recipe, simnet::Time end);

 private:
  struct WireAndDisks final : Wire {
    WireAndDisks(Dissect dissect, Recorder& owner) : Wire(std::move(dissect)), recorder(owner) {}
    void on_file(simnet::Time at, std::uint32_t host, std::string_view file) override;
    void on_power_loss(simnet::Time at, std::uint32_t host, const simnet::Disk& disk,
                       bool over) override;

    Recorder& recorder;
  };

  Place place() const { return world_ == nullptr ? kNoPlace : world_->digest().events(); }
  void add_down();

  WireAndDisks wire_;
  std::function<void(Story&)> describe_;
  Losses losses_;
  const simnet::World* world_ = nullptr;
  const faults::Nemesis* nemesis_ = nullptr;
  Story story_;
  std::map<std::string, HostIndex, std::less<>> hosts_;
  std::vector<std::pair<faults::Fault, std::size_t>> under_way_;  // faults and their spans
};

}  // namespace story
