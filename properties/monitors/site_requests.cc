#include "properties/monitors/site_requests.h"

#include <array>
#include <ranges>
#include <set>
#include "system/lottery/protocol/protocol.h"
#include "system/lottery/protocol/watermark.h"
#include "system/lottery/web/forms.h"
#include "system/rpc/codec.h"

namespace properties {
namespace {

bool mentions(const std::string& text, std::string_view words) {
  return text.find(words) != std::string::npos;
}

// The ids that the page at `path` must have, because of this answer of the API.
std::vector<std::string> ids_to_show(std::string_view path, const SiteAnswered::Call& call) {
  std::vector<std::string> ids;
  const std::string& target = call.request.target;
  if (call.response.status != 200) {
    return ids;
  }
  const bool is_on_offer = target.starts_with("/v1/draws/") &&
                           mentions(call.response.body, "\"OPEN\"") &&
                           call.request.headers.contains(lottery::kUserHeader);
  if (target == "/v1/purchases" && (path == "/" || path == "/basket" || path == "/account")) {
    for (const lottery::PurchaseView& purchase :
         rpc::decode_known<lottery::PurchaseViews>(call.response.body).purchases) {
      ids.push_back(purchase.purchase);
    }
  } else if (path == "/" && (target.starts_with("/v1/results/") || is_on_offer)) {
    ids.push_back(target.substr(target.rfind('/') + 1));
  }
  return ids;
}

}  // namespace

void SiteRequests::on_tracepoint(const Context& context, const probe::Tracepoint& point) {
  if (const auto* answered = point.as<SiteAnswered>()) {
    judge_excuse(context, *answered);
    judge_watermarks(context, *answered);
    if (answered->request.method == "GET" && answered->response.status == 200) {
      judge_page(context, *answered);
    }
  }
}

void SiteRequests::judge_excuse(const Context& context, const SiteAnswered& answered) {
  const rpc::HttpResponse& response = answered.response;
  const std::string said =
      response.body +
      lottery::field(lottery::parse_form("to=" + response.header("location")), "to");
  const bool pleads = response.status >= 500 ||
                      std::ranges::any_of(std::array{"We have no answer yet", "That has not worked",
                                                     "worked only in part", "may still"},
                                          [&](const char* words) {
                                            return response.status != 200 && mentions(said, words);
                                          });
  const bool has_cause = answered.was_hashing_refused ||
                         std::ranges::any_of(answered.calls, [](const SiteAnswered::Call& call) {
                           return call.response.status >= 400 && call.response.status != 404;
                         });
  // The registry may have ended the sign-in meanwhile, without a call of this request.
  const bool may_be_signed_out = answered.request.method == "GET" && answered.has_registry &&
                                 !answered.request.header("cookie").empty();
  require(context,
          !pleads || has_cause || may_be_signed_out || answered.request.target == "/readyz",
          "a request fails only if one of its calls has failed", answered.request.target);
}

void SiteRequests::judge_watermarks(const Context& context, const SiteAnswered& answered) {
  std::int64_t seen = 0;
  for (const SiteAnswered::Call& call : answered.calls) {
    if (call.request.target.starts_with("/v1/sessions/")) {
      continue;  // the registry has watermarks of its own
    }
    const std::int64_t sent =
        lottery::index_of_watermark(call.request.header(lottery::kWatermarkHeader));
    require(context, sent >= seen, "each call carries the newest watermark of its visitor",
            call.request.target);
    seen = std::max(sent,
                    lottery::index_of_watermark(call.response.header(lottery::kWatermarkHeader)));
  }
}

void SiteRequests::judge_page(const Context& context, const SiteAnswered& answered) {
  const std::string& target = answered.request.target;
  std::set<std::string> asked_again;  // the last answer counts
  for (const SiteAnswered::Call& call : std::views::reverse(answered.calls)) {
    if (!asked_again.insert(call.request.target).second) {
      continue;
    }
    for (const std::string& id : ids_to_show(target.substr(0, target.find('?')), call)) {
      require(context,
              mentions(answered.response.body, '/' + id) ||
                  mentions(answered.response.body, '"' + id) ||
                  mentions(answered.response.body, ' ' + id),
              "a page shows the draws and purchases that it has read", id + " on " + target);
    }
  }
}

}  // namespace properties
