// Calls in words, without secrets. The result may be long, and may contain any bytes.
#pragma once

#include "simnet/calls/call.h"
#include "system/text/redactor.h"

namespace calls {

// "POST /orders, key 7", "SELECT seats FROM concert WHERE id = $1 with (7)", "SET seats 2".
std::string request_words(const Call& call, const traces::Redactor& redactor);
// "200 OK", "(3), (4)", "UPDATE 1", "ERROR: deadlock detected". REQUIRES: it has an answer.
std::string answer_words(const Call& call, const traces::Redactor& redactor);
// The operation as a trace names it (faults::AtCall): short, printable, and never empty. Each
// script of Redis is an operation of its own, as each statement of SQL is.
std::string site_operation(const Call& call, const traces::Redactor& redactor);

}  // namespace calls
