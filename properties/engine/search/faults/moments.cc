#include "properties/engine/search/faults/moments.h"

#include <algorithm>
#include <map>

#include "properties/engine/processes/interrupt.h"
#include "properties/engine/processes/workers.h"
#include "simnet/ppm.h"
#include "simnet/world.h"
#include "system/text/text.h"

namespace search {
namespace {

// Triggers count from the start of their millisecond (faults::Fault::at_message).
struct Occasion {
  enum Is : std::uint8_t { segment, datagram, task } is = task;
  std::int64_t at_ms = 0;
  std::string host;
  std::string peer = {};            // of a message
  std::int64_t number = 0;          // among the host's messages or tasks, from 1
  std::int64_t number_on_link = 0;  // of a message
  std::int64_t calls_before = 0;    // of the disk, before a task
  std::int64_t calls = 0;           // in it
  bool is_causal = false;
};

faults::Json listed(const Occasion& it) {
  return faults::Json::array({static_cast<int>(it.is), it.at_ms, it.host, it.peer, it.number,
                              it.number_on_link, it.calls_before, it.calls, it.is_causal});
}

Occasion occasion_in(const faults::Json& list) {
  return {static_cast<Occasion::Is>(list.at(0).get<int>()),
          list.at(1),
          list.at(2),
          list.at(3),
          list.at(4),
          list.at(5),
          list.at(6),
          list.at(7),
          list.at(8)};
}

// A task that sends, stores and reports nothing leaves the host as a crash would find it after the
// task before, so it is no occasion.
class Counter {
 public:
  Counter(simnet::World& world, const runs::FaultSpace& space) : world_(world), space_(space) {
    for (const auto& host : world.hosts()) {  // the run may begin after a start-up
      const simnet::Disk* const disk = host->used_disk();
      hosts_[host->id()].all_calls = disk == nullptr ? 0 : disk->stats().calls;
    }
    world.set_journal(&journal_);
    world.network().before_messages(
        [this](const simnet::Link& link, const simnet::Packet& packet) { count(link, packet); });
    world.after_tasks([this](const simnet::Host& host) { count(host); });
  }

  faults::Json occasions = faults::Json::array();

 private:
  struct OfHost {
    std::int64_t ms = -1;  // the next four are of this millisecond
    std::int64_t messages = 0;
    std::map<std::uint32_t, std::int64_t> messages_to;
    std::int64_t tasks = 0;
    std::int64_t calls = 0;
    std::uint64_t all_calls = 0;
    bool has_sent = false;      // in its present task
    bool is_concerned = false;  // by a message about users, since its last task that sent any
    bool has_sent_causal = false;
  };

  OfHost& of(std::uint32_t host) {
    OfHost& own = hosts_[host];
    const std::int64_t ms = traces::microseconds(world_.now()) / 1000;
    if (std::exchange(own.ms, ms) != ms) {
      own.messages = own.tasks = own.calls = 0;
      own.messages_to.clear();
    }
    return own;
  }

  void count(const simnet::Link& link, const simnet::Packet& packet) {
    OfHost& own = of(link.from);
    own.has_sent = true;
    if (link.from == link.to) {
      return;
    }
    const bool is_about_users =
        !space_.is_causal || (packet.bytes && space_.is_causal(packet.bytes->view()));
    const bool is_causal = is_about_users || own.is_concerned;
    own.has_sent_causal |= is_causal;
    of(link.to).is_concerned |= is_about_users;
    const bool is_datagram = packet.type == simnet::Packet::Type::datagram;
    occasions.push_back(listed({is_datagram ? Occasion::datagram : Occasion::segment, own.ms,
                                world_.host(link.from).name(), world_.host(link.to).name(),
                                ++own.messages, ++own.messages_to[link.to], 0, 0, is_causal}));
  }

  void count(const simnet::Host& host) {
    OfHost& own = of(host.id());
    const std::uint64_t all = host.used_disk() == nullptr ? 0 : host.used_disk()->stats().calls;
    const auto calls = static_cast<std::int64_t>(all - std::exchange(own.all_calls, all));
    ++own.tasks;
    if (own.has_sent || calls > 0 || journal_.events().back().kind == simnet::EventKind::emit) {
      const bool is_causal = !space_.is_causal || own.is_concerned || own.has_sent_causal;
      occasions.push_back(listed(
          {Occasion::task, own.ms, host.name(), "", own.tasks, 0, own.calls, calls, is_causal}));
    }
    own.calls += calls;
    own.is_concerned &= !own.has_sent;
    own.has_sent = own.has_sent_causal = false;
  }

  simnet::World& world_;
  const runs::FaultSpace& space_;
  simnet::Journal journal_;
  std::map<std::uint32_t, OfHost> hosts_;
};

class Disturber {
 public:
  Disturber(const runs::FaultSpace& space, const Proving& how, std::set<std::string> hosts)
      : space_(space), how_(how), hosts_(std::move(hosts)) {}

  void add_for_message(const Occasion& at) {
    using faults::Kind;
    const std::string message = fmt::format("message {} from {} to {} {}", at.number_on_link,
                                            at.host, at.peer, time_of(at));
    faults::Fault on_link = fault_at(at, Kind::degrade, 1);
    on_link.peers = {at.peer};
    on_link.at_message = at.number_on_link;
    faults::Fault lost = on_link;
    if (at.is == Occasion::datagram) {
      faults::Fault doubled = on_link;
      doubled.duplicate_ppm = lost.loss_ppm = simnet::kMillion;
      add("doubled messages", message + " is doubled", doubled);
    } else {  // TCP would send it again, and drops what comes twice
      lost.kind = Kind::reset;
      lost.for_ms = 0;
    }
    add("lost messages", message + " is lost", lost);
    on_link.extra_latency_ms = how_.lasts_ms;
    add("delayed messages", message + " is delayed", on_link);
    faults::Fault cut = fault_at(at, Kind::partition, how_.lasts_ms);
    std::ranges::remove_copy(hosts_, std::back_inserter(cut.peers), at.host);
    cut.at_message = at.number;
    add("partitions", at.host + " is cut off, beginning with " + message, cut);
  }

  void add_for_task(const Occasion& at, bool is_for_pairs) {
    using faults::Kind;
    for (std::int64_t call = is_for_pairs ? at.calls : 1; call > 0 && call <= at.calls; ++call) {
      faults::Fault cut = fault_at(at, Kind::power_cut, 1);
      cut.value = at.calls_before + call;
      add_power(fmt::format("the power of {} fails in its disk call {} {}", at.host, cut.value,
                            time_of(at)),
                cut, is_for_pairs);
    }
    const std::string task = fmt::format("after its task {} {}", at.number, time_of(at));
    faults::Fault stop = fault_at(at, Kind::crash, how_.lasts_ms);
    stop.after_task = at.number;
    const bool crashes = add("crashes", at.host + " crashes " + task, stop);
    if (!crashes || (at.calls > 0 && !is_for_pairs)) {
      stop.kind = Kind::power_loss;
      add_power(at.host + " loses power " + task, stop, is_for_pairs);
    }
  }

  std::vector<Disturbance> all;

 private:
  static std::string time_of(const Occasion& at) {
    return fmt::format("at {:.3f} s", traces::seconds(at.at_ms * 1000));
  }

  static faults::Fault fault_at(const Occasion& at, faults::Kind kind, std::int64_t for_ms) {
    faults::Fault fault;
    fault.kind = kind;
    fault.at_ms = at.at_ms;
    fault.for_ms = for_ms;
    fault.hosts = {at.host};
    return fault;
  }

  // The seed's choice of what survives is the same in all runs, so it is not enough.
  void add_power(const std::string& words, faults::Fault fault, bool is_for_pairs) {
    if (!is_for_pairs) {
      add("power cuts", words, fault);
    }
    fault.variant = faults::kLosesUnsynced;
    add("power cuts", words + ", and nothing unsynced is kept", fault);
  }

  bool add(const char* kind, std::string words, const faults::Fault& fault) {
    const bool is_allowed = !space_.allows || space_.allows(fault);
    if (is_allowed) {
      all.push_back({kind, std::move(words), fault});
    }
    return is_allowed;
  }

  const runs::FaultSpace& space_;
  const Proving& how_;
  const std::set<std::string> hosts_;
};

}  // namespace

std::optional<Census> take_census(const runs::System& system, const runs::FaultSpace& space,
                                  const traces::Trace& recipe, const Proving& how,
                                  bool is_for_pairs) {
  const auto count = [&] {
    std::optional<Counter> counter;
    traces::RunHow run{.heeds_interrupts = false};
    run.between = [&](const traces::LiveRun& live, simnet::Time) {
      if (!counter) {
        counter.emplace(live.world, space);
      }
    };
    const std::string trace = runs::run_of(system, recipe, run)();
    return counter.value().occasions.dump() + "\n" + trace;
  };
  const std::optional<std::string> text = runs::answer_to({.work = count}, terminal::interrupted);
  if (!text) {
    return std::nullopt;
  }
  const std::size_t end = text->find('\n');
  const std::int64_t until_ms =
      std::min(how.until_ms, (recipe.scenario.at("duration_s").get<std::int64_t>() * 1000) - 1);
  Disturber disturber(space, how, system.about.reader(recipe.scenario, "scenario").plan.hosts);
  for (const faults::Json& list : faults::Json::parse(text->substr(0, end))) {
    const Occasion at = occasion_in(list);
    if (at.at_ms >= how.from_ms && at.at_ms <= until_ms && (at.is_causal || !is_for_pairs)) {
      at.is == Occasion::task ? disturber.add_for_task(at, is_for_pairs)
                              : disturber.add_for_message(at);
    }
  }
  return Census{system.parse(text->substr(end + 1)), std::move(disturber.all)};
}

}  // namespace search
