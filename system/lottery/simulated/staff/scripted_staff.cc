#include "system/lottery/simulated/staff/scripted_staff.h"

#include <algorithm>
#include <utility>

#include "system/lottery/protocol/protocol.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr const char* kScriptedClerk = "clerk";
constexpr const char* kScriptedReason = "the script says so";

Freshness newest_state() { return {std::string(kLinear), 0}; }

}  // namespace

ScriptedStaff::ScriptedStaff(env::Env& env, ScriptedStaffOptions options, StaffScript& script)
    : env_(env),
      options_(std::move(options)),
      script_(script),
      ledger_(env, options_.ledger),
      desks_(env, traffic::equals(options_.desks)),
      has_step_(env),
      work_(env) {
  work_.spawn(work());
}

env::awaitable<void> ScriptedStaff::work() {
  constexpr std::chrono::milliseconds kBeforeRetry(500);
  for (;;) {
    while (script_.done == script_.steps.size()) {
      co_await has_step_.wait();
    }
    StaffStep step = script_.steps[script_.done];
    const env::Instant begins{std::chrono::milliseconds(step.at_ms)};
    co_await env::sleep_for(env_, std::max(begins - env_.now(), env::Duration::zero()));
    const bool is_done = co_await take(std::move(step));
    if (is_done) {
      ++script_.done;
    } else {
      co_await env::sleep_for(env_, kBeforeRetry);
    }
  }
}

env::awaitable<bool> ScriptedStaff::take(StaffStep step) {
  switch (step.deed) {
    case StaffDeed::refund:
      return refund(std::move(step.user));
    case StaffDeed::correct_balance:
      return post("/balance",
                  rpc::encode(CorrectBalance{.customer = step.user,
                                             .id = "step-" + std::to_string(script_.done + 1),
                                             .amount = step.amount,
                                             .staff = kScriptedClerk,
                                             .reason = kScriptedReason}));
    case StaffDeed::decide_disputes:
      return decide_disputes(std::move(step));
    case StaffDeed::post:
      return post(std::move(step.posts.path), std::move(step.posts.body));
    case StaffDeed::change_price:
    case StaffDeed::close_sale:
      break;
  }
  return change_sale(std::move(step));
}

env::awaitable<bool> ScriptedStaff::refund(std::string user) {
  for (std::int64_t page = 0;;) {
    Freshness freshness = newest_state();
    const env::Result<LedgerReply> reply =
        co_await ledger_.history(user, std::move(freshness), page);
    if (!reply || reply->status != 200) {
      co_return false;
    }
    const auto history = rpc::decode<HistoryView>(reply->body);
    const auto latest = std::find_if(history.rows.rbegin(), history.rows.rend(),
                                     [](const HistoryRow& row) { return row.kind == "confirmed"; });
    if (latest != history.rows.rend()) {
      std::string target = "/refund";
      std::string body = rpc::encode(
          RefundPurchase{.purchase = rpc::decode<PurchaseView>(latest->payload).purchase,
                         .staff = kScriptedClerk,
                         .reason = kScriptedReason});
      co_return co_await post(std::move(target), std::move(body));
    }
    page = history.earlier;
    if (page == 0) {
      co_return true;
    }
  }
}

env::awaitable<bool> ScriptedStaff::decide_disputes(StaffStep step) {
  const env::Result<LedgerReply> reply = co_await ledger_.matters(0);
  bool is_done = reply && reply->status == 200;
  const MattersView matters = is_done ? rpc::decode<MattersView>(reply->body) : MattersView();
  for (const DisputeView& dispute : matters.disputes) {
    if (is_done && dispute.user == step.user) {
      std::string target = "/decide";
      std::string body = rpc::encode(DecideDispute{.dispute = dispute.dispute,
                                                   .take_back = step.amount,
                                                   .staff = kScriptedClerk,
                                                   .reason = kScriptedReason});
      is_done = co_await post(std::move(target), std::move(body));
    }
  }
  co_return is_done;
}

env::awaitable<bool> ScriptedStaff::change_sale(StaffStep step) {
  for (const std::string& id : options_.draws) {
    Freshness freshness = newest_state();
    const env::Result<LedgerReply> reply = co_await ledger_.draw(id, std::move(freshness));
    if (!reply || reply->status != 200) {
      co_return false;
    }
    const auto draw = rpc::decode<DrawView>(reply->body);
    if (draw.state == "OPEN") {
      Command command = CloseDraw{id};
      if (step.deed == StaffDeed::change_price) {
        command = AmendDraw{.draw = id,
                            .expected_version = draw.version,
                            .price = step.amount,
                            .closes_at_us = draw.closes_at_us};
      }
      const env::Result<LedgerReply> result = co_await ledger_.propose(std::move(command));
      co_return result.has_value();
    }
  }
  co_return true;
}

// Each request to the back office is sent twice, because a repeated one must be harmless.
env::awaitable<bool> ScriptedStaff::post(std::string target, std::string body) {
  constexpr std::chrono::seconds kTimeout(10);
  constexpr int kClicks = 2;
  for (int click = 0; click < kClicks; ++click) {
    rpc::HttpRequest request{.method = "POST", .target = target, .body = body};
    const traffic::HttpCaller::Outcome outcome =
        co_await desks_.ask(desk_, std::move(request), env_.now() + kTimeout);
    if (!outcome.response || outcome.response->status >= 500) {
      desk_ = (desk_ + 1) % options_.desks.size();
      co_return false;
    }
  }
  co_return true;
}

}  // namespace lottery
