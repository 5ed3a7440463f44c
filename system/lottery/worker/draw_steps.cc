#include "system/lottery/worker/draw_steps.h"

#include <utility>

#include "system/lottery/beacon/quicknet.h"
#include "system/lottery/protocol/draw_seed.h"
#include "system/probe/probe.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr std::int64_t kLease_us = 8'000'000;
constexpr env::Duration kAnswer = std::chrono::seconds(3);  // of auditor and beacon

}  // namespace

DrawSteps::DrawSteps(env::Env& env, LedgerClient& ledger, DrawStepsOptions options)
    : env_(env),
      ledger_(ledger),
      options_(std::move(options)),
      auditor_(env, traffic::equals({options_.auditor})),
      beacon_(env, traffic::equals({options_.beacon})) {}

env::awaitable<void> DrawSteps::advance(std::string draw) {
  if (std::exchange(busy_, true)) {
    co_return;
  }
  const std::string owner(env_.host_name());
  const std::string resource = draw_lock(draw);
  Command acquire = AcquireLock{owner, resource, kLease_us};
  const env::Result<LedgerReply> lock = co_await ledger_.propose(std::move(acquire));
  if (lock && lock->status == 200) {
    const std::int64_t token = rpc::decode_known<LockView>(lock->body).token;
    co_await take_steps(draw, token, lock->index);
    Command release = ReleaseLock{owner, resource, token};
    co_await ledger_.propose(std::move(release));
  }
  busy_ = false;
}

env::awaitable<void> DrawSteps::take_steps(std::string draw, std::int64_t token,
                                           std::int64_t index) {
  for (;;) {
    Freshness freshness{std::string(kSession), index};
    const env::Result<LedgerReply> seen = co_await ledger_.result(draw, std::move(freshness));
    if (!seen || seen->status != 200) {
      co_return;
    }
    auto view = rpc::decode_known<DrawResultView>(seen->body);
    std::optional<Command> step = co_await next_step(std::move(view), token);
    if (!step) {
      co_return;
    }
    const env::Result<LedgerReply> reply = co_await ledger_.propose(std::move(*step));
    if (!reply || reply->status != 200) {
      probe::hit_if<"worker.draw_step_refused">(reply && reply->status == 409);
      co_return;
    }
    index = reply->index;
  }
}

env::awaitable<std::optional<Command>> DrawSteps::next_step(DrawResultView draw,
                                                            std::int64_t token) {
  std::optional<Command> step;
  if (draw.state == "CLOSED") {
    std::string target = "/v1/manifests/" + draw.draw;
    const auto figures = co_await ask<ManifestView>(&auditor_, std::move(target));
    if (figures) {
      step = SealDraw{draw.draw, figures->count, figures->sum, figures->root, token};
    }
  } else if (draw.state == "SEALED") {
    std::string target =
        "/v1/" + (draw.chain.empty() ? "rounds" : draw.chain) + "/" + std::to_string(draw.round);
    const auto value = co_await ask<BeaconValue>(&beacon_, std::move(target));
    if (value && (draw.chain.empty() || quicknet_has_signed(draw.round, value->value))) {
      step =
          DrawNumbers{draw.draw, draw_seed(options_.seed_secret, draw.draw), value->value, token};
    }
  } else if (draw.state == "DRAWN") {
    step = PublishDraw{draw.draw, token};
  }
  co_return step;
}

template <class View>
env::awaitable<std::optional<View>> DrawSteps::ask(traffic::HttpCaller* whom, std::string target) {
  rpc::HttpRequest request{"GET", std::move(target)};
  const traffic::HttpCaller::Outcome answer =
      co_await whom->ask(0, std::move(request), env_.now() + kAnswer);
  std::optional<View> view;
  if (answer.response && answer.response->status == 200) {
    view = rpc::try_decode_known<View>(answer.response->body);
  }
  probe::hit_if<"worker.draw_waits_for_somebody">(!view);
  co_return view;
}

}  // namespace lottery
