// What the bank shows to people: the pages on which customers pay and confirm, and what it has
// charged, as a page and as text.
#pragma once

#include <string>

#include "system/bank/journal.h"

namespace bank {

// Errors of both: Invalid when there is no such object.
std::string session_page(Vault& vault, const std::string& id);
std::string confirmation_page(Vault& vault, const std::string& id);
std::string overview_page(Journal& journal);
std::string message_page(const std::string& text);

// One line: "Paid twice: ..." or "Refunded twice: ...".
std::string finding_of(Journal& journal, const JournalRow& second);
// Lines that say what was charged, what looks paid twice, and what to do.
std::string report_of(Journal& journal);

}  // namespace bank
