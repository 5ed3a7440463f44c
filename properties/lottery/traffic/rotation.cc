// S42: an edge leaves out the app servers that fail, for the stated times, and gives them their
// users back afterwards (docs/lottery/load-balancing.md). S22 says whom it must not ask; this
// property says what it must do.
//
// Oracle: the calls of the edge and their ends, and the true reading of its clock. Blind: audits;
// the order of servers that are equally good; calls of others than the edges.
#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "properties/lottery/evidence/before_faults.h"
#include "properties/lottery/evidence/property.h"
#include "system/traffic/events.h"

namespace properties {
namespace {

constexpr std::int64_t kFailuresToEject = 5;
constexpr simnet::Duration kFirstEjection = std::chrono::seconds(30);
constexpr simnet::Duration kLongestEjection = std::chrono::minutes(5);
constexpr simnet::Duration kRestAfterFailure = std::chrono::seconds(1);
constexpr simnet::Duration kTwoHealthChecks = std::chrono::seconds(2);
constexpr simnet::Duration kRamp = std::chrono::seconds(10);

}  // namespace

class Rotation final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    if (evidence.is_audit()) {
      return;
    }
    const Outside& outside = *evidence.outside;
    if (const auto* known = event.as<traffic::ServersKnown>()) {
      Edge& edge = edges_[known->caller] = {};
      for (std::size_t i = 0; i < known->servers.size(); ++i) {
        Server& server = edge.servers[known->servers[i]];
        server.tier = known->tiers[i];
        server.is_spare = std::ranges::count(known->spares, known->servers[i]) != 0;
        server.is_in_use = !server.is_spare;
      }
    } else if (const auto* asked = event.as<traffic::ServerAsked>()) {
      on_asked(at, outside.clock_of(asked->caller), *asked);
    } else if (const auto* answered = event.as<traffic::ServerAnswered>()) {
      on_answered(at, outside.clock_of(answered->caller), *answered);
    } else if (const auto* ejected = event.as<traffic::ServerEjected>()) {
      on_ejected(at, outside.clock_of(ejected->caller), *ejected);
    } else if (const auto* returned = event.as<traffic::ServerReturned>()) {
      on_returned(at, outside, *returned);
    } else if (const auto* spares = event.as<lottery::SparesKnown>()) {
      on_spares(outside.clock_of(spares->edge), *spares);
    }
  }

 private:
  using Clock = simnet::Duration;  // of the edge
  struct Server {
    std::int64_t tier = 0;
    std::int64_t calls = 0;     // under way
    std::int64_t failures = 0;  // in a row
    std::int64_t ejections = 0;
    bool is_spare = false;
    bool is_in_use = true;
    std::optional<Clock> down_since;
    std::optional<Clock> returned_at;
    Clock resting_until{};
    Clock ejected_until{};
    std::map<std::string, std::int64_t> places;  // of users: ServerAsked::place

    // The lower, the sooner it is asked.
    int standing(Clock now) const {
      return (down_since || resting_until > now ? 2 : 0) + (ejected_until > now ? 1 : 0);
    }
    // Whether the user is still kept away after the server's return. Null: that is not known.
    std::optional<bool> is_warming_up(const std::string& user, Clock now) const {
      if (!returned_at || now - *returned_at >= kRamp) {
        return false;
      }
      const auto place = places.find(user);
      if (place == places.end()) {
        return std::nullopt;
      }
      return place->second >= 100 + 900 * (now - *returned_at) / kRamp;
    }
  };
  struct Edge {
    std::map<std::string, Server> servers;
    std::string to_eject;  // by the next event; empty: none
  };

  void on_asked(simnet::Time at, Clock now, const traffic::ServerAsked& asked) {
    expect_no_ejection_due(at, asked.caller);
    Server& server = edges_[asked.caller].servers[asked.server];
    server.places[asked.key] = asked.place;
    if (asked.choice == 1) {
      judge_choice(at, now, asked);
    }
    ++server.calls;
  }

  void judge_choice(simnet::Time at, Clock now, const traffic::ServerAsked& asked) {
    std::map<std::string, Server>& servers = edges_[asked.caller].servers;
    const Server& chosen = servers[asked.server];
    const Server& own = servers[asked.own];
    const bool is_warming_up = chosen.is_warming_up(asked.key, now).value_or(false);
    for (const auto& [name, other] : servers) {
      const bool is_as_good = other.standing(now) == chosen.standing(now) &&
                              other.tier <= chosen.tier &&
                              other.is_warming_up(asked.key, now) == false;
      const bool is_better =
          other.standing(now) < chosen.standing(now) || (is_as_good && is_warming_up);
      expect(!other.is_in_use || !is_better, at,
             "{} asks {}, which has just failed or returned, and {} has not", asked.caller,
             asked.server, name);
    }
    if (asked.own != asked.server && own.standing(now) == chosen.standing(now) &&
        own.is_warming_up(asked.key, now) == false) {
      expect(own.calls > 2 * chosen.calls + (own.tier == chosen.tier ? 4 : 12), at,
             "{} keeps {} away from {}, which has {} calls to answer, and asks {}, which has {}",
             asked.caller, asked.key, asked.own, own.calls, asked.server, chosen.calls);
    }
  }

  void on_answered(simnet::Time at, Clock now, const traffic::ServerAnswered& answered) {
    expect_no_ejection_due(at, answered.caller);
    Edge& edge = edges_[answered.caller];
    Server& server = edge.servers[answered.server];
    --server.calls;
    if (answered.answered != 0) {
      server.failures = 0;
      return;
    }
    server.resting_until = now + kRestAfterFailure;
    if (answered.reached == 0) {
      server.down_since = server.down_since.value_or(now);
    }
    const auto all = std::ssize(edge.servers);
    const auto out = std::ranges::count_if(
        edge.servers, [&](const auto& each) { return each.second.ejected_until > now; });
    const bool has_room = out < std::max<std::int64_t>(1, all / 10) && 2 * (out + 1) <= all;
    if (++server.failures >= kFailuresToEject && server.ejected_until <= now && has_room) {
      edge.to_eject = answered.server;
    }
  }

  void on_ejected(simnet::Time at, Clock now, const traffic::ServerEjected& ejected) {
    Edge& edge = edges_[ejected.caller];
    Server& server = edge.servers[ejected.server];
    const simnet::Duration right = std::min(kLongestEjection, ++server.ejections * kFirstEjection);
    const simnet::Duration out = std::chrono::milliseconds(ejected.for_ms);
    expect(std::exchange(edge.to_eject, {}) == ejected.server && out == right, at, [&] {
      return fmt::format(
          "{} leaves out {} for {} after {} failures in a row, as ejection number {}",
          ejected.caller, ejected.server, in_ms(out), server.failures, server.ejections);
    });
    server.failures = 0;
    server.ejected_until = now + right;
  }

  // A wait ends early by a clock that begins to run slow meanwhile (simnet/clock.h).
  void on_returned(simnet::Time at, const Outside& outside,
                   const traffic::ServerReturned& returned) {
    const Clock now = outside.clock_of(returned.caller);
    const Clock least = kTwoHealthChecks / (outside.has_struck(faults::Kind::clock_drift) ? 2 : 1);
    Server& server = edges_[returned.caller].servers[returned.server];
    expect(server.down_since && now - *server.down_since >= least, at,
           "{} takes {} back without two health checks since it was down", returned.caller,
           returned.server);
    server.down_since.reset();
    server.resting_until = {};
    server.returned_at = now;
  }

  void on_spares(Clock now, const lottery::SparesKnown& known) {
    for (auto& [name, server] : edges_[known.edge].servers) {
      const bool is_wanted = std::ranges::count(known.servers, name) != 0;
      if (server.is_spare && !std::exchange(server.is_in_use, is_wanted) && is_wanted) {
        server.down_since = server.down_since.value_or(now);
      }
    }
  }

  void expect_no_ejection_due(simnet::Time at, const std::string& name) {
    const std::string server = std::exchange(edges_[name].to_eject, {});
    expect(server.empty(), at, "{} does not leave out {}, which has failed five times", name,
           server);
  }

  std::map<std::string, Edge> edges_;
};

template Checker make_property<Rotation>(const SharedEvidence&);

}  // namespace properties
