#include "tests/e2e/release/mishaps/operators.h"

#include <algorithm>
#include <regex>

#include "simnet/env/sim_env.h"
#include "system/env/async.h"
#include "system/lottery/protocol/money.h"
#include "tests/e2e/release/server.h"
#include "traces/trial/guest.h"

namespace mishaps {
namespace {

using namespace std::chrono_literals;

// Long enough to outlast all faults.
constexpr env::Duration kPatience = 150s;

Names signed_by_staff(Names words) {
  words.insert(words.end(), {"--by", "sue", "--reason", "a test"});
  return words;
}

bool mentions(const release::Ended& ended, const char* pattern) {
  return std::regex_search(ended.printed, std::regex(pattern));
}

// For each payout that `drawproof payments` lists, the command that books it to its player.
std::vector<Names> settlements_for(const std::string& list) {
  const std::regex payout(R"(  (\S+): payout (\S+ )?of (\d+)\.(\d\d),)");
  std::vector<Names> commands;
  for (auto it = std::sregex_iterator(list.begin(), list.end(), payout);
       it != std::sregex_iterator(); ++it) {
    commands.push_back(
        signed_by_staff({"payments", "settle", it->str(1), "--customer",
                         player_name(payee_of(std::stoll(it->str(3) + it->str(4))))}));
  }
  return commands;
}

}  // namespace

Operators::Operators(trial::Run& run, Cluster& cluster, Players& players)
    : run_(run),
      cluster_(cluster),
      players_(players),
      terminal_(&run.add({.name = release::kOperators, .client = true, .boots = false})),
      staff_terminal_(&run.add({.name = "staff", .client = true, .boots = false})) {
  const auto program = [this](simnet::Host& host) {
    auto env = std::make_shared<sim_env::SimEnv>(host, [](simnet::Host&, const env::EventRef&) {});
    env::spawn(*env, operate(env.get()));
    env::spawn(*env, be_generous(env.get()));
    return env;
  };
  run.add({.name = "runbook", .program = program, .client = true, .spared = true});
}

env::awaitable<release::Ended> Operators::run_on(env::Env* env, simnet::Host* host,
                                                 guests::Program program) {
  const auto ended = std::make_shared<release::Ended>();
  program.on_output = [ended](simnet::Host&, std::string_view text) { ended->printed += text; };
  program.on_exit = [ended](simnet::Host&, int code) { ended->code = code; };
  host->stop(simnet::StopKind::exit);
  host->set_program(trial::guest(run_, std::move(program)));
  host->boot();
  for (const env::Instant until = env->now() + 40s; !ended->code && env->now() < until;) {
    co_await env::sleep_for(*env, 100ms);
  }
  host->stop(simnet::StopKind::exit);
  host->set_program([](simnet::Host&) { return std::make_shared<int>(); });  // if it is booted
  co_return *ended;
}

env::awaitable<void> Operators::operate(env::Env* env) {
  for (;; waiting_.pop_front()) {
    while (waiting_.empty()) {
      co_await env::sleep_for(*env, 100ms);
    }
    const trial::Step step = waiting_.front();
    if (step.what == "unmount") {
      co_await unmount(env, step);
    } else if (step.what == "restore" && !backups_.empty()) {
      co_await restore(env, step);
    } else {
      co_await back_up(env);
    }
  }
}

// A backup has all that was confirmed before it began, and nothing that was attempted after its
// end.
env::awaitable<void> Operators::back_up(env::Env* env) {
  for (int tries = 0; tries < 3; ++tries) {
    const std::string folder = "/lottery/backup-" + std::to_string(++folders_);
    guests::Program backup = cluster_.command({"backup", folder});
    StaffCredits credits = credits_;
    const release::Ended ended = co_await run_on(env, terminal_, std::move(backup));
    if (ended.code == 0) {
      credits.attempted = credits_.attempted;
      backups_.push_back({folder, std::move(credits)});
      co_return;
    }
    co_await env::sleep_for(*env, 2s);
  }
}

// One ledger of three, or the auditor, gets everything from the others and keeps its new folder.
env::awaitable<void> Operators::unmount(env::Env* env, trial::Step step) {
  Names machines = step.with.at("machines");
  std::erase_if(machines, [this](const std::string& name) {
    return name.starts_with("ledger-") && std::ranges::count(cluster_.ledgers(), name) == 0;
  });
  const auto has = [&machines](const std::string& name) {
    return std::ranges::count(machines, name) != 0;
  };
  const bool are_all_ledgers = std::ranges::all_of(cluster_.ledgers(), has);
  // Somebody must be left who knows of a sale.
  const auto is_known = [&] {
    return has("bank")
               ? cluster_.folder_of("auditor", "")["auditor/journal.db"].find("confirmed") !=
                     std::string::npos
               : std::ranges::any_of(players_.purses(),
                                     [](const Purse& it) { return !it.tickets.empty(); });
  };
  const env::Instant until = env->now() + kPatience;
  while (env->now() < until && !is_known()) {
    co_await env::sleep_for(*env, 500ms);
  }
  for (const std::string& machine : machines) {
    cluster_.unmount(machine);
  }
  co_await env::sleep_for(*env, std::chrono::seconds(step.with.value("for_s", 0)));
  if (are_all_ledgers || (has("bank") && !cluster_.has_provider())) {
    const auto refuses = [&](const std::string& name) {
      return cluster_.has_said(
          name, are_all_ledgers ? "has records of this lottery" : "its folder is empty or old");
    };
    while (env->now() < until && std::ranges::none_of(machines, refuses)) {
      co_await env::sleep_for(*env, 500ms);
    }
    if (std::ranges::none_of(machines, refuses)) {
      run_.violated("a server with an empty folder says why it does not run",
                    machines.front() + " says nothing of it");
    }
    run_.reached(are_all_ledgers ? kLedgersRefuse : kBankRefuses);
  }
  if (machines.size() > 1 || are_all_ledgers || has("bank")) {
    for (const std::string& machine : machines) {
      cluster_.mount_again(machine);
    }
  }
}

env::awaitable<void> Operators::restore(env::Env* env, trial::Step step) {
  cluster_.stop_all();
  const std::string lost = "/lottery/lost-" + std::to_string(++folders_) + "/";
  const std::string data = "/lottery/restored-" + std::to_string(folders_) + "/";
  release::Files left = cluster_.folder_of("bank", lost + "bank/");
  for (const std::string machine : step.with.at("left")) {
    left.merge(cluster_.folder_of(machine, lost + machine + "/"));
  }
  release::Ended ended;
  Backup backup;
  // An earlier restore may have given up the time of the latest backups.
  for (bool is_refused = true; is_refused && !backups_.empty();) {
    backup = step.with.value("is_oldest", false) ? backups_.front() : backups_.back();
    guests::Program restoring = release::command(
        cluster_.drawproof(),
        {"restore", backup.folder, "--data", data, "--bank", lost + "bank", "--remains", lost},
        left);
    ended = co_await run_on(env, terminal_, std::move(restoring));
    is_refused = mentions(ended, "was restored from an earlier backup");
    if (is_refused) {
      run_.reached(kBackupRefused);
      std::erase_if(backups_, [&](const Backup& it) { return it.folder == backup.folder; });
    }
  }
  if (ended.code != 0) {
    run_.violated("a backup can be restored", "operators read: " + ended.printed);
    co_return;
  }
  for (const auto& [situation, pattern] :
       {std::pair(kPayoutLost, "debited from the restored|payments settle"),
        {kChargeLost, "ticket is lost"}}) {
    if (mentions(ended, pattern)) {
      run_.reached(situation);
    }
  }
  release::Files restored;
  for (const auto& [path, content] : release::files_of(*terminal_, data)) {
    restored[path.substr(data.size())] = content;
  }
  cluster_.go_on_from(restored);
  go_back_to(std::move(backup.credits));
  co_await env::sleep_for(*env, std::chrono::seconds(step.with.value("for_s", 0)));
  co_await confirm(env);
}

// A command that is under way may reach the lost lottery, the restored one, or both. So its success
// confirms nothing.
void Operators::go_back_to(StaffCredits credits) {
  credits_ = std::move(credits);
  if (being_given_) {
    credits_.attempted.insert(*being_given_);
  }
  is_given_across_a_restore_ = being_given_.has_value();
}

env::awaitable<void> Operators::confirm(env::Env* env) {
  release::Ended ended;
  for (const env::Instant until = env->now() + kPatience; env->now() < until;) {
    guests::Program confirming = cluster_.command(signed_by_staff({"payments", "confirm-restore"}));
    ended = co_await run_on(env, terminal_, std::move(confirming));
    for (const auto& [situation, pattern] : {std::pair(kPayoutLost, "[1-9] payouts? taken"),
                                             {kChargeLost, "[1-9] charges? refunded"}}) {
      if (mentions(ended, pattern)) {
        run_.reached(situation);
      }
    }
    if (ended.code == 0) {
      run_.reached(kRestored);
      co_return;
    }
    guests::Program listing = cluster_.command({"payments"});
    const release::Ended list = co_await run_on(env, terminal_, std::move(listing));
    for (const Names& words : settlements_for(list.printed)) {
      guests::Program settling = cluster_.command(words);
      co_await run_on(env, terminal_, std::move(settling));
    }
    co_await env::sleep_for(*env, 1s);
  }
  run_.violated("a restore can be confirmed", "operators read: " + ended.printed);
}

env::awaitable<void> Operators::be_generous(env::Env* env) {
  for (int number = 1; staff_work_; ++number) {
    const auto player = static_cast<std::int64_t>(env->random("staff.player") % kPlayers);
    const Purse& purse = players_.purses().at(static_cast<std::size_t>(player));
    if (!purse.tickets.empty() && env->random("staff.refunds") % 2 == 0) {
      const auto which =
          static_cast<std::ptrdiff_t>(env->random("staff.ticket") % purse.tickets.size());
      const std::string purchase = *std::next(purse.tickets.begin(), which);
      Names words{"payments", "refund", purchase};
      StaffCredits::Credit credit(player, kRefund + purchase);
      // What a provider has charged goes back to the card.
      co_await give(env, std::move(words), std::move(credit), !cluster_.has_provider());
    } else if (!purse.tickets.empty()) {
      const std::int64_t amount = 500 + number;
      Names words{"payments",
                  "correct",
                  "case-" + std::to_string(number),
                  "--customer",
                  player_name(player),
                  "--amount",
                  lottery::money(amount)};
      StaffCredits::Credit credit(player, correction_name(amount));
      co_await give(env, std::move(words), std::move(credit), true);
    }
    co_await env::sleep_for(*env, 1500ms);
  }
}

env::awaitable<void> Operators::give(env::Env* env, Names words, StaffCredits::Credit credit,
                                     bool always_credits) {
  credits_.attempted.insert(credit);
  being_given_ = credit;
  is_given_across_a_restore_ = false;
  guests::Program program = cluster_.command(signed_by_staff(std::move(words)));
  const release::Ended ended = co_await run_on(env, staff_terminal_, std::move(program));
  being_given_.reset();
  if (ended.code == 0 && always_credits && !is_given_across_a_restore_) {
    credits_.confirmed.insert(std::move(credit));
  }
}

}  // namespace mishaps
