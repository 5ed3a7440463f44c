// What an HTTP request is about.
#pragma once

#include <string_view>

#include "simnet/calls/call.h"

namespace calls {

// In the operation, each segment of the path that has a digit is {id}, except a version such as v1.
// For GraphQL the name of its operation follows, or else its first field. The parameters are those
// of the query string, not decoded. A request reads its path if the method is safe or it is a
// GraphQL query, and otherwise writes it.
Request http_request(std::string_view method, std::string_view target, std::string_view body);

}  // namespace calls
