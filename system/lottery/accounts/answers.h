// The answers that all parts of the registry give.
#pragma once

#include <string>
#include <utility>

#include "system/lottery/accounts/registry.h"
#include "system/lottery/protocol/messages.h"
#include "system/rpc/codec.h"

namespace lottery {

inline rpc::HttpResponse registry_error(int status, const char* word, std::string detail) {
  return rpc::json_response(status, rpc::encode(ErrorView{word, std::move(detail)}));
}
inline rpc::HttpResponse refused_because(std::string detail) {
  return registry_error(400, "refused", std::move(detail));
}
inline rpc::HttpResponse not_now() {
  return registry_error(503, "unavailable", "Too much is going on now. Please try again.");
}
inline rpc::HttpResponse signed_out() {
  return registry_error(401, "sign_in", "You have signed out. Please sign in again.");
}
inline rpc::HttpResponse with_view(const AccountView& view) {
  return rpc::json_response(200, rpc::encode(view));
}

}  // namespace lottery
