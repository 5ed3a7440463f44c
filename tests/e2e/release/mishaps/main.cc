// Volumes that do not mount and backups that are restored, while people buy:
// docs/lottery/testing.md.
//
// What must hold:
// - Ledgers that are all empty, and an empty bank, must refuse to run and say why. The lottery must
//   sell again when their folders are back, and after each restore.
// - The journal of the bank or provider is compared with what the players know, without the ledger:
//   each ticket has one charge, and every other charge is refunded. A player's payouts and balance
//   together equal the credits that have survived all restores, and nobody is paid out more than
//   was ever put on their balance.
// - A credit that staff saw confirmed survives, unless a restore goes back to a backup that began
//   before that. One that was given after the end of that backup is gone.
// - `drawproof audit` must find nothing.
//
// It runs clusters only, because a machine has one guest, and a backup of a single process is made
// on its machine. It empties a folder only after a sale, and never loses the bank's folder for
// good.
#include <algorithm>
#include <iostream>

#include "tests/e2e/release/mishaps/operators.h"
#include "tests/e2e/release/mishaps/statement.h"
#include "tests/e2e/release/server.h"
#include "traces/trial/program.h"

namespace mishaps {
namespace {

using namespace std::chrono_literals;

class BadDay final : public trial::Scene {
 public:
  // Every second seed has a payment provider.
  BadDay(trial::Run& run, const std::string& drawproof, const release::Installation& installation)
      : run_(run),
        cluster_(run, drawproof, installation, run.world().seed() % 2 == 0),
        players_(run, cluster_.has_provider()),
        operators_(run, cluster_, players_),
        judge_(run.add({.name = "judge", .client = true, .boots = false})) {}

  void act(const trial::Step& step) override { operators_.add(step); }

  void end() override {
    for (const auto step :
         {&BadDay::sell_again, &BadDay::come_to_rest, &BadDay::read_statement, &BadDay::audit}) {
      if (run_.violations().empty()) {
        (this->*step)();
      }
    }
  }

 private:
  void wait_for(simnet::Duration longest, const std::function<bool()>& holds) {
    simnet::World& world = run_.world();
    const simnet::Time end = world.now() + longest;
    while (!holds() && world.now() < end && run_.violations().empty()) {
      world.run_until(world.now() + 100ms);
    }
  }

  void require_within(simnet::Duration longest, const char* property,
                      const std::function<bool()>& holds) {
    wait_for(longest, holds);
    if (!holds() && run_.violations().empty()) {
      run_.violated(property, "it has not happened in time");
    }
  }

  void require_of_all(const char* property, simnet::Time Purse::* last) {
    const simnet::Time since = run_.world().now();
    require_within(2min, property, [&] {
      return std::ranges::all_of(players_.purses(),
                                 [&](const Purse& it) { return it.*last > since; });
    });
  }

  void sell_again() {
    require_within(15min, "operators get done", [this] { return operators_.are_done(); });
    require_of_all("it sells again", &Purse::bought_at);
  }

  // A provider may refuse a transfer, answer 500, and repeat that answer under its key. That payout
  // rightly stays under way for a day. Each one that has been made is found within this time.
  void let_payouts_end() {
    const auto have_ended = [this] {
      return std::ranges::all_of(players_.purses(),
                                 [](const Purse& it) { return it.leaving == 0; });
    };
    if (cluster_.has_provider()) {
      wait_for(2min, have_ended);
    } else {
      require_within(2min, "payouts end", have_ended);
    }
  }

  // Payments that are given up end when their pages expire, and are then refunded.
  void come_to_rest() {
    players_.stop_ordering();
    operators_.stop_staff();
    run_.world().run_until(run_.world().now() + 45s);
    require_of_all("players can read their accounts", &Purse::read_at);
    let_payouts_end();
    cluster_.terminate();
    require_within(20s, "servers end when they are asked to",
                   [this] { return cluster_.is_down(); });
  }

  void read_statement() {
    judge_statement(run_,
                    cluster_.has_provider()
                        ? cluster_.folder_of_provider().at("/provider/data/payments.db")
                        : cluster_.folder_of("bank", "").at("bank/bank.db"),
                    players_.purses(), operators_.staff_credits());
  }

  void audit() {
    release::Files files;
    Names machines = cluster_.ledgers();
    machines.insert(machines.end(), {"bank", "auditor"});
    for (const std::string& machine : machines) {
      files.merge(cluster_.folder_of(machine, "/provider/" + machine + "/"));
    }
    files.merge(cluster_.folder_of_provider());
    const release::Ended ended = release::run_on(
        judge_, release::command(cluster_.drawproof(), {"audit", "/provider"}, std::move(files)));
    if (ended.code != 0) {
      const std::size_t first = ended.printed.find("       at ");
      run_.violated(
          "the audit finds nothing",
          "judge says: " + ended.printed.substr(first == std::string::npos ? 0 : first + 7));
    }
  }

  trial::Run& run_;
  Cluster cluster_;
  Players players_;
  Operators operators_;
  simnet::Host& judge_;
};

template <class Choices>
Names any_of(const Choices& choices, simnet::Random& random) {
  return choices.at(static_cast<std::size_t>(random.between(0, std::ssize(choices) - 1)));
}

std::vector<trial::Step> bad_day(simnet::Random& random) {
  const std::vector<Names> volumes{kLedgers,
                                   kLedgers,
                                   {"ledger-1", "ledger-2", "ledger-3", "auditor"},
                                   {"ledger-1", "ledger-2", "ledger-3", "bank"},
                                   {"ledger-1", "ledger-3"},
                                   {"ledger-2"},
                                   {"bank"},
                                   {"auditor"}};
  const std::vector<Names> remains{{}, {}, {"auditor"}, {"ledger-1"}, {"ledger-1", "auditor"}};
  std::vector<trial::Step> steps{{random.between(4000, 20'000), "backup"},
                                 {random.between(4000, 59'000), "backup"}};
  for (std::int64_t count = random.between(1, 2); count > 0; --count) {
    faults::Json with{{"machines", any_of(volumes, random)}};
    with["for_s"] = random.between(1, 8);
    steps.push_back({random.between(4000, 59'000), "unmount", with});
  }
  for (std::int64_t count = random.between(1, 2); count > 0; --count) {
    faults::Json with{{"left", any_of(remains, random)}};
    with["is_oldest"] = random.ratio(1, 2);
    with["for_s"] = random.between(1, 8);
    steps.push_back({random.between(20'000, 59'000), "restore", with});
  }
  return steps;
}

}  // namespace
}  // namespace mishaps

int main(int count, char** arguments) try {
  const char* const chosen = std::getenv("DRAWPROOF");
  const std::string drawproof = chosen != nullptr ? chosen : DRAWPROOF_PROGRAM;
  const release::Installation installation({"", drawproof});
  return trial::run_program(count, arguments,
                            {.name = "mishaps",
                             .about = "Empties the folders of a cluster and restores its backups "
                                      "while people buy and withdraw",
                             .begin =
                                 [&](trial::Run& run) {
                                   return std::make_unique<mishaps::BadDay>(run, drawproof,
                                                                            installation);
                                 },
                             .steps = mishaps::bad_day,
                             .calm = std::chrono::seconds(5),
                             .sometimes = {{mishaps::kLedgersRefuse, 20},
                                           {mishaps::kRestored, 50},
                                           {mishaps::kPayoutLost, 10},
                                           {mishaps::kChargeLost, 20}}});
} catch (const std::runtime_error& error) {
  std::cerr << arguments[0] << ": " << error.what() << '\n';
  return 2;
}
