// One request to the website, with the API calls that it has caused.
#pragma once

#include <string>
#include <vector>

#include "simnet/time.h"
#include "system/rpc/http.h"

namespace properties {

inline bool mentions(std::string_view text, std::string_view words) {
  return text.find(words) != std::string_view::npos;
}

struct SiteVisit {
  struct Call {
    rpc::HttpRequest request;
    rpc::HttpResponse response = {};
    simnet::Duration asked_at{};
  };
  using Calls = std::vector<const Call*>;

  rpc::HttpRequest request;
  rpc::HttpResponse response = {};
  std::vector<Call> calls = {};

  std::string path() const { return request.target.substr(0, request.target.find('?')); }
  std::string typed(std::string_view name) const;  // into a field of the form
  // Whether the page has these words, or the address to which the browser is sent on.
  bool says(std::string_view words) const;
  Calls calls_to(std::string_view prefix) const;
};

}  // namespace properties
