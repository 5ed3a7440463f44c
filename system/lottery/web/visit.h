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
  std::string key;      // for the forms of the page; empty: a new one
  std::string refusal;  // why the form is shown again; empty: it is not
  rpc::Json subjects;   // the purchases or payouts that the page's message is about
  bool is_incomplete = false;  // something that the page should show could not be read
  bool has_signed_out = false;  // the sign-in of `user` has ended since it was recognised
  Fields carried;       // the headers in kCarried
  bool news = false;    // `carried` has changed
  rpc::Json balance;    // of the user, as the API tells it; null: unknown
};

// Whether a page of another site has caused the request. Browsers say where it comes from.
bool is_foreign(const rpc::HttpRequest& request);
inline std::string_view path_of(const rpc::HttpRequest& request) {
  return std::string_view(request.target).substr(0, request.target.find('?'));
}
// Whether the API may still do what it was asked for.
bool is_unanswered(const rpc::HttpResponse& response);

// The words of a text, between spaces, commas and line breaks.
std::vector<std::string> words_in(std::string text);

inline std::string with_parameter(const std::string& address, const char* name,
                                  const std::string& value) {
  const char* const mark = address.find('?') == std::string::npos ? "?" : "&";
  return value.empty() ? address : address + mark + name + "=" + encoded(value);
}

// What the API has refused, as a sentence for people.
std::string detail_of(const rpc::HttpResponse& response);
// The address of a page that takes the number on which somebody wants to play; that may be empty.
inline std::string with_number(const std::string& path, const std::string& number) {
  return with_parameter(path, "number", number);
}
inline constexpr std::size_t kTicketsAtOnce = 10;
inline constexpr std::size_t kKey_bytes = 32;
inline constexpr const char* kHowToWriteAmounts = "Please write the amount like this: 20 or 20.50";
inline constexpr const char* kAmountIsZero = "Please enter an amount above 0.";
inline constexpr const char* kTooManySignIns =
    "Too many people sign in from your address. Please wait five minutes.";
inline constexpr const char* kSoldOut =
    "All tickets with this number are taken for this draw. Please choose another number, or the "
    "next draw.";

}  // namespace lottery
