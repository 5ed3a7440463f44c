#include "traces/story/recorder.h"

#include <algorithm>
#include <utility>

#include "faults/plan.h"
#include "traces/story/in_order.h"
#include "system/text/json_text.h"
#include "traces/story/slice.h"
#include "traces/story/struck_calls.h"
#include "properties/engine/trace/trace.h"

namespace story {
void Recorder::add_host(Host host) {
  hosts_[host.name] = static_cast<HostIndex>(story_.hosts.size());
  story_.hosts.push_back(std::move(host));
}

void Recorder::add_event(simnet::Time at, HostIndex host, std::string name, std::string fields) {
  story_.events.push_back(
      {traces::microseconds(at), host, std::move(name), std::move(fields), place()});
}

void Recorder::watch(simnet::World& world, const faults::Nemesis& nemesis) {
  nemesis_ = &nemesis;
  world_ = &world;
  world.set_tap(&wire_);
}

void Recorder::WireAndDisks::on_file(simnet::Time at, std::uint32_t host, std::string_view file) {
  recorder.losses_.note_change({traces::microseconds(at), recorder.place()}, host - 1, file);
}

void Recorder::WireAndDisks::on_power_loss(simnet::Time at, std::uint32_t host,
                                           const simnet::Disk& disk, bool over) {
  if (!over) {
    recorder.losses_.before_power_loss(disk);
    return;
  }
  recorder.losses_.after_power_loss({traces::microseconds(at), recorder.place()}, host - 1, disk,
                                    recorder.story_.spans);
}

Span span_of(const faults::Fault& fault, const std::vector<Host>& hosts) {
  faults::Json detail = faults::to_json(fault);
  detail.erase("at_ms");
  Span span{fault.at_ms * 1000, (fault.at_ms + fault.for_ms) * 1000, "fault",
            std::string(faults::to_string(fault.kind)), {}, traces::dumped(detail)};
  for (HostIndex i = 0; i < hosts.size(); ++i) {
    const auto has = [&](const auto& list) { return std::ranges::count(list, hosts[i].name) > 0; };
    if (has(fault.hosts) || has(fault.peers) || has(fault.bridges) ||
        std::ranges::count(fault.regions, hosts[i].region) > 0) {
      span.hosts.push_back(i);
    }
  }
  return span;
}

void Recorder::add_fault(simnet::Time time, const faults::Fault& fault, bool strikes) {
  const Time_us at = traces::microseconds(time);
  if (!strikes) {
    const auto found =
        std::ranges::find(under_way_, fault, &std::pair<faults::Fault, std::size_t>::first);
    if (found != under_way_.end()) {
      story_.spans[found->second].until_us = at;
      under_way_.erase(found);
    }
    return;
  }
  const bool lasts = faults::shape_of(fault.kind).lasts;
  if (lasts) {
    under_way_.emplace_back(fault, story_.spans.size());
  }
  Span& span = story_.spans.emplace_back(span_of(fault, story_.hosts));
  span.from_us = at;
  span.until_us = lasts ? kNever : at;
  span.place = place();
  span.number = nemesis_ == nullptr ? 0 : nemesis_->index_of(fault) + 1;
}

// Adds the times in which hosts had no process. Ignores that all processes stop at the end of the
// run.
void Recorder::add_down() {
  std::map<std::uint32_t, Time_us> since;
  for (const Wire::Process& process : wire_.processes()) {
    const HostIndex host = process.host - 1;
    if (!process.runs) {
      since[process.host] = process.at_us;
    } else if (since.contains(process.host)) {
      story_.spans.push_back(
          {since[process.host], process.at_us, "down", "no process", {host}, {}});
      since.erase(process.host);
    }
  }
  for (const auto& [host, from] : since) {
    if (from < story_.end_us) {
      story_.spans.push_back({from, story_.end_us, "down", "no process", {host - 1}, {}});
    }
  }
}

Story Recorder::finish(Recipe recipe, simnet::Time end) {
  story_.recipe = std::move(recipe);
  story_.end_us = traces::microseconds(end);
  wire_.take_into(story_);
  if (describe_) {
    describe_(story_);
  }
  add_down();
  for (Span& span : story_.spans) {
    span.until_us = span.until_us == kNever ? story_.end_us : span.until_us;
  }
  mark_struck_messages(story_);
  in_order(story_.spans, &Span::from_us);
  for (Violation& violation : story_.violations) {
    violation.at_end = violation.at_us >= story_.end_us;
  }
  in_order(story_.violations, &Violation::at_us);
  slice(story_);
  return std::move(story_);
}

}  // namespace story
