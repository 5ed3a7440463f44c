// Carries the reasons of protocol/reasons.h from a ledger's 503 to the people who wait for it.
#pragma once

#include <string>
#include <string_view>

#include "system/env/stream.h"
#include "system/lottery/protocol/messages.h"
#include "system/rpc/http.h"

namespace lottery {

// The error for an answer with a status of 500 or more. Unless the body has one of those words,
// it is try_again.
env::error_code ledger_error_in(const std::string& body);

// What a client is told, with the status 503, when a call to the ledger has failed. `otherwise`:
// the detail if the ledger has given no reason.
ErrorView unavailable_view(const env::error_code& error, std::string_view otherwise);
// The same as a response. It has the header kReasonHeader if the ledger has given a reason.
rpc::HttpResponse unavailable_response(const env::error_code& error, std::string_view otherwise);

}  // namespace lottery
