// S73: the website shows what the API told it, and is unavailable only if that was. The properties
// of pages accept "please try again" at any time.
//
// Oracle: the API calls that a request has caused. Blind: the API's own answers (S7, S8); whether a
// call was refused through the caller's own fault.
#pragma once

#include "properties/lottery/monitors/by_address.h"
#include "properties/lottery/monitors/monitor.h"
#include "properties/lottery/monitors/site_visit.h"
#include "system/lottery/web/tracepoints.h"

namespace properties {

// The tracepoint at which a simulated registry of accounts has answered (universe/website.cc).
struct RegistryAnswered {
  SiteVisit visit;
  bool was_hashing_refused = false;  // of any password meanwhile
};

class SiteRequests final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;

 private:
  struct Process {
    ByAddress<SiteVisit> visits;
    std::int64_t draw_on_sale = 0;  // as the last search has found it
  };

  void judge(const Context& context, const SiteVisit& visit);
  void judge_excuse(const Context& context, const SiteVisit& visit, bool has_other_cause);
  void judge_carried(const Context& context, const SiteVisit& visit);
  // site_pages.cc
  void judge_search(const Context& context, const SiteVisit& visit, Process& own);
  void judge_page(const Context& context, const SiteVisit& visit);
  void judge_reads(const Context& context, const SiteVisit& visit);
  // site_forms.cc
  void judge_form(const Context& context, const SiteVisit& visit);
  void judge_message(const Context& context, const SiteVisit& visit, const SiteVisit::Call& order);
  void judge_holds(const Context& context, const SiteVisit& visit, const SiteVisit::Calls& holds);
  void judge_basket(const Context& context, const SiteVisit& visit, const SiteVisit::Calls& orders);
  void judge_checkout(const Context& context, const SiteVisit& visit);

  PerProcess<Process> processes_;
};

}  // namespace properties
