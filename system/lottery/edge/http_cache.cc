#include "system/lottery/edge/http_cache.h"

#include <algorithm>
#include <charconv>
#include <optional>
#include <utility>

#include "system/env/async.h"
#include "system/lottery/protocol/protocol.h"
#include "system/lottery/protocol/watermark.h"
#include "system/probe/probe.h"

namespace lottery {
namespace {

constexpr std::size_t kStoredMax = 1000;  // responses
constexpr std::string_view kControl = "cache-control";

// The value of a directive, "" when it has none; null when it is not there.
std::optional<std::string_view> directive(std::string_view control, std::string_view name) {
  while (!control.empty()) {
    const std::size_t end = std::min(control.find(','), control.size());
    std::string_view one = control.substr(0, end);
    one.remove_prefix(std::min(one.find_first_not_of(' '), one.size()));
    const std::size_t equals = std::min(one.find('='), one.size());
    if (one.substr(0, equals) == name) {
      return one.substr(std::min(equals + 1, one.size()));
    }
    control.remove_prefix(std::min(end + 1, control.size()));
  }
  return std::nullopt;
}

// Of a directive or a header; zero when it is missing or no number.
env::Duration seconds_in(std::optional<std::string_view> text) {
  std::int64_t seconds = 0;
  if (text) {
    std::from_chars(text->data(), text->data() + text->size(), seconds);
  }
  return std::chrono::seconds(std::clamp<std::int64_t>(seconds, 0, 1'000'000'000));
}

// Whoever has seen a newer state of the ledger must not be shown an older one.
bool is_new_enough(const rpc::HttpRequest& request, const rpc::HttpResponse& response) {
  const std::string shown = response.header(kWatermarkHeader);
  return shown.empty() ||
         index_of_watermark(shown) >= index_of_watermark(request.header(kWatermarkHeader));
}

}  // namespace

env::awaitable<rpc::HttpResponse> HttpCache::get(rpc::HttpRequest request) {
  const std::string wish = request.header(kControl);
  if (directive(wish, "no-cache") || directive(wish, "no-store")) {
    co_return co_await ask(std::move(request));
  }
  const auto found = stored_.find(request.target);
  const auto asking = asking_.find(request.target);
  if (found != stored_.end() && is_new_enough(request, found->second.response)) {
    const Stored& stored = found->second;
    const env::Duration age = env_.now() - stored.born;
    if (age < stored.fresh_for) {
      probe::hit<"cache.served">();
      co_return answer(request, stored);
    }
    if (age < stored.fresh_for + stored.stale_for) {
      probe::hit<"cache.served_stale">();
      rpc::HttpResponse stale = answer(request, stored);
      if (asking == asking_.end()) {
        env::spawn(env_, refresh(std::move(request)));
      }
      co_return stale;
    }
  }
  if (asking != asking_.end() && (found != stored_.end() || is_for_all_(request.target))) {
    probe::hit<"cache.waited_for_another_reader">();
    const env::WaiterPtr<Outcome> first = asking->second;
    co_await first->wait();
    const Outcome& outcome = *first->value();
    if (outcome && is_new_enough(request, *outcome)) {
      co_return *outcome;
    }
  }
  co_return co_await ask(std::move(request));
}

env::awaitable<void> HttpCache::refresh(rpc::HttpRequest request) {
  co_await ask(std::move(request));
}

env::awaitable<rpc::HttpResponse> HttpCache::ask(rpc::HttpRequest request) {
  const std::string target = request.target;
  const env::Instant asked = env_.now();
  const auto mine = std::make_shared<env::Waiter<Outcome>>(env_);
  const bool first = asking_.emplace(target, mine).second;
  const rpc::HttpResponse response = co_await fetch(std::move(request));
  const bool kept = store(target, response, asked);
  if (first) {
    asking_.erase(target);
    // What went wrong is told to all who waited. If each of them asked again, the crowd would come
    // to the app servers just when they are in trouble.
    mine->finish(kept || response.status >= 500 ? Outcome(response) : std::nullopt);
  }
  co_return response;
}

// RFC 9111, section 4.3.
env::awaitable<rpc::HttpResponse> HttpCache::fetch(rpc::HttpRequest request) {
  const std::string target = request.target;
  const auto known = stored_.find(target);
  const std::string ours =
      known == stored_.end() ? std::string() : known->second.response.header("etag");
  if (ours.empty() || !request.header("if-none-match").empty()) {
    co_return co_await fetch_(std::move(request));
  }
  rpc::HttpRequest asks_for_newer = request;
  asks_for_newer.headers.insert_or_assign("if-none-match", ours);
  rpc::HttpResponse response = co_await fetch_(std::move(asks_for_newer));
  if (response.status != 304) {
    co_return response;
  }
  const auto still = stored_.find(target);
  if (still == stored_.end()) {  // forgotten meanwhile
    co_return co_await fetch_(std::move(request));
  }
  probe::hit<"cache.still_good">();
  rpc::HttpResponse good = still->second.response;
  response.headers.erase("content-length");
  for (const auto& [name, value] : response.headers) {  // section 4.3.4
    good.headers.insert_or_assign(name, value);
  }
  co_return good;
}

// RFC 9111, section 3: a shared cache keeps what is public and says how long it is fresh. Section
// 5.2.2: what has to be validated is never served stale.
bool HttpCache::store(const std::string& target, const rpc::HttpResponse& response,
                      env::Instant asked) {
  const std::string control = response.header(kControl);
  const bool may = (response.status == 200 || response.status == 404) &&
                   directive(control, "public") && !directive(control, "no-store") &&
                   !directive(control, "no-cache") && !directive(control, "private") &&
                   !response.headers.contains("vary");
  const std::optional<std::string_view> shared = directive(control, "s-maxage");
  const env::Duration fresh_for = seconds_in(shared ? shared : directive(control, "max-age"));
  if (!may || fresh_for <= env::Duration::zero()) {
    return false;
  }
  make_room();
  Stored& entry = stored_[target];
  entry.response = response;
  entry.response.headers.erase("age");
  entry.born = asked - seconds_in(response.header("age"));  // section 4.2.3
  entry.fresh_for = fresh_for;
  const bool strict =
      shared || directive(control, "must-revalidate") || directive(control, "proxy-revalidate");
  entry.stale_for =
      strict ? env::Duration() : seconds_in(directive(control, "stale-while-revalidate"));
  return true;
}

// With its age (section 5.1), and without the body if the reader has it (section 4.3.2).
rpc::HttpResponse HttpCache::answer(const rpc::HttpRequest& request, const Stored& stored) const {
  rpc::HttpResponse response = stored.response;
  const auto age = std::chrono::duration_cast<std::chrono::seconds>(env_.now() - stored.born);
  response.headers.insert_or_assign("age", std::to_string(age.count()));
  const std::string tag = response.header("etag");
  if (!tag.empty() && request.header("if-none-match") == tag) {
    response.status = 304;
    response.body.clear();
  }
  return response;
}

void HttpCache::make_room() {
  if (stored_.size() >= kStoredMax) {
    stored_.erase(std::ranges::min_element(
        stored_, {}, [](const auto& entry) { return entry.second.born + entry.second.fresh_for; }));
  }
}

void HttpCache::forget(std::string_view target) {
  if (const auto found = stored_.find(target); found != stored_.end()) {
    stored_.erase(found);
  }
}

}  // namespace lottery
