#include "traces/trial/run.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "properties/engine/runs/quota_names.h"
#include "system/text/plain_text.h"
#include "system/text/json_text.h"
#include "system/text/text.h"

namespace trial {

bool Machine::takes(faults::Kind kind) const {
  return (!kinds || std::ranges::count(*kinds, kind) != 0) &&
         (faults::shape_of(kind).family == faults::Family::network || (boots && !spared));
}

void Run::expects(const std::string& situation) { situations_[fuzz::probe_for_quota(situation)] = 1; }

simnet::Host& Run::add(Machine machine) {
  simnet::Host& host = world_.add_host({machine.name, machine.region});
  host.set_program(machine.program);
  const std::string name = machine.name;
  machines_.emplace(name, std::move(machine));
  return host;
}

void Run::tell(const simnet::Host& host, std::string what) {
  world_.note(host.id(), simnet::EventKind::emit, simnet::hash_bytes(what));
  if (observer_) {
    observer_({world_.now(), host.id(), std::move(what)});
  }
}

void Run::tell_printed(const simnet::Host& host, std::string_view line) {
  std::string shown = cleaned(line);
  std::string what = "prints \"" + shown + "\"";
  world_.note(host.id(), simnet::EventKind::emit, simnet::hash_bytes(what));
  if (observer_) {
    observer_({world_.now(), host.id(), std::move(what), {}, std::move(shown)});
  }
}

void Run::happened(const simnet::Host& host, std::string name, const faults::Json& fields) {
  const faults::Json object = fields.is_object() ? fields : faults::Json::object();
  world_.note(host.id(), simnet::EventKind::emit, simnet::hash_bytes(name + traces::dumped(object)));
  if (observer_) {
    observer_({world_.now(), host.id(), std::move(name), object});
  }
}

void Run::violated(std::string property, std::string what, std::vector<std::string> names) {
  violations_.push_back({world_.now(), std::move(property), std::move(what), std::move(names)});
  if (violated_) {
    violated_(world_.now());
  }
}

void Run::violated_with_signature(std::string property, std::string what, std::string signature) {
  violated(std::move(property), std::move(what));
  violations_.back().signature = std::move(signature);
}

// Before, because a secret may have control characters; after, because a colour may divide it.
std::string Run::cleaned(std::string_view text) const {
  return redactor_.redacted(traces::plain_text(redactor_.redacted(text)));
}

void Run::met_gap(const simnet::Host& host, const std::string& gap) {
  gaps_.push_back({world_.now(), host.name(), cleaned(gap)});
  tell(host, "meets a gap of the simulation: " + gaps_.back().what);
}

std::string Run::gaps_of(const std::string& host, simnet::Time from, simnet::Time until) const {
  constexpr std::size_t kNamed = 3;
  std::vector<std::string> latest;
  for (const Gap& gap : gaps_ | std::views::reverse) {
    if (gap.host == host && gap.at >= from && gap.at <= until && latest.size() < kNamed &&
        std::ranges::count(latest, gap.what) == 0) {
      latest.push_back(gap.what);
    }
  }
  return latest.empty() ? ""
                        : fmt::format("; a gap of the simulation may be the cause: for {}, {}", host,
                                      fmt::join(latest, ", "));
}

void Run::announce(const std::string& step) const {
  if (announced_) {
    announced_(step);
  }
}

void Run::reached(const std::string& situation) {
  ++situations_[situation];
  if (reached_) {
    reached_(situation);
  }
}

void Run::in_state(std::initializer_list<std::int64_t> state) {
  if (!on_state_) {
    return;
  }
  std::uint64_t hash = 0;
  for (const std::int64_t part : state) {
    hash = simnet::StreamKey(hash).at(static_cast<std::uint64_t>(part));
  }
  on_state_(hash);
}

void Run::leads(const simnet::Host& host) {
  if (leads_) {
    leads_(host.name());
  }
}

}  // namespace trial
