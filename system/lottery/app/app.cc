#include "system/lottery/app/app.h"

#include <algorithm>
#include <boost/asio/error.hpp>
#include <utility>
#include <vector>

#include "system/lottery/page/assets.h"
#include "system/lottery/protocol/refusals.h"
#include "system/lottery/protocol/routes.h"
#include "system/probe/probe.h"
#include "system/rpc/codec.h"
#include "system/traffic/health_checks.h"

namespace lottery {
namespace {

constexpr std::string_view kBankEventsPath = "/v1/bank-events";
constexpr std::string_view kSessions = "/v1/sessions/";

rpc::HttpResponse no_such_route() {
  const ErrorView error{"no_such_route", "There is nothing at this path for this method."};
  return rpc::json_response(404, rpc::encode(error));
}

// What users order goes into the ledger's log, also when the ledger refuses it.
std::size_t longest_body(const rpc::HttpRequest& request) {
  constexpr std::size_t kOrder_bytes = 2000;
  constexpr std::size_t kEscaped = 6;  // times its length: what JSON may make of a text
  return request.target.starts_with(kSessions) ? kEscaped * kMaxSessionBytes + kOrder_bytes
                                               : kOrder_bytes;
}

bool is_too_long(const rpc::HttpRequest& request) {
  constexpr std::size_t kWord_bytes = 200;
  return request.body.size() > longest_body(request) || request.target.size() > 2 * kWord_bytes ||
         request.header(kUserHeader).size() > kWord_bytes ||
         request.header(kKeyHeader).size() > kWord_bytes;
}

rpc::HttpResponse too_long(const rpc::HttpRequest& request) {
  const std::size_t longest = longest_body(request);
  const ErrorView error{"too_long",
                        request.body.size() > longest
                            ? "This has more than " + std::to_string(longest) + " bytes."
                            : "The address, the name or the key is too long."};
  return rpc::json_response(413, rpc::encode(error));
}

// A user learns what holds for him, but neither who has decided it nor why. Staff may know who has
// set the rules.
std::string without_notes_of_staff(const std::string& body) {
  auto view = rpc::decode_known<ConductView>(body);
  const auto hide = [](std::string& note) { note = note.empty() ? "" : "yes"; };
  hide(view.standing.blocked);
  hide(view.standing.verified);
  if (view.standing.role.empty()) {
    hide(view.rules.sales_stopped);
    hide(view.rules.verified_only);
  }
  return rpc::encode(view);
}

std::vector<std::string> split_path(std::string_view target) {
  std::vector<std::string> parts;
  const std::string_view path = target.substr(0, target.find('?'));
  std::size_t start = 1;
  while (start < path.size()) {
    const std::size_t end = std::min(path.find('/', start), path.size());
    parts.emplace_back(path.substr(start, end - start));
    start = end + 1;
  }
  return parts;
}

}  // namespace

rpc::HttpResponse App::bad_request() {
  Reply reply = refuse(Refusal::bad_request);
  return rpc::json_response(reply.status, std::move(reply.body));
}

// Empty when the request carries a watermark that no app server signed.
std::optional<Freshness> App::freshness_of(const rpc::HttpRequest& request) const {
  if (request.target.ends_with("?level=linear")) {
    return Freshness{std::string(kLinear), 0};
  }
  const std::string text = request.header(kWatermarkHeader);
  if (text.empty()) {
    return Freshness{std::string(kSession), 0};
  }
  const std::optional<std::int64_t> index = watermarks_.verify(text);
  probe::hit_if<"app.foreign_watermark">(!index);
  return index ? std::optional(Freshness{std::string(kSession), *index}) : std::nullopt;
}

rpc::HttpResponse App::from_ledger(env::Result<LedgerReply> reply) const {
  if (!reply) {
    probe::hit<"app.ledger_did_not_answer">();
    return unavailable_response(reply.error(),
                                "The ledger did not answer; try again with the same key.");
  }
  rpc::HttpResponse response = rpc::json_response(reply->status, std::move(reply->body));
  response.headers.emplace(kLedgerHeader, "1");
  response.headers.emplace(kWatermarkHeader, watermarks_.sign(reply->index));
  return response;
}

App::App(env::Env& env, AppOptions options)
    : env_(env),
      ledger_(env, options.ledger),
      watermarks_(options.watermark_secret),
      bank_caller_(std::move(options.bank_caller)),
      desk_(std::move(options.desk)) {}

std::shared_ptr<App> App::start(env::Env& env, AppOptions options) {
  const Screen screen = options.screen;
  auto app = std::make_shared<App>(env, std::move(options));
  const rpc::HttpHandler api = [raw = app.get()](rpc::HttpRequest request) {
    return raw->handle(std::move(request));
  };
  const rpc::HttpHandler screened = [screen, api](rpc::HttpRequest request) {
    return screen(std::move(request), api);
  };
  app->server_ = rpc::serve_http(env, kHttpPort, screen ? screened : api);
  return app;
}

env::awaitable<void> App::drain(env::Instant deadline) { co_await server_->drain(deadline); }

env::awaitable<rpc::HttpResponse> App::handle(rpc::HttpRequest request) {
  if (request.target == traffic::kHealthPath) {
    co_return rpc::json_response(200, "{}");
  }
  if (request.target == kBankEventsPath) {
    co_return co_await note_bank_event(std::move(request));
  }
  if (request.target == kPaymentEventsPath && request.method == "POST" && bank_caller_.hear) {
    co_return co_await bank_caller_.hear(std::move(request));
  }
  co_return co_await answer(std::move(request));
}

rpc::HttpResponse App::asset(const std::string& path) {
  if (path != page_model_path()) {
    return no_such_route();
  }
  rpc::HttpResponse response{200, {}, std::string(page_model())};
  response.headers.emplace("content-type", "text/javascript; charset=utf-8");
  response.headers.emplace("etag", '"' + page_model_path() + '"');
  // The path changes with the content.
  response.headers.emplace("cache-control", "public, max-age=31536000, immutable");
  return response;
}

env::awaitable<rpc::HttpResponse> App::answer(rpc::HttpRequest request) {
  if (const std::int64_t latency_ms = env_.setting("app.latency_ms", 0); latency_ms > 0) {
    co_await env::sleep_for(env_, std::chrono::milliseconds(latency_ms));
  }
  if (request.method != "GET" && is_too_long(request)) {
    co_return too_long(request);
  }
  if (desk_ && (request.target.starts_with(kStaffPath) || request.target == kProviderHealthPath ||
                request.target == kRecordsPath)) {
    co_return co_await desk_(std::move(request));
  }
  const std::vector<std::string> path = split_path(request.target);
  const bool get = request.method == "GET";
  const bool post = request.method == "POST";
  if (get && request.target.starts_with(kAssets)) {
    co_return asset(request.target);
  }
  if (request.target.starts_with(kSessions) && env_.setting("app.carts_off", 0) > 0) {
    const ErrorView error{"switched_off", "There are no carts now. You can buy without one."};
    co_return rpc::json_response(503, rpc::encode(error));
  }
  if (path.size() >= 2 && path[0] == "v1") {
    if (get && path.size() == 3 && path[1] == "sessions") {
      co_return co_await session(std::move(request), path[2]);
    }
    if (get && path.size() <= 3) {
      std::string id = path.size() == 3 ? path[2] : std::string();
      co_return co_await read(std::move(request), path[1], std::move(id));
    }
    if (get && path.size() == 4 && path[1] == "purchases" && path[3] == "confirmation") {
      co_return co_await confirmation(std::move(request), path[2]);
    }
    if (request.method == "PUT" && path.size() == 3 && path[1] == "sessions") {
      co_return co_await put_session(std::move(request), path[2]);
    }
    const bool keyed = !request.header(kKeyHeader).empty() && !request.header(kUserHeader).empty();
    if (post && !keyed) {
      co_return bad_request();
    }
    if (post && !command_type_at(request.target).empty()) {
      co_return co_await order(std::move(request));
    }
  }
  co_return no_such_route();
}

env::awaitable<rpc::HttpResponse> App::read(rpc::HttpRequest request, std::string kind,
                                            std::string id) {
  std::optional<Freshness> asked = freshness_of(request);
  if (!asked) {
    co_return bad_request();
  }
  Freshness freshness = std::move(*asked);
  const bool for_all = (kind == "results" || kind == "sales") && freshness.level == kSession;
  env::Result<LedgerReply> reply = env::error_code(env::asio::error::operation_not_supported);
  std::string user = request.header(kUserHeader);
  const bool own = !user.empty();
  if (kind == "draws" && !id.empty()) {
    reply = co_await ledger_.draw(std::move(id), std::move(freshness));
  } else if (kind == "results" && !id.empty()) {
    reply = co_await ledger_.result(std::move(id), std::move(freshness));
  } else if (kind == "purchases" && !id.empty()) {
    reply = co_await ledger_.purchase(std::move(user), std::move(id), std::move(freshness));
  } else if (kind == "payouts" && !id.empty()) {
    reply = co_await ledger_.payout(std::move(user), std::move(id), std::move(freshness));
  } else if (kind == "balance" && id.empty() && own) {
    reply = co_await ledger_.balance(std::move(user), std::move(freshness));
  } else if (kind == "history" && own) {
    const std::int64_t sequence = id.empty() ? 0 : std::atoll(id.substr(0, 18).c_str());
    reply = co_await ledger_.history(std::move(user), std::move(freshness),
                                     id.empty() || sequence > 0 ? sequence : -1);
  } else if (kind == "sales" && id.empty()) {
    reply = co_await ledger_.conduct(std::string(), std::move(freshness));
    if (reply && reply->status == 200) {
      const RulesView rules = rpc::decode_known<ConductView>(reply->body).rules;
      reply->body = rpc::encode(SalesView{!rules.sales_stopped.empty() || rules.restored_us != 0});
    }
  } else if (kind == "purchases" && own) {
    reply = co_await ledger_.under_way(std::move(user), std::move(freshness));
  } else if (kind == "standing" && id.empty() && own) {
    reply = co_await ledger_.conduct(std::move(user), std::move(freshness));
    if (reply && reply->status == 200) {
      reply->body = without_notes_of_staff(reply->body);
    }
  } else {
    co_return no_such_route();
  }
  rpc::HttpResponse response = from_ledger(std::move(reply));
  if (for_all && (response.status == 200 || response.status == 404)) {
    response.headers.emplace("cache-control", "public, max-age=1");
  }
  co_return response;
}

env::awaitable<rpc::HttpResponse> App::session(rpc::HttpRequest request, std::string id) {
  const std::string user = request.header(kUserHeader);
  std::optional<Freshness> asked = freshness_of(request);
  if (!asked) {
    co_return bad_request();
  }
  Freshness freshness = std::move(*asked);
  const SessionCache::Entry* known = sessions_.find(id, freshness.watermark);
  if (known != nullptr && freshness.level == kSession && known->view.user == user) {
    probe::hit<"app.session_from_the_cache">();
    LedgerReply reply{{200, rpc::encode(known->view)}, known->index};
    co_return from_ledger(std::move(reply));
  }
  env::Result<LedgerReply> reply = co_await ledger_.session(user, id, std::move(freshness));
  if (reply && reply->status == 200) {
    sessions_.keep(rpc::decode_known<SessionView>(reply->body), reply->index);
  }
  co_return from_ledger(std::move(reply));
}

env::awaitable<rpc::HttpResponse> App::put_session(rpc::HttpRequest request, std::string id) {
  auto body = rpc::try_decode<SessionRequest>(request.body);
  if (request.header(kUserHeader).empty() || !body || body->data.size() > kMaxSessionBytes) {
    co_return bad_request();
  }
  Command command =
      SessionPut{request.header(kUserHeader), std::move(id), body->version, std::move(body->data)};
  // The reply is not cached: another command of the same entry may have stored a later version, and
  // the index of the entry would not tell. The next read fills the cache.
  env::Result<LedgerReply> reply = co_await ledger_.propose(std::move(command), request.deadline);
  co_return from_ledger(std::move(reply));
}

}  // namespace lottery
