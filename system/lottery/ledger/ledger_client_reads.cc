// The reads of the ledger's client, each with the freshness that its callers need.
#include <boost/asio/error.hpp>
#include <utility>

#include "system/lottery/ledger/ledger_client.h"

namespace lottery {
namespace {

constexpr std::int64_t kLatestIndex = -1;

}  // namespace

env::awaitable<env::Result<LedgerReply>> LedgerClient::purchase(std::string user, std::string id,
                                                                Freshness freshness, Where where) {
  return read("purchase", std::move(user), std::move(id), std::move(freshness), 0, where);
}

env::awaitable<env::Result<LedgerReply>> LedgerClient::outcome(std::string user, std::string key,
                                                               Freshness freshness, Where where) {
  return read("outcome", std::move(user), std::move(key), std::move(freshness), 0, where);
}

env::awaitable<env::Result<LedgerReply>> LedgerClient::draw(std::string id, Freshness freshness,
                                                            Where where) {
  return read("draw", {}, std::move(id), std::move(freshness), 0, where);
}

env::awaitable<env::Result<LedgerReply>> LedgerClient::result(std::string draw, Freshness freshness,
                                                              Where where) {
  return read("result", {}, std::move(draw), std::move(freshness), 0, where);
}

env::awaitable<env::Result<LedgerReply>> LedgerClient::balance(std::string user,
                                                               Freshness freshness, Where where) {
  return read("balance", std::move(user), {}, std::move(freshness), 0, where);
}

env::awaitable<env::Result<LedgerReply>> LedgerClient::payout(std::string user, std::string id,
                                                              Freshness freshness, Where where) {
  return read("payout", std::move(user), std::move(id), std::move(freshness), 0, where);
}

env::awaitable<env::Result<LedgerReply>> LedgerClient::session(std::string user, std::string id,
                                                               Freshness freshness, Where where) {
  return read("session", std::move(user), std::move(id), std::move(freshness), 0, where);
}

env::awaitable<env::Result<LedgerReply>> LedgerClient::plan(std::string resource,
                                                            Freshness freshness, Where where) {
  return read("plan", {}, std::move(resource), std::move(freshness), 0, where);
}

env::awaitable<env::Result<LedgerReply>> LedgerClient::lock(std::string resource, Where where) {
  Freshness freshness{std::string(kStale), 0};
  return read("lock", {}, std::move(resource), std::move(freshness), 0, where);
}

template <class View>
env::awaitable<env::Result<View>> LedgerClient::look(std::string name, std::string id,
                                                     std::int64_t after, std::int64_t index,
                                                     Where where) {
  Freshness freshness{std::string(index == 0 ? kStale : kSession), index};
  if (index == kLatestIndex) {
    freshness = {std::string(kLinear), 0};
  }
  const env::Result<LedgerReply> reply =
      co_await read(std::move(name), {}, std::move(id), std::move(freshness), after, where);
  if (!reply) {
    co_return reply.error();
  }
  if (auto view = rpc::try_decode_known<View>(reply->body)) {
    co_return std::move(*view);
  }
  co_return env::error_code(env::asio::error::try_again);
}

env::awaitable<env::Result<DueView>> LedgerClient::due(Where where) {
  return look<DueView>("due", {}, 0, 0, where);
}

env::awaitable<env::Result<DueView>> LedgerClient::latest_due(Where where) {
  return look<DueView>("due", {}, 0, kLatestIndex, where);
}

env::awaitable<env::Result<LedgerReply>> LedgerClient::confirmation(std::string user,
                                                                    std::string purchase,
                                                                    Freshness freshness,
                                                                    Where where) {
  return read("confirmation", std::move(user), std::move(purchase), std::move(freshness), 0, where);
}

env::awaitable<env::Result<LedgerReply>> LedgerClient::under_way(std::string user,
                                                                 Freshness freshness, Where where) {
  return read("under_way", std::move(user), {}, std::move(freshness), 0, where);
}

env::awaitable<env::Result<LedgerReply>> LedgerClient::conduct(std::string user,
                                                               Freshness freshness, Where where) {
  return read("conduct", std::move(user), {}, std::move(freshness), 0, where);
}

env::awaitable<env::Result<LedgerReply>> LedgerClient::history(std::string user,
                                                               Freshness freshness,
                                                               std::int64_t sequence) {
  return read("history", std::move(user), {}, std::move(freshness), sequence, Where::current());
}

env::awaitable<env::Result<ProviderView>> LedgerClient::provider(Where where) {
  return look<ProviderView>("provider", {}, 0, 0, where);
}

env::awaitable<env::Result<LedgerReply>> LedgerClient::matters(std::int64_t skip, Where where) {
  return read("matters", {}, {}, {std::string(kLinear), 0}, skip, where);
}

env::awaitable<env::Result<LedgerReply>> LedgerClient::money(std::string reference, Where where) {
  return read("money", {}, std::move(reference), {std::string(kLinear), 0}, 0, where);
}

env::awaitable<env::Result<MovementRows>> LedgerClient::unbooked(const MovementRows& listed,
                                                                 Where where) {
  return look<MovementRows>("unbooked", rpc::encode(listed), 0, 0, where);
}

env::awaitable<env::Result<ClockView>> LedgerClient::log_time(Where where) {
  return look<ClockView>("log_time", {}, 0, 0, where);
}

env::awaitable<env::Result<OutboxRows>> LedgerClient::outbox(std::int64_t sequence, Where where) {
  return look<OutboxRows>("outbox", {}, sequence, kLatestIndex, where);
}

env::awaitable<env::Result<LedgerClient::News>> LedgerClient::news(std::int64_t sequence,
                                                                   Where where) {
  Freshness freshness{std::string(kStale), 0};
  co_return news_in(co_await read("news", {}, {}, std::move(freshness), sequence, where));
}

env::awaitable<env::Result<LedgerClient::News>> LedgerClient::topic(std::string topic,
                                                                    std::int64_t place,
                                                                    std::int64_t index,
                                                                    Where where) {
  Freshness freshness{std::string(kSession), index};
  if (index == kLatestIndex) {
    freshness = {std::string(kLinear), 0};
  }
  co_return news_in(
      co_await read("topic", {}, std::move(topic), std::move(freshness), place, where));
}

env::Result<LedgerClient::News> LedgerClient::news_in(const env::Result<LedgerReply>& reply) {
  if (!reply) {
    return reply.error();
  }
  if (auto rows = rpc::try_decode_known<OutboxRows>(reply->body)) {
    return News{std::move(*rows), reply->index};
  }
  return env::error_code(env::asio::error::try_again);
}

env::awaitable<env::Result<JobViews>> LedgerClient::parked_jobs(Where where) {
  return look<JobViews>("parked_jobs", {}, 0, 0, where);
}

env::awaitable<env::Result<TicketRows>> LedgerClient::tickets(std::string draw, std::int64_t after,
                                                              std::int64_t index, Where where) {
  return look<TicketRows>("tickets", std::move(draw), after, index, where);
}

env::awaitable<env::Result<WinsTask>> LedgerClient::wins_task(std::string draw, std::int64_t index,
                                                              Where where) {
  return look<WinsTask>("wins_task", std::move(draw), 0, index, where);
}

}  // namespace lottery
