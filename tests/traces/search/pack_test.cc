// Which aims share a run, and which aims follow from what a run without faults has shown.
#include "properties/engine/search/aimed/pack.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "properties/engine/search/aimed/lasting_states.h"
#include "properties/engine/search/aimed/late_payments.h"

namespace pack_test {
namespace {

enum Services : std::uint8_t { kClients, kShop, kBank };
constexpr std::int64_t kSecond_us = 1'000'000;

class Aims : public testing::Test {
 protected:
  Aims() {
    for (const char* const name : {"clients", "shop", "bank"}) {
      targets_.services.push_back({.name = name, .machines = {name}, .kinds = faults::all_kinds()});
    }
    targets_.services[kClients].is_client = true;
    targets_.services[kBank].is_provider = true;
    targets_.aims_at_effects = true;
  }

  // Request 1 comes in second 1, and so on. Each makes one such call.
  static aim::SeenSite site(const std::string& operation, std::int64_t requests,
                            Services caller = kShop, Services callee = kBank) {
    aim::SeenSite seen{.site = {.caller = caller, .callee = callee, .operation = operation},
                       .access = aim::Access::write,
                       .repeat = aim::Repeat::safely};
    for (std::int64_t i = 1; i <= requests; ++i) {
      seen.calls.push_back(
          {.at_us = i * kSecond_us, .took_us = 1, .request = i, .number = 1, .work = i});
    }
    return seen;
  }

  aim::Aim aim_to(const std::string& what, const aim::SeenSite& seen) const {
    const std::vector<aim::Aim> aims = aim::aims_at(seen, targets_);
    return aims.at(
        static_cast<std::size_t>(std::ranges::find(aims, what, &aim::Aim::what) - aims.begin()));
  }

  static std::vector<std::int64_t> requests_of(const aim::Aim& aim) {
    std::vector<std::int64_t> requests;
    requests.reserve(aim.faults.size());
    for (const faults::Fault& fault : aim.faults) {
      requests.push_back(fault.at_call.value_or(faults::AtCall()).request);
    }
    return requests;
  }

  aim::Targets targets_;
};

using Requests = std::vector<std::int64_t>;

TEST_F(Aims, AFaultMovesToARequestThatNoOtherOneStrikes) {
  const aim::Aim first = aim_to("lose the answer", site("create", 4));
  aim::Aim second = aim_to("lose the answer", site("confirm", 4));
  aim::Aim third = aim_to("lose the answer", site("capture", 4));
  ASSERT_EQ(requests_of(first), (Requests{1, 3}));
  aim::Pack pack(first, targets_, false);
  EXPECT_TRUE(pack.add(second));
  EXPECT_EQ(requests_of(second), (Requests{2, 4}));
  EXPECT_FALSE(pack.add(third));
  EXPECT_EQ(requests_of(third), (Requests{1, 3}));
  EXPECT_TRUE(aim::move_back(second));
  EXPECT_EQ(requests_of(second), (Requests{1, 3}));
}

TEST_F(Aims, RequestsWithEqualBytesGetOnlyOneAimAtASite) {
  aim::SeenSite seen = site("create", 4);
  for (aim::SeenCall& call : seen.calls) {
    call.number = std::exchange(call.request, 1);
  }
  const aim::Aim first = aim_to("lose the answer", seen);
  aim::Aim second = aim_to("answer 500 after it is done", seen);
  EXPECT_FALSE(aim::Pack(first, targets_, false).add(second));
}

TEST_F(Aims, AFaultDoesNotMoveToACallWithAnotherOutcome) {
  aim::SeenSite confirm = site("confirm", 4);
  confirm.calls.front().outcome = "402";
  const aim::Aim first = aim_to("lose the answer", site("create", 1));
  aim::Aim second = aim_to("lose the answer", confirm);
  EXPECT_FALSE(aim::Pack(first, targets_, false).add(second));
}

TEST_F(Aims, ACrashDoesNotShareARunWithLostAnswers) {
  const aim::Aim first = aim_to("lose the answer", site("create", 8));
  aim::Aim crash = aim_to("crash the caller after", site("confirm", 8));
  aim::Aim pause = aim_to("pause the caller after", site("capture", 8));
  EXPECT_FALSE(aim::Pack(first, targets_, false).add(crash));
  EXPECT_TRUE(aim::Pack(crash, targets_, false).add(pause));
}

TEST_F(Aims, NothingStrikesBeforeAnAimThatIsSpared) {
  aim::SeenSite refund = site("refund", 1);
  refund.calls.front() = {.at_us = 5 * kSecond_us, .took_us = 1, .request = 1, .work = 99};
  const aim::Aim first = aim_to("lose the answer", refund);
  aim::Aim early = aim_to("lose the answer", site("create", 4));
  aim::Aim late = aim_to("lose the answer", site("confirm", 8));
  aim::Pack pack(first, targets_, true);
  EXPECT_FALSE(pack.add(early));
  EXPECT_TRUE(pack.add(late));
  EXPECT_EQ(requests_of(late), (Requests{5, 6}));
}

TEST_F(Aims, TheRestartOfASlowServerComesLater) {
  const aim::SeenSite seen = site("create", 2);
  const int of_crash = aim_to("crash the caller after", seen).rank;
  const int of_pause = aim_to("pause the caller after", seen).rank;
  targets_.services[kShop].start_up_calls = 400'000;
  EXPECT_EQ(aim_to("crash the caller after", seen).rank, of_crash + 5);
  EXPECT_EQ(aim_to("pause the caller after", seen).rank, of_pause);
}

TEST_F(Aims, AStatementIsStruckWhereItCommitsAndNotWithinATransaction) {
  aim::SeenSite seen = site("INSERT INTO jobs", 2);
  seen.calls[0].awaits_commit = true;
  EXPECT_EQ(requests_of(aim_to("lose the request", seen)), Requests{2});
  seen.role = aim::Role::detail;
  EXPECT_EQ(requests_of(aim_to("lose the request", seen)), (Requests{1, 2}));
}

TEST_F(Aims, OneEarlyRunLetsTheLastCallOfEachOutsideWriteTimeOut) {
  const aim::Seen seen{
      .sites = {site("POST /hold", 8, kClients, kShop), site("charge", 8), site("refund", 2)},
      .struck_us = {}};
  const aim::Aim aim = aim::aims_at_lasting_states(seen, targets_).back();
  EXPECT_EQ(aim.rank, 0);
  EXPECT_EQ(requests_of(aim), (Requests{8, 2}));
  for (const faults::Fault& fault : aim.faults) {
    EXPECT_EQ(fault.effect, faults::CallEffect::hold);
    EXPECT_EQ(fault.at_call.value_or(faults::AtCall()).moment, faults::CallMoment::answer);
    EXPECT_GT(fault.for_ms, 10'000);
  }
}

TEST_F(Aims, LateClientsReturnBetweenTheEndOfALeaseAndItsPayment) {
  const aim::Seen seen{
      .sites = {site("POST /hold", 8, kClients, kShop), site("create", 8), site("confirm", 8)},
      .struck_us = {},
      .lease = aim::SeenLease{.first_us = 0, .lasts_ms = 15'000}};
  const std::vector<aim::Aim> aims = aim::aims_at_late_payments(seen, targets_);
  ASSERT_EQ(aims.size(), 3U);
  EXPECT_EQ(aims[0].site.operation, "confirm");
  EXPECT_GT(aims[2].rank, aims[0].rank);
  const std::vector<faults::Fault>& holds = aims[1].faults;
  EXPECT_EQ(requests_of(aims[1]), (Requests{1, 2, 3, 4, 1}));
  EXPECT_EQ(holds.back().hosts, std::vector<std::string>{"clients"});
  // A call of the clients would come at another time, once payments wait.
  const faults::AtCall begin = holds.back().at_call.value_or(faults::AtCall());
  EXPECT_EQ(begin.operation, "confirm");
  const std::int64_t clients_return_ms = 1000 + (begin.after_us / 1000) + holds.back().for_ms;
  EXPECT_GE(clients_return_ms, 4000 + 15'000);
  EXPECT_GT(1000 + holds[0].for_ms, clients_return_ms);
  EXPECT_GT(4000 + holds[3].for_ms, clients_return_ms);
}

TEST_F(Aims, EventsAreAlsoLateWhileAWorkerThatPollsTheBankStandsStill) {
  targets_.services.push_back(
      {.name = "worker", .machines = {"worker"}, .kinds = faults::all_kinds()});
  aim::Seen seen{.sites = {site("POST /hook", 4, kBank, kShop), site("GET /v1/events", 4)},
                 .struck_us = {}};
  seen.sites[1].site.caller = targets_.services.size() - 1;
  const auto is_both = [](const aim::Aim& it) {
    return it.faults.front().effect == faults::CallEffect::hold &&
           it.faults.back().kind == faults::Kind::pause;
  };
  EXPECT_EQ(std::ranges::count_if(aim::aims_at_lasting_states(seen, targets_), is_both), 0);
  seen.sites[1].access = aim::Access::read;
  EXPECT_EQ(std::ranges::count_if(aim::aims_at_lasting_states(seen, targets_), is_both), 1);
}

TEST_F(Aims, APaymentIsLateAlsoIfNoLeaseShows) {
  const aim::Seen seen{.sites = {site("POST /hold", 8, kClients, kShop), site("confirm", 8)},
                       .struck_us = {}};
  targets_.longest_hold = targets_.longest_outage = std::chrono::seconds(40);
  const std::vector<aim::Aim> aims = aim::aims_at_late_payments(seen, targets_);
  ASSERT_FALSE(aims.empty());
  ASSERT_EQ(aims[0].faults.size(), 1U);
  EXPECT_EQ(aims[0].faults[0].for_ms, 40'000);
}

}  // namespace
}  // namespace pack_test
