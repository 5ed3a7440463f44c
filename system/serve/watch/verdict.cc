#include "system/serve/watch/verdict.h"

#include <algorithm>

#include "system/serve/words.h"

namespace serve {
namespace {

constexpr std::int64_t kFarBehind = 5000;  // entries
constexpr std::int64_t kEnoughRoom_bytes = 10'000'000'000;
constexpr const char* kStartIt = "Start it again, and look at its machine and network.";

void judge_ledger(const Overview& overview, std::vector<Problem>& problems) {
  const bool has_leader =
      std::ranges::count(overview.ledger, "leads", &ReplicaStatus::standing) != 0;
  if (!has_leader) {
    problems.push_back({"no_leader", "The ledger has no leader.",
                        "More than half of its voters have to run and reach each other.", true});
  } else if (std::ranges::count(overview.draws, "OPEN", &lottery::DrawView::state) == 0) {
    problems.push_back(
        {"no_draw", "No draw is on sale.",
         "Look whether the servers backoffice and beacon run, and whether the clocks are right.",
         true});
  }
  if (!overview.sales_stopped.empty()) {
    problems.push_back({"sales_stopped", "Sales were stopped by " + overview.sales_stopped + ".",
                        "A manager can resume them in the back office.", true});
  }
  if (std::ranges::any_of(overview.figures, &lottery::FiguresView::lacks_verified_users)) {
    problems.push_back(
        {"nobody_verified", "Only verified customers may buy, and nobody is verified.",
         "Staff can verify customers in the back office, and a manager can lift the rule.", true});
  }
  if (overview.restored_us != 0) {
    problems.push_back(
        {"restored", "The ledger was restored from a backup, and nobody has confirmed that.",
         "Read what the restore has lost, and run `drawproof payments confirm-restore`.", true});
  }
  for (const ReplicaStatus& replica : overview.ledger) {
    if (replica.standing == "no answer") {
      problems.push_back(
          {"replica_missing", "The replica " + replica.name + " is missing.",
           std::string(kStartIt) + " If its folder is lost, start it with an empty one."});
    } else if (replica.standing != "not a member" && replica.behind > kFarBehind) {
      problems.push_back({"replica_behind", "The replica " + replica.name + " lags behind.",
                          "If that does not get better, look at its disk and network."});
    }
  }
  for (const DiskStatus& disk : overview.disks) {
    if (disk.free_bytes < std::min(disk.all_bytes / 10, kEnoughRoom_bytes)) {
      problems.push_back({"disk_nearly_full",
                          "The disk of " + disk.name + " is nearly full: " +
                              std::to_string(disk.free_bytes / 1'000'000) + " MB are left.",
                          "The server ends when it is full. Make it larger, or delete log-past-* "
                          "after an audit."});
    }
  }
}

// Of all servers with this role.
std::string effect_of_losing(const std::string& role) {
  return role == "backoffice"                    ? ", so no draws are opened, and sales will end"
         : role == "auditor" || role == "beacon" ? ", so no numbers are drawn"
                                                 : ", so no spare app servers are started";
}

void judge_others(const Overview& overview, std::vector<Problem>& problems) {
  const auto has = [&](const char* role, bool must_answer) {
    return std::ranges::any_of(overview.services, [&](const ServiceStatus& each) {
      return each.role == role && (each.answers || !must_answer);
    });
  };
  for (const ServiceStatus& service : overview.services) {
    if (service.answers) {
      continue;
    }
    if (service.role == "payment provider") {
      problems.push_back({"bank_down", "The payment provider is down, or refuses our key.",
                          "The app servers print why. Open payments go on when it is back.", true});
    } else if (service.role == "bank") {
      problems.push_back({"bank_down", "The bank is down.",
                          std::string(kStartIt) + " Open payments go on when it is back.",
                          !has("payment provider", false)});
    } else if (service.role == "app") {
      problems.push_back({"server_missing", "The app server " + service.name + " is down.",
                          kStartIt, !has("app", true)});
    } else {
      problems.push_back(
          {"server_missing",
           "The server " + service.name + " is down" +
               (has(service.role.c_str(), true) ? "" : effect_of_losing(service.role)) + ".",
           kStartIt});
    }
  }
  for (const EdgeStatus& edge : overview.edges) {
    if (!edge.answers) {
      problems.push_back({"server_missing", "The edge " + edge.name + " is down.", kStartIt,
                          std::ranges::none_of(overview.edges, &EdgeStatus::answers)});
    }
  }
}

// Buyers are spread over the app servers, so half of them are enough to say no.
void judge_payments(const Overview& overview, std::vector<Problem>& problems) {
  std::string failure;
  std::size_t failing = 0;
  std::int64_t refused_events = 0;
  for (const lottery::PaymentHealth& health : overview.payments) {
    failure = health.failure.empty() ? failure : health.failure;
    failing += health.failure.empty() ? 0 : 1;
    refused_events += health.refused_events;
  }
  if (failing > 0 && std::ranges::count(problems, "bank_down", &Problem::kind) == 0) {
    problems.push_back({"payments_fail", "The latest payments have all failed: " + failure,
                        "Look at the keys, and at the account with the provider. This ends with "
                        "the next payment that works.",
                        2 * failing >= overview.payments.size()});
  }
  if (refused_events > 0) {
    problems.push_back({"events_refused",
                        "The signature of the provider's webhook events is wrong, in the last " +
                            counted(refused_events, "event") + ".",
                        "Put the webhook secret (whsec_...) into the key file. Until then buyers "
                        "wait longer for their tickets."});
  }
}

}  // namespace

Verdict verdict_on(const Overview& overview, const Verdict& before, std::int64_t now_us) {
  Verdict verdict;
  judge_ledger(overview, verdict.problems);
  judge_others(overview, verdict.problems);
  judge_payments(overview, verdict.problems);
  std::ranges::stable_partition(verdict.problems, &Problem::stops_sales);
  verdict.can_buy = std::ranges::none_of(verdict.problems, &Problem::stops_sales);
  verdict.since_us =
      before.since_us != 0 && before.can_buy == verdict.can_buy ? before.since_us : now_us;
  return verdict;
}

}  // namespace serve
