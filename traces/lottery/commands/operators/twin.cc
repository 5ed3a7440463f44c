#include "traces/lottery/commands/operators/twin.h"

#include "traces/lottery/play.h"
#include "system/text/text.h"

namespace cli {
namespace {

class Listener : public properties::Watcher {
 public:
  void on_event(simnet::Time, const std::string&, const env::EventRef& event) override {
    if (const auto* reply = event.as<lottery::ClientReplied>()) {
      answers.add(*reply);
    }
  }
  void on_fault(simnet::Time, const faults::Fault&, bool) override {}
  void on_answer(const std::string& target, const rpc::HttpResponse* answer,
                 env::Duration took) override {
    answers.add(target, answer, took);
  }

  Answers answers;
};

properties::Scenario sold_for_real(const std::string& name) {
  properties::Scenario scenario = properties::load_scenario(name);
  if (scenario.game.kind != lottery::kNumbered) {
    throw faults::InputError("--scenario " + name +
                             ": `serve` sells tickets with a number of six digits; expected a "
                             "scenario whose game is \"numbered\", such as website");
  }
  return scenario;
}

const std::vector<std::string>& heard_by(const Answers& answers, const std::string& user) {
  static const std::vector<std::string> nothing;
  const auto found = answers.heard().find(user);
  return found == answers.heard().end() ? nothing : found->second;
}

void print_times(const Answers& simulated, const Answers& real) {
  traces::say("                simulated                         real\n");
  traces::say("               number      p50           p99     number      p50           p99\n");
  for (const auto& [kind, took] : simulated.took()) {
    const auto found = real.took().find(kind);
    const Answers::Times there = found == real.took().end() ? Answers::Times() : found->second;
    traces::say("{:12} {:8} {:5.0f} ms {:10.0f} ms   {:8} {:5.0f} ms {:10.0f} ms\n", kind,
                took.size(), within_ms(took, 50), within_ms(took, 99), there.size(),
                within_ms(there, 50), within_ms(there, 99));
  }
}

// The draw needs a moment to go on sale, in both worlds.
properties::Workload after_the_opening(properties::Workload workload) {
  constexpr std::int64_t kOpening_ms = 2000;
  for (properties::User& user : workload.users) {
    user.arrives_ms += kOpening_ms;
  }
  return workload;
}

// Nobody changes a price while people buy: the staff are simulated, and `serve` has none.
faults::Plan without_staff(const properties::Scenario& scenario) {
  faults::Fault absent;
  absent.kind = faults::Kind::pause;
  absent.for_ms = scenario.duration_s * 1000;
  absent.hosts = {"backoffice"};
  faults::Plan plan;
  plan.faults.push_back(std::move(absent));
  return plan;
}

}  // namespace

Twin::Twin(const std::string& scenario, std::uint64_t seed)
    : scenario_(sold_for_real(scenario)),
      seed_(seed),
      workload_(after_the_opening(properties::draw_workload(scenario_, seed))) {}

Answers Twin::simulate() const {
  Listener listener;
  play({scenario_, seed_, without_staff(scenario_), workload_},
       {.before = [&](properties::Universe& universe) { universe.watch(listener); }});
  return std::move(listener.answers);
}

std::size_t Twin::compare(const Answers& real, const std::vector<std::string>& users) const {
  const Answers simulated = simulate();
  traces::say("\nThe same users in a simulated universe (scenario {}, seed {}, no faults)\n",
              scenario_.name, seed_);
  print_times(simulated, real);
  std::size_t others = 0;
  std::size_t outcomes = 0;
  for (std::size_t i = 0; i < users.size(); ++i) {
    const std::string& name = workload_.users[i].name;
    const std::vector<std::string>& here = heard_by(simulated, name);
    const std::vector<std::string>& there = heard_by(real, users[i]);
    outcomes += here.size();
    if (here != there) {
      ++others;
      traces::say("\n{} heard something else\n  simulated {}\n  real      {}\n", name,
                  fmt::join(here, ", "), fmt::join(there, ", "));
    }
  }
  traces::say("\nThe same heard  {} of {} users, who heard the outcome of {} operations\n",
              users.size() - others, users.size(), outcomes);
  return others;
}

}  // namespace cli
