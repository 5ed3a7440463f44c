#include "system/serve/watch/overview.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "system/lottery/protocol/fleet.h"
#include "system/lottery/protocol/protocol.h"
#include "system/rpc/codec.h"
#include "system/rpc/frame.h"
#include "system/rpc/http.h"

namespace serve {
namespace {

constexpr env::Duration kAnswer = std::chrono::milliseconds(500);
constexpr std::int64_t kLatest = 4;              // draws that are over
constexpr std::int64_t kSeenWithin_ms = 30'000;  // what controllers ask for, too

// A replica's answer. Null: it did not answer, or knows nothing.
template <class View>
env::awaitable<std::optional<View>> ask(env::Env* env, std::string host, std::string operation,
                                        std::string id = {}) {
  const lottery::LedgerQuery query{
      std::move(operation), std::move(id), {}, std::string(lottery::kStale), 0, 0};
  rpc::FrameClient client(*env, {std::move(host), lottery::kLedgerPort});
  std::string request = lottery::encode_call(query);
  const env::Result<std::string> answer = co_await client.request(std::move(request), kAnswer);
  if (!answer) {
    co_return std::nullopt;
  }
  const auto answers = rpc::try_unpack<lottery::LedgerAnswers>(*answer);
  if (answers && answers->size() == 1 && answers->front().status == 200) {
    co_return rpc::decode_known<View>(answers->front().body);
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
  if (const auto report = answer ? rpc::try_unpack<lottery::LoadReport>(*answer) : std::nullopt) {
    status.answers = true;
    status.connected = report->connected;
    status.waiting = report->waiting;
  }
  co_return status;
}

// The group is what the replica with the latest term says, because one that was removed may never
// hear of it.
std::vector<ReplicaStatus> standings(
    const std::vector<const lottery::Site*>& sites,
    const std::vector<std::optional<lottery::ReplicaView>>& views) {
  const auto latest = std::ranges::max_element(views, {}, [](const auto& view) {
    return view && !view->voters.empty()
               ? std::tuple(!view->leader.empty(), view->term, view->applied)
               : std::tuple(false, std::int64_t{-1}, std::int64_t{0});
  });
  std::vector<ReplicaStatus> all;
  for (std::size_t i = 0; i < sites.size(); ++i) {
    const bool is_known = *latest && !(*latest)->voters.empty();
    std::string standing = is_known                ? standing_of(*sites[i], **latest)
                           : sites[i]->joins_later ? "not a member"
                                                   : "no answer";
    if (standing != "not a member" && !views[i]) {
      standing = "no answer";
    } else if (views[i] &&
               (!is_known || (standing == "leads" && views[i]->leader != sites[i]->name))) {
      standing = standing_of(*sites[i], *views[i]);
    }
    all.push_back({sites[i]->name, std::move(standing), 0, views[i].has_value()});
  }
  return all;
}

// A server that stands still does not finish the handshake.
env::awaitable<bool> is_listening(env::Env* env, std::string host) {
  env::Endpoint port{std::move(host), lottery::kHttpPort};
  const env::Result<env::Stream> stream = co_await env->connect(std::move(port), 2 * kAnswer);
  co_return stream.has_value();
}

// The status that an app server gives for it; 0: none.
env::awaitable<int> health_of_provider(env::Env* env, std::string app, Overview* overview) {
  rpc::HttpClient client(*env, {std::move(app), lottery::kHttpPort});
  rpc::HttpRequest request{"GET", std::string(lottery::kProviderHealthPath)};
  const env::Result<rpc::HttpResponse> answer =
      co_await client.request(std::move(request), std::chrono::seconds(3));
  if (answer && (answer->status == 200 || answer->status == 404 || answer->status == 503)) {
    if (const auto health = rpc::try_decode_known<lottery::PaymentHealth>(answer->body)) {
      overview->payments.push_back(*health);
    }
  }
  co_return answer ? answer->status : answer.error() == env::asio::error::timed_out ? 503 : 0;
}

}  // namespace

env::awaitable<void> look_closer(env::Env* env, const std::vector<lottery::Site>* sites,
                                 Overview* overview) {
  using enum lottery::Role;
  std::vector<std::string> apps;
  for (const lottery::Site& site : *sites) {
    if (!site.spare && site.role != ledger && site.role != edge) {  // look_around() has those
      const bool answers = co_await is_listening(env, site.name);
      overview->services.push_back(
          {site.name, std::string(lottery::traits_of(site.role).name), answers});
      if (answers && site.role == app) {
        apps.push_back(site.name);
      }
    }
  }
  std::optional<bool> provider_answers;
  for (const std::string& name : apps) {
    const int health = co_await health_of_provider(env, name, overview);
    if (health == 200 || health == 503) {
      provider_answers = provider_answers.value_or(false) || health == 200;
    }
  }
  if (provider_answers) {
    overview->services.push_back({"payment provider", "payment provider", *provider_answers});
  }
  for (const ReplicaStatus& replica : overview->ledger) {
    if (replica.standing == "no answer" || replica.standing == "not a member") {
      continue;
    }
    auto asking = ask<lottery::FiguresView>(env, replica.name, "figures");
    const std::optional<lottery::FiguresView> figures = co_await std::move(asking);
    if (figures && figures->all_bytes > 0) {
      overview->disks.push_back({replica.name, figures->free_bytes, figures->all_bytes});
    }
    if (figures && replica.behind == 0 && overview->figures.empty()) {
      overview->figures.push_back(*figures);
      auto reading = ask<lottery::ConductView>(env, replica.name, "conduct");
      const std::optional<lottery::ConductView> conduct = co_await std::move(reading);
      overview->sales_stopped = conduct ? conduct->rules.sales_stopped : "";
      overview->restored_us = conduct ? conduct->rules.restored_us : 0;
    }
  }
}

env::awaitable<Overview> look_around(env::Env* env, const std::vector<lottery::Site>* sites,
                                     const lottery::Calendar* calendar) {
  Overview overview;
  std::vector<const lottery::Site*> replicas;
  std::vector<std::optional<lottery::ReplicaView>> views;
  std::vector<std::int64_t> applied;  // -1: it does not answer
  for (const lottery::Site& site : *sites) {
    if (site.role == lottery::Role::ledger) {
      auto asking = ask<lottery::ReplicaView>(env, site.name, "replica");
      const std::optional<lottery::ReplicaView> view = co_await std::move(asking);
      replicas.push_back(&site);
      views.push_back(view);
      applied.push_back(view ? view->applied : -1);
    } else if (site.role == lottery::Role::edge) {
      std::string name = site.name;
      EdgeStatus status = co_await look_at_edge(env, std::move(name));
      overview.edges.push_back(std::move(status));
    }
  }
  overview.ledger = standings(replicas, views);
  const auto furthest = std::ranges::max_element(applied);
  if (furthest == applied.end() || *furthest < 0) {
    co_return overview;
  }
  for (std::size_t i = 0; i < applied.size(); ++i) {
    overview.ledger[i].behind = applied[i] < 0 ? 0 : *furthest - applied[i];
  }
  const std::string best =
      overview.ledger[static_cast<std::size_t>(furthest - applied.begin())].name;
  auto counting = ask<lottery::StateCounts>(env, best, "states");
  if (const std::optional<lottery::StateCounts> counts = co_await std::move(counting)) {
    overview.purchases = *counts;
  }
  std::int64_t next = lottery::next_draw(*calendar, env::to_unix_us(env->wall_now()));
  for (;; ++next) {  // past those that have closed before their time
    auto asking = ask<lottery::DrawView>(env, best, "draw", lottery::draw_id(*calendar, next));
    const std::optional<lottery::DrawView> draw = co_await std::move(asking);
    if (!draw || draw->state == "OPEN") {
      break;
    }
  }
  for (std::int64_t number = next + 1; number >= next - kLatest; --number) {
    auto asking = ask<lottery::DrawView>(env, best, "draw", lottery::draw_id(*calendar, number));
    if (const std::optional<lottery::DrawView> draw = co_await std::move(asking)) {
      overview.draws.push_back(*draw);
    }
  }
  co_return overview;
}

}  // namespace serve
