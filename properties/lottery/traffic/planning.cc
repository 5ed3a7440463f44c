// L15: until a fault strikes, one planner keeps the lock and plans every few seconds, with few
// entries of the log. It knows how many requests come and expects no rush where none follows. What
// it decides reaches the edges and the provider. A spare server that has started is used, and one
// is stopped only when no edge uses it.
//
// Oracle: the locks and plans of the reference, the requests that reach the edges, and the starts
// and ends of app servers. Blind: a forecast that is too low, which L7 judges.
#include <algorithm>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "properties/lottery/evidence/before_faults.h"
#include "system/lottery/protocol/duty_events.h"
#include "system/replica/events.h"
#include "system/traffic/events.h"

namespace properties {
namespace {

constexpr auto kToPlan = std::chrono::seconds(13);  // also when staff take the lock away
constexpr auto kToTell = std::chrono::seconds(13);
constexpr auto kToEnact = std::chrono::seconds(20);
constexpr auto kToUse = std::chrono::seconds(6);
constexpr auto kBetweenRenewals = std::chrono::seconds(2);
constexpr auto kRace = std::chrono::seconds(2);  // of two planners for a free lock
constexpr auto kOutOfService = std::chrono::seconds(20);
constexpr auto kForecastReaches = std::chrono::seconds(25);
constexpr std::int64_t kRoundsToKnow = 3;
constexpr std::string_view kPlannersLock = "capacity";
const char* const kPlan = "make the next plan";
const char* const kEnact = "have the provider carry out the plan";

std::string to_tell(const std::string& edge) { return "tell " + edge + " the plan"; }
std::string to_use(const std::string& edge, const std::string& spare) {
  return "make " + edge + " use " + spare + ", which has started";
}
std::int64_t count_between(const std::vector<simnet::Time>& times, simnet::Time from,
                           simnet::Time until) {
  return std::ranges::lower_bound(times, until) - std::ranges::lower_bound(times, from);
}

}  // namespace

class Planning final : public BeforeFaults {
 private:
  struct Forecast {
    simnet::Time at;
    std::int64_t expected = 0;  // requests per second
  };

  void judge(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    if (event.as<lottery::RequestPassedOn>() != nullptr ||
        event.as<traffic::RequestRefused>() != nullptr) {
      requests_.push_back(at);
    } else if (event.as<lottery::UserQueued>() != nullptr) {
      held_back_.push_back(at);
    } else if (const auto* edge = event.as<traffic::ServersKnown>()) {
      spares_[edge->caller];
      owe(kPlan, at, kToPlan);
    } else if (const auto* planned = event.as<lottery::FleetPlanned>()) {
      on_planned(at, *planned);
      if (!evidence.outside->setup().lacks_users) {
        forecasts_.push_back({at, planned->expected});
        judge_forecasts(at);
      }
    } else if (const auto* entries = event.as<replica::LogAppended>()) {
      old_news_until_ = entries->configurations.empty() ? old_news_until_ : at + kOutOfService;
    } else if (const auto* known = event.as<lottery::SparesKnown>()) {
      spares_[known->edge] = known->servers;
      if (known->servers.size() == wanted_) {
        done(to_tell(known->edge));
      }
    } else if (const auto* applied = event.as<lottery::FleetApplied>()) {
      running_ = applied->servers.size();
      if (running_ == wanted_) {
        done(kEnact);
      }
    } else if (const auto* started = event.as<lottery::AppStarted>()) {
      for (const auto& [name, spares] : spares_) {
        if (std::ranges::count(spares, started->server) != 0) {
          owe(to_use(name, started->server), at, kToUse);
        }
      }
    } else if (const auto* returned = event.as<traffic::ServerReturned>()) {
      done(to_use(returned->caller, returned->server));
    } else if (const auto* ended = event.as<lottery::ServerEnded>()) {
      for (const auto& [name, spares] : spares_) {
        expect(std::ranges::count(spares, ended->server) == 0, at,
               "{} is stopped while {} still sends users to it", ended->server, name);
      }
    }
    for (const Folded& folded : evidence.reference.folded()) {
      for (std::size_t i = 0; i < folded.entry.commands.size(); ++i) {
        on_command(at, folded.entry.commands[i], folded.replies[i]);
      }
    }
  }

  void on_command(simnet::Time at, const lottery::Command& command, const lottery::Reply& reply) {
    const bool is_accepted = reply.status == 200;
    if (const auto* acquire = std::get_if<lottery::AcquireLock>(&command)) {
      if (acquire->resource == kPlannersLock) {
        expect(
            !granted_at_ || (!is_accepted && (at - *granted_at_ < kRace || at < old_news_until_)),
            at, "{} asks for the planners' lock, which nobody has released", acquire->owner);
        granted_at_ = granted_at_.value_or(at);
        rounds_ = is_accepted ? 0 : rounds_;
      }
    } else if (const auto* release = std::get_if<lottery::ReleaseLock>(&command)) {
      if (release->resource == kPlannersLock && is_accepted) {
        granted_at_.reset();
      }
    } else if (std::holds_alternative<lottery::PutPlan>(command) && !is_accepted) {
      drop_the_plan();  // staff have taken the lock away, and the next planner may plan otherwise
    } else if (const auto* renew = std::get_if<lottery::RenewLock>(&command)) {
      if (is_accepted) {
        expect(has_changed_ || rounds_ < kRoundsToKnow || at - renewed_at_ >= kBetweenRenewals, at,
               [&] {
                 return renew->owner + " writes to the ledger again after " +
                        in_ms(at - renewed_at_) + ", and its plan is the same";
               });
        renewed_at_ = at;
        has_changed_ = false;
      }
    }
  }

  void on_planned(simnet::Time at, const lottery::FleetPlanned& planned) {
    done(kPlan);
    owe(kPlan, at, kToPlan);
    rounds_ = planned.planner == planner_ ? rounds_ + 1 : 1;
    expect(!planners_.insert(planned.planner).second || planned.complete == 0, at,
           "{} claims to know the load after one count", planned.planner);
    if (rounds_ >= kRoundsToKnow && granted_at_) {
      judge_measurement(at, planned);
    }
    planner_ = planned.planner;
    planned_at_ = at;
    if (planned.servers == planned.before) {
      return;
    }
    has_changed_ = true;
    wanted_ = static_cast<std::size_t>(planned.servers - planned.floor);
    drop_the_plan();
    if (wanted_ != running_) {
      owe(kEnact, at, kToEnact);
    }
    for (const auto& [edge, spares] : spares_) {
      owe(to_tell(edge), at, kToTell);
    }
  }

  // The edges were asked a moment before each of the two plans, and each rate is rounded up.
  void judge_measurement(simnet::Time at, const lottery::FleetPlanned& planned) {
    constexpr auto kMoment = std::chrono::milliseconds(250);
    constexpr simnet::Duration kSecond = std::chrono::seconds(1);
    const simnet::Duration round = at - planned_at_;
    const std::int64_t least =
        count_between(requests_, planned_at_, at - kMoment) * kSecond / (round + kMoment);
    const std::int64_t most = count_between(requests_, planned_at_ - kMoment, at) * kSecond /
                                  std::max<simnet::Duration>(round - kMoment, kMoment) +
                              std::ssize(spares_);
    expect(planned.complete == 1 && planned.measured >= least && planned.measured <= most, at, [&] {
      return fmt::format("{} has measured {} requests per second{}, and there were {} to {}",
                         planned.planner, planned.measured,
                         planned.complete == 1 ? "" : " at some of the edges", least, most);
    });
  }

  // The planner adds up to a half to its forecast, which includes what a waiting room holds back.
  void judge_forecasts(simnet::Time at) {
    constexpr std::int64_t kAverage_s = 5;
    constexpr auto kAverage = std::chrono::seconds(kAverage_s);
    for (; at - forecasts_.front().at > kForecastReaches; forecasts_.pop_front()) {
      const Forecast& forecast = forecasts_.front();
      std::int64_t peak = 0;
      for (simnet::Time from = forecast.at - kAverage; from < at; from += std::chrono::seconds(1)) {
        const std::int64_t wishes = count_between(requests_, from, from + kAverage) +
                                    count_between(held_back_, from, from + kAverage);
        peak = std::max(peak, wishes / kAverage_s);
      }
      expect(forecast.expected <= 4 * peak + 10, at,
             "a planner has expected {} requests per second, and at most {} have come",
             forecast.expected, peak);
    }
  }

  // Nobody need carry out the last plan any more.
  void drop_the_plan() {
    done(kEnact);
    for (const auto& [edge, spares] : spares_) {
      done(to_tell(edge));
    }
  }

  std::map<std::string, std::vector<std::string>> spares_;  // that each edge may use
  std::vector<simnet::Time> requests_;
  std::vector<simnet::Time> held_back_;  // requests, by the waiting room
  std::deque<Forecast> forecasts_;       // whose time has not come
  std::set<std::string> planners_;       // that have planned so far
  std::string planner_;                  // the last of them
  simnet::Time planned_at_;
  std::int64_t rounds_ = 0;                 // of this planner
  std::size_t wanted_ = 0;                  // spares
  std::size_t running_ = 0;                 // spares, as the provider was told
  bool has_changed_ = false;                // the plan, since the lock was last renewed
  std::optional<simnet::Time> granted_at_;  // null: the lock is free
  simnet::Time renewed_at_;
  // Until then a replica that staff have taken out may show a planner a lease that has ended.
  simnet::Time old_news_until_;
};

template Checker make_property<Planning>(const SharedEvidence&);

}  // namespace properties
