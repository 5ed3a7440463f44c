// Finds the command after which a ledger's books first differ from the reference.
#pragma once

#include <string>
#include <vector>

#include "properties/lottery/evidence/book_comparison.h"
#include "system/lottery/protocol/messages.h"

namespace properties {

// In JSON, of limited length.
std::string garbled_text(const lottery::Command& command);

// Empty: there is none.
std::string books_difference(store::Database& books, const ReferenceLedger& reference);

// "after COMMAND: DIFFERENCE", with the earlier commands about the same thing. Empty: they are
// equal after each entry. It compares all rows after each entry, so it is only for a log that is
// known to fail. `noticed`: the words before these; a command that ends them is not repeated.
std::string origin_of_difference(std::vector<lottery::Entry> entries, std::string_view noticed);

}  // namespace properties
