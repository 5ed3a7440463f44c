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

using Mistake = Command (*)(const Situation&);

constexpr std::array<Mistake, 20> kMistakes{
    // A step that only a closed draw allows.
    [](const Situation& s) {
      return Command(SealDraw{s.draw.draw, 0, 0, {}});
    },
    [](const Situation& s) {
      return Command(DrawNumbers{s.draw.draw, "a guess"});
    },
    [](const Situation& s) { return Command(PublishDraw{s.draw.draw}); },
    [](const Situation& s) {
      return Command(CorrectResult{s.draw.draw, "There are numbers!"});
    },
    // The same draw, or a second one with the seed of the first.
    [](const Situation& s) {
      return Command(OpenDraw{s.draw.draw, s.draw.sku, 1, 1, s.draw.closes_at_us, 1'000'000});
    },
    [](const Situation& s) {
      constexpr std::int64_t kPeriod_us = 1'000'000;
      const std::int64_t round = s.draw.closes_at_us / kPeriod_us + kRoundsAhead + 1;
      return Command(OpenDraw{s.draw.draw + "-again", s.draw.sku, 1, 1, s.draw.closes_at_us,
                              1'000'000, s.draw.commitment,
                              Game{std::string(kSpecial), 0, 0, {Tier{"place", 1, 0, 1}}},
                              BeaconRound{round, kPeriod_us, round - 1, s.draw.commitment}});
    },
    // A typing error: in the price, in the id, in an old version.
    [](const Situation& s) {
      return Command(AmendDraw{s.draw.draw, s.draw.version, -1, s.draw.closes_at_us});
    },
    [](const Situation& s) {
      return Command(AmendDraw{s.draw.draw + "0", 1, 1, s.draw.closes_at_us});
    },
    [](const Situation& s) {
      return Command(AmendDraw{s.draw.draw, s.draw.version + 1, 1, s.draw.closes_at_us});
    },
    // A row of the bank that the bank never wrote. Sequence 0 is before its first row.
    [](const Situation&) {
      return Command(RecordSettlement{0, "charge", "typed-by-hand", "p0.0", 1});
    },
    // The end of all bank calls, before the bank's file was read that far.
    [](const Situation&) {
      return Command(EndBankCalls{1'000'000'000, INT64_MAX});
    },
    // A lock of somebody else: as themselves, with an old token, and in the name of its holder. The
    // last one works, and the holder loses the lock.
    [](const Situation& s) {
      return Command(ReleaseLock{s.staff, std::string(kResource), s.lock.token});
    },
    [](const Situation& s) {
      return Command(ReleaseLock{s.lock.owner, std::string(kResource), s.lock.token - 1});
    },
    [](const Situation& s) {
      return Command(ReleaseLock{s.lock.owner, std::string(kResource), s.lock.token});
    },
    // A plan from the first days, under the lock of the planner.
    [](const Situation& s) {
      return Command(PutPlan{std::string(kResource), s.lock.token, 0, "{}"});
    },
    // A receipt that was written long ago, or that a worker is writing now.
    [](const Situation& s) {
      return Command(CompleteJob{"receipt:" + s.purchase, 1, 1, "by hand"});
    },
    [](const Situation& s) {
      return Command(FailJob{"receipt:" + s.purchase, 1, 1});
    },
    [](const Situation& s) {
      return Command(RenewJob{"receipt:" + s.purchase, 1});
    },
    // A job that was never parked.
    [](const Situation& s) { return Command(ReleaseJob{"receipt:" + s.purchase}); },
    // More than was ever announced.
    [](const Situation& s) {
      return Command(AckOutbox{s.staff, 1'000'000'000});
    },
};

}  // namespace

env::awaitable<Command> make_mistake(env::Env* env, LedgerClient* ledger, DrawView draw) {
  Situation situation;
  situation.staff = env->host_name();
  situation.draw = std::move(draw);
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
  co_return kMistakes[env->random("operator.mistake") % kMistakes.size()](situation);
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
