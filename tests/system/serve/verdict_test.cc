#include "system/serve/watch/verdict.h"

#include <gtest/gtest.h>

#include <functional>

namespace serve {
namespace {

Overview healthy_overview() {
  Overview overview;
  overview.ledger = {
      {"ledger-1", "leads"}, {"ledger-2", "votes"}, {"ledger-3", "not a member", 9999}};
  overview.edges = {{"edge-1", true}};
  overview.draws.emplace_back().state = "OPEN";
  overview.services = {{"bank", "bank", true}, {"app-1", "app", true}, {"app-2", "app", true}};
  overview.disks = {{"ledger-1", 2'000'000'000, 10'000'000'000}};
  return overview;
}

// Such as "no bank_down".
std::string verdict_after(const std::function<void(Overview&)>& change) {
  Overview overview = healthy_overview();
  change(overview);
  const Verdict verdict = verdict_on(overview, {}, 1);
  std::string text = verdict.can_buy ? "yes" : "no";
  for (const Problem& problem : verdict.problems) {
    text += " " + problem.kind;
  }
  return text;
}

TEST(OperatorsVerdict, TellsWhatStopsSalesFromWhatOnlyNeedsAttention) {
  EXPECT_EQ(verdict_after([](Overview&) {}), "yes");
  EXPECT_EQ(verdict_after([](Overview& it) { it.disks[0].free_bytes = 900'000'000; }),
            "yes disk_nearly_full");
  EXPECT_EQ(verdict_after([](Overview& it) { it.ledger[1].standing = "no answer"; }),
            "yes replica_missing");
  EXPECT_EQ(verdict_after([](Overview& it) { it.ledger[0].standing = "no answer"; }),
            "no no_leader replica_missing");
  EXPECT_EQ(verdict_after([](Overview& it) { it.services[0].answers = false; }), "no bank_down");
  EXPECT_EQ(verdict_after([](Overview& it) { it.services[1].answers = false; }),
            "yes server_missing");
  EXPECT_EQ(
      verdict_after([](Overview& it) { it.services.push_back({"it", "payment provider", false}); }),
      "no bank_down");
  EXPECT_EQ(verdict_after([](Overview& it) { it.services.push_back({"it", "backoffice", false}); }),
            "yes server_missing");
  EXPECT_EQ(verdict_after([](Overview& it) { it.figures = {{.lacks_verified_users = true}}; }),
            "no nobody_verified");
  EXPECT_EQ(verdict_after([](Overview& it) { it.sales_stopped = "sue: why"; }), "no sales_stopped");
  EXPECT_EQ(verdict_after([](Overview& it) { it.restored_us = 1; }), "no restored");
  EXPECT_EQ(verdict_after([](Overview& it) { it.payments = {{"403"}, {}}; }), "no payments_fail");
  EXPECT_EQ(verdict_after([](Overview& it) { it.payments = {{"403"}, {}, {}}; }),
            "yes payments_fail");
  EXPECT_EQ(verdict_after([](Overview& it) { it.payments = {{"", 3}}; }), "yes events_refused");
  EXPECT_EQ(verdict_after([](Overview& it) { it.draws.clear(); }), "no no_draw");
}

TEST(OperatorsVerdict, KnowsSinceWhenItHolds) {
  const Verdict first = verdict_on(healthy_overview(), {}, 10);
  EXPECT_EQ(verdict_on(healthy_overview(), first, 20).since_us, 10);
  EXPECT_EQ(verdict_on({}, first, 20).since_us, 20);
}

}  // namespace
}  // namespace serve
