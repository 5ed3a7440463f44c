// S42: an edge leaves out the app servers that fail, for the stated times, and gives them their
// users back afterwards (docs/explanation/architecture.md). S22 says whom it must not ask; this
// property says what it must do.
//
// Oracle: the calls of the edge and their ends, and the true reading of its clock. Blind: audits;
// the order of servers that are equally good; calls of others than the edges.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "properties/evidence/property.h"
#include "system/traffic/events.h"

namespace properties {

class Rotation final : public Property {
 public:
  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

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
    int standing(Clock now) const;
    // Whether the user is still kept away after the server's return. Null: that is not known.
    std::optional<bool> is_warming_up(const std::string& user, Clock now) const;
  };
  struct Edge {
    std::map<std::string, Server> servers;
    std::string to_eject;  // by the next event; empty: none
  };

  void on_asked(simnet::Time at, Clock now, const traffic::ServerAsked& asked);
  void judge_choice(simnet::Time at, Clock now, const traffic::ServerAsked& asked);
  void on_answered(simnet::Time at, Clock now, const traffic::ServerAnswered& answered);
  void on_ejected(simnet::Time at, Clock now, const traffic::ServerEjected& ejected);
  void on_returned(simnet::Time at, const Outside& outside,
                   const traffic::ServerReturned& returned);
  void on_spares(Clock now, const lottery::SparesKnown& known);
  void expect_no_ejection_due(simnet::Time at, const std::string& name);

  std::map<std::string, Edge> edges_;
};

}  // namespace properties
