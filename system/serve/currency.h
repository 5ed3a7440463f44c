// The books count hundredths and name no currency. So a data folder remembers the one that it was
// started with, and a start without --currency does not turn pounds into euros.
#pragma once

#include <string>

namespace serve {

inline constexpr const char* kCurrencyFile = "currency";

// Empty: the folder has noted none.
std::string noted_currency(const std::string& folder);
// Errors: StartError.
void note_currency(const std::string& folder, const std::string& currency);

// Notes any currency but the usual one in the folder. Errors: StartError when the folder has noted
// another one, or cannot be written.
void keep_currency(const std::string& folder, const std::string& currency);

}  // namespace serve
