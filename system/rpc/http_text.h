// HTTP messages as they travel (RFC 9112): whole, with a Content-Length. Beast parses messages.
// They are written here directly, because that is faster than filling Beast's message objects.
//
// A header whose value has a line break or a zero byte in it is left out, because the rest of the
// value would be another header. Connection, Content-Length and Transfer-Encoding are left out,
// too, because they are written anew for each message. Responses that never have a body (1xx, 204,
// 304) are written without one.
#pragma once

#include <optional>
#include <string>

#include "system/rpc/http.h"

namespace rpc {

// What a response depends on, beside its content.
struct Asker {
  bool wants_no_body = false;  // HEAD
  bool is_old = false;         // HTTP/1.0, whose connections stay open only if the response says so
};

std::string text_of(const HttpRequest& request);
// `keep_alive`: the connection stays open after the response.
std::string text_of(const HttpResponse& response, bool keep_alive, Asker asker = {});

// "Sun, 06 Nov 1994 08:49:37 GMT" (RFC 9110, 5.6.7).
std::string http_date(std::int64_t unix_s);
// The reverse. Null: the text has another form.
std::optional<std::int64_t> unix_s_of_http_date(const std::string& text);

}  // namespace rpc
