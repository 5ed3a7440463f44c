// S73: the website shows what the API told it, and is unavailable only if that was. The properties
// of pages accept "please try again" at any time.
//
// Oracle: the API calls that a request has caused. Blind: the API's own answers (S7, S8); why a GET
// with a cookie fails at an edge that checks sign-ins itself.
#pragma once

#include "properties/monitors/monitor.h"
#include "system/rpc/http.h"

namespace properties {

// The tracepoint at which a simulated website has answered (universe/website.cc).
struct SiteAnswered {
  struct Call {
    rpc::HttpRequest request;
    rpc::HttpResponse response;
  };
  rpc::HttpRequest request;
  rpc::HttpResponse response;
  std::vector<Call> calls;
  bool has_registry = false;         // in the same process
  bool was_hashing_refused = false;  // of any password meanwhile
};

class SiteRequests final : public Monitor {
 public:
  std::string_view id() const override { return "S73"; }
  std::string_view statement() const override {
    return "the website shows what the API told it, and is unavailable only if that was";
  }
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;

 private:
  void judge_excuse(const Context& context, const SiteAnswered& answered);
  void judge_watermarks(const Context& context, const SiteAnswered& answered);
  void judge_page(const Context& context, const SiteAnswered& answered);
};

}  // namespace properties
