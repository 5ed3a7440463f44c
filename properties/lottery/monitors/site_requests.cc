#include "properties/lottery/monitors/site_requests.h"

#include <array>
#include <sstream>

#include "system/lottery/protocol/protocol.h"
#include "system/lottery/protocol/watermark.h"
#include "system/lottery/web/forms.h"

namespace properties {
namespace {

using Carried = std::vector<std::pair<std::string_view, std::string>>;

// The headers that the API wants back: from the request itself, or else from its cookie.
Carried carried_by(const rpc::HttpRequest& request) {
  const char* const prefix =
      request.header("x-forwarded-proto") == "https" ? "__Host-visit-" : "visit-";
  std::istringstream cookie;
  for (const auto& [name, value] : lottery::parse_cookies(request.header("cookie"))) {
    if (name.starts_with(prefix)) {
      cookie.str(value);
    }
  }
  Carried carried;
  for (const std::string_view name :
       {lottery::kWatermarkHeader, lottery::kPlaceHeader, lottery::kPassHeader}) {
    std::string value;
    std::getline(cookie, value, '~');
    carried.emplace_back(name, request.header(name).empty() ? value : request.header(name));
  }
  return carried;
}

// RFC 3986, 2.3.
bool escapes_a_letter_or_digit(const std::string& url) {
  for (std::size_t at = url.find('%'); at != std::string::npos; at = url.find('%', at + 1)) {
    if (std::isalnum(static_cast<unsigned char>(
            std::strtol(url.substr(at + 1, 2).c_str(), nullptr, 16))) != 0) {
      return true;
    }
  }
  return false;
}

}  // namespace

void SiteRequests::on_tracepoint(const Context& context, const probe::Tracepoint& point) {
  const auto own = [&]() -> Process& { return processes_.of(context.host); };
  if (const auto* began = point.as<lottery::VisitBegan>()) {
    own().visits[began->visit] = {began->request};
  } else if (const auto* asked = point.as<lottery::ApiAsked>();
             asked != nullptr && own().visits.contains(asked->visit)) {
    own().visits[asked->visit].calls.push_back({asked->request, {}, context.now()});
    judge_search(context, own().visits[asked->visit], own());
  } else if (const auto* answered = point.as<lottery::ApiAnswered>();
             answered != nullptr && own().visits.contains(answered->visit)) {
    own().visits[answered->visit].calls.back().response = answered->response;
    judge_search(context, own().visits[answered->visit], own());
  } else if (const auto* ended = point.as<lottery::VisitEnded>()) {
    own().visits[ended->visit].response = ended->response;
    judge(context, own().visits.take(ended->visit));
  } else if (const auto* registry = point.as<RegistryAnswered>()) {
    // A sign-in may end between two calls of a page, which the registry knows without asking.
    const rpc::HttpRequest& request = registry->visit.request;
    judge_excuse(context, registry->visit,
                 registry->was_hashing_refused ||
                     (request.method == "GET" && request.headers.contains("cookie")));
  }
}

void SiteRequests::judge(const Context& context, const SiteVisit& visit) {
  judge_excuse(context, visit, false);
  if (visit.path() == lottery::kPaymentEventsPath) {
    return;
  }
  judge_carried(context, visit);
  require(context, !escapes_a_letter_or_digit(visit.response.header("location")),
          "a redirect escapes no letter or digit", visit.path());
  if (visit.path().starts_with("/v1/") || visit.path() == "/readyz") {
    return;
  }
  if (visit.request.method == "GET") {
    judge_page(context, visit);
  } else {
    judge_form(context, visit);
  }
}

void SiteRequests::judge_excuse(const Context& context, const SiteVisit& visit,
                                bool has_other_cause) {
  constexpr std::array kExcuses{"We have no answer yet", "That has not worked",
                                "worked only in part",   "may still",
                                "Too much is going on",  "has been upgraded"};
  const bool pleads =
      visit.response.status >= 500 ||
      (visit.request.method != "GET" && visit.response.status != 200 &&
       std::ranges::any_of(kExcuses, [&](const char* words) { return visit.says(words); }));
  const bool has_cause = std::ranges::any_of(visit.calls, [](const SiteVisit::Call& call) {
    return call.response.status >= 400 && call.response.status != 404;
  });
  require(context, !pleads || has_cause || has_other_cause || visit.path() == "/readyz",
          "a request fails only if one of its calls has failed", visit.request.target);
}

void SiteRequests::judge_carried(const Context& context, const SiteVisit& visit) {
  std::string cookie;
  bool has_changed = false;
  for (auto [name, value] : carried_by(visit.request)) {
    for (const SiteVisit::Call& call : visit.calls) {
      require(context, call.request.header(name) == value,
              "each call carries the newest watermark, place and pass of its visitor",
              call.request.target);
      const std::string told = call.response.header(name);
      if (name == lottery::kWatermarkHeader
              ? lottery::index_of_watermark(told) > lottery::index_of_watermark(value)
              : call.response.headers.contains(name)) {
        has_changed = std::exchange(value, told) != told || has_changed;
      }
    }
    cookie.append(cookie.empty() ? "=" : "~").append(value);
  }
  const std::string set = visit.response.header("set-cookie");
  const bool is_private = visit.response.header("cache-control").starts_with("no-store");
  require(context,
          mentions(set, "session-") ||
              (has_changed && is_private ? mentions(set, cookie + ";") : set.empty()),
          "a new watermark, place or pass goes into the cookie, unless caches may keep the answer",
          visit.path());
}

template Checker make_property<SiteRequests>(const SharedEvidence&);

}  // namespace properties
