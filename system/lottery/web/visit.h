// One request of a browser, and what the website knows about who has sent it.
#pragma once

#include <string>

#include "system/lottery/web/forms.h"
#include "system/lottery/web/website.h"

namespace lottery {

struct Website::Visit {
  rpc::HttpRequest request;
  rpc::HttpHandler api;
  Fields cookies;
  std::string login;    // the text of the cookie; the sign-in may have ended
  std::string user;     // empty: nobody has signed in
  bool secure = false;  // the browser speaks TLS, with a proxy in front of us
  Fields fields;        // of the form, or of the query
  bool is_incomplete = false;  // something that the page should show could not be read
  Fields carried;       // the headers in kCarried
  bool news = false;    // `carried` has changed
  rpc::Json balance;    // of the user, as the API tells it; null: unknown
};

// What the API has refused, as a sentence for people.
std::string detail_of(const rpc::HttpResponse& response);
inline constexpr const char* kHowToWriteAmounts = "Please write the amount like this: 20 or 20.50";
inline constexpr const char* kSoldOut =
    "All tickets with this number are taken for this draw. Please choose another number, or the "
    "next draw.";

}  // namespace lottery
