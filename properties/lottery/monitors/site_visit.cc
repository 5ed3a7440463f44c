#include "properties/lottery/monitors/site_visit.h"

#include "system/lottery/web/forms.h"

namespace properties {

std::string SiteVisit::typed(std::string_view name) const {
  return lottery::field(lottery::parse_form(request.body), name);
}

bool SiteVisit::says(std::string_view words) const {
  return mentions(response.body, words) ||
         mentions(response.header("location"), lottery::encoded(words));
}

SiteVisit::Calls SiteVisit::calls_to(std::string_view prefix) const {
  Calls found;
  for (const Call& call : calls) {
    if (call.request.target.starts_with(prefix)) {
      found.push_back(&call);
    }
  }
  return found;
}

}  // namespace properties
