#include "system/serve/overview.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "system/lottery/protocol/fleet.h"
#include "system/lottery/protocol/protocol.h"
#include "system/rpc/codec.h"
#include "system/rpc/frame.h"

namespace serve {
namespace {

constexpr env::Duration kAnswer = std::chrono::milliseconds(500);
constexpr std::int64_t kLatest = 4;              // draws that are over
constexpr std::int64_t kSeenWithin_ms = 30'000;  // what controllers ask for, too

// The body of a replica's answer. Null: it did not answer, or knows nothing.
env::awaitable<std::optional<std::string>> ask(env::Env* env, std::string host,
                                               std::string operation, std::string id = {}) {
  const lottery::LedgerQuery query{
      std::move(operation), std::move(id), {}, std::string(lottery::kStale), 0, 0};
  rpc::FrameClient client(*env, {std::move(host), lottery::kLedgerPort});
  std::string request = lottery::encode_call(query);
  const env::Result<std::string> answer = co_await client.request(std::move(request), kAnswer);
  if (!answer) {
    co_return std::nullopt;
  }
  try {
    const auto answers = rpc::unpack<lottery::LedgerAnswers>(*answer);
    if (answers.size() == 1 && answers.front().status == 200) {
      co_return answers.front().body;
    }
  } catch (const rpc::CodecError&) {
  }
  co_return std::nullopt;
}

std::string standing_of(const lottery::Site& site, const lottery::ReplicaView& view) {
  const auto id = static_cast<std::int64_t>(site.replica);
  return view.leader == site.name                     ? "leads"
         : std::ranges::count(view.voters, id) != 0   ? "votes"
         : std::ranges::count(view.learners, id) != 0 ? "follows"
                                                      : "not a member";
}

env::awaitable<EdgeStatus> look_at_edge(env::Env* env, std::string name) {
  EdgeStatus status;
  status.name = name;
  rpc::FrameClient client(*env, {std::move(name), lottery::kControlPort});
  // Older than any plan, so the edge changes nothing.
  const lottery::FleetOrder order{-1, {}, kSeenWithin_ms, 0, 0};
  std::string request = rpc::pack(order);
  const env::Result<std::string> answer = co_await client.request(std::move(request), kAnswer);
  if (answer) {
    try {
      const auto report = rpc::unpack<lottery::LoadReport>(*answer);
      status.answers = true;
      status.connected = report.connected;
      status.waiting = report.waiting;
    } catch (const rpc::CodecError&) {
    }
  }
  co_return status;
}

// Adds what the replica itself says. Returns how far it is; -1: it does not answer.
env::awaitable<std::int64_t> look_at_replica(env::Env* env, const lottery::Site* site,
                                             Overview* overview) {
  auto asking = ask(env, site->name, "replica");
  const std::optional<std::string> body = co_await std::move(asking);
  if (!body) {
    overview->ledger.push_back({site->name, site->joins_later ? "not a member" : "no answer", 0});
    co_return -1;
  }
  const auto view = rpc::decode_known<lottery::ReplicaView>(*body);
  overview->ledger.push_back({site->name, standing_of(*site, view), 0});
  co_return view.applied;
}

}  // namespace

env::awaitable<Overview> look_around(env::Env* env, const std::vector<lottery::Site>* sites,
                                     const lottery::Calendar* calendar) {
  Overview overview;
  std::vector<std::int64_t> applied;
  for (const lottery::Site& site : *sites) {
    if (site.role == lottery::Role::ledger) {
      applied.push_back(co_await look_at_replica(env, &site, &overview));
    } else if (site.role == lottery::Role::edge) {
      std::string name = site.name;
      EdgeStatus status = co_await look_at_edge(env, std::move(name));
      overview.edges.push_back(std::move(status));
    }
  }
  const auto furthest = std::ranges::max_element(applied);
  if (furthest == applied.end() || *furthest < 0) {
    co_return overview;
  }
  for (std::size_t i = 0; i < applied.size(); ++i) {
    overview.ledger[i].behind = applied[i] < 0 ? 0 : *furthest - applied[i];
  }
  const std::string best =
      overview.ledger[static_cast<std::size_t>(furthest - applied.begin())].name;
  auto counting = ask(env, best, "states");
  if (const std::optional<std::string> body = co_await std::move(counting)) {
    overview.purchases = rpc::decode_known<lottery::StateCounts>(*body);
  }
  std::int64_t next = lottery::next_draw(*calendar, env::to_unix_us(env->wall_now()));
  for (;; ++next) {  // past those that have closed before their time
    auto asking = ask(env, best, "draw", lottery::draw_id(*calendar, next));
    const std::optional<std::string> body = co_await std::move(asking);
    if (!body || rpc::decode_known<lottery::DrawView>(*body).state == "OPEN") {
      break;
    }
  }
  for (std::int64_t number = next + 1; number >= next - kLatest; --number) {
    auto asking = ask(env, best, "draw", lottery::draw_id(*calendar, number));
    if (const std::optional<std::string> body = co_await std::move(asking)) {
      overview.draws.push_back(rpc::decode_known<lottery::DrawView>(*body));
    }
  }
  co_return overview;
}

}  // namespace serve
