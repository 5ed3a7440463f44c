#include "system/lottery/simulated/staff/mistakes.h"

#include <array>
#include <cstdint>
#include <utility>

#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr std::string_view kResource = "capacity";  // the lock and plan of the planners

// What the staff see before they do something wrong.
struct Situation {
  std::string staff;  // who they are
  DrawView draw;
  LockView lock;
  std::string purchase;  // one that is paid, if any
};

Command any_mistake(env::Env& env, const Situation& situation) {
  const auto& [staff, draw, lock, purchase] = situation;
  constexpr std::int64_t kPeriod_us = 1'000'000;
  const std::int64_t round = draw.closes_at_us / kPeriod_us + kRoundsAhead + 1;
  const std::string resource(kResource);
  const std::string receipt = "receipt:" + purchase;
  const std::array<Command, 20> mistakes{
      // A step that only a closed draw allows.
      SealDraw{draw.draw, 0, 0, {}},
      DrawNumbers{draw.draw, "a guess"},
      PublishDraw{draw.draw},
      CorrectResult{draw.draw, "There are numbers!"},
      // The same draw, or a second one with the seed of the first.
      OpenDraw{draw.draw, draw.sku, 1, 1, draw.closes_at_us, 1'000'000},
      OpenDraw{draw.draw + "-again", draw.sku, 1, 1, draw.closes_at_us, 1'000'000, draw.commitment,
               Game{std::string(kSpecial), 0, 0, {Tier{"place", 1, 0, 1}}},
               BeaconRound{round, kPeriod_us, round - 1, draw.commitment}},
      // A typing error: in the price, in the id, in an old version.
      AmendDraw{draw.draw, draw.version, -1, draw.closes_at_us},
      AmendDraw{draw.draw + "0", 1, 1, draw.closes_at_us},
      AmendDraw{draw.draw, draw.version + 1, 1, draw.closes_at_us},
      // A row of the bank that the bank never wrote. Sequence 0 is before its first row.
      RecordSettlement{0, "charge", "typed-by-hand", "p0.0", 1},
      // The end of all bank calls, before the bank's file was read that far.
      EndBankCalls{1'000'000'000, INT64_MAX},
      // A lock of somebody else: as themselves, with an old token, and in the name of its holder.
      // The last one works, and the holder loses the lock.
      ReleaseLock{staff, resource, lock.token},
      ReleaseLock{lock.owner, resource, lock.token - 1},
      ReleaseLock{lock.owner, resource, lock.token},
      // A plan from the first days, under the lock of the planner.
      PutPlan{resource, lock.token, 0, "{}"},
      // A receipt that was written long ago, or that a worker is writing now.
      CompleteJob{receipt, 1, 1, "by hand"},
      FailJob{receipt, 1, 1},
      RenewJob{receipt, 1},
      // A job that was never parked.
      ReleaseJob{receipt},
      // More than was ever announced.
      AckOutbox{staff, 1'000'000'000},
  };
  return mistakes.at(env.random("operator.mistake") % mistakes.size());
}

}  // namespace

env::awaitable<Command> make_mistake(env::Env* env, LedgerClient* ledger, DrawView draw) {
  Situation situation{std::string(env->host_name()), std::move(draw), {}, {}};
  std::string resource(kResource);
  const env::Result<LedgerReply> lock = co_await ledger->lock(std::move(resource));
  if (lock && lock->status == 200) {
    situation.lock = rpc::decode<LockView>(lock->body);
  }
  const env::Result<OutboxRows> news = co_await ledger->outbox(0);
  if (news) {
    for (const OutboxRow& row : news->rows) {
      if (row.kind == "confirmed") {
        situation.purchase = rpc::decode<PurchaseView>(row.payload).purchase;
      }
    }
  }
  co_return any_mistake(*env, situation);
}

Command late_mistake(env::Env& env, const DrawView& draw) {
  constexpr std::int64_t kLater_us = 600'000'000;
  const std::array<Command, 5> mistakes{
      AmendDraw{draw.draw, draw.version, draw.price, draw.closes_at_us + kLater_us},
      PublishDraw{draw.draw}, CloseDraw{draw.draw}, CorrectResult{draw.draw, "Numbers follow."},
      ReleaseJob{"wins:" + draw.draw + ":1"}};
  return mistakes.at(env.random("operator.mistake") % mistakes.size());
}

}  // namespace lottery
